package io.minos.scenarios.hunt.draw;

import io.minos.nemesis.disk.IoRule;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.IoAction;
import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.IoPoints;
import io.minos.nemesis.fault.IoPoints.Point;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.definition.Aim;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.IoPointSpec;
import io.minos.scenarios.scenario.section.Odds;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Draws faults at a store's I/O points. A point that occurs once is as likely as one that occurs all the time. */
final class IoPointDraw {
    /** A rename commits a file, so a store must handle a crash before it, a crash after it, and its failure. */
    private static final int RENAME_COPIES = 3;

    private static final String ANY_CALL = "any";
    /** A later call of the load is like an earlier one, and takes longer to reach. */
    private static final int COUNT_MAX = 30;
    /** The load's calls were counted for three times as long as a fault waits for them. */
    private static final int LEARNED_LOAD_PER_WAIT = 3;
    /** Where the load makes the same call, most of those that were counted during an activity were the load's. */
    private static final int CALLS_PER_CALL_OF_ACTIVITY = 3;
    /** Crashes at random times reach many points too, but only a failed call runs the code that handles its error. */
    private static final Map<IoAction, Double> WEIGHTS = Map.of(
            IoAction.KILL,
            8.0,
            IoAction.POWER_CUT,
            6.0,
            IoAction.TORN_WRITE,
            4.0,
            IoAction.DELAY,
            1.5,
            IoAction.EIO,
            3.5,
            IoAction.ENOSPC,
            3.5);
    /** A full disk does not keep a file from being removed or cut. */
    private static final Set<String> NEED_NO_SPACE = Set.of("unlink", "ftruncate");

    private final Subject subject;
    private final Map<Point, List<IoAction>> actionsByPoint = new ConcurrentHashMap<>();
    /** Those at which some action is allowed. */
    private final List<Point> points;

    /** @param learned if there are none, any call on any file stands in for them */
    IoPointDraw(Subject subject, IoPoints learned) {
        this.subject = subject;
        List<Point> known = !learned.points().isEmpty()
                ? learned.points()
                : Stream.of(IoActivity.values())
                        .map(activity -> new Point(activity, ANY_CALL, "*", COUNT_MAX))
                        .toList();
        points = known.stream().filter(point -> !actions(point).isEmpty()).toList();
    }

    /** Returns the recipe for single faults among others. */
    FaultRecipe recipe() {
        return recipe((dice, setup) ->
                dealt(dice.random().nextInt(Integer.MAX_VALUE)).parameters().draw(dice, setup));
    }

    private FaultRecipe recipe(FaultRecipe.Parameters parameters) {
        return new FaultRecipe(
                FaultKind.IO_POINT,
                Role.OUTAGE,
                3,
                List.of(Aim.LEADER, Aim.FOLLOWER),
                parameters,
                setup -> hasPoints());
    }

    boolean hasPoints() {
        return !points.isEmpty();
    }

    /** The activities take turns, and each deals all its points before it repeats one with another action. */
    FaultRecipe dealt(long position) {
        Deck.Card<IoActivity> turn =
                new Deck<>(points.stream().map(Point::activity).distinct().toList(), false).at(position);
        Deck.Card<Point> card = new Deck<>(during(turn.choice()), false).at(turn.visit());
        Point point = card.choice();
        String name = String.join(" ", point.activity().text(), point.call(), point.file());
        return recipe((dice, setup) -> parameters(Dice.of(card.visit(), name), setup, point, actions(point)));
    }

    /** A crash at any other call leaves the same files as a crash at the next change, so those are only delayed. */
    private static boolean changesFiles(Point point) {
        return IoRule.CALLS.contains(point.call()) || !IoPointSpec.ALL_CALLS.contains(point.call());
    }

    /** Returns a fault at one of the next calls on any file, also on one that the learning run did not have. */
    Optional<FaultRecipe> nextCalls(Dice dice, Setup setup) {
        return nextCalls(dice, setup, action -> true);
    }

    Optional<FaultRecipe> nextCalls(Dice dice, Setup setup, Predicate<IoAction> wanted) {
        return oneOf(
                dice,
                Stream.of(ANY_CALL, ANY_CALL, "rename,ftruncate,unlink")
                        .filter(any -> hasPoints())
                        .map(calls -> new Point(
                                IoActivity.LOAD, calls, "*", (calls.equals(ANY_CALL) ? 8 : 1) * LEARNED_LOAD_PER_WAIT))
                        .toList(),
                wanted.and(action -> setup.has(FaultKind.POWER_CUT, FaultKind.DISK_ERROR)
                        || !(action.cutsPower() || action.failsCall())));
    }

    private List<Point> during(IoActivity activity) {
        return points.stream()
                .filter(point -> point.activity() == activity)
                .flatMap(
                        point -> Collections.nCopies(point.call().equals("rename") ? RENAME_COPIES : 1, point).stream())
                .toList();
    }

    private Optional<FaultRecipe> oneOf(Dice dice, List<Point> candidates, Predicate<IoAction> wanted) {
        return Optional.of(candidates.stream()
                        .filter(point -> actions(point).stream().anyMatch(wanted))
                        .toList())
                .filter(possible -> !possible.isEmpty())
                .map(dice::pick)
                .map(point -> recipe((forFault, setup) -> parameters(
                        forFault,
                        setup,
                        point,
                        actions(point).stream().filter(wanted).toList())));
    }

    private Map<String, String> parameters(Dice dice, Setup setup, Point point, List<IoAction> actions) {
        IoActivity activity = point.activity();
        IoAction action = dice.weighted(actions, WEIGHTS::get);
        int countMax = Math.max(1, Math.min(reachableCount(point, setup.light()), COUNT_MAX));
        Map<String, String> parameters = new TreeMap<>(Map.of(
                "during",
                activity.text(),
                "call",
                point.call(),
                "file",
                point.file(),
                "action",
                action.text(),
                "count",
                Long.toString(dice.scaled(1, countMax))));
        boolean crash = action == IoAction.KILL || action == IoAction.POWER_CUT;
        if ((crash || action == IoAction.DELAY) && dice.chance(Odds.IO_POINT_AFTER_CALL)) {
            parameters.put("position", "after");
        }
        if (action == IoAction.DELAY) {
            parameters.put("delay", dice.scaled(20, 3 * Math.max(20, setup.electionMillis())) + "ms");
        } else if (crash && dice.chance(Odds.IO_POINT_CRASHES_LATE)) {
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
        boolean loadMakesIt = points.stream()
                .anyMatch(other -> other.activity() == IoActivity.LOAD
                        && other.call().equals(point.call())
                        && other.file().equals(point.file()));
        return light && loadMakesIt ? point.count() / CALLS_PER_CALL_OF_ACTIVITY : point.count();
    }

    private List<IoAction> actions(Point point) {
        return actionsByPoint.computeIfAbsent(point, this::allowedActions);
    }

    private List<IoAction> allowedActions(Point point) {
        return Stream.of(IoAction.values())
                .filter(WEIGHTS::containsKey)
                .filter(action -> action == IoAction.DELAY || changesFiles(point))
                .filter(action -> action != IoAction.TORN_WRITE
                        || point.call().equals(ANY_CALL)
                        || IoRule.TEARABLE.contains(point.call()))
                .filter(action -> action != IoAction.ENOSPC || !NEED_NO_SPACE.contains(point.call()))
                .filter(action -> isAllowed(action, point))
                .toList();
    }

    /** Returns whether the cluster can have the fault, and the store's promises cover all that it amounts to. */
    private boolean isAllowed(IoAction action, Point point) {
        FaultSpec fault = FaultSpec.of(FaultKind.IO_POINT, new Target.Any())
                .with("action", action.text())
                .with("during", point.activity().text())
                .with("call", point.call());
        return Stream.concat(fault.includedKinds().stream(), fault.kindsToCover().stream())
                .allMatch(kind -> subject.whyNot(
                                kind, subject.scenario().cluster().nodes())
                        .isEmpty());
    }
}
