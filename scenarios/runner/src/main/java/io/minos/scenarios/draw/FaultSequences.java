package io.minos.scenarios.draw;

import static io.minos.nemesis.fault.FaultKind.CLIENT_PARTITION;
import static io.minos.nemesis.fault.FaultKind.KILL;
import static io.minos.nemesis.fault.FaultKind.LATENCY;
import static io.minos.nemesis.fault.FaultKind.PARTITION;
import static io.minos.nemesis.fault.FaultKind.PAUSE;
import static io.minos.nemesis.fault.FaultKind.POWER_CUT;
import static io.minos.nemesis.fault.FaultKind.SLOW_DISK;
import static io.minos.nemesis.fault.FaultKind.STALL_THREAD;
import static io.minos.nemesis.fault.FaultKind.TRANSFER_LEADER;
import static io.minos.nemesis.internal.Aim.ALL;
import static io.minos.nemesis.internal.Aim.FOLLOWER;
import static io.minos.nemesis.internal.Aim.FOLLOWERS;
import static io.minos.nemesis.internal.Aim.LEADER;
import static io.minos.nemesis.internal.Aim.RANDOM;

import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.internal.Aim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * Draws episodes in which several faults follow each other so that a replicated log gets into one of its difficult
 * states. Independent draws meet these too rarely for a hunt of a few dozen runs. The kinds, lengths and parameters
 * of the steps are still drawn.
 */
final class FaultSequences {
    /** A lease of the shortest kind that is drawn has ended by then, as the sleeper sees it. */
    private static final long LEASE_ENDED_MILLIS = 2_000;
    /** The longest delay that a trigger takes. */
    private static final long DELAY_MAX_MILLIS = 2_000;

    private final Dice dice;
    private final Setup setup;
    private final FaultTimetable faults;
    private final boolean mayWaitForEvents;
    private final List<LongUnaryOperator> left = new ArrayList<>();

    /** @param mayWaitForEvents false if the run has an exclusive fault, which a fault that waits for an event could overlap */
    FaultSequences(Dice dice, Setup setup, FaultTimetable faults, boolean mayWaitForEvents) {
        this.mayWaitForEvents = mayWaitForEvents;
        this.dice = dice;
        this.setup = setup;
        this.faults = faults;
    }

    /**
     * Adds what a run begins with, and returns when that ends. A single node has no replicas to fall back on, so it
     * crashes while its disk is slow. Most such crashes are power cuts, which show whether it syncs before it answers.
     */
    long open(long start) {
        return setup.nodes() == 1 ? crashWhileDisksLag(start) : start;
    }

    /** Adds a sequence, and returns when it ends. None comes again before the run has had all the others. */
    long add(long start) {
        if (left.isEmpty()) {
            left.addAll(List.of(this::leadersFallInTurn, at -> deposedLeaderReturns(at, dice.chance(0.5)),
                    at -> leaderWakesUp(at, dice.chance(0.6)), this::crashWhileDisksLag, this::followerCatchesUp,
                    at -> addWithCrash(at, dice)));
        }
        return left.remove(dice.between(0, left.size() - 1)).applyAsLong(start);
    }

    /**
     * As {@link #add}, but without the sequences that are about a crash. A deposed leader returns in both ways, and the
     * last sleeper always wakes up isolated, because the other sequences already have sleepers that do not.
     */
    long addWithoutCrash(long start) {
        if (left.isEmpty()) {
            left.addAll(List.of(this::leadersFallInTurn, at -> deposedLeaderReturns(at, true),
                    at -> leaderWakesUp(at, true), at -> deposedLeaderReturns(at, false), this::followerCatchesUp));
        }
        return add(start);
    }

    /**
     * Adds a sequence in which a node crashes in the middle of a step of the protocol, and returns when it ends.
     *
     * @param forChoice draws which one
     */
    long addWithCrash(long start, Dice forChoice) {
        return forChoice.<LongUnaryOperator>oneOf(this::crashAfterLogIsReplaced, this::successorCrashes,
                at -> crashWhileCatchingUp(fallBehind(at))).applyAsLong(start);
    }

    /** Logs diverge over several terms, and each new leader knows less about commits than the clients do. */
    private long leadersFallInTurn(long start) {
        long at = start + 400;
        for (int i = dice.between(2, 3); i > 0; i--) {
            at = faults.add(LEADER, at, faults.elections(200, 300), PARTITION, PARTITION, PARTITION, PAUSE)
                    + faults.elections(20, 120);
        }
        if (dice.chance(0.8)) {
            slowLinks(start, at - start);
        }
        return at;
    }

    /** A leader returns with entries that no other node has, either to its successor or to an election. */
    private long deposedLeaderReturns(long start, boolean successorIsGone) {
        long back = faults.add(LEADER, start + 300, faults.elections(280, 380), PARTITION);
        long end = successorIsGone
                ? faults.add(LEADER, back - 100, faults.elections(280, 400), PAUSE, PAUSE, KILL) : back;
        if (dice.chance(0.85)) { // Without clients, the successor's log stays the shorter one.
            long reached = faults.add(FOLLOWERS, start, back - start + faults.elections(150, 300), CLIENT_PARTITION);
            end = Math.max(end, reached);
        }
        return end;
    }

    /** The nodes restart while a deposed leader's files still hold entries that its successor has overwritten. */
    private long crashAfterLogIsReplaced(long start) {
        long back = faults.add(LEADER, start + 300, faults.elections(280, 380), PARTITION);
        long crash = back + faults.elections(100, 250);
        faults.add(FOLLOWERS, start, crash - start, CLIENT_PARTITION);
        return faults.add(ALL, crash, faults.elections(10, 100), KILL, KILL, POWER_CUT);
    }

    /**
     * The node that is to take over crashes during the transfer of leadership. A transfer takes about five messages one
     * after the other, and slow links make each of them long enough to aim at.
     */
    private long successorCrashes(long start) {
        long latency = setup.electionMillis() / 8;
        Moment moment = new Moment.During(Moment.Work.LEADERSHIP_TRANSFER,
                Duration.ofMillis(Math.min(DELAY_MAX_MILLIS, latency * dice.between(2, 14) / 4)));
        if (!mayWaitForEvents || !setup.offer().reveals(moment)) {
            return crashAfterLogIsReplaced(start);
        }
        long length = faults.elections(10, 100);
        slowLinks(start, 1_000);
        faults.addWhen(moment, RANDOM, start + 100, length, KILL, POWER_CUT);
        faults.add(FOLLOWER, start + 500, 100, TRANSFER_LEADER);
        long end = start + 1_000 + length;
        faults.awaitRecovery(end);
        return end;
    }

    private void slowLinks(long start, long length) {
        faults.oneOf(LATENCY).map(latency -> latency.with("latency", setup.electionMillis() / 8 + "ms"))
                .ifPresent(latency -> faults.add(latency, ALL, FaultTimetable.after(start), length));
    }

    /**
     * A leader or one of its threads sleeps through an election, and then acts on its old state and timers, and on the
     * requests that have piled up. What it does first is a race, so its successors often sleep too.
     */
    private long leaderWakesUp(long start, boolean isolated) {
        long sleep = Math.max(faults.elections(250, 350), setup.hasLeases() ? LEASE_ENDED_MILLIS : 0);
        long at = start;
        for (int more = dice.between(0, 2); more > 0; more--) {
            at = faults.add(LEADER, at, sleep, PAUSE) + faults.elections(50, 150);
        }
        long awake = faults.add(LEADER, at, sleep, PAUSE, PAUSE, STALL_THREAD);
        return isolated ? faults.add(LEADER, at, sleep + faults.elections(100, 200), PARTITION) : awake;
    }

    /** Writes are still on their way to the followers' disks, or to that of a single node, when nodes crash. */
    long crashWhileDisksLag(long start) {
        long crash = start + dice.scaled(700, 1_200);
        faults.add(FOLLOWERS, start, crash - start + 100, SLOW_DISK);
        Aim aim = dice.chance(0.85) ? ALL : LEADER;
        return faults.add(aim, crash, faults.elections(10, 100), POWER_CUT, POWER_CUT, POWER_CUT, KILL)
                + faults.elections(100, 200);
    }

    /** A node comes back far behind, and while it gets entries or a snapshot it crashes or has to take over. */
    private long followerCatchesUp(long start) {
        long back = fallBehind(start);
        long length = faults.elections(180, 300);
        switch (dice.between(1, 4)) {
            case 1 -> crashWhileCatchingUp(back);
            case 2 -> faults.add(FOLLOWER, back + faults.elections(20, 100), 100, TRANSFER_LEADER);
            default -> faults.add(LEADER, back + faults.elections(0, 100), length, PARTITION, PAUSE, KILL);
        }
        return back + length + faults.elections(50, 100);
    }

    /** Keeps a node away until it is far behind, and returns when it is back. */
    private long fallBehind(long start) {
        return faults.add(dice.oneOf(FOLLOWER, FOLLOWER, LEADER), start,
                Math.max(dice.scaled(1_500, 2_500), faults.elections(250, 300)), PARTITION, PARTITION, KILL, PAUSE);
    }

    /** The stores that report their snapshots also log them. In others, a follower crashes as the node comes back. */
    private long crashWhileCatchingUp(long back) {
        long length = faults.elections(10, 100);
        if (mayWaitForEvents && setup.offer().reveals(new Moment.SnapshotOnItsWay())) {
            faults.addWhen(MomentRecipe.snapshotArrives(dice), RANDOM, back - 100, length, KILL, POWER_CUT);
        } else {
            faults.add(FOLLOWER, back, length, KILL, POWER_CUT);
        }
        return back + length + setup.electionMillis();
    }
}
