package io.minos.scenarios.run;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.coverage.RequestCounter;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.fault.ClusterState;
import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.cluster.node.HeldNodes;
import io.minos.scenarios.cluster.node.NodeInspection;
import io.minos.scenarios.run.hold.Hold;
import io.minos.scenarios.run.hold.HoldOption;
import io.minos.scenarios.run.segment.SegmentJudge;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.plan.OperationsOffer;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The segments of a long run have the phases of any run. No node is started here: the store is in memory. */
@Timeout(120)
class SegmentPhasesTest {
    private static final Duration TIME_PER_CHECK = Duration.ofSeconds(60);
    private static final String BRIEF = "duration: 300ms";
    private static final Set<String> SUPPORTED = Set.of(F.READ, F.WRITE, F.CAS, F.DELETE, F.FINAL_READ);

    @TempDir
    Path directory;

    private final Progress progress = new Progress();
    private volatile boolean hasHadFault;
    private volatile boolean hasHandedOver;

    /** Has the network and the nemesis of a real cluster, and sends the requests to a store in memory. */
    private class WithoutNodes extends ManagedCluster {
        private final Scenario scenario;
        private final MemoryCluster store;

        WithoutNodes(String fields, MemoryCluster store) throws IOException {
            this(ScenarioFile.parse("test", "name: long\nworkloads: [{kind: register}]\n" + fields), store);
        }

        private WithoutNodes(Scenario scenario, MemoryCluster store) throws IOException {
            super(new ClusterSpec(
                    Stores.program("reference"),
                    scenario,
                    directory.resolve("nodes"),
                    Optional.empty(),
                    new SplittableRandom(1)));
            this.scenario = scenario;
            this.store = store;
        }

        Judgement runTwoSegments(boolean failFast) throws IOException, InterruptedException {
            var options = new RunSpec(scenario, 1, "./minos run")
                    .in(directory)
                    .with(RunOption.FAIL_FAST, failFast)
                    .with(RunOption.CHECK_TIME, TIME_PER_CHECK);
            Plan plan = Plan.of(scenario, new OperationsOffer(this::answers));
            return new LongRun(plan, options, 2, this, progress, line -> {}).perform();
        }

        @Override
        public void start(Recorder recorder, ProcessIds ids) throws IOException {
            log();
            ((HistoryWriter) recorder).tell(event -> {
                if (event.f().equals(F.FAULT_HEALED)) hasHadFault = true;
            });
        }

        @Override
        public void continueIn(Recorder recorder, ProcessIds ids) {
            hasHandedOver = true;
            assertThatCode(this::log).doesNotThrowAnyException();
        }

        private void log() throws IOException {
            for (String node : nodes()) {
                Files.writeString(directory.resolve("nodes/" + node + ".log"), "is well\n", CREATE, APPEND);
            }
        }

        @Override
        public Map<String, String> facts() {
            return store.facts();
        }

        @Override
        public Optional<JsonNode> profile() {
            return Optional.empty();
        }

        @Override
        public <T> Optional<T> capability(Class<T> type) {
            return Optional.empty();
        }

        @Override
        public Optional<RequestCounter> requestCounter() {
            return Optional.empty();
        }

        @Override
        public boolean answers(String f) {
            return SUPPORTED.contains(f);
        }

        @Override
        public boolean answers(Operation operation) {
            return answers(operation.f());
        }

        @Override
        public Store connect(String node, Duration timeout) {
            return store.connect(node, timeout);
        }

        @Override
        public Store connectDirectly(String node, Duration timeout) {
            return store.connect(node, timeout);
        }

        @Override
        public Optional<Leadership> leadership() {
            return store.leadership();
        }

        @Override
        public ClusterState state() {
            return store.state();
        }

        @Override
        public void recover() {}

        @Override
        public void stop() throws IOException {}

        @Override
        public List<ObjectNode> raftLogs() {
            return List.of();
        }

        @Override
        public void keepData() {}
    }

    private final class FailingToStop extends WithoutNodes {
        FailingToStop(MemoryCluster store) throws IOException {
            super(BRIEF, store);
        }

        @Override
        public void stop() throws IOException {
            throw new IOException("a disk of Minos has broken");
        }
    }

    /** Only the handover of the second segment reads these keys. */
    private class LosingKeptKeys extends MemoryCluster {
        @Override
        Outcome<Answer> intercept(String node, Operation operation) {
            return hasHandedOver
                            && operation instanceof Operation.FinalRead read
                            && read.prefix().equals("kept/")
                    ? Outcome.ok(new Answer(new Action.Range("kept/", false, List.of(), 0)))
                    : null;
        }
    }

    private Judgement recheck() throws IOException {
        return SegmentJudge.recheck(directory, new Judge(Runnable::run, TIME_PER_CHECK), line -> {});
    }

    @Test
    void a_correct_store_passes_and_only_the_last_segment_stops_the_nodes() throws Exception {
        var stops = new AtomicInteger();
        try (var cluster = new WithoutNodes(BRIEF, new MemoryCluster()) {
            @Override
            public void stop() {
                stops.incrementAndGet();
            }
        }) {
            Judgement judgement = cluster.runTwoSegments(false);

            assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
            assertThat(stops).hasValue(1);
        }
    }

    @Test
    void a_failure_of_minos_after_the_last_request_does_not_pass_a_recheck() throws Exception {
        try (var cluster = new FailingToStop(new MemoryCluster())) {
            assertThatThrownBy(() -> cluster.runTwoSegments(false)).hasMessage("a disk of Minos has broken");
        }

        Judgement again = recheck();
        assertThat(again.verdict()).as(again.reason()).isEqualTo(Verdict.UNKNOWN);
        assertThat(again.harnessFailures()).singleElement().asString().contains("segment 2", "a disk of Minos");
    }

    @Test
    void a_failure_of_minos_after_the_last_request_does_not_hide_a_violation() throws Exception {
        try (var cluster = new FailingToStop(new LosingKeptKeys())) {
            assertThat(cluster.runTwoSegments(false).verdict()).isEqualTo(Verdict.INVALID);
        }
    }

    @Test
    void the_last_segment_is_held_after_the_trials_of_its_members_too() throws Exception {
        var store = new LosingKeptKeys() {
            @Override
            public Map<String, String> facts() {
                return Map.of("target", "memory", RunHeader.HIDDEN_COPIES, "true");
            }
        };
        var printed = new StringWriter();
        var option = new HoldOption("--hold", "100ms", Baseline.NONE, new PrintWriter(printed), false);
        String fault = "\nfaults: [{kind: latency, target: n1, at: 50ms, for: 50ms, optional: true}]";
        try (var hold = new Hold(option, directory, false);
                var cluster = new WithoutNodes(BRIEF + fault, store) {
                    @Override
                    public <T> Optional<T> capability(Class<T> type) {
                        return Set.of(HeldNodes.class, NodeInspection.class, SystemUnderTest.class)
                                        .contains(type)
                                ? capabilities().find(type)
                                : Optional.empty();
                    }
                }) {
            progress.holdBy(hold);
            assertThat(cluster.runTwoSegments(false).verdict()).isEqualTo(Verdict.INVALID);
        }

        assertThat(printed.toString()).contains("HELD: ", "kept/0001");
    }

    @Test
    @Tag("long")
    void a_violation_in_a_storm_ends_the_wait_for_a_node_that_does_not_recover() throws Exception {
        var store = new MemoryCluster(MemoryCluster.Lie.STALE_READ) {
            @Override
            Outcome<Answer> intercept(String node, Operation operation) {
                return hasHadFault && node.equals("n2") ? Outcome.of(new CallError("unavailable", true, "")) : null;
            }
        };
        String storm = "storm: {kinds: [latency], rate: 20, for: 1ms..50ms, round: 500ms, calm: 300ms}\nduration: 10m";
        try (var cluster = new WithoutNodes(storm, store)) {
            assertThat(cluster.runTwoSegments(true).verdict()).isEqualTo(Verdict.INVALID);
        }

        History first = HistoryReader.read(Reports.history(LongRunReports.segment(directory, 1)));
        assertThat(first.phaseIndex("recovery")).isEmpty();
        assertThat(SegmentEnd.of(first).orElseThrow().problem()).isEqualTo("--fail-fast ended the run");
    }
}
