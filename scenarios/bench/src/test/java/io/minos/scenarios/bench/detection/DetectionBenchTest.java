package io.minos.scenarios.bench.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Shapes;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The benchmark's processes and files, with a script in place of the launcher. */
@Timeout(120)
class DetectionBenchTest {
    private static final SearchMethod HUNT = new SearchMethod(false, 1, List.of());
    private static final DetectionSubject BUG = DetectionSubject.planted("some-bug", false);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final HuntSession.Timeouts PATIENT = new HuntSession.Timeouts(POLL, LONG, LONG);
    /** {@code result NAME DIRECTORY} ends a run as Minos does. */
    private static final String PREAMBLE = """
            #!/bin/sh
            cd "$(dirname "$0")"
            echo "$*" >>commands
            all=$*; out=${all#*--out }; out=${out% --target*}
            result() { mkdir -p "$2"; : >"$2/report.html"; cp "$1.json" "$2/new"; mv "$2/new" "$2/result.json"; }
            """;

    @TempDir
    private Path home;

    private final List<String> console = new CopyOnWriteArrayList<>();

    @BeforeEach
    void results() throws IOException {
        result("valid", "set", List.of());
        result("lost", "set", List.of(new Anomaly("lost", "A write is lost.", null, List.of(), List.of())));
        result(
                "gap",
                "watch",
                List.of(new Anomaly("reliable", "An event is missing.", null, List.of(), List.of())
                        .shaped(Shapes.GAP_BELOW_COMPACTION)));
    }

    @Test
    void it_finds_a_planted_bug_hunts_the_control_and_has_nothing_left_to_do() throws Exception {
        Path launcher = launcher("""
                if [ "$1" = --mutant ]; then what=lost; else what=valid; fi
                while :; do n=$((n + 1)); result $what "$out/runs/$$-$n"; sleep 0.05; done
                """);
        Duration limit = Duration.ofMillis(250);
        do { // A slow machine needs a larger limit, with which the benchmark goes on.
            limit = limit.multipliedBy(2);
            assertThat(bench(launcher, limit).run(out(), 2)).isTrue();
        } while (!console.contains("planted, hunt: 1 of 1 found, 1 with a clean control."));
        List<String> commands = commands();
        String table = Files.readString(out().resolve(DetectionDirectory.TABLE));

        assertThat(commands)
                .anyMatch(
                        command -> command.matches(
                                "--mutant some-bug hunt --time-limit \\d+s --shrink 0s --seed 1 --out .*/hunt/some-bug/out --target reference"));
        assertThat(out().resolve(DetectionDirectory.MARKDOWN)).content().contains("| 1 | set | reference: clean in");
        bench(launcher, limit).run(out(), 1);
        assertThat(commands()).isEqualTo(commands);
        assertThat(out().resolve(DetectionDirectory.TABLE)).hasContent(table);
    }

    @Test
    void a_launcher_that_keeps_failing_is_given_up_with_its_last_words() throws Exception {
        Path launcher = launcher("echo 'minos: no such option'; exit 254");

        assertThat(bench(launcher, Duration.ofHours(1)).run(out(), 1)).isFalse();
        assertThat(commands()).hasSize(6);
        assertThat(console)
                .contains("some-bug, hunt: given up, because it ended with exit code 254: minos: no such option "
                        + "(see hunt/some-bug/console.log)");
    }

    @Test
    void a_hunt_that_hangs_is_started_again_and_then_given_up() throws Exception {
        HuntLedger ledger =
                session(launcher("exec sleep 100"), HUNT, BUG, new HuntSession.Timeouts(POLL, POLL, LONG), any -> true);

        assertThat(ledger.processesStarted()).isEqualTo(3);
        assertThat(ledger.problem()).startsWith("it gave no result for");
    }

    @Test
    void no_process_is_left_even_if_it_ignores_sigterm() throws Exception {
        Path launcher = launcher("trap '' TERM; sleep 100 & echo $$ $! >pids; result valid \"$out/runs/1\"; wait");

        session(
                launcher,
                HUNT,
                BUG,
                new HuntSession.Timeouts(POLL, LONG, POLL),
                ledger -> ledger.runs().isEmpty());

        for (String pid : Files.readString(home.resolve("pids")).strip().split(" ")) {
            // A zombie that nobody reaps has no command any more.
            while (ProcessHandle.of(Long.parseLong(pid))
                    .flatMap(process -> process.info().command())
                    .isPresent()) {
                Thread.sleep(POLL.toMillis());
            }
        }
        assertThat(commands()).hasSize(1);
    }

    @Test
    void fixed_scenarios_are_played_in_turn_across_invocations() throws Exception {
        Path launcher = launcher("result valid \"$out\"");
        SearchMethod fixed = new SearchMethod(true, 1, List.of());
        List<String> names = Catalogue.names();

        session(
                launcher,
                fixed,
                DetectionSubject.UNCHANGED_NODE,
                PATIENT,
                ledger -> ledger.runs().size() < 2);
        session(
                launcher,
                fixed,
                DetectionSubject.UNCHANGED_NODE,
                PATIENT,
                ledger -> ledger.runs().size() <= names.size());

        List<String> expected = new ArrayList<>(
                names.stream().map(name -> "run " + name + " --seed 1").toList());
        expected.add("run " + names.get(0) + " --seed 2");
        assertThat(commands()).map(command -> command.split(" --out")[0]).isEqualTo(expected);
    }

    @Test
    void a_fixed_release_is_seen_to_have_the_symptom_of_a_bug_that_its_report_does_not_name() throws Exception {
        DetectionSubject fixed = new DetectionSubject(DetectionSubject.Kind.RELEASE, "etcd", "3.5.36", "etcd:x");

        HuntLedger ledger = session(
                launcher("result gap \"$out/runs/1\""),
                HUNT,
                fixed,
                PATIENT,
                now -> now.runs().isEmpty());

        assertThat(ledger.runs().get(0).symptoms()).isEqualTo(Map.of("etcd issue 17529", "watch"));
        assertThat(ledger.runs().get(0).unexplained()).hasSize(1);
    }

    @Test
    void a_directory_that_is_in_use_foreign_or_damaged_is_refused() throws Exception {
        try (DetectionDirectory directory = DetectionDirectory.open(out())) {
            directory.enter(HUNT, BUG);
            assertThatThrownBy(() -> DetectionDirectory.open(out()))
                    .isInstanceOf(ScenarioException.class)
                    .hasMessageContaining("is running");
        }
        assertThatThrownBy(() -> DetectionDirectory.open(home))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("other files");
        for (String damaged : List.of("", "{", "{}", "null")) {
            Files.writeString(out().resolve("hunt/some-bug").resolve(DetectionDirectory.LEDGER), damaged);
            assertThatThrownBy(() -> DetectionDirectory.open(out()))
                    .isInstanceOf(ScenarioException.class)
                    .hasMessageContaining("is damaged");
        }
    }

    private DetectionBench bench(Path launcher, Duration limit) {
        return new DetectionBench(
                launcher, new DetectionPlan(HUNT, List.of(BUG), List.of(), limit), console::add, PATIENT);
    }

    private HuntLedger session(
            Path launcher,
            SearchMethod method,
            DetectionSubject subject,
            HuntSession.Timeouts timeouts,
            Predicate<HuntLedger> isWanted)
            throws IOException, InterruptedException {
        try (DetectionDirectory directory = DetectionDirectory.open(out())) {
            directory.enter(method, subject);
            return new HuntSession(launcher, directory, directory.ledgers().get(0), timeouts, isWanted).run(LONG);
        }
    }

    private Path out() {
        return home.resolve("detection");
    }

    private List<String> commands() throws IOException {
        return Files.readAllLines(home.resolve("commands"));
    }

    private Path launcher(String body) throws IOException {
        Path script = Files.writeString(home.resolve("minos"), PREAMBLE + body + "\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        return script;
    }

    private void result(String name, String check, List<Anomaly> anomalies) throws IOException {
        Verdict verdict = anomalies.isEmpty() ? Verdict.VALID : Verdict.INVALID;
        CheckResult result = new CheckResult(
                check, "It holds.", verdict, "It was checked.", anomalies, anomalies.size(), Map.of(), 0);
        Files.writeString(
                home.resolve(name + ".json"),
                JudgementFile.toJson(new Judgement(
                        Judgement.FORMAT_VERSION,
                        verdict,
                        "It was judged.",
                        Map.of(),
                        List.of(result),
                        List.of(),
                        new Judgement.Availability(List.of(), List.of(), List.of()),
                        new Judgement.Counts(1, 1, 0, 0, Map.of()))));
    }
}
