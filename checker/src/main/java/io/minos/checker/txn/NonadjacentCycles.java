package io.minos.checker.txn;

/**
 * Finds, in linear time, the rw dependencies that lie on a closed walk in which no two rw are adjacent. Snapshot
 * isolation forbids exactly these walks (Cerone and Gotsman, PODC 2016), but allows write skews, which can join
 * thousands of transactions into one component. A search from every rw in it would take quadratic time.
 *
 * <p>Each node gets a twin for having been reached by a rw, and no rw leaves a twin. The wanted walks are then the
 * cycles of that doubled graph.
 */
final class NonadjacentCycles {
    private final int[] components;

    NonadjacentCycles(Graph graph) {
        Edges doubled = new Edges(2 * graph.nodes(), graph.pace());
        for (int node = 0; node < graph.nodes(); node++) {
            for (int edge = graph.first(node); edge < graph.first(node + 1); edge++) {
                Dependency kind = graph.kind(edge);
                int target = graph.to(edge);
                doubled.add(plain(node), kind == Dependency.RW ? twin(target) : plain(target), kind, 0);
                if (kind != Dependency.RW) {
                    doubled.add(twin(node), kind == Dependency.ONWARD ? twin(target) : plain(target), kind, 0);
                }
            }
        }
        components = Components.numbers(Graph.of(doubled), -1);
    }

    /** Returns whether the rw between these nodes lies on such a walk. */
    boolean contain(int source, int target) {
        return components[plain(source)] == components[twin(target)];
    }

    private static int plain(int node) {
        return 2 * node;
    }

    private static int twin(int node) {
        return 2 * node + 1;
    }
}
