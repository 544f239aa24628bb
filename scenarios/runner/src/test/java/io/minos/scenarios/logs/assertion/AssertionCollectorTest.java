package io.minos.scenarios.logs.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.assertion.AssertionCheck;
import io.minos.checker.measure.assertion.AssertionCoverage;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.process.TiedProcess;
import io.minos.scenarios.run.load.Phase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shell scripts write as the SDKs do, and the history is judged. */
class AssertionCollectorTest {
    /** {@code say TYPE MUST_HIT HIT CONDITION MESSAGE} prints an assertion without a line break. */
    private static final String SDK = """
            out=$ANTITHESIS_SDK_LOCAL_OUTPUT
            say() {
              printf '{"antithesis_assert":{"assert_type":"%s","must_hit":%s,"hit":%s,"condition":%s,"message":"%s",\
            "location":{"file":"log.go","begin_line":7,"function":"append"},"details":{"lag":NaN}}}' "$@"
            }
            line() { say "$@"; echo; }
            sdk() { printf '{"antithesis_sdk":{"language":{"name":"%s"},"sdk_version":"%s"}}\\n' "$@"; }
            fine() { line always true true true fine; }
            into() { cat >> "${ANTITHESIS_OUTPUT_DIR:?}/$1"; }
            """;

    @TempDir
    Path run;

    private History history(String... scripts) throws Exception {
        Path file = run.resolve("history.jsonl");
        Files.deleteIfExists(file);
        try (var writer = HistoryWriter.create(file, JsonNodeFactory.instance.objectNode());
                var collector = AssertionCollector.open(run)) {
            Phase.SETUP.record(writer);
            collector.recordIn(writer);
            for (String script : scripts) {
                TiedProcess process = AssertionCollector.start(
                        new ProcessBuilder("sh", "-c", SDK + script), run.resolve("nodes/n1.log"), TiedProcess::start);
                boolean ended = process.root().waitFor(1, TimeUnit.MINUTES);
                process.end();
                assertThat(ended).isTrue();
            }
            collector.stopRecording();
        }
        return HistoryReader.read(file);
    }

    private CheckResult check(String... scripts) throws Exception {
        return new Judge(Runnable::run, Duration.ofMinutes(1))
                .judge(history(scripts), List.of(new AssertionCheck()))
                .checks()
                .get(0);
    }

    @Test
    void each_failed_assertion_has_its_own_fingerprint_and_its_details() throws Exception {
        CheckResult result = check("""
                exec > "$out"
                for i in 1 2 3 4 5 6 7; do line always true true false 'a < b'; done
                say Always false true false 'a > b'
                line reachability false true false 'lost'
                """);

        assertThat(result.violations())
                .map(each -> each.fingerprint() + " " + each.count())
                .containsExactly(
                        "assertions/none/a-b-566593f 5",
                        "assertions/none/a-b-56660c1 1",
                        "assertions/none/lost-32c724 1");
        assertThat(result.reason())
                .startsWith("The always assertion \"a < b\" failed at log.go:7 (append), with {\"lag\":\"NaN\"}.");
        assertThat(result.anomalies().get(0).steps()).containsExactly("The program's output is in nodes/n1.log.");
    }

    @Test
    void a_catalog_and_a_false_sometimes_fail_nothing_and_show_what_was_not_met() throws Exception {
        CheckResult result = check("""
                exec > "$out"
                echo '{"antithesis_sdk":{}}'
                line always true false false 'never reached'
                line always false false false optional
                line reachability false false false unreachable
                line reachability true false false reached
                line reachability true true true reached
                line sometimes true true false 'never true'
                line sometimes true true true 'once true'
                line sometimes true true false 'once true'
                """);

        assertThat(result.verdict()).isEqualTo(Verdict.VALID);
        assertThat(result.facts())
                .containsEntry(AssertionCoverage.MET, List.of("once true", "reached"))
                .containsEntry(AssertionCoverage.UNMET, List.of("never reached", "never true"));
    }

    @Test
    void neither_a_restart_nor_the_next_program_of_a_script_erases_a_failure() throws Exception {
        CheckResult result = check("""
                exec 3> "$out"
                while [ -e "$out" ]; do sleep 0.01; done
                line always true true false first >&3
                line always true true false second > "$out"
                """, "say always true true false restarted > \"$out\"");

        assertThat(result.violations()).hasSize(3);
    }

    @Test
    void a_torn_last_line_is_ignored_and_any_other_unreadable_line_is_unknown() throws Exception {
        String torn = "exec > \"$out\"; line always true true true fine; printf '{\"antithesis_assert\":{\"hi'";

        assertThat(check(torn).verdict()).isEqualTo(Verdict.VALID);
        assertThat(check(torn + "; echo").verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(check("line never true true false new > \"$out\"").reason()).contains("not in the SDK's format");
    }

    @Test
    void a_failure_counts_even_if_the_cluster_never_starts() throws Exception {
        History history = history("line reachability false true false corrupt > \"$out\"");

        assertThat(new Judge(Runnable::run, Duration.ofMinutes(1))
                        .judgeRun(history, CheckContext.NONE)
                        .verdict())
                .isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_run_without_assertions_has_neither_the_check_nor_a_file() throws Exception {
        assertThat(new AssertionCheck().concerns(history("true"))).isFalse();
        assertThat(run.toFile().list()).containsExactly("history.jsonl");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            INVALID # line always true true false lost | into sdk.jsonl
            INVALID # line always true true false lost | into worker.jsonl
            VALID   # fine | into sdk.jsonl; echo text | into events.jsonl; true | into empty.jsonl
            UNKNOWN # fine > "$out"; true | into sdk.jsonl
            """)
    void the_output_directory_is_read(Verdict verdict, String script) throws Exception {
        assertThat(check(script).verdict()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            UNKNOWN # true
            UNKNOWN # for i in $(seq 40); do fine; done | head -c 4096
            UNKNOWN # sdk C++ 0.4.5; fine; kill -9 $$
            UNKNOWN # sdk C++ 0.4.9; say always true true true fine
            INVALID # sdk C++ 0.4.5; line always true true false flushed; kill -9 $$
            VALID   # sdk C++ 0.4.5; fine
            VALID   # sdk C++ 0.5.1; fine; kill -9 $$
            VALID   # sdk Go 0.4.5; fine; kill -9 $$
            """)
    void a_buffer_that_may_not_have_been_flushed_is_a_doubt(Verdict verdict, String script) throws Exception {
        assertThat(check("exec > \"$out\"; sdk Go 0.5.0; fine", "exec > \"$out\"; " + script)
                        .verdict())
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"Go, VALID", "C++, UNKNOWN"})
    void an_empty_file_is_no_doubt_if_the_same_program_is_known_not_to_buffer(String language, Verdict verdict)
            throws Exception {
        String node = "exec > \"$out\"; if [ ID = 2 ]; then sdk " + language + " 0.4.5; fine; fi";

        assertThat(check(node.replace("ID", "1"), node.replace("ID", "2")).verdict())
                .isEqualTo(verdict);
    }
}
