package io.minos.scenarios.run.round;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.check.profile.StoreTimes;
import io.minos.checker.history.HistoryWriter;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.LogFiles;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.node.NodeInspection;
import io.minos.scenarios.run.episode.EpisodeClients;
import io.minos.scenarios.run.episode.EpisodeStage;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.run.schedule.ScheduledFault;
import io.minos.scenarios.run.schedule.StateSensors;
import io.minos.scenarios.run.schedule.VirtualClock;
import io.minos.scenarios.run.steady.FaultGate;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.StormTable;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A storm of 30 s in virtual time, on five nodes that take writes while a majority is free of faults. */
@Timeout(120)
class StormPlayTest implements Faults, EpisodeClients {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

    private final VirtualClock clock = new VirtualClock();
    private final List<FaultSpec> injected = new CopyOnWriteArrayList<>();
    private final List<FaultSpec> inForce = new CopyOnWriteArrayList<>();
    /** The kind of a fault in force and that of the next one, and those of the pairs that had a node in common. */
    private final List<String> together = new CopyOnWriteArrayList<>();

    private final List<String> sharedNodes = new CopyOnWriteArrayList<>();
    private final AtomicLong writes = new AtomicLong();
    private boolean serves = true;
    private long mostAway;
    private int rounds = 1;
    private Runnable restart = () -> {};
    private Runnable firstHeal = () -> {};
    private Duration restartTime = Duration.ZERO;
    private final List<Double> loads = new CopyOnWriteArrayList<>();
    private volatile String leader = "n2";
    private final List<String> readWhileAway = new CopyOnWriteArrayList<>();
    private Runnable everyTick = () -> {};
    private Optional<JsonNode> profile = Optional.empty();

    @TempDir
    Path logs;

    private void play(String storm, boolean mayLoseMajority) throws InterruptedException {
        play(storm, (table, stage) -> {
            var play = new StormPlay(table, stage, new SplittableRandom(1), mayLoseMajority);
            Collections.nCopies(rounds, Duration.ofSeconds(30).dividedBy(rounds))
                    .forEach(length -> play.perform(length, false));
        });
    }

    private void play(String storm, BiConsumer<StormTable, EpisodeStage> lane) throws InterruptedException {
        var cluster = (ClusterLifecycle) java.lang.reflect.Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClusterLifecycle.class, NodeInspection.class, Nodes.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "nodes" -> NODES;
                    case "facts" -> Map.of();
                    case "recoveryBound" -> StoreTimes.USUAL_RECOVERY;
                    case "leadingNodes" -> List.of(leader);
                    case "profile" -> profile;
                    case "backends" -> List.of();
                    case "capability" -> Optional.of(proxy);
                    case "capabilities" ->
                        Capabilities.of((Nodes) proxy).with(LogFiles.class, node -> Optional.of(logs.resolve(node)));
                    default -> Optional.empty();
                });
        var scheduler = new FaultScheduler(this, FaultGate.OPEN, clock, text -> {});
        if (!restartTime.isZero()) restart = () -> scheduler.rest(restartTime);
        var stage = new EpisodeStage(
                cluster,
                ClusterState.UNKNOWN,
                scheduler,
                new StateSensors(cluster, ClusterState.UNKNOWN, scheduler),
                this,
                clock::nanos);
        var table = new StormTable(ScenarioFile.parse("s", "name: s\nworkloads: [{kind: set}]\nstorm: " + storm)
                .faults());
        BooleanSupplier over = scheduler.lane("storm", () -> lane.accept(table, stage));
        while (!over.getAsBoolean()) {
            clock.advance(Duration.ofMillis(10));
            long away = inForce.stream()
                    .flatMap(fault -> fault.target().named())
                    .distinct()
                    .count();
            mostAway = Math.max(mostAway, away);
            everyTick.run();
            if (serves && away < 3) writes.incrementAndGet();
        }
        assertThat(inForce).as("faults that outlast the storm").isEmpty();
        scheduler.stop();
        clock.release();
        scheduler.end();
    }

    @Test
    void faults_overlap_by_their_weights_and_leave_a_majority_most_of_the_time() throws InterruptedException {
        play("{rate: 20, for: 1ms..400ms, kinds: [{kind: kill, weight: 3}, pause]}", true);

        assertThat(injected)
                .hasSizeBetween(200, 600)
                .anyMatch(fault -> fault.target().named().count() > 1)
                .anyMatch(fault -> fault.duration().toMillis() < 5)
                .allMatch(fault -> fault.duration().toMillis() <= 400)
                .filteredOn(fault -> fault.kind() == FaultKind.PAUSE)
                .hasSizeBetween(injected.size() / 6, injected.size() / 3);
        assertThat(mostAway).isGreaterThan(2);
        assertThat(writes.get()).isGreaterThan(1_500);
    }

    @ParameterizedTest
    @CsvSource({"900, 1, 2", "3000, 20, 100"})
    void slow_restarts_leave_time_for_other_faults(int restartMillis, int least, int most) throws InterruptedException {
        restartTime = Duration.ofMillis(restartMillis);
        play("{rate: 20, for: 100ms, kinds: [{kind: kill, weight: 1000}, pause]}", false);

        assertThat(injected)
                .filteredOn(fault -> fault.kind() == FaultKind.PAUSE)
                .hasSizeBetween(least, most);
    }

    @Test
    void a_storm_makes_up_for_the_time_that_its_first_evidence_took() throws Exception {
        try (var history = HistoryWriter.create(logs.resolve("history"), new ObjectMapper().createObjectNode())) {
            play("{rate: 20, for: 100ms, kinds: [partition]}", (table, stage) -> {
                firstHeal = () -> stage.scheduler().rest(Duration.ofSeconds(18));
                new RoundSeries(stage, history, new SplittableRandom(1))
                        .playStorm(table, clock.nanos() + Duration.ofSeconds(20).toNanos(), false);
            });
        }

        assertThat(injected).hasSizeGreaterThan(50);
    }

    @Test
    void an_action_is_aimed_at_a_node_that_is_cut_off_and_a_crash_at_the_node_of_an_action()
            throws InterruptedException {
        play("{rate: 10, for: 100ms..300ms, kinds: [partition, kill, {kind: defragment, for: 1ms}]}", true);

        long actions = injected.stream()
                .filter(fault -> fault.kind() == FaultKind.DEFRAGMENT)
                .count();
        assertThat(sharedNodes).filteredOn("partition defragment"::equals).hasSizeGreaterThan((int) actions / 10);
        assertThat(sharedNodes).doesNotContain("kill defragment");
        assertThat(IntStream.range(1, injected.size())
                        .filter(next -> injected.get(next).kind() == FaultKind.KILL
                                && injected.get(next - 1).kind() == FaultKind.DEFRAGMENT
                                && injected.get(next - 1)
                                        .target()
                                        .equals(injected.get(next).target())))
                .hasSizeGreaterThan((int) actions / 10);
    }

    @Test
    void a_round_has_each_procedure_once_and_no_node_is_killed_on_a_full_disk() throws InterruptedException {
        rounds = 6;
        play("{rate: 20, for: 200ms..900ms, kinds: [kill, partition, disk-full, member-remove, member-replace]}", true);

        assertThat(injected)
                .filteredOn(fault -> fault.kind() == FaultKind.DISK_FULL)
                .hasSizeBetween(3, rounds);
        assertThat(together)
                .contains("disk-full kill", "member-remove partition")
                .doesNotContain("member-remove member-replace", "member-replace member-remove");
        assertThat(sharedNodes).doesNotContain("disk-full kill", "kill disk-full", "member-remove kill");
    }

    @Test
    void a_round_may_end_with_only_its_leader_away() throws InterruptedException {
        List<Target> away = new ArrayList<>();
        play("{rate: 2, for: 10ms, kinds: [pause]}", (table, stage) -> {
            StormPlay.Ending ending =
                    new StormPlay(table, stage, new SplittableRandom(1), true).perform(Duration.ofSeconds(5), true);
            stage.scheduler().rest(Duration.ofSeconds(5));
            inForce.forEach(fault -> away.add(fault.target()));
            ending.kept().forEach(ScheduledFault::release);
            stage.scheduler().awaitHeals(ending.kept());
        });

        assertThat(away).containsExactly(Target.parse(leader));
    }

    @Test
    void an_existing_cluster_keeps_its_majority() throws InterruptedException {
        play("{rate: 100, for: 400ms, kinds: [pause, partition, {kind: reset, weight: 3}]}", false);

        assertThat(mostAway).isEqualTo(2);
    }

    @Test
    void a_store_that_takes_no_write_gets_no_further_fault() throws InterruptedException {
        serves = false;

        play("{rate: 20, for: 10ms, kinds: [kill]}", true);

        assertThat(injected).hasSize(3);
    }

    @Test
    void a_storm_keeps_to_its_rate_and_its_targets() throws InterruptedException {
        play("{rate: 2, for: 10ms, kinds: [{kind: kill, target: leader}]}", true);

        assertThat(injected)
                .hasSizeBetween(40, 80)
                .allMatch(fault -> fault.target().equals(Target.parse("n2")));
    }

    @Test
    void a_gap_between_two_faults_goes_on_in_the_next_round() throws InterruptedException {
        rounds = 30;
        play("{rate: 0.1, for: 10ms, kinds: [kill]}", true);

        assertThat(injected).hasSizeBetween(1, 10);
    }

    @Test
    void some_outages_follow_the_leaders_and_end_at_the_next_election() throws InterruptedException {
        List<Integer> overlaps = new ArrayList<>();
        everyTick = () -> {
            if (inForce.stream().anyMatch(fault -> fault.target().equals(Target.parse(leader)))) {
                leader = NODES.get((NODES.indexOf(leader) + 1) % NODES.size());
            }
            writes.addAndGet(50); // This ends each burst at once.
            overlaps.add((int) inForce.stream()
                    .filter(fault -> fault.duration().toMillis() == 400)
                    .count());
        };
        play("{rate: 5, for: 1ms..400ms, kinds: [pause]}", true);

        // Only the faults of a series or a burst are planned with the greatest length.
        long longest = injected.stream()
                .filter(fault -> fault.duration().toMillis() == 400)
                .count();
        assertThat(longest - Collections.frequency(loads, 6.0)).isGreaterThan(20);
        assertThat(10 * overlaps.stream().mapToLong(Integer::longValue).sum() / longest)
                .isLessThan(100);
        assertThat(injected).as("the series keep to the rate").hasSizeLessThan(180);
        assertThat(loads).contains(0.0, 1.0, 4.0, 6.0);
    }

    @Test
    void a_series_of_cuts_favours_earlier_leaders_and_holds_single_links() throws InterruptedException {
        everyTick = () -> {
            if (inForce.stream()
                    .anyMatch(fault ->
                            fault.kind() == FaultKind.CLOG && fault.target().equals(Target.parse(leader)))) {
                leader = NODES.get((NODES.indexOf(leader) + 1) % NODES.size());
            }
        };

        play("{rate: 20, for: 1ms..100ms, kinds: [clog, {kind: clog, parameters: {direction: in}}]}", true);

        // Of the ten links, a star leaves three and a leader with one follower four.
        assertThat(injected)
                .filteredOn(FaultSpec::namesItsNodes)
                .extracting(fault -> fault.parameters().get("links").split(",", -1).length)
                .contains(7, 6, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pause", "kill"})
    void a_read_waits_at_a_paused_node_before_it_resumes(String kind) throws InterruptedException {
        play("{rate: 1, for: 50ms, kinds: [{kind: " + kind + ", target: n4}]}", true);

        assertThat(readWhileAway).hasSize(kind.equals("pause") ? injected.size() : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void crashes_hit_the_node_that_logs_a_state_unless_the_cluster_is_an_existing_one(boolean own) throws Exception {
        profile = Optional.of(new ObjectMapper().readTree("{\"states\": {\"saving\": {\"from\": \"saving\"}}}"));
        try (var log = new PrintStream(logs.resolve("n5").toFile(), StandardCharsets.UTF_8)) {
            everyTick = () -> log.println("saving");
            play("{rate: 10, for: 5ms, kinds: [kill]}", own);
        }

        long hits = injected.stream()
                .filter(fault -> fault.target().equals(Target.parse("n5")))
                .count();
        assertThat(hits > injected.size() / 5)
                .as("%d of %d", hits, injected.size())
                .isEqualTo(own);
    }

    @Override
    public long writes() {
        return writes.get();
    }

    @Override
    public void scale(double factor) {
        loads.add(factor);
    }

    @Override
    public void readAt(String node) {
        if (inForce.stream().anyMatch(fault -> fault.target().equals(Target.parse(node)))) readWhileAway.add(node);
    }

    @Override
    public boolean hasTarget(FaultSpec spec) {
        return inForce.stream()
                .filter(other -> other.kind() == spec.kind())
                .flatMap(other -> other.target().named())
                .noneMatch(spec.target().named().toList()::contains);
    }

    @Override
    public Injected inject(FaultSpec spec) {
        for (FaultSpec earlier : inForce) {
            String kinds = earlier.kind().text() + " " + spec.kind().text();
            together.add(kinds);
            if (earlier.target().named().anyMatch(spec.target().named().toList()::contains)) sharedNodes.add(kinds);
        }
        injected.add(spec);
        inForce.add(spec);
        return new Injected() {
            @Override
            public String describe() {
                return "";
            }

            @Override
            public List<String> targets() {
                return spec.target().named().toList();
            }

            @Override
            public void heal() {
                if (spec.kind() == FaultKind.KILL) restart.run();
                if (injected.size() == 1) firstHeal.run();
                inForce.remove(spec);
            }
        };
    }

    @Override
    public void observe() {}

    @Override
    public void healAll() {}
}
