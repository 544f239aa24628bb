package io.minos.scenarios.bench.grpc;

import io.grpc.ManagedChannel;
import io.minos.checker.history.Quantity;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.format.Quantities;
import io.minos.scenarios.bench.Round;
import io.minos.scenarios.bench.Rounds;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.cluster.PlainCluster;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.run.DriverSession;
import io.minos.scenarios.run.DriverSession.Count;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.etcd.EtcdProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures the driver of {@code run}, with its relay and its recording, beside a plain gRPC load of puts. The loads
 * take turns, so what disturbs one disturbs all.
 *
 * <p>The members of a run's cluster reach each other through the relay, whoever loads them. So the plain load is also
 * measured on a second cluster as anyone would start it: no relay, default settings, data on the disk.
 *
 * @param scenario has the cluster, the workloads and the number of clients; its faults are not injected
 * @param warmUp how long each load runs before the rounds
 * @param directory gets the nodes' data and the history
 */
public record DriverBench(
        StoreProgram program,
        Scenario scenario,
        int rounds,
        Duration round,
        Duration warmUp,
        Path directory,
        long seed) {
    private static final int PLAIN_CONNECTIONS = 6;

    /** Loads a cluster for a time. */
    private interface Task {
        Count run(Duration duration) throws InterruptedException;
    }

    /** One load and its measurements. */
    private static final class Line {
        private final String name;
        private final Task task;
        private final Supplier<Duration> storeTime;
        private final List<Double> perSecond = new ArrayList<>();
        private long ok;
        private long errors;
        private long ownNanos;
        private long storeNanos;

        Line(String name, Task task, Supplier<Duration> storeTime) {
            this.name = name;
            this.task = task;
            this.storeTime = storeTime;
        }

        void measure(Duration round) throws InterruptedException {
            Duration storeBefore = storeTime.get();
            Duration ownBefore = Rounds.ownProcessorTime();
            long startNanos = System.nanoTime();
            Count count = task.run(round);
            perSecond.add(count.ok() * 1e9 / (System.nanoTime() - startNanos));
            ownNanos += Rounds.ownProcessorTime().minus(ownBefore).toNanos();
            storeNanos += storeTime.get().minus(storeBefore).toNanos();
            ok += count.ok();
            errors += count.errors();
        }

        double median() {
            return perSecond.stream().sorted().toList().get(perSecond.size() / 2);
        }

        String text() {
            double operations = Math.max(1, ok);
            return String.format(
                    Locale.ROOT,
                    "%-28s %,8.0f %12.3f %12.3f %,7d",
                    name,
                    median(),
                    ownNanos / 1e6 / operations,
                    storeNanos / 1e6 / operations,
                    errors);
        }
    }

    /** Measures, and prints a table. */
    public void run(Consumer<String> out) throws IOException, InterruptedException {
        out.accept(String.format(
                Locale.ROOT,
                "%s, %s, workloads %s; %s of %s for each load, after %s of warm-up",
                Quantity.of(scenario.cluster().nodes(), "node"),
                Quantity.of(scenario.concurrency(), "client"),
                scenario.workloads().stream().map(WorkloadDefinition::kind).collect(Collectors.joining(", ")),
                Quantity.of(rounds, "round"),
                Quantities.duration(round),
                Quantities.duration(warmUp)));
        var spec = new ClusterSpec(
                program, scenario, directory.resolve(RunLogs.NODES), Optional.empty(), new SplittableRandom(seed));
        try (var connections = new Connections(false);
                var bare = PlainCluster.start(
                        program,
                        scenario.cluster().nodes(),
                        directory.resolve("plain"),
                        false,
                        connections::takesAWrite);
                var cluster = new ManagedCluster(spec);
                var driver = new DriverSession(scenario, cluster, directory, seed)) {
            List<String> endpoints = cluster.nodes().stream()
                    .map(cluster::address)
                    .map(EtcdProgram::url)
                    .toList();
            List<ManagedChannel> toSame = connections.open(endpoints, PLAIN_CONNECTIONS);
            List<ManagedChannel> toBare = connections.open(bare.endpoints(), PLAIN_CONNECTIONS);
            try {
                compare(
                        new Line("driver", driver::work, cluster::processorTime),
                        new Line("plain load, same cluster", puts(toSame), cluster::processorTime),
                        new Line("plain load, plain cluster", puts(toBare), bare::processorTime),
                        out);
            } finally {
                Stream.concat(toSame.stream(), toBare.stream()).forEach(ManagedChannel::shutdownNow);
            }
        }
    }

    private Task puts(List<ManagedChannel> channels) {
        var seeds = new SplittableRandom(seed);
        return duration -> {
            Round.Result result =
                    Load.run(List.copyOf(channels), scenario.concurrency(), Work.PUT, duration, seeds.nextLong());
            return new Count(result.latencyNanos().getTotalCount(), result.errors());
        };
    }

    private void compare(Line driver, Line same, Line bare, Consumer<String> out) throws InterruptedException {
        List<Line> lines = List.of(same, bare, driver);
        for (Line line : lines) {
            line.task.run(warmUp);
        }
        for (int i = 0; i < rounds; i++) {
            for (Line line : lines) {
                line.measure(round);
            }
        }
        out.accept(String.format(
                Locale.ROOT, "%-28s %8s %12s %12s %7s", "load", "op/s", "Minos ms/op", "store ms/op", "errors"));
        Stream.of(driver, same, bare).map(Line::text).forEach(out);
        out.accept(String.format(
                Locale.ROOT,
                "The driver reaches %.0f%% of the plain load's throughput on the same cluster, and %.0f%% of that "
                        + "on the plain cluster.",
                100 * driver.median() / same.median(),
                100 * driver.median() / bare.median()));
        out.accept("ms/op is processor time for each successful operation. That of Minos is the whole JVM's.");
    }
}
