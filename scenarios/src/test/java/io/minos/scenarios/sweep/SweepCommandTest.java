package io.minos.scenarios.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.nemesis.canary.Canary;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.cli.Cli;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sweeps of the example store with a mistake and of its correct twin. */
@Timeout(400)
class SweepCommandTest {
    private static final Path STORE = Path.of("..", "examples", "mistakes", "store.yaml");

    @TempDir
    Path directory;

    private String printed = "";

    private int minos(Object... words) {
        var out = new StringWriter();
        int code = Cli.execute(
                Arrays.stream(words).map(String::valueOf).toArray(String[]::new),
                new PrintWriter(out),
                new PrintWriter(out));
        printed = out.toString();
        return code;
    }

    private static void assumeRecorder() {
        Canary.RECORDER
                .failure()
                .filter(Canary.Failure::remediable)
                .ifPresent(lack -> Assumptions.abort("recording " + lack.reason()));
    }

    @Test
    @Tag("programs")
    void a_mistake_is_reported_with_the_dropped_write_and_can_be_checked_again() throws IOException {
        assumeRecorder();

        assertThat(minos(
                        "sweep",
                        STORE,
                        "--set",
                        "mistake=rename-before-sync",
                        "--fail-fast",
                        "--seed",
                        1,
                        "--out",
                        directory))
                .as(printed)
                .isEqualTo(1);

        JsonNode result =
                new ObjectMapper().readTree(directory.resolve("sweep.json").toFile());
        Path state = directory
                .resolve("states")
                .resolve(result.at("/findings/0/states/0").asText());
        assertThat(state.resolve("report.html")).content().contains("the write to table.tmp (bytes ");
        assertThat(state.resolve("nodes/n1.crashed/table")).exists();
        assertThat(printed).contains(" recover " + state);
        byte[] table = Files.readAllBytes(state.resolve("nodes/n1.crashed/table"));
        minos("recover", state, "--for", "0s", "--out", directory.resolve("recovered"));
        assertThat(printed).contains("n1 starts on a copy of ").containsPattern("n1 (answers at|has exited)");
        assertThat(state.resolve("nodes/n1.crashed/table")).hasBinaryContent(table);
        assertThat(minos("recover", directory.resolve("recording"))).isEqualTo(254);
        assertThat(directory.resolve("recording/nodes/n1.log")).exists();
        assertThat(minos("recheck", state)).as(printed).isEqualTo(1);
        Path baseline = directory.resolve("baseline.yaml");
        assertThat(minos("accept", directory, "--baseline", baseline, "--reason", "planted"))
                .as(printed)
                .isZero();
        assertThat(printed).contains(result.at("/triage/new/0/id").textValue());
        assertThat(minos("recheck", state, "--baseline", baseline)).as(printed).isZero();
    }

    @Test
    @Tag("programs")
    void a_run_keeps_the_logs_of_a_crash_state_with_an_exit_to_confirm() throws IOException {
        assumeRecorder();
        for (String program : List.of("store.py", "adapter.py")) {
            Files.copy(STORE.resolveSibling(program), directory.resolve(program));
        }
        Files.writeString(directory.resolve("start.sh"), """
                if rm "$3/lock" 2>/dev/null; then echo "a lock was left"; exit 0; fi
                touch "$3/lock" && sync "$3/lock" && exec python3 store.py "$@" rename-before-sync true
                """);
        Path file = Files.writeString(directory.resolve("locking.yaml"), """
                name: locking
                cluster:
                  nodes: 1
                  start: sh start.sh {host} {port} {data}
                  adapter: python3 adapter.py {host} {port}
                  speaks: [lin-kv, g-set]
                workloads: [{kind: set}]
                concurrency: 3
                duration: 2s
                sweep: 1s
                """);

        assertThat(minos("run", file, "--out", directory.resolve("run")))
                .as(printed)
                .isEqualTo(2);

        assertThat(directory.resolve("run/states/1/n1.log")).content().contains("a lock was left");
    }

    @Test
    @Tag("programs")
    void other_states_come_before_one_that_seems_stuck_and_its_symptom_is_waited_for_once() throws IOException {
        assumeRecorder();
        Files.writeString(directory.resolve("start.sh"), """
                if [ -e "$4/lock" ]; then echo "error: a lock was left"; exit 1; fi
                touch "$4/lock" && sync "$4/lock" && exec python3 "$@" direct-without-sync true
                """);
        Path file = Files.writeString(directory.resolve("stuck.yaml"), """
                name: stuck
                cluster:
                  nodes: 1
                  start: sh start.sh '%1$s/store.py' {host} {port} {data}
                  adapter: python3 '%1$s/adapter.py' {host} {port}
                workloads: [{kind: register}]
                concurrency: 2
                duration: 1s
                sweep: 3m
                """.formatted(
                        STORE.toAbsolutePath().getParent()));
        assertThat(minos("run", file, "--out", directory.resolve("run")))
                .as(printed)
                .isEqualTo(1);
        assertThat(printed)
                .containsSubsequence("stuck?", "stuck?", "1  INVALID")
                .doesNotContain("2  INVALID");
        assertThat(directory.resolve("run/result.json"))
                .content()
                .contains("exited whenever it was started", "that seemed stuck like one of these");
    }

    @Test
    @Tag("programs")
    void a_hang_that_does_not_recur_stays_undecided() throws IOException {
        assumeRecorder();
        Files.writeString(directory.resolve("start.sh"), """
                ln -s x first 2>/dev/null || ! ln -s x second 2>/dev/null || exec sleep 600
                exec python3 "$@" direct-without-sync true
                """);
        Path file = Files.writeString(directory.resolve("hang.yaml"), """
                name: hang
                cluster:
                  nodes: 1
                  start: sh start.sh '%1$s/store.py' {host} {port} {data}
                  adapter: python3 '%1$s/adapter.py' {host} {port}
                workloads: [{kind: register}]
                concurrency: 2
                timeout: 1s
                duration: 1s
                sweep: 100ms
                """.formatted(
                        STORE.toAbsolutePath().getParent()));
        assertThat(minos("run", file, "--out", directory.resolve("run")))
                .as(printed)
                .isEqualTo(2);
        assertThat(printed).containsSubsequence("stuck?", "1  VALID", "2  UNKNOWN");
    }

    private int sweepInRun(String mistake, boolean correct, String fields, String out) throws IOException {
        Path file = Files.writeString(
                directory.resolve(out + ".yaml"), "name: swept\nconcurrency: 3\nduration: 1s\n" + fields + "\n");
        return minos(
                "run",
                file,
                "--target",
                "program:" + STORE,
                "--nodes",
                1,
                "--set",
                "mistake=" + mistake,
                "--set",
                "correct=" + correct,
                "--seed",
                1,
                "--out",
                directory.resolve(out));
    }

    @Test
    @Tag("programs")
    void a_repair_in_place_is_found_by_crashing_the_recovery_and_an_aimed_sweep_repeats_both_crashes()
            throws IOException {
        assumeRecorder();
        String load = "workloads: [{kind: set}]\n";
        assertThat(sweepInRun("repair-in-place", false, load + "sweep: 3m", "found"))
                .as(printed)
                .isEqualTo(1);
        assertThat(printed).containsPattern("INVALID +power cut of n1 .*, and in the recovery a ");
        ObjectNode aim = (ObjectNode) new ObjectMapper()
                .readTree(directory.resolve("found/result.json").toFile())
                .at("/run/crashPoint");
        assertThat(aim.has("inRecovery")).isTrue();
        assertThat(minos("recheck", directory.resolve("found"))).as(printed).isEqualTo(1);

        String aimed = load + "sweepAt: " + aim.without("nanos");
        assertThat(sweepInRun("repair-in-place", false, aimed + "\nsweep: 3m", "again"))
                .as(printed)
                .isEqualTo(1);
        assertThat(sweepInRun("repair-in-place", true, load + "sweep: 4s", "twin"))
                .as(printed)
                .isZero();
    }

    @Test
    @Tag("programs")
    void a_further_cluster_records_a_run_of_its_own_and_its_states_count() throws IOException {
        assumeRecorder();
        Files.writeString(directory.resolve("start.sh"), """
                [ -L first ] || ln -s "$4" first
                [ "$4" = "$(readlink first)" ] && correct=true || correct=false
                exec python3 "$@" no-directory-sync $correct
                """);
        Path file = Files.writeString(directory.resolve("two.yaml"), """
                name: two
                cluster:
                  nodes: 1
                  start: sh start.sh '%1$s/store.py' {host} {port} {data}
                  adapter: python3 '%1$s/adapter.py' {host} {port}
                workloads: [{kind: register}]
                """.formatted(
                        STORE.toAbsolutePath().getParent()));
        Path out = directory.resolve("out");

        assertThat(minos("sweep", file, "--jobs", 2, "--fail-fast", "--out", out))
                .as(printed)
                .isEqualTo(1);

        JsonNode result = new ObjectMapper().readTree(out.resolve("sweep.json").toFile());
        assertThat(out.resolve("states/" + result.at("/findings/0/states/0") + "/nodes/n1.crashed"))
                .exists();
        assertThat(out.resolve("jobs")).doesNotExist();
    }

    @Test
    @Tag("programs")
    void a_scenario_sweeps_its_own_run_and_the_correct_twin_passes() throws IOException {
        assumeRecorder();
        Path file = Files.writeString(
                directory.resolve("swept.yaml"),
                "name: swept\nworkloads: [{kind: set}]\nconcurrency: 3\nduration: 2s\nsweep: 2s\n");

        assertThat(minos(
                        "run",
                        file,
                        "--target",
                        "program:" + STORE,
                        "--nodes",
                        1,
                        "--set",
                        "correct=true",
                        "--out",
                        directory.resolve("run")))
                .as(printed)
                .isZero();

        assertThat(directory.resolve("run/result.json"))
                .content()
                .containsPattern("recovered from (\\d+) of \\1 crash");
        assertThat(directory.resolve("run/sweep")).doesNotExist();

        assertThat(minos("recheck", directory.resolve("run"))).as(printed).isZero();
        assertThat(printed).containsPattern("VALID +sweep");
        Files.delete(directory.resolve("run/result.json"));
        assertThat(minos("recheck", directory.resolve("run"))).as(printed).isEqualTo(2);
        assertThat(minos("recheck", directory.resolve("run"), "--out", directory.resolve("beside")))
                .isEqualTo(2);
    }

    @Test
    @Tag("programs")
    void a_store_that_retries_a_failed_sync_loses_the_write() throws IOException {
        assumeRecorder();

        assertThat(minos("run", STORE, "--set", "mistake=retried-sync", "--time-limit", "2s", "--out", directory))
                .as(printed)
                .isEqualTo(1);

        assertThat(directory.resolve("result.json")).content().contains("whose sync failed");
    }

    @Test
    @Tag("programs")
    void a_pass_says_that_the_guarantees_allow_lost_writes() throws IOException {
        assumeRecorder();
        Path file = Files.writeString(
                directory.resolve("lossy.yaml"),
                "name: lossy\nworkloads: [{kind: set}]\n"
                        + "concurrency: 3\nduration: 2s\nsweep: 1s\npromises: {durable: false}\n");
        assertThat(minos(
                        "run",
                        file,
                        "--target",
                        "program:src/test/testdata/sweep/store.yaml",
                        "--nodes",
                        1,
                        "--out",
                        directory.resolve("run")))
                .as(printed)
                .isZero();
        assertThat(printed).contains("Lost writes were not checked");
    }

    @Test
    @Tag("programs")
    void a_sweep_goes_on_beside_a_violation_of_its_recorded_run_only_if_that_is_known() throws IOException {
        assumeRecorder();
        Files.writeString(
                directory.resolve("start.sh"), "echo 'panic: planted'\nexec python3 \"$@\" atomic-write true\n");
        Path file = Files.writeString(directory.resolve("noisy.yaml"), """
                name: noisy
                cluster:
                  nodes: 1
                  start: sh start.sh '%1$s/store.py' {host} {port} {data}
                  adapter: python3 '%1$s/adapter.py' {host} {port}
                workloads: [{kind: register}]
                concurrency: 2
                duration: 1s
                sweep: 100ms
                """.formatted(
                        STORE.toAbsolutePath().getParent()));
        Path baseline = directory.resolve("baseline.yaml");

        assertThat(minos("run", file, "--out", directory.resolve("new")))
                .as(printed)
                .isEqualTo(1);
        assertThat(printed).doesNotContain("crash point");
        minos("accept", directory.resolve("new"), "--baseline", baseline, "--reason", "planted");

        assertThat(minos("run", file, "--baseline", baseline, "--out", directory.resolve("known")))
                .as(printed)
                .isZero();
        assertThat(printed).contains("crash point");
    }

    @Test
    @Tag("programs")
    void a_clock_fault_sends_the_correct_twin_nothing_that_it_cannot_parse() throws IOException {
        assumeTrue(FaultKind.CLOCK_JUMP.missing().isEmpty(), "this machine cannot skew clocks");
        Path file = Files.writeString(
                directory.resolve("skewed.yaml"),
                "name: skewed\nworkloads: [{kind: set}]\n"
                        + "concurrency: 3\nduration: 2s\nfaults: [{kind: clock-jump, at: 500ms, for: 500ms}]\n");

        assertThat(minos(
                        "run",
                        file,
                        "--target",
                        "program:" + STORE,
                        "--nodes",
                        1,
                        "--set",
                        "correct=true",
                        "--out",
                        directory.resolve("run")))
                .as(printed)
                .isZero();
    }

    private int loggingStore(String command, String order, String log, Object... more) {
        assumeRecorder();
        return minos(Stream.concat(
                        Stream.of(
                                command,
                                "src/test/testdata/sweep/store.yaml",
                                "--set",
                                "order=" + order,
                                "--set",
                                "log=" + log,
                                "--seed",
                                1,
                                "--out",
                                directory),
                        Stream.of(more))
                .toArray());
    }

    @ParameterizedTest
    @Tag("programs")
    @CsvSource({"respond-first, 100, 1", "count-after-sync, 100, 1", "correct, 6, 0"})
    void a_response_that_does_not_wait_for_its_own_sync_is_found(String order, int states, int exitCode) {
        assertThat(loggingStore("sweep", order, "log", "--fail-fast", "--states", states))
                .as(printed)
                .isEqualTo(exitCode);
    }

    @ParameterizedTest
    @Tag("programs")
    @CsvSource({"{data}/pid, false", "SHARED/pid, true"})
    void a_store_that_writes_a_shared_file_gets_only_one_cluster(String pidFile, boolean isAlone) throws IOException {
        assumeRecorder();
        Path file = Files.writeString(directory.resolve("store.yaml"), """
                name: shared-file
                cluster:
                  nodes: 1
                  start: sh -c 'echo $$ > %s; exec python3 %s {host} {port} {data} log correct'
                  adapter: python3 %s {host} {port}
                  speaks: [lin-kv, g-set]
                workloads: [{kind: set}]
                """.formatted(
                        pidFile.replace("SHARED", directory.toString()),
                        Path.of("src/test/testdata/sweep/group_commit.py").toAbsolutePath(),
                        STORE.toAbsolutePath().resolveSibling("adapter.py")));

        minos("sweep", file, "--states", 1, "--seed", 1, "--out", directory.resolve("out"));

        assertThat(printed).contains("crash state");
        assertThat(printed.contains("One cluster runs at a time")).as(printed).isEqualTo(isAlone);
    }

    @ParameterizedTest
    @Tag("programs")
    @CsvSource({"respond-first, 1", "count-after-sync, 1", "correct, 0"})
    void power_cuts_find_such_a_response_too(String order, int exitCode) {
        assumeRecorder();
        String scenario = "src/test/testdata/sweep/power-cuts.yaml";

        assertThat(minos("run", scenario, "--set", "order=" + order, "--seed", 1, "--out", directory))
                .as(printed)
                .isEqualTo(exitCode);
    }

    @ParameterizedTest
    @Tag("programs")
    @CsvSource({"sweep, correct", "run, never-sync"})
    void a_log_outside_the_data_directory_is_named_and_decides_nothing(String command, String order) {
        assertThat(loggingStore(command, order, "../wal")).as(printed).isEqualTo(2);
        assertThat(printed).contains("n1/wal").containsIgnoringWhitespaces("outside its data directory");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --states     | 0    | --states must be from 1 to 10000
            --jobs       | 0    | --jobs must be from 1 to 32
            --target     | etdc | --target cannot be "etdc"
            --time-limit | soon | "soon" is not a duration
            """)
    void wrong_usage_is_one_line_and_leaves_no_directory(String option, String value, String says) {
        assertThat(minos("sweep", option, value, "--out", directory.resolve("out")))
                .isEqualTo(Cli.USAGE);
        assertThat(printed).contains(says).hasLineCount(1);
        assertThat(directory).isEmptyDirectory();
    }
}
