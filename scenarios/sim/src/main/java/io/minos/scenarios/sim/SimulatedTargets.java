package io.minos.scenarios.sim;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.node.sim.SimulatedMember;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;

/** Whom a fault can hit now. */
final class SimulatedTargets {
    private final Surroundings world;
    private final SimulatedRoster roster;

    SimulatedTargets(Surroundings world) {
        this.world = world;
        this.roster = world.roster();
    }

    /**
     * Empty while there is none. Of those that are named, and of all, who can be hit is.
     *
     * @param isInForce whether a node has a fault of this kind already
     */
    List<String> of(FaultSpec spec, BiPredicate<FaultSpec, String> isInForce) {
        if (spec.target().needsLeader() && world.cluster().leader().isEmpty() && !spec.namesItsNodes()) {
            return List.of();
        }
        List<String> nodes = roster.nodes();
        if (spec.namesItsNodes()) {
            List<String> there = spec.namedNodes().stream().filter(nodes::contains).filter(node -> roster.member(node).isUp()).toList();
            return there.size() < 2 ? List.of() : there;
        }
        SimulatedKind kind = SimulatedKinds.of(spec.kind());
        List<String> possible = nodes.stream().filter(node -> canBeHit(kind, roster.member(node)) && !isInForce.test(spec, node)).toList();
        List<String> chosen = possible.isEmpty() ? List.of() : chosen(spec, possible);
        return chosen.size() > 1 && kind.aim().isForOne() ? chosen.subList(0, 1) : chosen;
    }

    private List<String> chosen(FaultSpec spec, List<String> possible) {
        if (spec.target() instanceof Target.Named named) {
            return possible.stream().filter(named.nodes()::contains).toList();
        }
        Optional<String> leader = roster.leader();
        try {
            return spec.target().chooseAmong(possible, world.cluster().options().members(), leader.stream().toList(),
                    random(spec)).stream().filter(possible::contains).toList();
        } catch (IllegalStateException nobody) {
            return List.of();
        }
    }

    /** Of the fault's own: who is hit does not depend on which faults there were before. */
    private RandomGenerator random(FaultSpec spec) {
        long when = spec.trigger() instanceof Trigger.After after ? after.delay().toNanos() : world.cluster().now();
        return world.cluster().randomness().stream("target-" + spec.kind().text(), when);
    }

    private boolean canBeHit(SimulatedKind kind, SimulatedMember member) {
        return member.isUp() && kind.canHit().test(world, member);
    }
}
