package io.minos.scenarios.run.storm;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.nemesis.fault.definition.FaultDefinition;

/** Says which part a fault can play in a storm, and which faults can share a node. */
final class FaultRoles {
    private FaultRoles() {}

    static DrawRule.Role role(FaultSpec fault) {
        return fault.kind()
                .definition()
                .drawRule()
                .filter(rule -> !fault.stopsAtOnce())
                .map(DrawRule::role)
                .orElse(DrawRule.Role.OUTAGE);
    }

    /** Returns whether the scenario leaves the fault's nodes to the storm. */
    static boolean isOpen(FaultSpec fault) {
        return fault.target() instanceof Target.Any && !fault.namesItsNodes();
    }

    static boolean followsSigns(FaultSpec fault) {
        return isOpen(fault) && role(fault) == DrawRule.Role.OUTAGE && !takesTime(fault);
    }

    /**
     * Returns whether its injection waits for the store, so that it can neither follow a sign nor hold up the storm.
     */
    static boolean takesTime(FaultSpec fault) {
        return fault.stopsAtOnce() || needsRunningNode(fault) || role(fault) == DrawRule.Role.OPERATION;
    }

    /** A network device has room for the queue of only one fault. */
    static boolean usesQueues(FaultSpec fault) {
        return fault.kind().definition().uses(FaultDefinition.Mechanism.TRAFFIC_CONTROL);
    }

    static boolean changesMembers(FaultSpec fault) {
        return fault.facts().has(FaultTrait.CHANGES_MEMBERS);
    }

    /** A store need not start on a broken disk, and a fault that works on a process needs one that stays. */
    static boolean mayShareNode(FaultSpec inForce, FaultSpec next) {
        boolean breaksNode = role(inForce) == DrawRule.Role.PROCEDURE
                || inForce.facts().traits().contains(FaultTrait.FAILS_DISK)
                || inForce.facts().traits().contains(FaultTrait.FILLS_DISK);
        if (role(next) == DrawRule.Role.OPERATION && !next.kind().definition().needsPeers()) {
            return !inForce.facts().has(FaultTrait.ENDS_PROCESS); // Such a request would reach nobody.
        }
        boolean isOnProcess = inForce.kind().definition().part() == FaultDefinition.Part.PROCESS;
        return !(breaksNode && (next.facts().has(FaultTrait.ENDS_PROCESS) || needsRunningNode(next)))
                && !(isOnProcess && needsRunningNode(next));
    }

    /** Returns whether the fault attaches to a process, waits for the node to notice it, or is a procedure. */
    private static boolean needsRunningNode(FaultSpec fault) {
        FaultDefinition definition = fault.kind().definition();
        return role(fault) == DrawRule.Role.PROCEDURE
                || definition.uses(FaultDefinition.Mechanism.TRACER)
                || definition.uses(FaultDefinition.Mechanism.MEMORY_LIMIT)
                || definition.uses(FaultDefinition.Mechanism.CPU_LIMIT)
                || definition.has(FaultTrait.SKEWS_CLOCK);
    }
}
