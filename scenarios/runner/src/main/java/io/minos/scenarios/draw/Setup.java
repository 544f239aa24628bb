package io.minos.scenarios.draw;

import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.plan.Offer;
import io.minos.scenarios.scenario.Workload;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What has been drawn of a scenario when its faults are drawn.
 *
 * @param electionMillis how long the nodes wait for a leader before they elect another; faults are timed by it
 * @param startMillis about how long a node takes to start
 */
record Setup(int nodes, long electionMillis, long startMillis, List<Workload> workloads, Offer offer) {
    /** Returns whether a fault can be aimed at the leader or at a follower. */
    boolean hasRoles() {
        return nodes > 1 && offer.lacks(Capability.LEADER).isEmpty();
    }

    boolean hasLeases() {
        return has(WorkloadDefinition.Trait.EXPIRING_KEYS);
    }

    boolean hasLargeValues() {
        return has(WorkloadDefinition.Trait.LARGE_VALUES);
    }

    private boolean has(WorkloadDefinition.Trait trait) {
        return workloads.stream().anyMatch(workload -> workload.definition().traits().contains(trait));
    }

    List<String> names() {
        return IntStream.rangeClosed(1, nodes).mapToObj(node -> "n" + node).toList();
    }
}
