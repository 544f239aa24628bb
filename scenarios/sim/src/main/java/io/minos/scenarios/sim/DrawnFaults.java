package io.minos.scenarios.sim;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.node.sim.Randomness;
import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.hunt.draw.Dice;
import io.minos.scenarios.sim.Swarm.Focus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Draws which kinds of faults are in play, how often they come, and then each with its time: a schedule is data. */
final class DrawnFaults {
    private static final long UNIT_NANOS = 100_000;
    private static final long SECOND = 10_000; // units
    private static final double CALM = 0.1;
    private static final int BURST_MAX = 5;

    private final int members;
    private final long electionUnits;
    private final long lastUnits;

    private DrawnFaults(WorldOptions world, Duration duration) {
        this.members = world.members();
        this.electionUnits = world.node().electionTicks() * world.node().tick() / UNIT_NANOS;
        this.lastUnits = duration.toNanos() / UNIT_NANOS * 19 / 20;
    }

    /** In order of their times; none begins in the last twentieth of the load. */
    static List<FaultSpec> of(Randomness randomness, Focus focus, WorldOptions world, Duration duration) {
        List<FaultSpec> faults = new ArrayList<>();
        boolean calm = focus == Focus.OPERATIONS && new Dice(randomness.stream("swarm-calm", 0)).chance(CALM);
        DrawnFaults drawn = new DrawnFaults(world, duration);
        for (SimulatedKind kind : SimulatedKinds.ALL) {
            Dice dice = new Dice(randomness.stream("swarm-" + kind.kind().text(), 0));
            if (!calm && dice.chance(kind.habit().inPlay()) && kind.aim().isPossible(world.members())) {
                drawn.times(kind, dice).forEach(at -> faults.add(drawn.single(kind, at, dice)));
                if (focus != Focus.OPERATIONS) {
                    drawn.times(kind, dice).forEach(at -> faults.addAll(drawn.burst(kind, at, dice)));
                }
            }
        }
        faults.sort(Comparator.comparing(fault -> ((Trigger.After) fault.trigger()).delay()));
        return faults;
    }

    private List<Long> times(SimulatedKind kind, Dice dice) {
        List<Long> times = new ArrayList<>();
        long every = dice.scaled(kind.habit().everySeconds() * SECOND / 10, kind.habit().everySeconds() * SECOND);
        for (long at = dice.exponential(every); at < lastUnits; at += dice.exponential(every)) {
            times.add(at);
        }
        return times;
    }

    private FaultSpec single(SimulatedKind kind, long atUnits, Dice dice) {
        long units = dice.scaled(kind.habit().millisMin() * SECOND / 1_000, kind.habit().millisMax() * SECOND / 1_000);
        return fault(kind, atUnits, units, dice, () -> kind.aim().drawn(dice, members));
    }

    /**
     * Each fault of a burst lasts about as long as an election takes, and the next begins around its end. So it hits a
     * cluster that has not recovered yet, which independent faults seldom do.
     */
    private List<FaultSpec> burst(SimulatedKind kind, long fromUnits, Dice dice) {
        List<FaultSpec> faults = new ArrayList<>();
        Supplier<Target> target = dice.chance(0.5) ? Target.Leader::new : () -> kind.aim().drawn(dice, members);
        long at = fromUnits;
        for (int left = dice.between(2, BURST_MAX); left > 0 && at < lastUnits; left--) {
            long units = dice.scaled(electionUnits / 2, 4 * electionUnits);
            faults.add(fault(kind, at, units, dice, target));
            at += dice.scaled(units / 2, units * 3 / 2);
        }
        return faults;
    }

    private FaultSpec fault(SimulatedKind kind, long atUnits, long units, Dice dice, Supplier<Target> target) {
        Map<String, String> parameters = new TreeMap<>();
        kind.drawing().draw(parameters, dice, members);
        FaultSpec fault = new FaultSpec(kind.kind(), new Target.All(), parameters,
                new Trigger.After(Duration.ofNanos(atUnits * UNIT_NANOS)), Duration.ofNanos(units * UNIT_NANOS));
        return fault.namesItsNodes() ? fault : new FaultSpec(fault.kind(), target.get(), parameters, fault.trigger(), fault.duration());
    }
}
