package io.minos.scenarios.draw;

import io.minos.nemesis.disk.IoRule;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.IoAction;
import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.IoPoints;
import io.minos.nemesis.fault.IoPoints.Point;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.internal.Aim;
import io.minos.nemesis.internal.DrawRule.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Draws faults at a store's I/O points. A point that occurs once is as likely as one that occurs all the time. A crash
 * window is a small part of the points, so besides the single faults among others, some runs are a sweep. Each sweep
 * tries the next points of an {@link IoPointDeck}, one after the other.
 */
final class IoPointDraw {
    private static final int POINTS_PER_SWEEP = 12;
    private static final String ANY_CALL = "any";
    /** A later call of the load is like an earlier one, and takes longer to reach. */
    private static final int COUNT_MAX = 30;
    /** The load's calls were counted for three times as long as a fault waits for them. */
    private static final int LEARNED_LOAD_PER_WAIT = 3;
    /** Where the load makes the same call, most of those that were counted during an activity were the load's. */
    private static final int CALLS_PER_CALL_OF_ACTIVITY = 3;
    private static final long LENGTH_MILLIS = 200;
    private static final long FIRST_MILLIS = 1_000;
    private static final long LAST_MILLIS = 1_500;
    /** Crashes at random times reach many points too, but only a failed call runs the code that handles its error. */
    private static final Map<IoAction, Double> WEIGHTS = Map.of(IoAction.KILL, 8.0, IoAction.POWER_CUT, 6.0,
            IoAction.TORN_WRITE, 4.0, IoAction.DELAY, 1.5, IoAction.EIO, 3.5, IoAction.ENOSPC, 3.5);
    /** A full disk does not keep a file from being removed or cut. */
    private static final Set<String> NEED_NO_SPACE = Set.of("unlink", "ftruncate");

    private final Subject subject;
    /** Those at which some action is allowed. */
    private final List<Point> points;

    /** @param load how long the load has to last for each fault to have its turn */
    record Sweep(List<FaultSpec> faults, Duration load) {}

    /** @param learned if there are none, any call on any file stands in for them */
    IoPointDraw(Subject subject, IoPoints learned) {
        this.subject = subject;
        List<Point> known = !learned.points().isEmpty() ? learned.points()
                : Stream.of(IoActivity.values()).map(activity -> new Point(activity, ANY_CALL, "*", COUNT_MAX)).toList();
        points = known.stream().filter(point -> !actions(point).isEmpty()).toList();
    }

    /** Returns the recipe for single faults among others. */
    FaultRecipe recipe() {
        return new FaultRecipe(FaultKind.IO_POINT, Role.OUTAGE, 3, List.of(Aim.LEADER, Aim.FOLLOWER),
                (dice, setup) -> parameters(dice, setup, anyPoint(dice), false), setup -> hasPoints());
    }

    boolean hasPoints() {
        return !points.isEmpty();
    }

    /**
     * @param number counts the sweeps of earlier seeds
     * @param allowed the recipes whose faults the cluster can have and the store's guarantees cover
     * @param light whether the load is much lighter than the one with which the points were learned
     */
    Sweep sweep(long number, Dice dice, Setup setup, List<FaultRecipe> allowed, boolean light) {
        // Without its leader a cluster waits for an election, in which it reaches few points.
        Aim aim = dice.oneOf(Aim.FOLLOWER, Aim.FOLLOWER, Aim.RANDOM, Aim.LEADER);
        long pauseMillis = aim == Aim.FOLLOWER && setup.nodes() > 1 ? 200 : 200 + setup.electionMillis();
        long stepMillis = LENGTH_MILLIS + pauseMillis;
        var opening = new FaultTimetable(dice, setup, allowed);
        long first = new FaultSequences(dice, setup, opening, false).open(FIRST_MILLIS);
        List<FaultSpec> faults = new ArrayList<>(opening.before(first));
        var deck = new IoPointDeck(points);
        for (int i = 0; i < POINTS_PER_SWEEP; i++) {
            IoPointDeck.Card card = deck.at(number * POINTS_PER_SWEEP + i);
            // The visits of a point share out the actions among them, as neighbouring seeds do with other choices.
            Point point = card.point();
            Dice forVisit = Dice.of(card.visit() + 1, String.join(" ", point.activity().text(), point.call(), point.file()));
            faults.add(new FaultSpec(FaultKind.IO_POINT, aim.targets(setup.nodes(), setup.hasRoles()).get(0), parameters(forVisit, setup, point, light),
                    new Trigger.After(Duration.ofMillis(first + i * stepMillis)), Duration.ofMillis(LENGTH_MILLIS), true));
        }
        // Restarts make the faults late, and the load then goes on until the last one is over.
        return new Sweep(faults, Duration.ofMillis(first + POINTS_PER_SWEEP * stepMillis + LAST_MILLIS));
    }

    private Point anyPoint(Dice dice) {
        IoActivity activity = dice.pick(points.stream().map(Point::activity).distinct().toList());
        return dice.pick(points.stream().filter(one -> one.activity() == activity).toList());
    }

    private Map<String, String> parameters(Dice dice, Setup setup, Point point, boolean light) {
        IoActivity activity = point.activity();
        IoAction action = dice.weighted(actions(point), WEIGHTS::get);
        int countMax = Math.max(1, Math.min(reachableCount(point, light), COUNT_MAX));
        Map<String, String> parameters = new TreeMap<>(Map.of("during", activity.text(), "call", point.call(),
                "file", point.file(), "action", action.text(),
                "count", Long.toString(dice.scaled(1, countMax))));
        boolean crash = action == IoAction.KILL || action == IoAction.POWER_CUT;
        if ((crash || action == IoAction.DELAY) && dice.chance(0.5)) {
            parameters.put("position", "after");
        }
        if (action == IoAction.DELAY) {
            parameters.put("delay", dice.scaled(20, 3 * Math.max(20, setup.electionMillis())) + "ms");
        } else if (crash && dice.chance(0.4)) {
            parameters.put("delay", dice.scaled(5, 200) + "ms");
        }
        if (activity == IoActivity.COMPACTION) {
            parameters.put("keep", dice.oneOf("0", "0", "0", "10"));
        } else if (activity == IoActivity.START && setup.nodes() > 1) {
            // The points were learned from a node that was down for 2 s, and some come only while it catches up.
            parameters.put("down", dice.oneOf("0s", "300ms", "1s", "2s"));
        }
        return parameters;
    }

    /** Returns about how many of the point's calls a fault sees. A light load adds few to those of the activity. */
    private int reachableCount(Point point, boolean light) {
        if (point.activity() == IoActivity.LOAD) {
            return light ? 1 : point.count() / LEARNED_LOAD_PER_WAIT;
        }
        boolean loadMakesIt = points.stream().anyMatch(other -> other.activity() == IoActivity.LOAD
                && other.call().equals(point.call()) && other.file().equals(point.file()));
        return light && loadMakesIt ? point.count() / CALLS_PER_CALL_OF_ACTIVITY : point.count();
    }

    private List<IoAction> actions(Point point) {
        return Stream.of(IoAction.values()).filter(WEIGHTS::containsKey)
                .filter(action -> action != IoAction.TORN_WRITE || point.call().equals(ANY_CALL)
                        || IoRule.TEARABLE.contains(point.call()))
                .filter(action -> action != IoAction.ENOSPC || !NEED_NO_SPACE.contains(point.call()))
                .filter(action -> isAllowed(action, point.activity())).toList();
    }

    /** Returns whether the cluster can have the fault, and the store's promises cover all that it amounts to. */
    private boolean isAllowed(IoAction action, IoActivity activity) {
        FaultSpec fault = FaultSpec.of(FaultKind.IO_POINT, new Target.Any()).with("action", action.text())
                .with("during", activity.text());
        return Stream.concat(fault.includedKinds().stream(), fault.kindsToCover().stream())
                .allMatch(kind -> subject.whyNot(kind, subject.scenario().cluster().nodes()).isEmpty());
    }
}
