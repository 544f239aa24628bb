package io.minos.scenarios.draw;

import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.plan.Offer;
import io.minos.scenarios.scenario.ApiWorkload;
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
        return workloads.stream().anyMatch(workload ->
                workload instanceof Workload.Lease || workload instanceof Workload.Lock);
    }

    boolean hasLargeValues() {
        return workloads.stream().anyMatch(workload -> (workload instanceof ApiWorkload api && api.largeValues())
                || (workload instanceof Workload.Register register && register.valueBytes() > 0));
    }

    List<String> names() {
        return IntStream.rangeClosed(1, nodes).mapToObj(node -> "n" + node).toList();
    }
}
