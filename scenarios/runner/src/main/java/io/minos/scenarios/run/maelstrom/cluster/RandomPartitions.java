package io.minos.scenarios.run.maelstrom.cluster;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.network.Way;
import io.minos.scenarios.cluster.maelstrom.Network;
import io.minos.scenarios.run.schedule.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The partitions of {@code minos maelstrom}, whose command line says only how long they last. They come on the ordinary
 * schedule from the ordinary nemesis. To the nodes, a partition that drops no message is the same as none; so each
 * waits for a message between two nodes, and its sides are drawn among those that drop that message.
 *
 * @param interval how long a partition lasts, and the time between two
 * @param asInMaelstrom whether they have Maelstrom's shapes and random times, of which the interval is the mean
 */
public record RandomPartitions(Duration interval, boolean asInMaelstrom) {
    /** After so many partitions their times repeat. */
    private static final int TIMES_MAX = 16;
    /** A ring names each of its links, of which there are half the square of this. */
    private static final int RING_NODES_MAX = 100;

    /** Returns the faults of the scenario. */
    public List<FaultSpec> schedule(long seed) {
        if (!asInMaelstrom) {
            return List.of(repeated(interval, interval, interval.multipliedBy(2)));
        }
        Random random = new Random(seed);
        List<Duration> times = Stream.generate(
                        () -> Duration.ofNanos(1 + (long) (2 * random.nextDouble() * interval.toNanos())))
                .limit(2L * TIMES_MAX)
                .toList();
        Duration cycle = times.stream().reduce(Duration.ZERO, Duration::plus);
        List<FaultSpec> faults = new ArrayList<>();
        Duration at = Duration.ZERO;
        for (int i = 0; i < times.size(); i += 2) {
            faults.add(repeated(at, times.get(i), cycle));
            at = at.plus(times.get(i)).plus(times.get(i + 1));
        }
        return faults;
    }

    private static FaultSpec repeated(Duration first, Duration length, Duration period) {
        return new FaultSpec(
                FaultKind.PARTITION, new Target.Any(), Map.of(), new Trigger.Every(first, period, false), length);
    }

    /** Returns one partition, at random. */
    FaultSpec draw(List<String> nodes, Random random) {
        List<String> order = new ArrayList<>(nodes);
        Collections.shuffle(order, random);
        int size = order.size();
        if (!asInMaelstrom) {
            return isolate(random.nextInt(3) == 0 ? FaultKind.PARTITION_ONE_WAY : FaultKind.PARTITION, order, size / 2);
        }
        // jepsen.nemesis.combined/grudge: one, minority-third, majority, majorities-ring
        List<FaultSpec> shapes = new ArrayList<>(Stream.of(1, (size - 1) / 3, size / 2)
                .filter(count -> count > 0)
                .map(count -> isolate(FaultKind.PARTITION, order, count))
                .toList());
        if (size > 2 && size <= RING_NODES_MAX && order.stream().noneMatch(node -> node.contains("-"))) {
            shapes.add(ring(order));
        }
        return shapes.get(random.nextInt(shapes.size()));
    }

    private static FaultSpec isolate(FaultKind kind, List<String> order, int count) {
        return FaultSpec.of(
                kind, new Target.Named(order.subList(0, count).stream().sorted().toList()));
    }

    /** Every node hears a majority, those around it in the ring, and no two nodes hear the same one. */
    private static FaultSpec ring(List<String> order) {
        int size = order.size();
        int majority = size / 2 + 1;
        List<String> links = new ArrayList<>();
        for (int first = 0; first < size; first++) {
            String listener = order.get((first + majority / 2) % size);
            for (int unheard = majority; unheard < size; unheard++) {
                links.add(order.get((first + unheard) % size) + "-" + listener);
            }
        }
        return FaultSpec.of(FaultKind.PARTITION_ONE_WAY, new Target.All()).with("links", String.join(",", links));
    }

    /** Returns the faults that carry out the {@link #schedule}, for a load that begins now. */
    Faults aim(Faults nemesis, List<String> nodes, Network network, Random random) {
        return new Aimed(nemesis, network, () -> draw(nodes, random), nodes);
    }

    private static final class Aimed implements Faults {
        private final Faults nemesis;
        private final Network network;
        private final Supplier<FaultSpec> shapes;
        private final List<String> nodes;
        private final long sentBeforeLoad;
        private boolean injected;

        Aimed(Faults nemesis, Network network, Supplier<FaultSpec> shapes, List<String> nodes) {
            this.nemesis = nemesis;
            this.network = network;
            this.shapes = shapes;
            this.nodes = nodes;
            this.sentBeforeLoad = network.toOtherNodes();
        }

        @Override
        public boolean hasTarget(FaultSpec spec) {
            return network.trap().catchNext().isPresent();
        }

        @Override
        public Injected inject(FaultSpec spec) {
            Way link = network.trap().catchNext().orElseThrow();
            injected = true;
            try {
                // At least one draw in ten cuts a given link.
                return nemesis.inject(Stream.generate(shapes)
                        .filter(shape -> shape.ways(
                                        nodes, shape.target().named().toList())
                                .contains(link))
                        .findFirst()
                        .orElseThrow());
            } finally {
                network.trap().release();
            }
        }

        /** The command line asks for partitions, not for each of them; and silent nodes cannot notice any. */
        @Override
        public List<FaultSpec> missed(List<FaultSpec> neverInjected) {
            boolean excused = injected || network.toOtherNodes() == sentBeforeLoad;
            return excused ? List.of() : neverInjected.stream().limit(1).toList();
        }

        @Override
        public void observe() {
            nemesis.observe();
        }

        @Override
        public void healAll() {
            nemesis.healAll();
            network.trap().release();
        }
    }
}
