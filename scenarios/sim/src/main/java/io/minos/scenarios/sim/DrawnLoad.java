package io.minos.scenarios.sim;

import io.minos.checker.internal.discovery.WorkloadRegistry;
import io.minos.checker.internal.etcd.EtcdWorkload;
import io.minos.checker.internal.watch.WatchWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.node.sim.Randomness;
import io.minos.scenarios.draw.Dice;
import io.minos.scenarios.scenario.Workload;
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
record DrawnLoad(List<Workload> workloads, double rate, int concurrency, Duration timeout, Duration compactEvery, int leases, int users, Duration askProgressEvery) {
    static DrawnLoad of(Randomness randomness) {
        Dice dice = new Dice(randomness.stream("swarm-load", 0));
        int users = users(new Dice(randomness.stream("swarm-users", 0)));
        return new DrawnLoad(workloads(randomness, users > 0),
                dice.oneOf(20, 50, 50, 100, 100, 100, 200),
                dice.between(2, 12),
                Duration.ofMillis(dice.scaled(300, 5_000)),
                dice.chance(0.5) ? Duration.ofMillis(dice.scaled(1_000, 20_000)) : Duration.ZERO,
                dice.chance(0.5) ? dice.between(1, 5) : 0,
                users,
                askProgressEvery(new Dice(randomness.stream("swarm-progress", 0))));
    }

    private static int users(Dice dice) {
        return dice.chance(0.25) ? dice.between(2, 4) : 0;
    }

    private static Duration askProgressEvery(Dice dice) {
        return dice.chance(0.25) ? Duration.ofMillis(dice.scaled(50, 2_000)) : Duration.ZERO;
    }

    /** The kinds that share a stream are drawn from it in a fixed order. Every other kind has a stream of its own. */
    private static List<Workload> workloads(Randomness randomness, boolean hasUsers) {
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
        return drawn.stream().map(Workload::of).toList();
    }
}
