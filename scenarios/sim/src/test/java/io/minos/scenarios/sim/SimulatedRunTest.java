package io.minos.scenarios.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.register.ReadersWorkload;
import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.checker.rule.register.SessionsWorkload;
import io.minos.checker.rule.set.SetWorkload;
import io.minos.checker.rule.txn.TxnWorkload;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.etcd.api.ApiWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedRunTest {
    private static SimulatedScenario quiet(List<WorkloadDefinition> workloads) {
        Scenario scenario = Scenario.plain("quiet", "", new Scenario.Cluster(StoreTarget.parse("reference"), 3, Map.of(), 1 << 20), workloads, List.of(), Duration.ofSeconds(10), 100, 10,
                Duration.ofSeconds(2), Duration.ofSeconds(3));
        return new SimulatedScenario(scenario, WorldOptions.quiet(3), Duration.ofSeconds(30), 2, 0, Duration.ZERO,
                SimulatedScenario.WITHOUT_END);
    }

    private static final List<WorkloadDefinition> ALL = List.of(new RegisterWorkload(3, 5, 40, 0, 0), new SetWorkload(1, 50), new TxnWorkload(1, 3, 4, 30),
            new WatchWorkload(4, 1, Duration.ofSeconds(2), false, false, 1, 0, false), new ReadersWorkload(3), new SessionsWorkload(2, 8));

    @Test
    void a_quiet_world_keeps_every_promise_and_leaves_no_doubt() {
        Played played = SimulatedRun.play(quiet(ALL), 1);
        assertThat(played.violation()).isEmpty();
        assertThat(played.doubts()).isEmpty();
        assertThat(played.operations()).isBetween(1_050L, 1_350L);
        assertThat(played.history()).filteredOn(event -> event.type() == Event.Type.OK).hasSizeGreaterThan(900);
    }

    @Test
    void drawn_watches_have_every_shape_and_are_refused_and_canceled_in_mid_stream() {
        var watch = new WatchWorkload(3, 1, Duration.ofSeconds(2), true, true, 8, 1, true);
        Played played = SimulatedRun.play(quiet(List.of(new RegisterWorkload(), new ApiWorkload(), watch)), 1);
        List<WatchStream> watches = History.of(played.history()).watches();

        assertThat(played.violation()).isEmpty();
        assertThat(watches).extracting(WatchStream::watch).anyMatch(Action.Watch::binary).anyMatch(Action.Watch::noPut)
                .anyMatch(Action.Watch::noDelete).anyMatch(Action.Watch::fragment).anyMatch(Action.Watch::noProgressNotify)
                .anyMatch(one -> !one.prevKv()).anyMatch(one -> one.readPauseMillis() > 0).anyMatch(one -> !one.rangeEnd().isEmpty());
        assertThat(watches).anyMatch(one -> one.responses().stream().anyMatch(one::wasCanceledByClientBefore));
        assertThat(watches).flatExtracting(WatchStream::responses).anyMatch(response -> response.progress() && response.isOfNoWatch())
                .anyMatch(response -> response.compactRevision() > 0).extracting(WatchStream.Response::cancelReason)
                .contains("mvcc: watcher range is empty", "mvcc: duplicate watch ID provided on the WatchStream",
                        "etcdserver: mvcc: required revision has been compacted");
    }

    @Test
    void the_same_seed_gives_the_same_history_and_another_gives_another() {
        Played played = SimulatedRun.play(quiet(ALL), 7);
        assertThat(SimulatedRun.play(quiet(ALL), 7)).isEqualTo(played);
        assertThat(SimulatedRun.play(quiet(ALL), 8).eventHash()).isNotEqualTo(played.eventHash());
    }

    @Test
    void a_simulation_has_the_phases_of_a_run_and_ends_with_the_final_reads_of_all_that_survive() {
        Played played = SimulatedRun.play(quiet(ALL), 3);
        History history = History.of(played.history());
        assertThat(history.notes(F.PHASE)).extracting(event -> event.value().path("name").asText()).containsExactly("setup", "load", "heal", "recovery", "final", "done");
        List<String> survivors = new ArrayList<>();
        history.run().path("nodes").forEach(node -> survivors.add(node.asText()));
        assertThat(survivors).hasSize(2);
        assertThat(history.operations()).filteredOn(operation -> operation.f().equals(F.FINAL_READ) && operation.ok()).extracting(Operation::node).containsOnlyElementsOf(survivors);
        assertThat(history.operations()).extracting(Operation::f).contains("lease-grant", "lease-put", "lease-keep-alive", F.COMPACT, F.WATCH);
    }

    @Test
    void the_load_ends_early_after_as_many_operations_as_are_wanted() {
        SimulatedScenario whole = quiet(ALL);
        Played played = SimulatedRun.play(new SimulatedScenario(whole.scenario(), whole.world(), whole.settleWithin(), 0, 0, Duration.ZERO, 50), 3);
        assertThat(played.operations()).isEqualTo(50);
        assertThat(played.violation()).isEmpty();
    }

    /** A cluster that cannot commit: its members' disks take longer than anybody waits. */
    @Test
    void who_does_not_settle_in_time_breaks_a_promise_of_liveness() {
        SimulatedScenario whole = quiet(ALL);
        WorldOptions quiet = whole.world();
        WorldOptions slow = new WorldOptions(3, quiet.net(), new WorldOptions.Disk(4_000_000_000L, 0), quiet.clocks(), quiet.node());
        Played played = SimulatedRun.play(new SimulatedScenario(whole.scenario(), slow, Duration.ofSeconds(3), 0, 0, Duration.ZERO, 50), 3);
        assertThat(played.violation()).map(Violation::promise).hasValueSatisfying(promise -> assertThat(promise).startsWith("liveness-"));
        assertThat(played.newest()).isNotEmpty();
    }

    private static Played limited(String limits) {
        return SimulatedRun.play(SimulatedScenarioFile.parse("f.yaml", """
                name: limited
                workloads: [{kind: register}]
                duration: 8s
                faults: [{kind: kill, target: leader, at: 1s, for: 3s}]
                limits: %s
                """.formatted(limits)), 5);
    }

    @Test
    void the_history_notes_that_a_killed_member_restarted() {
        History history = History.of(limited("{withoutSuccess: 20s}").history());

        assertThat(history.notes(F.NODE_EVENT)).extracting(event -> event.value().path("state").asText()).containsOnlyOnce("restarted");
    }

    @Test
    void limits_on_how_long_the_service_is_away_are_those_of_real_runs() {
        Played generous = limited("{withoutSuccess: 20s, newLeader: 20s, elsewhere: 20s, everywhereAfterHeal: 20s}");
        assertThat(generous.violation()).isEmpty();
        assertThat(generous.doubts()).isEmpty();
        assertThat(limited("{newLeader: 100ms}").violation()).hasValueSatisfying(violation -> {
            assertThat(violation.promise()).isEqualTo("availability");
            assertThat(violation.detail()).contains("(kill of n", "there was no new leader;", "the limit newLeader is 100 ms");
        });
    }

    @Test
    void an_exception_of_the_harness_is_no_violation() {
        int[] events = {0};
        Consumer<String> failing = line -> Objects.checkIndex(events[0]++, 500);

        assertThatThrownBy(() -> SimulatedRun.play(quiet(ALL), 1, failing)).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("seed 1").hasCauseInstanceOf(IndexOutOfBoundsException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "true,  java.util.ArrayList io.minos.node.mvcc.Store io.minos.node.apply.StateMachine io.minos.node.sim.SnapshotWorker",
        "true,  io.minos.node.Invariants io.minos.node.wal.MemoryWal io.minos.node.sim.LogWriter io.minos.scenarios.sim.SimulatedRun",
        "false, io.minos.node.Invariants io.minos.node.sim.Agenda io.minos.scenarios.sim.SimulatedRun",
        "false, io.minos.node.mvcc.Store io.minos.node.sim.promise.ReadPromise io.minos.node.sim.Life",
        "false, io.minos.node.raft.Membership io.minos.scenarios.sim.Survivors",
        "false, io.minos.checker.rule.durability.Durability io.minos.scenarios.sim.HistoryChecks"})
    void a_crash_is_the_nodes_if_its_code_threw_while_a_member_ran_it(boolean ofNode, String classes) {
        RuntimeException crash = new IllegalStateException();
        crash.setStackTrace(Stream.of(classes.split(" ")).map(type -> new StackTraceElement(type, "run", null, 1)).toArray(StackTraceElement[]::new));

        assertThat(Crashes.isOfNode(crash)).isEqualTo(ofNode);
    }

    @Test
    void no_workload_shares_its_keys_with_another_or_with_the_simulators_own_clients() {
        Stream<String> ofWorkloads = ScenarioFile.workloads().stream().filter(workload -> !workload.prefix().isEmpty())
                .map(WorkloadDefinition::prefix);

        assertThat(Stream.concat(ofWorkloads, Stream.of(Anomaly.PROBE_PREFIX, LeaseHolders.PREFIX, UserAdministrator.PREFIX)))
                .doesNotHaveDuplicates();
    }

    @Test
    @Tag("long")
    void banks_lists_counters_and_long_forks_are_valid_under_faults_and_every_check_decides() {
        Played played = SimulatedRun.play(SimulatedScenarioFile.parse("test", """
                name: transactions
                workloads: [{kind: bank}, {kind: list-append}, {kind: counter}, {kind: long-fork}, {kind: watch}]
                rate: 150
                timeout: 500ms
                duration: 9s
                faults: [{kind: partition, target: leader, at: 2s, for: 2s}, {kind: kill, target: leader, at: 6s, for: 1s}]
                """), 1);

        assertThat(played.history())
                .anyMatch(event -> event.f().equals(F.GUARDED_TXN) && event.type() == Event.Type.INFO);
        assertThat(played.violation()).isEmpty();
        assertThat(played.doubts()).isEmpty();
    }
}
