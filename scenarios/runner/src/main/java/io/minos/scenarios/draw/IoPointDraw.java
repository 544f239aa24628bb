package io.minos.scenarios.draw;

import io.minos.checker.check.FaultEffects;
import io.minos.nemesis.disk.IoRule;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.IoAction;
import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.IoPoints;
import io.minos.nemesis.fault.IoPoints.Point;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Draws faults at a store's I/O points. A point that occurs once is as likely as one that occurs all the time. A crash
 * window is a small part of the points, so besides the single faults among others, some runs are a sweep: one point
 * after the other.
 */
final class IoPointDraw {
    private static final double SWEEPS = 0.25;
    private static final String ANY_CALL = "any";
    /** A later call of the load is like an earlier one, and takes longer to reach. */
    private static final int COUNT_MAX = 30;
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

    /** @param learned if there are none, any call on any file stands in for them */
    IoPointDraw(Subject subject, IoPoints learned) {
        this.subject = subject;
        List<Point> known = !learned.points().isEmpty() ? learned.points()
                : Stream.of(IoActivity.values()).map(activity -> new Point(activity, ANY_CALL, "*", COUNT_MAX)).toList();
        points = known.stream().filter(point -> !actions(point).isEmpty()).toList();
    }

    /** Returns the recipe for single faults among others. */
    FaultRecipe recipe() {
        return new FaultRecipe(FaultKind.IO_POINT, FaultRecipe.Role.OUTAGE, 3, Aim.LEADER, Aim.FOLLOWER)
                .with((dice, setup) -> parameters(dice, setup, activity(dice), false)).onlyIf(setup -> !points.isEmpty());
    }

    boolean isSweep(Dice dice) {
        return !points.isEmpty() && dice.chance(SWEEPS);
    }

    /**
     * @param allowed the recipes whose faults the cluster can have and the store's guarantees cover
     * @param light whether the load is much lighter than the one with which the points were learned
     */
    List<FaultSpec> sweep(Dice dice, Setup setup, List<FaultRecipe> allowed, Duration load, boolean light) {
        IoActivity favourite = activity(dice);
        // Without its leader a cluster waits for an election, in which it reaches few points.
        Aim aim = dice.oneOf(Aim.FOLLOWER, Aim.FOLLOWER, Aim.RANDOM, Aim.LEADER);
        long pauseMillis = aim == Aim.FOLLOWER && setup.nodes() > 1 ? 200 : 200 + setup.electionMillis();
        long stepMillis = LENGTH_MILLIS + pauseMillis;
        long count = Math.max(1, (load.toMillis() - FIRST_MILLIS - LAST_MILLIS) / (stepMillis + recipe().overheadMillis()));
        // The load lasts until each fault has had one turn. A store that restarts quickly gets further rounds.
        Duration round = Duration.ofMillis(count * stepMillis);
        var opening = new FaultTimetable(dice, setup, allowed);
        long first = new FaultSequences(dice, setup, opening, false).open(FIRST_MILLIS);
        List<FaultSpec> faults = new ArrayList<>(opening.before(load.toMillis()));
        for (int i = 0; i < count && first + i * stepMillis < load.toMillis(); i++) {
            Map<String, String> parameters = parameters(dice, setup, dice.chance(0.6) ? favourite : activity(dice), light);
            faults.add(new FaultSpec(FaultKind.IO_POINT, aim.targets(setup).get(0), parameters,
                    new Trigger.Every(Duration.ofMillis(first + i * stepMillis), round, false),
                    Duration.ofMillis(LENGTH_MILLIS), true));
        }
        return faults;
    }

    private IoActivity activity(Dice dice) {
        return dice.pick(points.stream().map(Point::activity).distinct().toList());
    }

    private Map<String, String> parameters(Dice dice, Setup setup, IoActivity activity, boolean light) {
        Point point = dice.pick(points.stream().filter(one -> one.activity() == activity).toList());
        IoAction action = dice.weighted(actions(point), WEIGHTS::get);
        int countMax = light && activity == IoActivity.LOAD ? 1 : Math.min(point.count(), COUNT_MAX);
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
        } else if (activity == IoActivity.START) {
            parameters.put("down", dice.oneOf("0s", "0s", "300ms", "1s"));
        }
        return parameters;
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
        return Stream.concat(fault.includedKinds().stream(),
                        FaultEffects.kinds(fault.kind().text(), fault.parameters()).stream().map(FaultKind::parse))
                .allMatch(kind -> subject.whyNot(kind, subject.scenario().cluster().nodes()).isEmpty());
    }
}
