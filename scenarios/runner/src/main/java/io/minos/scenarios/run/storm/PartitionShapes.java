package io.minos.scenarios.run.storm;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;

/** Draws partitions that do more than cut one node off. */
final class PartitionShapes {
    private static final int NODES_OF_RING = 5;

    private PartitionShapes() {}

    /** @param nodes at least three, in any order; the first is the one at which the partition is aimed */
    static FaultSpec shaped(FaultSpec partition, List<String> nodes, RandomGenerator dice) {
        int size = nodes.size();
        return switch (dice.nextInt(size < NODES_OF_RING ? 1 : 4)) {
            // A bridge: only the last node reaches both halves.
            case 0 -> cutting(partition, nodes, (low, high) -> low < size / 2 && high >= size / 2 && high < size - 1);
            // A ring: each node reaches a majority, and no two reach the same one.
            case 1 ->
                cutting(partition, nodes, (low, high) -> Math.min(high - low, low + size - high) > (size + 2) / 4);
            default -> partition.withTarget(new Target.Named(nodes.subList(0, 2)));
        };
    }

    /** Cuts the first so many nodes off from the others. */
    static FaultSpec minority(FaultSpec partition, List<String> nodes, int size) {
        return cutting(partition, nodes, (low, high) -> low < size && high >= size);
    }

    /** Cuts the first node off, and lets the others reach only the second, so that no other can win an election. */
    static FaultSpec star(FaultSpec partition, List<String> nodes) {
        return cutting(partition, nodes, (low, high) -> low != 1);
    }

    private static FaultSpec cutting(FaultSpec partition, List<String> nodes, BiPredicate<Integer, Integer> isCut) {
        var links = new StringJoiner(",");
        for (int low = 0; low < nodes.size(); low++) {
            for (int high = low + 1; high < nodes.size(); high++) {
                if (isCut.test(low, high)) links.add(nodes.get(low) + "-" + nodes.get(high));
            }
        }
        return partition.with("links", links.toString());
    }
}
