package io.minos.scenarios.draw;

import static io.minos.nemesis.fault.FaultKind.CLIENT_PARTITION;
import static io.minos.nemesis.fault.FaultKind.KILL;
import static io.minos.nemesis.fault.FaultKind.LATENCY;
import static io.minos.nemesis.fault.FaultKind.PARTITION;
import static io.minos.nemesis.fault.FaultKind.PAUSE;
import static io.minos.nemesis.fault.FaultKind.STALL_THREAD;
import static io.minos.nemesis.fault.FaultKind.TRANSFER_LEADER;
import static io.minos.nemesis.internal.Aim.ALL;
import static io.minos.nemesis.internal.Aim.FOLLOWER;
import static io.minos.nemesis.internal.Aim.FOLLOWERS;
import static io.minos.nemesis.internal.Aim.LEADER;
import static io.minos.nemesis.internal.Aim.RANDOM;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.internal.DrawRule.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The moves that change the leader. */
final class ElectionMoves {
    /** A lease of the shortest kind that is drawn has ended by then, as the sleeper sees it. */
    private static final long LEASE_ENDED_MILLIS = 2_000;
    /** The longest delay that a trigger takes. */
    private static final long DELAY_MAX_MILLIS = 2_000;

    private ElectionMoves() {}

    /** Logs diverge over several terms, and each new leader knows less about commits than the clients do. */
    static void leadersFall(FaultTimetable faults, Dice dice, Setup setup) {
        long at = 400;
        for (int left = dice.between(2, 3); left > 0; left--) {
            at = faults.add(LEADER, at, faults.elections(200, 300), PARTITION, PARTITION, PARTITION, PAUSE)
                    + faults.elections(20, 120);
        }
        if (dice.chance(0.8)) {
            slowLinks(faults, setup, at);
        }
    }

    /** A leader returns with entries that no other node has, either to its successor or to an election. */
    static void leaderReturns(FaultTimetable faults, Dice dice, Setup setup) {
        long back = faults.add(LEADER, 300, faults.elections(280, 380), PARTITION);
        if (dice.chance(0.5)) {
            faults.add(LEADER, back - 100, faults.elections(280, 400), PAUSE, PAUSE, KILL);
        }
        if (dice.chance(0.85)) { // Without clients, the successor's log stays the shorter one.
            faults.add(FOLLOWERS, 0, back + faults.elections(150, 300), CLIENT_PARTITION);
        }
    }

    /**
     * A leader or one of its threads sleeps through an election, and then acts on its old state and timers, and on the
     * requests that have piled up. What it does first is a race, so its successors often sleep too.
     */
    static void leaderWakes(FaultTimetable faults, Dice dice, Setup setup) {
        long sleep = Math.max(faults.elections(250, 350), setup.hasLeases() ? LEASE_ENDED_MILLIS : 0);
        long at = 0;
        for (int more = dice.between(0, 2); more > 0; more--) {
            at = faults.add(LEADER, at, sleep, PAUSE) + faults.elections(50, 150);
        }
        faults.add(LEADER, at, sleep, PAUSE, PAUSE, STALL_THREAD);
        if (dice.chance(0.75)) {
            faults.add(LEADER, at, sleep + faults.elections(100, 200), PARTITION);
        }
    }

    /** A node comes back far behind, often over bad links, and the leader goes while that node catches up. */
    static void laggardTakesOver(FaultTimetable faults, Dice dice, Setup setup) {
        List<Target> laggard = faults.victim();
        long back = faults.add(laggard, 50, faults.absence(), PARTITION, PARTITION, KILL, PAUSE);
        if (dice.chance(0.25) && setup.has(TRANSFER_LEADER)) {
            faults.add(laggard, back + faults.elections(10, 100), 100, TRANSFER_LEADER);
        } else {
            faults.add(LEADER, back + faults.elections(5, 150), faults.elections(180, 300), PARTITION, PAUSE, KILL);
        }
        List<FaultRecipe> links = setup.recipes(recipe -> recipe.role() == Role.CONDITION
                && recipe.kind().isBetweenNodes() && recipe.kind() != FaultKind.SLOW_LINK);
        if (dice.chance(0.5) && !links.isEmpty()) {
            faults.add(dice.pick(links), laggard, 0, back + faults.elections(100, 300));
        }
    }

    /**
     * The node that is to take over crashes during the transfer of leadership. A transfer takes about five messages one
     * after the other, and slow links make each of them long enough to aim at.
     */
    static void successorCrashes(FaultTimetable faults, Dice dice, Setup setup) {
        long delay = Math.min(DELAY_MAX_MILLIS, latencyMillis(setup) * dice.between(2, 14) / 4);
        slowLinks(faults, setup, 1_000);
        faults.crash(faults.targets(RANDOM), faults.add(FOLLOWER, 500, 100, TRANSFER_LEADER),
                Optional.of(new Moment.During(Moment.Work.LEADERSHIP_TRANSFER, Duration.ofMillis(delay))));
    }

    /** A node falls behind and then the leader goes. The runner heals the former first, and requires progress. */
    static void majorityHeals(FaultTimetable faults, Dice dice, Setup setup) {
        faults.add(dice.oneOf(FOLLOWER, FOLLOWER, LEADER), 0, FaultTimetable.UNTIL_END, PARTITION, PAUSE, KILL);
        faults.add(LEADER, faults.absence(), FaultTimetable.UNTIL_END, PARTITION, PAUSE, KILL);
    }

    private static void slowLinks(FaultTimetable faults, Setup setup, long until) {
        setup.recipesOf(LATENCY).forEach(latency ->
                faults.add(latency.with("latency", latencyMillis(setup) + "ms"), faults.targets(ALL), 0, until));
    }

    private static long latencyMillis(Setup setup) {
        return Math.max(1, setup.electionMillis() / 8);
    }
}
