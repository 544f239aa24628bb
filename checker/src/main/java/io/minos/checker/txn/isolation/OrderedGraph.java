package io.minos.checker.txn.isolation;

import com.carrotsearch.hppc.IntArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A directed graph with a topological order. A new edge moves as few nodes as it can: two searches run from its ends in
 * turn, and the one that ends first says which nodes move (Haeupler et al., ACM TALG 2012). Removing an edge moves
 * nothing, so the order keeps the solver's earlier repairs when the solver backtracks.
 */
final class OrderedGraph {
    private static final long LABEL_MAX = 1L << 62;

    private final int nodes;
    private final StepMeter meter;
    private final IntArrayList tags = new IntArrayList();
    private final Direction forward;
    private final Direction backward;
    /** The order is a linked list between two sentinels, and the labels grow along it. */
    private final int[] next;

    private final int[] previous;
    private final long[] labels;
    private int search;

    /** The edges as seen from one of their ends, and the state of a breadth-first search along them. */
    private final class Direction {
        private final int[] heads = IntColumns.none(nodes);
        private final IntArrayList links = new IntArrayList();
        private final IntArrayList targets = new IntArrayList();
        private final int[] visits = new int[nodes];
        private final int[] arrivals = new int[nodes];
        private final IntArrayList reached = new IntArrayList();
        private int expanded;
        private int edge;

        void add(int node, int target) {
            targets.add(target);
            heads[node] = IntColumns.append(links, heads[node]);
        }

        void start(int node) {
            reached.clear();
            expanded = 0;
            edge = -1;
            reach(node, -1);
        }

        void reach(int node, int by) {
            visits[node] = search;
            arrivals[node] = by;
            reached.add(node);
        }

        /** Returns the next edge of the search, or -1 at its end. */
        int step() {
            while (edge < 0 && expanded < reached.size()) edge = heads[reached.get(expanded++)];
            int current = edge;
            if (current >= 0) edge = links.get(current);
            return current;
        }

        void trace(int node, Direction opposite, IntArrayList path) {
            for (int at = node; arrivals[at] >= 0; at = opposite.targets.get(arrivals[at])) {
                path.add(tags.get(arrivals[at]));
            }
        }
    }

    /** @param priorities {@link #sort} puts nodes with lower ones first, where the edges allow it */
    OrderedGraph(long[] priorities, StepMeter meter) {
        this.nodes = priorities.length;
        this.meter = meter;
        forward = new Direction();
        backward = new Direction();
        next = new int[nodes + 2];
        previous = new int[nodes + 2];
        labels = Arrays.copyOf(priorities, nodes + 2);
        labels[nodes + 1] = LABEL_MAX;
    }

    boolean precedes(int before, int after) {
        return labels[before] < labels[after];
    }

    /** Returns a number that grows with the count of nodes between the two. */
    long distance(int one, int other) {
        return Math.abs(labels[one] - labels[other]);
    }

    int[] order() {
        int[] order = new int[nodes];
        int node = nodes;
        for (int i = 0; i < nodes; i++) {
            node = next[node];
            order[i] = node;
        }
        return order;
    }

    void reserve(int edges) {
        for (IntArrayList column : List.of(tags, forward.links, forward.targets, backward.links, backward.targets)) {
            column.ensureCapacity(column.size() + edges);
        }
    }

    int edges() {
        return tags.size();
    }

    /** Adds an edge that the order need not respect before the next {@link #sort}. */
    void add(int from, int to, int tag) {
        forward.add(from, to);
        backward.add(to, from);
        tags.add(tag);
    }

    void removeLast() {
        forward.heads[backward.targets.removeLast()] = forward.links.removeLast();
        backward.heads[forward.targets.removeLast()] = backward.links.removeLast();
        tags.removeLast();
    }

    /** Orders all nodes, as much like before as the edges allow. Returns the tags of a cycle, or null without one. */
    @Nullable
    IntArrayList sort() {
        int[] waiting = new int[nodes];
        for (int edge = 0; edge < edges(); edge++) waiting[forward.targets.get(edge)]++;
        var ready = new PriorityQueue<Integer>(
                (one, other) -> labels[one] != labels[other] ? Long.compare(labels[one], labels[other]) : one - other);
        // The nodes are nearly in order, so the queue stays short if each enters only when it may be the next.
        long[] leastFrom = Arrays.copyOf(labels, nodes);
        for (int node = nodes - 2; node >= 0; node--) leastFrom[node] = Math.min(leastFrom[node], leastFrom[node + 1]);
        int entered = 0;
        int last = nodes;
        int placed = 0;
        while (entered < nodes || !ready.isEmpty()) {
            if (entered < nodes && (ready.isEmpty() || leastFrom[entered] < labels[ready.element()])) {
                if (waiting[entered] == 0) ready.add(entered);
                entered++;
                continue;
            }
            int node = ready.remove();
            link(last, node);
            last = node;
            placed++;
            meter.steps(8);
            for (int edge = forward.heads[node]; edge >= 0; edge = forward.links.get(edge)) {
                int target = forward.targets.get(edge);
                if (--waiting[target] == 0 && target < entered) ready.add(target);
            }
        }
        if (placed < nodes) return cycleAmong(waiting);
        link(last, nodes + 1);
        spread(nodes, nodes + 1, nodes);
        return null;
    }

    /** Every node that still waits has a waiting predecessor, so a walk backward ends on a cycle. */
    private IntArrayList cycleAmong(int[] waiting) {
        int node = 0;
        while (waiting[node] == 0) node++;
        search++;
        while (backward.visits[node] != search) {
            backward.visits[node] = search;
            int edge = backward.heads[node];
            while (waiting[backward.targets.get(edge)] == 0) edge = backward.links.get(edge);
            node = backward.targets.get(edge);
        }
        forward.start(node);
        int edge = forward.step();
        for (; forward.targets.get(edge) != node; edge = forward.step()) {
            if (forward.visits[forward.targets.get(edge)] != search) forward.reach(forward.targets.get(edge), edge);
        }
        var cycle = new IntArrayList();
        cycle.add(tags.get(edge));
        forward.trace(backward.targets.get(edge), backward, cycle);
        return cycle;
    }

    /**
     * Adds an edge and restores the order, unless the edge closes a cycle.
     *
     * @param onMove learns of each node that moves
     * @return the tags of the cycle's other edges, or null if the edge was added
     */
    @Nullable
    IntArrayList insert(int from, int to, int tag, IntConsumer onMove) {
        if (!precedes(from, to)) {
            search++;
            forward.start(to);
            backward.start(from);
            Direction side = forward;
            for (int edge = side.step(); edge >= 0; edge = side.step()) {
                meter.steps(1);
                Direction other = side == forward ? backward : forward;
                int node = side.targets.get(edge);
                if (side.visits[node] != search && labels[node] >= labels[to] && labels[node] <= labels[from]) {
                    side.reach(node, edge);
                    if (other.visits[node] == search) return pathThrough(node);
                }
                side = other;
            }
            move(side.reached, side == forward ? from : -1, to, onMove);
        }
        add(from, to, tag);
        return null;
    }

    private IntArrayList pathThrough(int node) {
        var path = new IntArrayList();
        forward.trace(node, backward, path);
        backward.trace(node, forward, path);
        return path;
    }

    /** Moves the nodes directly after {@code after} or, if that is -1, directly before {@code before}. */
    private void move(IntArrayList nodesToMove, int after, int before, IntConsumer onMove) {
        int[] moved = Arrays.stream(nodesToMove.toArray())
                .boxed()
                .sorted(Comparator.comparingLong(node -> labels[node]))
                .mapToInt(Integer::intValue)
                .toArray();
        for (int node : moved) link(previous[node], next[node]);
        int left = after >= 0 ? after : previous[before];
        int right = next[left];
        int last = left;
        for (int node : moved) {
            link(last, node);
            last = node;
            onMove.accept(node);
        }
        link(last, right);
        // Labels between close neighbours run out, and then a wider range gets new ones (Dietz and Sleator).
        long count = moved.length;
        while (labels[right] - labels[left] <= (count + 1) * (count + 1)) {
            if (left != nodes) {
                left = previous[left];
                count++;
            }
            if (right != nodes + 1) {
                right = next[right];
                count++;
            }
        }
        meter.steps(count);
        spread(left, right, count);
    }

    private void link(int node, int successor) {
        next[node] = successor;
        previous[successor] = node;
    }

    private void spread(int left, int right, long count) {
        long gap = (labels[right] - labels[left]) / (count + 1);
        for (int node = next[left]; node != right; node = next[node]) labels[node] = labels[previous[node]] + gap;
    }
}
