package io.minos.scenarios.run.steady;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.profile.StoreTimes;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.run.schedule.TimedLanes;
import io.minos.scenarios.run.schedule.VirtualClock;
import io.minos.scenarios.run.steady.SteadyState.Finding;
import io.minos.scenarios.scenario.ScenarioFile;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Schedules faults on a model of a cluster, in virtual time. The log has whole seconds, rounded down. */
@Timeout(120)
class SteadyStateTest implements Faults {
    private static final String PAUSE_N2 = "{kind: pause, target: n2, at: 3s, for: 10s}";
    private static final long STEP_MILLIS = 50;

    /** How long a status request and a read take, in milliseconds; a negative time is that of a failure. */
    enum Behaviour {
        SERVES(0, 50),
        SLOW(700, 900),
        REFUSES(0, -50),
        BLOCKS(0, -1_000),
        FROZEN(-1_000, -1_000),
        DEAD(-50, -50),
        /** As a node behind an adapter, whose status request is a read. */
        WAITS_FOR_PEERS(-1_000, -1_000),
        /** As a frozen replica, whose clients send to the primary. */
        FROZEN_AND_BYPASSED(-1_000, 50);

        private final long statusMillis;
        private final long readMillis;

        Behaviour(long statusMillis, long readMillis) {
            this.statusMillis = statusMillis;
            this.readMillis = readMillis;
        }
    }

    private record Request(long sentMillis, long endMillis, Behaviour behaviour) {}

    private final VirtualClock clock = new VirtualClock();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Set<String> hit = ConcurrentHashMap.newKeySet();
    private final Map<String, Request> statuses = new HashMap<>();
    private final Map<String, Request> reads = new HashMap<>();
    private List<String> nodes = List.of("n1", "n2", "n3");
    private List<String> backends = List.of();
    private boolean isAttached = true;
    private boolean hasLeader = true;
    private Function<String, Behaviour> behaviour = node -> Behaviour.SERVES;
    private BooleanSupplier writesFail = () -> false;
    private long electionMillis;
    private SteadyState state;
    private String abort = "";

    @ParameterizedTest
    @EnumSource(names = {"SERVES", "SLOW"})
    void a_healthy_cluster_gets_its_fault(Behaviour ofAll) throws Exception {
        behaviour = node -> ofAll;

        play(PAUSE_N2, 20);

        assertThat(log).filteredOn(line -> !line.contains("waited")).containsExactly("3 inject n2", "13 heal n2");
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSES", "BLOCKS", "FROZEN", "DEAD", "WAITS_FOR_PEERS", "FROZEN_AND_BYPASSED"})
    void a_fault_is_given_up_while_a_member_is_down(Behaviour ofN3) throws Exception {
        between(1_000, 99_000, "n3", ofN3);

        play(PAUSE_N2, 30);

        assertThat(log).hasSize(2).last().isEqualTo("18 abort");
        assertThat(log.get(0)).matches("[23] down n3 since [01]");
        assertThat(abort)
                .matches("a fault waited 15 s for the steady state and was not injected: "
                        + "n3 had not served for 17\\.\\d s");
    }

    @Test
    void a_fault_that_has_waited_keeps_its_length_and_its_distance_from_the_next() throws Exception {
        between(1_000, 7_000, "n3", Behaviour.REFUSES);

        play("{kind: pause, target: n2, at: 3s, for: 3s}, {kind: pause, target: n1, at: 8s, for: 1s}", 20);

        assertThat(log)
                .containsExactlyInAnyOrder(
                        "2 down n3 since 1",
                        "7 up n3",
                        "7 waited 4",
                        "7 inject n2",
                        "10 heal n2",
                        "12 inject n1",
                        "13 heal n1");
        assertThat(Duration.ofNanos(state.waitedNanos()).toSeconds()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"at: 0s", "at: 0s, every: 5s", "afterOperations: 0"})
    void nothing_is_assumed_of_a_member_that_has_not_served_yet(String trigger) throws Exception {
        between(0, 99_000, "n3", Behaviour.FROZEN);

        play("{kind: pause, target: n2, for: 1s, " + trigger + "}", 20);

        assertThat(log).containsExactly("2 down n3 since 0", "15 abort");
    }

    @Test
    void a_member_that_falls_silent_just_before_the_fault_holds_it_back() throws Exception {
        between(2_950, 99_000, "n3", Behaviour.FROZEN);

        play(PAUSE_N2, 20);

        assertThat(log).noneMatch(line -> line.contains("inject")).contains("18 abort");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_triggered_fault_needs_the_steady_state_when_its_trigger_comes(boolean isSteady) throws Exception {
        electionMillis = 20_000;
        between(19_300, 99_000, "n3", isSteady ? Behaviour.SERVES : Behaviour.FROZEN);

        play("{kind: pause, target: n2, when: {leaderElected: 500ms}, for: 1s}", 40);

        assertThat(log)
                .isEqualTo(
                        isSteady ? List.of("20 inject n2", "21 heal n2") : List.of("21 down n3 since 19", "35 abort"));
    }

    @Test
    void a_fault_that_finds_no_leader_names_the_members_that_are_down() throws Exception {
        hasLeader = false;
        behaviour = node -> node.equals("n1") ? Behaviour.SERVES : Behaviour.DEAD;

        play(PAUSE_N2, 20);

        assertThat(abort).contains("n2 had not served", "n3 had not served").doesNotContain("n1");
    }

    @Test
    void a_fault_waits_while_the_store_serves_only_reads() throws Exception {
        writesFail = () -> true;

        play(PAUSE_N2, 20);

        assertThat(log).containsExactly("18 abort");
        assertThat(abort).endsWith("the clients' writes were failing");
    }

    @Test
    void writes_have_as_long_as_a_target_to_recover_from_an_earlier_fault() throws Exception {
        writesFail = () -> millis() > 3_500 && millis() < 30_000;

        play("{kind: kill, target: n2, at: 3s, for: 1s}, {kind: kill, target: n3, at: 5s, for: 1s}", 40);

        assertThat(log).contains("30 inject n3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void only_on_its_own_nodes_minos_adds_a_fault_while_writes_fail_under_its_first_one(boolean attached)
            throws Exception {
        isAttached = attached;
        writesFail = () -> hit.contains("n2");

        play(PAUSE_N2 + ", {kind: pause, target: n3, at: 5s, for: 1s}", 20);

        assertThat(log).contains("13 heal n2", attached ? "13 inject n3" : "5 inject n3");
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSES", "BLOCKS", "FROZEN", "DEAD", "WAITS_FOR_PEERS", "FROZEN_AND_BYPASSED"})
    void a_member_that_fails_during_a_fault_ends_it(Behaviour ofN3) throws Exception {
        between(5_200, 99_000, "n3", ofN3);

        play(PAUSE_N2, 20);

        assertThat(String.join(", ", log)).matches("3 inject n2, [67] down n3 since 5, [67] abort, [67] heal n2");
        assertThat(abort).startsWith("n3 went down during a fault");
    }

    @Test
    void of_two_members_without_a_quorum_only_the_silent_one_is_down() throws Exception {
        behaviour =
                node -> millis() < 5_200 ? Behaviour.SERVES : node.equals("n3") ? Behaviour.FROZEN : Behaviour.BLOCKS;

        play(PAUSE_N2, 20);

        assertThat(log).containsExactly("3 inject n2", "7 down n3 since 5", "7 abort", "7 heal n2");
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSES", "BLOCKS", "WAITS_FOR_PEERS"})
    void the_replicas_of_a_frozen_primary_are_not_down(Behaviour ofReplicas) throws Exception {
        behaviour = node -> hit.isEmpty() ? Behaviour.SERVES : ofReplicas;

        play(PAUSE_N2, 20);

        assertThat(log).containsExactly("3 inject n2", "13 heal n2");
    }

    @Test
    void a_follower_may_rejoin_later_than_its_peer_after_an_election() throws Exception {
        behaviour = node ->
                hit.isEmpty() || millis() > (node.equals("n1") ? 5_000 : 8_000) ? Behaviour.SERVES : Behaviour.REFUSES;

        play(PAUSE_N2, 20);

        assertThat(log).containsExactly("3 inject n2", "13 heal n2");
    }

    @Test
    void a_node_whose_backend_is_under_a_fault_is_not_down() throws Exception {
        backends = List.of("n2");
        behaviour = node -> !hit.isEmpty() && node.equals("n3") ? Behaviour.BLOCKS : Behaviour.SERVES;

        play(PAUSE_N2, 20);

        assertThat(log).containsExactly("3 inject n2", "13 heal n2");
    }

    @Test
    void one_long_pause_of_minos_itself_is_no_outage() throws Exception {
        play("{kind: pause, target: n2, at: 1s}", 10);

        state.statusFailed("n3", Duration.ofSeconds(5).toNanos(), true);

        assertThat(state.review()).isEmpty();
        assertThat(state.abortReason()).isEmpty();
    }

    @Test
    void a_store_that_stays_down_after_the_heal_is_not_excused() throws Exception {
        behaviour = node -> millis() > 3_500 ? Behaviour.REFUSES : Behaviour.SERVES;

        play(PAUSE_N2, 30);

        assertThat(log).containsExactly("3 inject n2", "13 heal n2");
    }

    @Test
    void the_next_fault_waits_for_the_last_target_which_is_not_reported_as_down() throws Exception {
        between(3_500, 30_000, "n2", Behaviour.DEAD);

        play("{kind: kill, target: n2, at: 3s, for: 1s}, {kind: kill, target: n3, at: 5s, for: 1s}", 40);

        assertThat(log)
                .containsExactlyInAnyOrder("3 inject n2", "4 heal n2", "30 waited 25", "30 inject n3", "31 heal n3");
    }

    @Test
    void a_target_that_never_recovers_is_named() throws Exception {
        between(3_500, 999_000, "n2", Behaviour.DEAD);

        play("{kind: kill, target: n2, at: 3s, for: 1s}, {kind: kill, target: n3, at: 5s, for: 1s}", 70);

        assertThat(log).containsExactly("3 inject n2", "4 heal n2", "65 abort");
        assertThat(abort).contains("waited 60 s", "n2 had not served");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void only_on_its_own_nodes_minos_adds_a_fault_while_its_first_one_stops_all_service(boolean attached)
            throws Exception {
        isAttached = attached;
        nodes = List.of("n1", "n2", "n3", "n4", "n5");
        behaviour = node -> hit.contains("n2") ? Behaviour.REFUSES : Behaviour.SERVES;

        play(PAUSE_N2 + ", {kind: pause, target: n3, at: 5s, for: 1s}", 20);

        assertThat(log).contains("13 heal n2", attached ? "13 inject n3" : "5 inject n3");
    }

    @Test
    void a_trigger_may_hit_a_recovering_member_again_but_no_other() throws Exception {
        between(3_500, 99_000, "n2", Behaviour.DEAD);
        writesFail = () -> millis() > 3_500;
        play("{kind: kill, target: n2, at: 3s, for: 1s}", 5);

        List<FaultSpec> triggered = parse("{kind: kill, target: n2, when: {leaderElected: 500ms}}, "
                + "{kind: kill, target: n3, when: {leaderElected: 500ms}}");

        assertThat(triggered).map(state::admits).containsExactly(true, false);
    }

    private void between(long fromMillis, long toMillis, String node, Behaviour meanwhile) {
        behaviour =
                one -> one.equals(node) && millis() >= fromMillis && millis() < toMillis ? meanwhile : Behaviour.SERVES;
    }

    private long millis() {
        return Duration.ofNanos(clock.nanos()).toMillis();
    }

    private void note(String text) {
        log.add(millis() / 1_000 + " " + text);
    }

    private static List<FaultSpec> parse(String faults) {
        return ScenarioFile.parse(
                        "test", "name: t\nworkloads: [{kind: register}]\nduration: 60s\nfaults: [" + faults + "]")
                .faults();
    }

    /** Does what the monitor and the abort of a run do. */
    private void play(String faults, int seconds) throws InterruptedException {
        state = new SteadyState(nodes, backends, isAttached, StoreTimes.USUAL_RECOVERY, clock::nanos);
        var scheduler = new FaultScheduler(this, state, clock, text -> {});
        new TimedLanes(
                parse(faults),
                Duration.ofSeconds(60),
                StoreTimes.USUAL_RECOVERY,
                scheduler,
                new ClusterState() {
                    @Override
                    public Optional<Reign> reign() {
                        return Optional.of(new Reign("n1", 2, Duration.ofMillis(millis() - electionMillis)))
                                .filter(reign -> !reign.age().isNegative());
                    }
                },
                () -> 0);
        while (millis() < seconds * 1_000L && abort.isEmpty()) {
            clock.advance(Duration.ofMillis(STEP_MILLIS));
            nodes.stream().filter(node -> !state.isUnderFault(node)).forEach(this::probe);
            state.writesFail(writesFail.getAsBoolean());
            state.review().forEach(this::note);
            state.abortReason().ifPresent(reason -> {
                abort = reason;
                note("abort");
            });
        }
        scheduler.stop();
        clock.release();
        scheduler.end();
    }

    private void probe(String node) {
        Behaviour now = behaviour.apply(node);
        Request status = statuses.computeIfAbsent(node, any -> request(now, now.statusMillis));
        if (status.endMillis() <= millis() && statuses.remove(node, status)) {
            if (status.behaviour().statusMillis >= 0) state.answered(node);
            else state.statusFailed(node, nanos(status), status.behaviour() != Behaviour.WAITS_FOR_PEERS);
        }
        Request read = reads.computeIfAbsent(node, any -> request(now, now.readMillis));
        if (read.endMillis() <= millis() && reads.remove(node, read) && !backends.contains(node)) {
            if (read.behaviour().readMillis >= 0) state.served(node, clock.nanos());
            else state.readFailed(node, nanos(read));
        }
    }

    private Request request(Behaviour now, long takesMillis) {
        return new Request(millis(), millis() + Math.abs(takesMillis), now);
    }

    private static long nanos(Request request) {
        return Duration.ofMillis(request.sentMillis()).toNanos();
    }

    private void note(Finding finding) {
        if (finding instanceof Finding.Down down) {
            note("down " + down.node() + " since "
                    + Duration.ofNanos(down.seenNanos()).toSeconds());
        } else if (finding instanceof Finding.Up up) {
            note("up " + up.node());
        } else if (finding instanceof Finding.Waited waited && waited.isReached()) {
            note("waited " + Duration.ofNanos(waited.nanos()).toSeconds());
        }
    }

    @Override
    public boolean hasTarget(FaultSpec spec) {
        return hasLeader;
    }

    @Override
    public Injected inject(FaultSpec spec) {
        String node = spec.target().named().findFirst().orElseThrow();
        state.injected(node, List.of(node));
        hit.add(node);
        note("inject " + node);
        return new Injected() {
            @Override
            public String describe() {
                return node;
            }

            @Override
            public void heal() {
                hit.remove(node);
                state.healed(node);
                note("heal " + node);
            }
        };
    }

    @Override
    public void observe() {}

    @Override
    public void healAll() {
        if (!hit.isEmpty()) note("heal all");
    }
}
