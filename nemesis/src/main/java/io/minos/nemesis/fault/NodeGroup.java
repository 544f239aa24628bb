package io.minos.nemesis.fault;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** A target of several nodes, which are drawn anew for each injection. */
enum NodeGroup implements Target {
    /** As many nodes as leave a majority: one of three or four, and two of five. */
    MINORITY,
    /** The smallest majority: two of two or three, and three of four or five. */
    MAJORITY,
    LEADER_AND_FOLLOWER;

    /** Returns its name in a scenario file. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns how many nodes it has in a cluster of this size, or 0 if the cluster has no such group. */
    int size(int members) {
        return switch (this) {
            case MINORITY -> (members - 1) / 2;
            case MAJORITY -> members / 2 + 1;
            case LEADER_AND_FOLLOWER -> members < 2 ? 0 : 2;
        };
    }

    /**
     * Draws the group, and returns it in the order of the free nodes. It never returns a part of the group.
     *
     * @param members the size of the cluster
     * @param free the nodes that can be hit
     * @param allowed whether the blast radius allows these nodes together
     * @return an empty list if there is no such group now
     */
    List<String> draw(
            int members,
            List<String> free,
            List<String> leaders,
            Predicate<Collection<String>> allowed,
            RandomGenerator random) {
        List<String> chosen = new ArrayList<>();
        if (this == LEADER_AND_FOLLOWER) {
            add(chosen, 1, free.stream().filter(leaders::contains).toList(), allowed, random);
            add(chosen, 1, free.stream().filter(node -> !leaders.contains(node)).toList(), allowed, random);
        } else {
            add(chosen, size(members), free, allowed, random);
        }
        return chosen.size() == size(members)
                ? free.stream().filter(chosen::contains).toList()
                : List.of();
    }

    private static void add(
            List<String> chosen,
            int count,
            List<String> candidates,
            Predicate<Collection<String>> allowed,
            RandomGenerator random) {
        int wanted = chosen.size() + count;
        List<String> left = new ArrayList<>(candidates);
        while (chosen.size() < wanted && !left.isEmpty()) {
            chosen.add(left.remove(random.nextInt(left.size())));
            if (!allowed.test(chosen)) chosen.remove(chosen.size() - 1);
        }
    }

    /** @throws IllegalStateException if the draw has found no group */
    List<String> require(List<String> drawn) {
        if (drawn.isEmpty()) {
            throw new IllegalStateException("too few nodes can be hit for the target " + text());
        }
        return drawn;
    }
}
