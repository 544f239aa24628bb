package io.minos.checker.history.index;

import io.minos.checker.history.History;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the nodes that Minos has left outside their cluster. The heal of a fault that damages files starts the node
 * without data, and a store that declares no way to join need not take such a node back.
 */
public final class EmptiedNodes {
    /** The field of the run event that is false for such a store. */
    public static final String JOIN = "emptyNodesJoin";

    private EmptiedNodes() {}

    /** Returns the nodes that have accepted no write since they were emptied, each with the time of its fault. */
    public static Map<String, Long> of(History history) {
        Map<String, Long> emptied = new TreeMap<>();
        if (history.run().path(JOIN).asBoolean(true)) return emptied;
        for (RecordedFault fault : EventIndex.of(history).faults(FaultTrait.DAMAGES_FILES)) {
            if (!fault.wasInjected() || fault.leftDamage()) continue;
            for (String node : fault.targets()) {
                boolean joined = history.operations().stream()
                        .anyMatch(one -> one.ok()
                                && node.equals(one.answeredBy())
                                && one.invokedNanos() > fault.healedNanos()
                                && one.effects().isWrite());
                if (!joined || RunHeader.hasClientRouting(history)) emptied.putIfAbsent(node, fault.injectedNanos());
            }
        }
        return emptied;
    }
}
