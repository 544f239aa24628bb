package io.minos.scenarios.sweep;

import io.minos.nemesis.disk.crash.CrashState;
import io.minos.scenarios.scenario.section.SweepAim;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Decides which crash comes next: one of the recorded run, or a second one in a recovery that was recorded. */
final class CrashOrder {
    /** Of the states that need no repair, every so many have their recovery recorded. */
    private static final int RECORDED_ONE_IN = 4;

    private static final int FIRST_CRASHES_PER_SECOND_CRASH = 3;
    /** A call that only recoveries make gets so many turns for each turn of one that the recorded run has made too. */
    private static final int TURNS_OF_OWN_CALLS = 4;

    private static final int RECOVERIES_MAX = 3;
    private static final int AIMED_PER_RECOVERY = 3;

    /** One crash to try. */
    record Turn(Recording recording, ClusterCrash crash, boolean recordsRecovery) {}

    private record Recovery(Recording recording, CrashPoints points) {}

    private final Recording run;
    private final List<CrashState> states;
    private final boolean posix;
    private final Optional<SweepAim> aim;
    private final SplittableRandom seeds;
    private final CrashPoints points;
    private final Set<String> pointsOfRun;
    /** The newest comes first. */
    private final Deque<Recovery> recoveries = new ArrayDeque<>();

    private final Deque<Turn> due = new ArrayDeque<>();
    private final Map<String, Integer> turnsInRecovery = new HashMap<>();
    private int firstCrashes;
    private int secondCrashes;
    private boolean reachedAimInRecovery;

    /** The parameters are those of {@link CrashPoints}. */
    CrashOrder(
            Recording run,
            List<CrashState> states,
            boolean posix,
            long seed,
            SweptPoints swept,
            Optional<SweepAim> aim) {
        this.run = run;
        this.states = states;
        this.posix = posix;
        this.aim = aim;
        seeds = new SplittableRandom(seed).split();
        points = new CrashPoints(
                run.window(), statesOf(aim), posix, seed, swept, aim.map(both -> both.then(Optional.empty())));
        pointsOfRun = Set.copyOf(points.names());
    }

    private List<CrashState> statesOf(Optional<SweepAim> only) {
        return only.map(SweepAim::state).filter(states::contains).map(List::of).orElse(states);
    }

    /** Returns the points of the recorded run. */
    CrashPoints points() {
        return points;
    }

    /** Makes what the nodes wrote before the load durable in all further crashes. */
    void syncSetUp() {
        points.syncSetUp(run.loadNanos());
    }

    /** Returns the point in a recovery at which the sweep is aimed, if no recovery has reached it. */
    Optional<String> missedAimInRecovery() {
        return aim.flatMap(SweepAim::inRecovery)
                .filter(any -> !reachedAimInRecovery)
                .map(SweepAim::point);
    }

    Optional<Turn> next() {
        if (!due.isEmpty()) return Optional.of(due.remove());
        if ((secondCrashes + 1) * FIRST_CRASHES_PER_SECOND_CRASH <= firstCrashes) {
            secondCrashes++;
            return nextInRecovery().or(this::nextInRun);
        }
        return nextInRun().or(this::nextInRecovery);
    }

    private Optional<Turn> nextInRun() {
        boolean records = aim.map(only -> only.inRecovery().isPresent()).orElse(firstCrashes % RECORDED_ONE_IN == 0);
        firstCrashes++;
        return points.next().map(crash -> new Turn(run, crash, records || crash.isPartial()));
    }

    private Optional<Turn> nextInRecovery() {
        recoveries.removeIf(recovery -> recovery.points().names().isEmpty());
        while (!recoveries.isEmpty()) {
            Recovery recovery = Collections.min(recoveries, Comparator.comparingInt(this::delayOf));
            String point = Collections.min(recovery.points().names(), Comparator.comparingInt(this::delayOf));
            Optional<ClusterCrash> crash = recovery.points().nextAt(point);
            if (crash.isPresent()) {
                turnsInRecovery.merge(point, 1, Integer::sum);
                return Optional.of(new Turn(recovery.recording(), crash.get(), false));
            }
            recoveries.removeIf(one -> one.points().names().isEmpty());
        }
        return Optional.empty();
    }

    /** The point with the least delay has the next turn. */
    private int delayOf(String point) {
        boolean isOwn = !pointsOfRun.contains(point)
                && !List.of(CrashPoints.AFTER_WRITES, CrashPoints.AFTER_ACKNOWLEDGEMENT)
                        .contains(point);
        return (turnsInRecovery.getOrDefault(point, 0) + 1) * (isOwn ? 1 : TURNS_OF_OWN_CALLS);
    }

    private int delayOf(Recovery recovery) {
        return recovery.points().names().stream().mapToInt(this::delayOf).min().orElse(Integer.MAX_VALUE);
    }

    /** Takes the recording of a recovery that has passed. */
    void add(Recording recovery) {
        Optional<SweepAim> second = aim.flatMap(SweepAim::inRecovery);
        var own = new CrashPoints(
                recovery.window(), statesOf(second), posix, seeds.nextLong(), new SweptPoints(List.of()), second);
        if (second.isPresent()) {
            reachedAimInRecovery |= !own.missedAim();
            Stream.generate(own::next)
                    .limit(own.missedAim() ? 1 : AIMED_PER_RECOVERY)
                    .flatMap(Optional::stream)
                    .forEach(crash -> due.add(new Turn(recovery, crash, false)));
            return;
        }
        if (recovery.window().first().orElseThrow().isPartial()) {
            // A wrong repair, such as appending behind a torn record, shows only at the next start.
            due.add(new Turn(recovery, own.killAfterWrites(), false));
        }
        if (aim.isEmpty()) {
            recoveries.addFirst(new Recovery(recovery, own));
        }
        if (recoveries.size() > RECOVERIES_MAX) {
            int longest = recoveries.stream().mapToInt(this::delayOf).max().orElseThrow();
            recoveries.stream()
                    .filter(one -> delayOf(one) == longest)
                    .reduce((newer, older) -> older)
                    .ifPresent(recoveries::remove);
        }
    }
}
