package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.check.profile.StoreTimes;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryWriter;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.LeaderQuery;
import io.minos.nemesis.cluster.LogFiles;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.fault.ActiveFault;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.fault.Operators;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.run.schedule.RunClock;
import io.minos.scenarios.run.schedule.TimedLanes;
import io.minos.scenarios.run.steady.FaultGate;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that wait for an event kill real processes. The events repeat, so that a busy machine may miss some. */
final class EventMomentsTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private interface Step {
        void run() throws IOException;
    }

    /** Nodes that only sleep. A snapshot of one, or a transfer to it, lasts until that node dies, or half a second. */
    private final class Sleepers implements Nodes, Processes, Operators {
        @Override
        public List<String> nodes() {
            return List.of("n1", "n2", "n3");
        }

        @Override
        public boolean answers(String node, Duration deadline) {
            return pid(node).isPresent();
        }

        @Override
        public OptionalLong pid(String node) {
            Process process = processes.get(node);
            return process.isAlive() ? OptionalLong.of(process.pid()) : OptionalLong.empty();
        }

        @Override
        public int kill(String node) {
            return processes.get(node).destroyForcibly().onExit().join().exitValue();
        }

        @Override
        public void start(String node) throws IOException {
            processes.put(node, new ProcessBuilder("sleep", "600").start());
        }

        @Override
        public String snapshot(String node) throws IOException {
            return work(node);
        }

        @Override
        public String handOver(String from, String next) throws IOException {
            work(next);
            throw new IOException("the transfer timed out");
        }

        private String work(String node) throws IOException {
            try {
                if (processes.get(node).waitFor(500, TimeUnit.MILLISECONDS)) {
                    throw new IOException(node + " died during the request");
                }
                return "whole";
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }
    }

    @TempDir
    Path directory;

    private final Map<String, Process> processes = new ConcurrentHashMap<>();
    private HistoryWriter history;
    private Nemesis nemesis;

    @BeforeEach
    void start() throws IOException {
        Sleepers nodes = new Sleepers();
        for (String node : nodes.nodes()) {
            nodes.start(node);
        }
        history = HistoryWriter.create(directory.resolve("history.jsonl"), JsonNodeFactory.instance.objectNode());
        nemesis = new Nemesis(
                Capabilities.of(nodes)
                        .with(Processes.class, nodes)
                        .with(Operators.class, nodes)
                        .with(LeaderQuery.class, () -> Optional.of("n1"))
                        .with(LogFiles.class, node -> Optional.of(directory.resolve(node))),
                history,
                new SplittableRandom(1));
    }

    @AfterEach
    void stop() throws IOException {
        processes.values().forEach(Process::destroyForcibly);
        history.close();
    }

    private static List<FaultSpec> faults(String yaml) {
        return ScenarioFile.parse("test", "name: test\nworkloads: [{kind: set}]\nfaults: [" + yaml + "]")
                .faults();
    }

    private Optional<ActiveFault> kill() {
        return nemesis.faults().stream()
                .filter(fault -> fault.spec().kind() == FaultKind.KILL)
                .findFirst();
    }

    /** Repeats the step until a node is killed or the time is over, and returns the faults that never came. */
    private List<FaultSpec> play(String yaml, Duration time, Step step) throws IOException, InterruptedException {
        var scheduler = new FaultScheduler(Faults.of(nemesis), FaultGate.OPEN, RunClock.SYSTEM, text -> {});
        var lanes =
                new TimedLanes(faults(yaml), time, StoreTimes.USUAL_RECOVERY, scheduler, ClusterState.UNKNOWN, () -> 0);
        long endNanos = System.nanoTime() + time.toNanos();
        while (kill().isEmpty() && System.nanoTime() < endNanos) {
            step.run();
            Thread.sleep(20);
        }
        scheduler.end();
        return lanes.neverInjected();
    }

    private void log(String node, String line) throws IOException {
        Files.writeString(directory.resolve(node), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private void compact(String node, Event.Type outcome) {
        history.record("7", node, Event.Type.INVOKE, F.COMPACT, JsonNodeFactory.instance.objectNode(), null, null);
        history.record("7", node, outcome, F.COMPACT, JsonNodeFactory.instance.objectNode(), null, null);
    }

    private void assertKilled(String node, String seen) {
        ActiveFault kill = kill().orElseThrow();
        assertThat(kill.targets()).containsExactly(node);
        assertThat(kill.effective()).as("%s", kill.evidence()).isTrue();
        assertThat(kill.evidence().get(0).detail()).contains(" ms after ", seen);
        assertThat(processes.get(node).isAlive()).as("it was started again").isTrue();
    }

    @Test
    void a_node_is_killed_during_a_request_that_another_fault_is_waiting_for() throws Exception {
        play(
                "{kind: snapshot, target: n3, every: 10ms, for: 1ms}, {kind: kill, when: {during: snapshot}}",
                DEADLINE,
                () -> {});

        assertKilled("n3", "the request snapshot was sent to n3; it ");
    }

    @Test
    void the_successor_is_killed_during_a_transfer_and_not_the_leader_that_got_the_request() throws Exception {
        play(
                "{kind: transfer-leader, target: n3, every: 10ms, for: 1ms}, {kind: kill, when: {during: leadership-transfer}}",
                DEADLINE,
                () -> {});

        assertKilled("n3", "the request move-leader was sent to n1; it ");
    }

    @Test
    void a_node_is_killed_after_a_request_that_succeeded_and_not_after_one_that_failed() throws Exception {
        play("{kind: kill, when: {after: compaction}}", DEADLINE, () -> {
            compact("n1", Event.Type.FAIL);
            compact("n2", Event.Type.OK);
        });

        assertKilled("n2", "n2 responded to the request compact");
    }

    @Test
    void the_node_that_logs_the_line_is_killed_even_if_another_line_makes_the_regex_backtrack() throws Exception {
        log("n1", "gespeichert: größer"); // before the fault waits
        play("{kind: kill, when: {logLine: \"größer|(.*a){30}b\"}}", DEADLINE, () -> {
            log("n1", "a".repeat(60));
            log("n2", "gespeichert: größer");
        });

        assertKilled("n2", "n2 logged: gespeichert: größer");
    }

    @Test
    void no_node_is_killed_if_requests_end_before_the_delay_and_no_line_matches() throws Exception {
        List<FaultSpec> never = play(
                "{kind: kill, when: {during: compaction, delay: 2s}},"
                        + " {kind: kill, when: {after: defragmentation}}, {kind: kill, when: {logLine: panic}}",
                Duration.ofMillis(300),
                () -> {
                    compact("n2", Event.Type.OK);
                    log("n2", "all is well");
                });

        assertThat(never).hasSize(3);
        assertThat(nemesis.faults()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"during: membership-change", "after: snapshot, delay: 5ms", "logLine: '\"msg\": \\d+ #,}'"})
    void a_moment_reads_back_as_it_is_written(String when) {
        List<FaultSpec> read = faults("{kind: kill, when: {" + when + "}}");

        assertThat(ScenarioFile.parse("test", "name: t\nworkloads: [{kind: set}]\n" + ScenarioText.faults(read))
                        .faults())
                .isEqualTo(read);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "during: compacting; compaction",
                "logLine: \"(\"; not a regular expression",
                "after: snapshot, delay: 3s; from 0ms to 2s",
                "leaseEnds: 1s, delay: 1ms; only for during",
                "delay: 1ms; one of"
            })
    void a_wrong_moment_is_refused(String when, String complaint) {
        assertThatThrownBy(() -> faults("{kind: kill, when: {" + when + "}}"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(complaint);
    }
}
