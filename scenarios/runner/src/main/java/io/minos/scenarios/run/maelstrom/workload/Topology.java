package io.minos.scenarios.run.maelstrom.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Which nodes are neighbours, by Maelstrom's names. */
public enum Topology {
    /** As square as it can be. */
    GRID(Topology::inGrid),
    LINE((one, next, nodes) -> next == one + 1),
    TREE2(tree(2)),
    TREE3(tree(3)),
    TREE4(tree(4)),
    /** Everybody knows everybody. */
    TOTAL((one, next, nodes) -> true);

    /** Of two nodes by their places, the lower one first. */
    private interface Neighbours {
        boolean are(int one, int next, int nodes);
    }

    private final Neighbours neighbours;

    Topology(Neighbours neighbours) {
        this.neighbours = neighbours;
    }

    private static boolean inGrid(int one, int next, int nodes) {
        int width = (int) Math.ceil(Math.sqrt(nodes));
        return next == one + width || next == one + 1 && next % width > 0;
    }

    private static Neighbours tree(int branches) {
        return (one, next, nodes) -> (next - 1) / branches == one;
    }

    /** Gives each node a list of its neighbours in {@code body}. */
    void tell(List<String> nodes, ObjectNode body) {
        for (int node = 0; node < nodes.size(); node++) {
            var told = body.putArray(nodes.get(node));
            for (int other = 0; other < nodes.size(); other++) {
                if (other != node && neighbours.are(Math.min(node, other), Math.max(node, other), nodes.size())) {
                    told.add(nodes.get(other));
                }
            }
        }
    }
}
