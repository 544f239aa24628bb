package io.minos.scenarios.runner.internal.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.runner.Faults;
import io.minos.scenarios.runner.internal.episode.EpisodeStage;
import io.minos.scenarios.runner.internal.schedule.FaultScheduler;
import io.minos.scenarios.runner.internal.schedule.StateSensors;
import io.minos.scenarios.runner.internal.schedule.VirtualClock;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.internal.StormTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A storm of 30 s in virtual time, on five nodes that take writes while a majority is free of faults. */
@Timeout(120)
class StormPlayTest implements Faults {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

    private final VirtualClock clock = new VirtualClock();
    private final List<FaultSpec> injected = new CopyOnWriteArrayList<>();
    private final List<FaultSpec> inForce = new CopyOnWriteArrayList<>();
    private final AtomicLong writes = new AtomicLong();
    private boolean serves = true;
    private long mostAway;

    private void play(String storm, boolean mayLoseMajority) throws InterruptedException {
        var cluster = (ClusterLifecycle) java.lang.reflect.Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {ClusterLifecycle.class}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "nodes" -> NODES;
                    case "facts" -> Map.of();
                    case "leadingNodes" -> List.of("n2");
                    default -> Optional.empty();
                });
        var scheduler = new FaultScheduler(this, clock, text -> {});
        var stage = new EpisodeStage(cluster, ClusterState.UNKNOWN, scheduler,
                new StateSensors(cluster, ClusterState.UNKNOWN, scheduler), writes::get, clock::nanos);
        var table = new StormTable(ScenarioFile.parse("s", "name: s\nworkloads: [{kind: set}]\nstorm: " + storm).faults());
        BooleanSupplier over = scheduler.lane("storm", () ->
                new StormPlay(table, stage, new SplittableRandom(1), mayLoseMajority).perform(Duration.ofSeconds(30)));
        while (!over.getAsBoolean()) {
            clock.advance(Duration.ofMillis(10));
            long away = inForce.stream().flatMap(fault -> fault.target().named()).distinct().count();
            mostAway = Math.max(mostAway, away);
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

        assertThat(injected).hasSizeBetween(200, 600).anyMatch(fault -> fault.target().named().count() > 1)
                .anyMatch(fault -> fault.duration().toMillis() < 5).allMatch(fault -> fault.duration().toMillis() <= 400)
                .filteredOn(fault -> fault.kind() == FaultKind.PAUSE).hasSizeBetween(injected.size() / 6, injected.size() / 3);
        assertThat(mostAway).isGreaterThan(2);
        assertThat(writes.get()).isGreaterThan(1_500);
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

        assertThat(injected).hasSizeBetween(40, 80).allMatch(fault -> fault.target().equals(Target.parse("n2")));
    }

    @Override
    public boolean hasTarget(FaultSpec spec) {
        return inForce.stream().filter(other -> other.kind() == spec.kind()).flatMap(other -> other.target().named())
                .noneMatch(spec.target().named().toList()::contains);
    }

    @Override
    public Injected inject(FaultSpec spec) {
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
                inForce.remove(spec);
            }
        };
    }

    @Override
    public void observe() {}

    @Override
    public void healAll() {}
}
