package io.minos.scenarios.sim;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.node.sim.SimulatedMember;
import io.minos.scenarios.hunt.draw.Dice;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * All that is particular to a kind of fault in the simulator. It stands in the class that injects it, and {@link SimulatedKinds} has a line for it.
 *
 * @param aim whom seeds aim it at
 * @param drawing of its parameters
 * @param canHit whether it can hit this member now, which is up
 */
record SimulatedKind(
        FaultKind kind,
        Aim aim,
        Habit habit,
        Making making,
        Drawing drawing,
        BiPredicate<Surroundings, SimulatedMember> canHit) {
    /**
     * How it comes in the schedules that seeds draw.
     *
     * @param inPlay how likely
     * @param everySeconds it comes once in so long, at most; at least ten times as often is drawn as well
     * @param millisMin it lasts at least so long
     * @param millisMax and at most so long
     */
    record Habit(double inPlay, int everySeconds, int millisMin, int millisMax) {}

    interface Making {
        SimulatedFault fault(FaultSpec spec, List<SimulatedMember> targets, Surroundings world);
    }

    interface Drawing {
        void draw(Map<String, String> parameters, Dice dice, int members);
    }

    /** Of no parameters, and for whoever is up. */
    SimulatedKind(FaultKind kind, Aim aim, Habit habit, Making making) {
        this(kind, aim, habit, making, (parameters, dice, members) -> {}, (world, member) -> true);
    }

    SimulatedKind with(Drawing parameters) {
        return new SimulatedKind(kind, aim, habit, making, parameters, canHit);
    }

    SimulatedKind onlyIf(BiPredicate<Surroundings, SimulatedMember> possible) {
        return new SimulatedKind(kind, aim, habit, making, drawing, possible);
    }
}
