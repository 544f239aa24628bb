package io.minos.scenarios.sim;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.node.sim.Randomness;
import io.minos.scenarios.draw.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Draws which kinds of faults are in play, how often they come, and then each with its time: a schedule is data. */
final class DrawnFaults {
    private static final long UNIT_NANOS = 100_000;
    private static final long SECOND = 10_000; // units
    private static final double CALM = 0.05;

    private final int members;
    private final long lastUnits;

    private DrawnFaults(int members, Duration duration) {
        this.members = members;
        this.lastUnits = duration.toNanos() / UNIT_NANOS * 19 / 20;
    }

    /** In order of their times; none begins in the last twentieth of the load. */
    static List<FaultSpec> of(Randomness randomness, int members, Duration duration) {
        List<FaultSpec> faults = new ArrayList<>();
        boolean calm = new Dice(randomness.stream("swarm-calm", 0)).chance(CALM);
        if (!calm) {
            DrawnFaults drawn = new DrawnFaults(members, duration);
            SimulatedKinds.ALL.forEach(kind -> faults.addAll(drawn.ofKind(kind, new Dice(randomness.stream("swarm-" + kind.kind().text(), 0)))));
        }
        faults.sort(Comparator.comparing(fault -> ((Trigger.After) fault.trigger()).delay()));
        return faults;
    }

    private List<FaultSpec> ofKind(SimulatedKind kind, Dice dice) {
        List<FaultSpec> faults = new ArrayList<>();
        if (dice.chance(kind.habit().inPlay()) && kind.aim().isPossible(members)) {
            long every = dice.scaled(kind.habit().everySeconds() * SECOND / 10, kind.habit().everySeconds() * SECOND);
            for (long at = dice.exponential(every); at < lastUnits; at += dice.exponential(every)) {
                faults.add(fault(kind, at, dice));
            }
        }
        return faults;
    }

    private FaultSpec fault(SimulatedKind kind, long atUnits, Dice dice) {
        long units = dice.scaled(kind.habit().millisMin() * SECOND / 1_000, kind.habit().millisMax() * SECOND / 1_000);
        Map<String, String> parameters = new TreeMap<>();
        kind.drawing().draw(parameters, dice, members);
        FaultSpec fault = new FaultSpec(kind.kind(), new Target.All(), parameters,
                new Trigger.After(Duration.ofNanos(atUnits * UNIT_NANOS)), Duration.ofNanos(units * UNIT_NANOS));
        return fault.namesItsNodes() ? fault : new FaultSpec(fault.kind(), kind.aim().drawn(dice, members), parameters, fault.trigger(), fault.duration());
    }
}
