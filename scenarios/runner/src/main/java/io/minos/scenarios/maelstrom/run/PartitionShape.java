package io.minos.scenarios.maelstrom.run;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.network.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * One partition of a cluster.
 *
 * @param targets the nodes that are cut off from the others, or all nodes of a ring
 * @param ways in which messages are dropped
 */
record PartitionShape(String name, FaultKind kind, List<String> targets, List<Way> ways) {
    /** Returns two halves; one time in three, only the messages from the smaller half are dropped. */
    static PartitionShape halves(List<String> nodes, Random random) {
        PartitionShape both = split("majority", shuffled(nodes, random), nodes.size() / 2);
        if (random.nextInt(3) > 0) return both;
        List<Way> outward = both.ways().stream().filter(way -> both.targets().contains(way.from())).toList();
        return new PartitionShape("one way", FaultKind.PARTITION_ONE_WAY, both.targets(), outward);
    }

    /** Returns one of the shapes that Maelstrom draws (jepsen.nemesis.combined/grudge), of those that cut something. */
    static PartitionShape ofMaelstrom(List<String> nodes, Random random) {
        List<String> order = shuffled(nodes, random);
        List<PartitionShape> shapes =
                Stream.of(split("one", order, 1), split("minority-third", order, (nodes.size() - 1) / 3),
                split("majority", order, nodes.size() / 2), ring(order)).filter(shape -> !shape.ways().isEmpty())
                        .toList();
        return shapes.get(random.nextInt(shapes.size()));
    }

    private static List<String> shuffled(List<String> nodes, Random random) {
        List<String> order = new ArrayList<>(nodes);
        Collections.shuffle(order, random);
        return order;
    }

    private static PartitionShape split(String name, List<String> order, int minority) {
        List<String> targets = order.subList(0, minority).stream().sorted().toList();
        return new PartitionShape(name, FaultKind.PARTITION, targets,
                Way.between(targets, order.subList(minority, order.size())));
    }

    /** Every node hears a majority, those around it in the ring, and no two nodes hear the same one. */
    private static PartitionShape ring(List<String> order) {
        int size = order.size();
        int majority = size / 2 + 1;
        List<Way> ways = new ArrayList<>();
        for (int first = 0; first < size; first++) {
            String listener = order.get((first + majority / 2) % size);
            for (int unheard = majority; unheard < size; unheard++) {
                ways.add(new Way(order.get((first + unheard) % size), listener));
            }
        }
        return new PartitionShape("majorities-ring", FaultKind.PARTITION, order.stream().sorted().toList(), ways);
    }
}
