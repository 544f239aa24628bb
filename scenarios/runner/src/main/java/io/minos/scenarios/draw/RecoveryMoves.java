package io.minos.scenarios.draw;

import static io.minos.nemesis.fault.FaultKind.CLIENT_PARTITION;
import static io.minos.nemesis.fault.FaultKind.DISK_ERROR;
import static io.minos.nemesis.fault.FaultKind.DISK_FULL;
import static io.minos.nemesis.fault.FaultKind.KILL;
import static io.minos.nemesis.fault.FaultKind.PARTITION;
import static io.minos.nemesis.fault.FaultKind.PAUSE;
import static io.minos.nemesis.fault.FaultKind.POWER_CUT;
import static io.minos.nemesis.fault.FaultKind.SLOW_DISK;
import static io.minos.nemesis.internal.Aim.ALL;
import static io.minos.nemesis.internal.Aim.FOLLOWER;
import static io.minos.nemesis.internal.Aim.FOLLOWERS;
import static io.minos.nemesis.internal.Aim.LEADER;
import static io.minos.nemesis.internal.Aim.RANDOM;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.internal.DrawRule.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The moves that make a node recover from its disk. */
final class RecoveryMoves {
    private RecoveryMoves() {}

    /** A node comes back far behind, and crashes while it gets entries or a snapshot, or soon afterwards. */
    static void crashAfterCatchUp(FaultTimetable faults, Dice dice, Setup setup) {
        List<Target> victim = faults.victim();
        long back = faults.add(victim, 0, faults.absence(), PARTITION, PARTITION, KILL, PAUSE);
        long crash = back + dice.scaled(50, 2_500);
        if (dice.chance(0.5)) {
            faults.withoutLoad(back - 200, crash + 50);
        }
        // The stores that report their snapshots also log them.
        boolean atArrival = dice.chance(0.25) && setup.offer().reveals(new Moment.SnapshotOnItsWay());
        faults.crash(atArrival ? faults.targets(RANDOM) : victim, crash,
                atArrival ? Optional.of(MomentRecipe.snapshotArrives(dice)) : Optional.empty());
    }

    /** A node crashes again at a system call of its recovery, or nodes do so as soon as they respond. */
    static void secondCrash(FaultTimetable faults, Dice dice, Setup setup) {
        boolean atCall = dice.chance(0.5);
        List<Target> victims = dice.chance(0.4) && !atCall ? faults.targets(ALL) : faults.victim();
        long again = faults.add(victims, 0, faults.elections(5, 200), KILL, POWER_CUT) + dice.scaled(10, 300);
        setup.points().crashAtStart(dice).filter(point -> atCall).ifPresentOrElse(
                point -> faults.add(point, victims, again, 100), () -> faults.crash(victims, again));
    }

    /**
     * A node has a failed write or sync, runs on if it can, and restarts. Meanwhile a minority falls behind. The others
     * then leave as that minority returns, so the survivor alone has the latest writes, and must pass its state on.
     */
    static void survivorCarriesQuorum(FaultTimetable faults, Dice dice, Setup setup) {
        List<FaultRecipe> errors = new ArrayList<>(setup.recipesOf(DISK_ERROR));
        setup.recipesOf(DISK_FULL).forEach(full -> errors.add(full.with("quota", "false")));
        setup.points().failedCall(dice).ifPresent(call -> errors.addAll(List.of(call, call)));
        FaultRecipe error = dice.pick(errors);
        boolean staleFirst = dice.chance(0.5) && !error.isExclusive();
        List<String> nodes = dice.shuffled(setup.dataNodes());
        List<Target> survivor = FaultTimetable.named(nodes.subList(0, 1));
        long healed = faults.add(error, survivor, staleFirst ? faults.elections(50, 200) : 0, dice.scaled(200, 2_000));
        long restarted = error.kind() == FaultKind.IO_POINT ? healed // Its heal is a restart.
                : faults.add(survivor, healed + dice.scaled(100, 2_000), 100, KILL, KILL, POWER_CUT);
        int minority = (nodes.size() - 1) / 2;
        long stale = staleFirst ? 0 : restarted + 100;
        long handOver = restarted + 100 + faults.elections(100, 300);
        faults.add(FaultTimetable.named(nodes.subList(1, 1 + minority)), stale, handOver - stale,
                setup.has(PARTITION) ? PARTITION : KILL);
        faults.add(FaultTimetable.named(nodes.subList(1 + minority, 1 + 2 * minority)), handOver,
                faults.elections(300, 450), PARTITION, PAUSE, KILL);
    }

    /** Nodes crash where they rename, truncate or delete any file, also one that the learning run did not have. */
    static void crashAtFileChange(FaultTimetable faults, Dice dice, Setup setup) {
        List<Target> victims = dice.chance(0.5) ? faults.targets(ALL) : faults.victim();
        setup.points().crashAtFileChange(dice)
                .ifPresent(point -> faults.add(point, victims, 0, dice.scaled(500, 3_000)));
    }

    /** Returns the moments in the operators' requests that this run can have. */
    static List<MomentRecipe> maintenance(Setup setup) {
        return setup.recipes(recipe -> recipe.role() == Role.OPERATION).stream()
                .flatMap(recipe -> MomentRecipe.causedBy(recipe.kind(), setup).stream()).toList();
    }

    /** A node crashes during or just after an operator's request. */
    static void crashInMaintenance(FaultTimetable faults, Dice dice, Setup setup) {
        MomentRecipe moment = dice.weighted(maintenance(setup), MomentRecipe::weight);
        if (dice.chance(0.5)) {
            faults.withoutLoad(0, 500);
        }
        long done = faults.add(RANDOM, 200, 50, moment.causes().toArray(FaultKind[]::new));
        faults.crash(faults.targets(RANDOM), done + 50, Optional.of(moment.draw().apply(dice)));
    }

    /** All nodes crash while a deposed leader's files still hold entries that its successor has overwritten. */
    static void crashAfterOverwrite(FaultTimetable faults, Dice dice, Setup setup) {
        long crash = faults.add(LEADER, 300, faults.elections(280, 380), PARTITION) + faults.elections(100, 250);
        faults.add(FOLLOWERS, 0, crash, CLIENT_PARTITION);
        faults.crash(faults.targets(ALL), crash);
    }

    /** Most targets are followers, because a cluster reaches few points while it waits for an election. */
    static void nextIoPoint(FaultTimetable faults, Dice dice, Setup setup) {
        faults.add(setup.points().dealt(faults.visit()), faults.targets(dice.chance(0.7) ? FOLLOWER : LEADER), 0, 200);
    }

    /**
     * All nodes crash, and must read what the run has left on their disks. Slow disks keep writes unsynced until then,
     * which shows whether a node acknowledges them too soon.
     */
    static void finalRestart(FaultTimetable faults, Dice dice, Setup setup) {
        boolean slowDisks = (dice.chance(0.6) || !setup.isReplicated()) && setup.has(SLOW_DISK);
        long crash = slowDisks ? faults.add(FOLLOWERS, 0, dice.scaled(800, 1_300), SLOW_DISK) - 10 : 0;
        faults.crash(faults.targets(ALL), crash);
    }
}
