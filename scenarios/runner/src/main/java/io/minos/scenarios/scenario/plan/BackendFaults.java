package io.minos.scenarios.scenario.plan;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.Scenario;

/** Fits the faults of a scenario to a cluster with backends, in which not every node has clients or data. */
final class BackendFaults {
    private BackendFaults() {}

    static Scenario fitted(Scenario scenario, int count, boolean stateless) {
        scenario.allFaults().stream()
                .filter(fault -> stateless && count > 0)
                .filter(fault -> fault.kind().needsData() || fault.target().needsLeader())
                .forEach(fault -> FaultNeeds.requireGroup(scenario, fault, count));
        return !stateless
                ? scenario
                : scenario.withFaults(scenario.faults().stream()
                        .map(fault -> hasNoTarget(fault, count) ? fault.withTarget(new Target.Any()) : fault)
                        .map(fault -> fault.kind().needsClients()
                                        && fault.target().needsLeader()
                                        && fault.target().group().isPresent()
                                ? fault.withTarget(Target.parse("n1,n2"))
                                : fault)
                        .toList());
    }

    /** The leader is a backend, so it has no clients, and a single backend has no follower with data. */
    private static boolean hasNoTarget(FaultSpec fault, int backends) {
        return fault.kind().needsClients()
                ? fault.target() instanceof Target.Leader
                : fault.kind().needsData() && backends == 1 && fault.target() instanceof Target.Follower;
    }
}
