package io.minos.scenarios.sim;

import io.minos.checker.rule.etcd.EtcdWorkload;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.WorkloadRegistry;
import io.minos.node.sim.Randomness;
import io.minos.scenarios.hunt.draw.Dice;
import io.minos.scenarios.sim.Swarm.Focus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What clients do, drawn.
 *
 * @param rate operations a second
 * @param leases clients that hold a lease
 * @param users clients that authenticate; 0: authentication is off
 * @param askProgressEvery zero: clients that watch never ask for it
 */
record DrawnLoad(List<WorkloadDefinition> workloads, double rate, int concurrency, Duration timeout, Duration compactEvery, int leases, int users, Duration askProgressEvery) {
    private static final int REQUESTS_PER_TTL_MIN = 15;

    static DrawnLoad of(Randomness randomness, Focus focus) {
        Dice dice = new Dice(randomness.stream("swarm-load", 0));
        if (focus == Focus.CONSENSUS) {
            return ofRegisters(dice);
        }
        int users = users(new Dice(randomness.stream("swarm-users", 0)));
        int rate = focus == Focus.FAULTS ? dice.oneOf(20, 30, 50) : dice.oneOf(50, 100, 100, 100, 200);
        List<WorkloadDefinition> workloads = servable(workloads(randomness, users > 0), rate);
        // Any lease makes the check of leases ask for reads of leased keys, which a lease holder sends.
        int holdersMin = workloads.stream().allMatch(workload -> workload.leases().isZero()) ? 0 : 1;
        return new DrawnLoad(workloads.stream().toList(), rate,
                dice.between(2, 12),
                Duration.ofMillis(focus == Focus.FAULTS ? dice.scaled(200, 2_000) : dice.scaled(300, 5_000)),
                dice.chance(0.5) ? Duration.ofMillis(dice.scaled(500, 10_000)) : Duration.ZERO,
                dice.chance(0.5) ? dice.between(1, 5) : holdersMin,
                users,
                askProgressEvery(new Dice(randomness.stream("swarm-progress", 0))));
    }

    private static DrawnLoad ofRegisters(Dice dice) {
        WorkloadDefinition.Draw registers = WorkloadRegistry.named("register").orElseThrow().simulationDraw();
        return new DrawnLoad(List.of(registers.parameters().apply(dice)), dice.oneOf(50, 100),
                dice.between(15, 40), Duration.ofMillis(dice.scaled(200, 1_000)),
                Duration.ofMillis(dice.scaled(500, 5_000)), dice.chance(0.5) ? dice.between(1, 5) : 0, 0,
                Duration.ZERO);
    }

    /** Leaves out a workload whose leases would expire before it has used them. A longer load would not help it. */
    private static List<WorkloadDefinition> servable(List<WorkloadDefinition> drawn, double rate) {
        double ratePerShare = rate / drawn.stream().mapToInt(WorkloadDefinition::share).sum();
        return drawn.stream().filter(workload -> workload.leases().isZero()
                || ratePerShare * workload.share() * workload.leases().toSeconds() >= REQUESTS_PER_TTL_MIN).toList();
    }

    private static int users(Dice dice) {
        return dice.chance(0.25) ? dice.between(2, 4) : 0;
    }

    private static Duration askProgressEvery(Dice dice) {
        return dice.chance(0.25) ? Duration.ofMillis(dice.scaled(50, 2_000)) : Duration.ZERO;
    }

    /** The kinds that share a stream are drawn from it in a fixed order. Every other kind has a stream of its own. */
    private static List<WorkloadDefinition> workloads(Randomness randomness, boolean hasUsers) {
        Function<String, Dice> streams = name -> new Dice(randomness.stream("swarm-" + name, 0));
        Map<String, WorkloadDefinition.Draw> left = new TreeMap<>();
        WorkloadRegistry.all().forEach(workload -> left.put(workload.kind(), workload.simulationDraw()));
        List<WorkloadDefinition> drawn = new ArrayList<>();
        BiConsumer<String, Dice> maybe = (kind, dice) -> {
            WorkloadDefinition.Draw draw = left.remove(kind);
            if (dice.chance(draw.chance())) drawn.add(draw.parameters().apply(dice));
        };

        Dice dice = streams.apply("workloads");
        List<String> writing = Stream.of("register", "set", "txn").filter(kind -> dice.chance(left.get(kind).chance()))
                .toList();
        for (String kind : writing.isEmpty() ? List.of("register") : writing) {
            drawn.add(left.get(kind).parameters().apply(dice));
            if (kind.equals("register")) maybe.accept("readers", dice);
        }
        left.keySet().removeAll(List.of("register", "set", "txn", "readers"));
        List.of("watch", "sessions").forEach(kind -> maybe.accept(kind, dice));
        Dice leasing = streams.apply("leasing");
        List.of("lease", "lock").forEach(kind -> maybe.accept(kind, leasing));
        List.copyOf(left.keySet()).forEach(kind -> maybe.accept(kind, streams.apply(kind)));

        Dice watches = streams.apply("watches");
        drawn.replaceAll(one -> one instanceof WatchWorkload watch && watches.chance(0.4)
                ? watch.withDrawnWatches(watches) : one);
        // The simulator's own users and a workload's would change each other's rights.
        drawn.removeIf(one -> hasUsers && one instanceof EtcdWorkload own && own.hasUsers());
        return drawn;
    }
}
