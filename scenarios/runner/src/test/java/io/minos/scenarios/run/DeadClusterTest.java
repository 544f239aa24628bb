package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.index.ExitFacts;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.run.recovery.FinalState;
import io.minos.scenarios.run.recovery.NodeRecovery;
import io.minos.scenarios.run.recovery.RestartedLoad;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run gives up a cluster that has died, and waits for one that is only slow. */
@Timeout(50)
class DeadClusterTest {
    @TempDir
    Path directory;

    /** Refuses requests until it was asked to recover so often. Its first nodes crash at each attempt until then. */
    private static final class Failing extends MemoryCluster {
        private final List<String> crashing;
        private final int attemptsNeeded;
        private final List<Long> crashesNanos = new ArrayList<>();
        private volatile int attempts;

        Failing(int crashing, int attemptsNeeded) {
            this.crashing = nodes().subList(0, crashing);
            this.attemptsNeeded = attemptsNeeded;
        }

        /** Each attempt stands for four seconds. */
        @Override
        public void recover() {
            if (attempts < attemptsNeeded) {
                crashesNanos.add(TimeUnit.SECONDS.toNanos(4L * attempts));
            }
            attempts = crashesNanos.size();
        }

        @Override
        public boolean isCrashed(String node) {
            return crashing.contains(node) && attempts < attemptsNeeded;
        }

        @Override
        public List<Long> crashesNanos(String node) {
            return crashing.contains(node) ? List.copyOf(crashesNanos) : List.of();
        }

        @Override
        public Store connect(String node, Duration timeout) {
            Store store = super.connect(node, timeout);
            return new Store() {
                @Override
                public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
                    return attempts >= attemptsNeeded
                            ? store.perform(operation)
                            : CompletableFuture.completedFuture(Outcome.of(new CallError("refused", true, "")));
                }

                @Override
                public WatchedStream watch(String watch, WatchSpec spec, WatchSink sink) {
                    return store.watch(watch, spec, sink);
                }
            };
        }
    }

    private boolean recovers(MemoryCluster cluster) throws Exception {
        try (var history = HistoryWriter.create(directory.resolve("history"), JsonNodeFactory.instance.objectNode())) {
            return new NodeRecovery(Duration.ofSeconds(1), cluster, history, new ProcessIds()).awaitRecovery();
        }
    }

    @Test
    void recovery_is_given_up_when_a_majority_has_crashed_at_every_start_for_15_seconds() throws Exception {
        var cluster = new Failing(2, Integer.MAX_VALUE);

        assertThat(recovers(cluster)).isFalse();
        assertThat(cluster.attempts).isEqualTo(5);
    }

    @Test
    void a_hung_cluster_is_probed_side_by_side_and_its_final_reads_are_brief() throws Exception {
        var allProbed = new CountDownLatch(6);
        List<Duration> finalTimeouts = new CopyOnWriteArrayList<>();
        var cluster = new MemoryCluster() {
            @Override
            public Duration recoveryBound() {
                return Duration.ofMillis(300);
            }

            @Override
            public Store connectDirectly(String node, Duration timeout) {
                return connect(node, timeout);
            }

            @Override
            public Store connect(String node, Duration timeout) {
                return operation -> {
                    if (operation instanceof Operation.FinalRead) finalTimeouts.add(timeout);
                    allProbed.countDown();
                    assertThatCode(() -> assertThat(allProbed.await(30, TimeUnit.SECONDS))
                                    .isTrue())
                            .doesNotThrowAnyException();
                    return CompletableFuture.completedFuture(Outcome.of(new CallError("timeout", false, "")));
                };
            }
        };

        assertThat(reasonForStacks(cluster)).contains("a node did not recover");
        assertThat(finalTimeouts).isNotEmpty().containsOnly(Duration.ofSeconds(1));
    }

    @Test
    void a_client_that_blocks_does_not_put_off_the_restarts() throws Exception {
        var restarts = new CountDownLatch(3);
        var cluster = new MemoryCluster() {
            @Override
            public void recover() {
                restarts.countDown();
            }

            @Override
            public List<Long> crashesNanos(String node) {
                return List.of(0L);
            }

            @Override
            public Store connect(String node, Duration timeout) {
                Store store = super.connect(node, timeout);
                return operation -> {
                    assertThatCode(() -> assertThat(restarts.await(30, TimeUnit.SECONDS))
                                    .isTrue())
                            .doesNotThrowAnyException();
                    return store.perform(operation);
                };
            }
        };
        assertThat(recovers(cluster)).isTrue();
    }

    @ParameterizedTest(name = "{0} nodes crash, {1} attempts")
    @CsvSource({"0, 10", "1, 10", "3, 4"})
    void recovery_waits_for_nodes_that_are_slow_or_crash_only_at_first(int crashing, int attempts) throws Exception {
        assertThat(recovers(new Failing(crashing, attempts))).isTrue();
    }

    @Test
    void the_load_ends_when_a_majority_has_crashed_and_the_run_is_no_pass() throws Exception {
        Scenario scenario = ScenarioFile.parse("test", "name: dead\nworkloads: [{kind: register}]\nduration: 10m\n");
        var options = new RunSpec(scenario, 1, "./minos run")
                .in(directory)
                .with(RunOption.CHECK_TIME, Duration.ofSeconds(30));

        Judgement judgement =
                PlainRun.perform(options, new Failing(2, 1), (recorder, random) -> new RunTest.Idle(), new Progress());

        assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(judgement.experiment().abort().reason()).isEqualTo("a majority of the nodes has crashed (n1, n2)");
    }

    /** Its node n3 exits with this line when the load begins, and is started by the recovery. */
    private static final class Crashing extends MemoryCluster {
        private final String line;
        private final int status;
        private volatile boolean dead = true;

        Crashing(String line, int status) {
            this.line = line;
            this.status = status;
        }

        @Override
        public void start(Recorder recorder, ProcessIds ids) {
            recorder.record(
                    Event.RUNNER,
                    null,
                    Event.Type.INFO,
                    F.NODE_STATE,
                    ExitFacts.of(false, status)
                            .writeTo(JsonNodeFactory.instance.objectNode().put("node", "n3")),
                    null,
                    null);
        }

        @Override
        public void recover() {
            dead = false;
        }

        @Override
        public boolean isCrashed(String node) {
            return dead && node.equals("n3");
        }

        @Override
        public List<Long> crashesNanos(String node) {
            return node.equals("n3") ? List.of(0L) : List.of();
        }

        @Override
        @Nullable
        Outcome<Answer> intercept(String node, Operation operation) {
            return isCrashed(node) ? Outcome.of(new CallError("refused", true, "")) : null;
        }

        @Override
        public Map<String, Supplier<Stream<String>>> logs() {
            return Map.of("n1", Stream::empty, "n2", Stream::empty, "n3", () -> Stream.of(line));
        }
    }

    private Judgement run(MemoryCluster cluster, String fields, boolean failFast, Progress progress) throws Exception {
        Scenario scenario = ScenarioFile.parse("test", "name: dead\nworkloads: [{kind: register}]\n" + fields);
        var options = new RunSpec(scenario, 1, "./minos run")
                .in(directory)
                .with(RunOption.FAIL_FAST, failFast)
                .with(RunOption.CHECK_TIME, Duration.ofSeconds(30));
        return PlainRun.perform(options, cluster, (recorder, random) -> new RunTest.Idle(), progress);
    }

    @Test
    void fail_fast_ends_the_run_at_a_panic_without_a_recovery() throws Exception {
        var cluster = new Crashing("panic: nil map", 2);

        assertThat(run(cluster, "duration: 10m", true, new Progress()).verdict())
                .isEqualTo(Verdict.INVALID);
        assertThat(cluster.dead).isTrue();
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"panic: nil map, 2, 10m, false, INVALID", "shutting down, 143, 1s, true, UNKNOWN"})
    void no_fault_waits_for_the_recovery_of_a_dead_node(
            String line, int status, String duration, boolean failFast, Verdict verdict) throws Exception {
        var cluster = new Crashing(line, status);
        String faults = "faults: [{kind: pause, target: n1, at: 100ms, for: 100ms, when: {recovered: true}}]";

        assertThat(run(cluster, faults + "\nduration: " + duration, failFast, new Progress())
                        .verdict())
                .isEqualTo(verdict);
        assertThat(cluster.dead).isFalse();
    }

    @Test
    void a_load_whose_time_is_up_is_read_back_and_judged() throws Exception {
        var progress = new Progress();
        progress.endLoadWhen(() -> progress.invocations() > 100);

        assertThat(run(new MemoryCluster(), "duration: 10m", false, progress).verdict())
                .isEqualTo(Verdict.VALID);
    }

    @Test
    void a_restarted_cluster_whose_nodes_differ_needs_stack_dumps() throws Exception {
        var cluster = new MemoryCluster() {
            @Override
            @Nullable
            Outcome<Answer> intercept(String node, Operation operation) {
                if (!node.equals("n2") || !(operation instanceof Operation.FinalRead read)) return null;
                Answer right = connect("n1", Duration.ofSeconds(1))
                        .perform(read)
                        .join()
                        .success()
                        .orElseThrow();
                var nothing = new Action.Range(read.prefix(), read.serializable(), List.of(), 0);
                return Outcome.ok(new Answer(nothing, right.facts()));
            }
        };

        assertThat(reasonForStacks(new MemoryCluster())).isEmpty();
        assertThat(reasonForStacks(cluster)).contains("the nodes did not converge");
    }

    private Optional<String> reasonForStacks(MemoryCluster cluster) throws Exception {
        Scenario scenario = ScenarioFile.parse("test", "name: restarted\nworkloads: [{kind: register}]\n");
        Path file = directory.resolve("history-" + cluster.hashCode());
        try (var history = HistoryWriter.create(file, JsonNodeFactory.instance.objectNode())) {
            var load = new RestartedLoad(scenario, cluster, history, new ProcessIds(), List.of(), Duration.ZERO);
            return load.reasonForStacks(Run.recoverAndRead(history, load));
        }
    }

    @Test
    void the_final_reads_use_one_connection_to_each_node_and_replace_one_that_failed() throws Exception {
        List<String> opened = new ArrayList<>();
        List<String> closed = new ArrayList<>();
        var cluster = new MemoryCluster() {
            @Override
            public Store connectDirectly(String node, Duration timeout) {
                boolean broken = opened.isEmpty();
                opened.add(node);
                Store store = connect(node, timeout);
                return new Store() {
                    @Override
                    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
                        return broken
                                ? CompletableFuture.completedFuture(Outcome.of(new CallError("reset", true, "")))
                                : store.perform(operation);
                    }

                    @Override
                    public void disconnect() {
                        closed.add(node);
                    }
                };
            }
        };
        try (var history = HistoryWriter.create(directory.resolve("history"), JsonNodeFactory.instance.objectNode())) {
            new FinalState(
                            cluster,
                            new NodeRecovery(Duration.ofSeconds(1), cluster, history, new ProcessIds()),
                            List.of("r/", "s/"))
                    .readFinalState(true);
        }

        assertThat(opened).containsExactly("n1", "n1", "n2", "n3").containsExactlyInAnyOrderElementsOf(closed);
    }
}
