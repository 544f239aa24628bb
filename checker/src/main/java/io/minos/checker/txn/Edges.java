package io.minos.checker.txn;

import com.carrotsearch.hppc.ByteArrayList;
import com.carrotsearch.hppc.IntArrayList;

/**
 * Edges as they are found, in columns. The first nodes are the transactions by number; further nodes stand between them, so
 * that "all of these before all of those" takes few edges.
 */
final class Edges {
    final IntArrayList from = new IntArrayList(1 << 10);
    final IntArrayList to = new IntArrayList(1 << 10);
    final ByteArrayList kinds = new ByteArrayList();
    final IntArrayList abouts = new IntArrayList(1 << 10);
    private final long[] counts = new long[Dependency.values().length];
    private final Pace pace;
    private int nodes;

    Edges(int txns, Pace pace) {
        this.nodes = txns;
        this.pace = pace;
    }

    /** @param about what made it known; its meaning is that of who added the edge */
    void add(int source, int target, Dependency kind, int about) {
        if (source == target) throw new IllegalArgumentException("A transaction cannot depend on itself: " + source);
        pace.step();
        from.add(source);
        to.add(target);
        kinds.add((byte) kind.ordinal());
        abouts.add(about);
        counts[kind.ordinal()]++;
    }

    /** A node that is no transaction. */
    int node() {
        return nodes++;
    }

    Pace pace() {
        return pace;
    }

    int nodes() {
        return nodes;
    }

    int size() {
        return from.size();
    }

    long count(Dependency kind) {
        return counts[kind.ordinal()];
    }
}
