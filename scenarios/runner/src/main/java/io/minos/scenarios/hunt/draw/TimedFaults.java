package io.minos.scenarios.hunt.draw;

import static io.minos.nemesis.fault.FaultKind.CLIENT_PARTITION;
import static io.minos.nemesis.fault.FaultKind.KILL;
import static io.minos.nemesis.fault.FaultKind.PARTITION;
import static io.minos.nemesis.fault.FaultKind.PAUSE;
import static io.minos.nemesis.fault.FaultKind.SLOW_DISK;
import static io.minos.nemesis.fault.definition.Aim.ALL;
import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.FOLLOWERS;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.scenarios.scenario.section.Odds;
import java.time.Duration;
import java.util.List;

/** The drawn faults that go by the clock: those that a run repeats, those of the subject's file, and a run's ending. */
final class TimedFaults {
    private TimedFaults() {}

    /** Requests fail and connections break. At most one node restarts, since that frees what it has leaked. */
    static void failedRequests(FaultTimetable faults, Dice dice, Setup setup) {
        faults.add(
                ALL,
                0,
                dice.scaled(500, 1_500),
                FaultKind.CLIENT_RESET,
                FaultKind.CLIENT_RESET,
                FaultKind.RESET,
                CLIENT_PARTITION);
        List<FaultRecipe> gentle = setup.recipes(recipe -> !recipe.isExclusive() && !recipe.restarts());
        // The kinds are equally likely here, because the usual weights favour elections.
        for (FaultRecipe recipe : dice.some(gentle, 1)) {
            faults.add(recipe, faults.end() + 50, recipe.role() == Role.OPERATION ? 100 : dice.scaled(500, 1_500));
        }
        long start = faults.end() + 50;
        long back = faults.add(
                dice.oneOf(LEADER, FOLLOWER),
                start + 50,
                faults.elections(50, 300),
                PARTITION,
                PAUSE,
                setup.isReplicated() ? KILL : PAUSE);
        if (dice.chance(
                Odds.RUN_FOR_LEAKS_FAILS_TRANSFERS)) { // The transfers by which that node catches up fail at first.
            faults.add(ALL, start, back - start + dice.scaled(500, 1_500), FaultKind.DATA_LIMIT);
        }
    }

    /** The faults of the subject's file take turns, each with its own target, trigger and duration. */
    static void ownFault(FaultTimetable faults, Dice dice, Setup setup) {
        FaultRecipe recipe = new Deck<>(setup.recipes(FaultRecipe::isOwn), true)
                .at(faults.visit())
                .choice();
        Duration written = recipe.own().orElseThrow().duration();
        faults.add(recipe, 0, written.isZero() ? faults.absence() : written.toMillis());
    }

    /**
     * All nodes crash, and must read what the run has left on their disks. Slow disks keep writes unsynced until then,
     * which shows whether a node acknowledges them too soon.
     */
    static void finalRestart(FaultTimetable faults, Dice dice, Setup setup) {
        boolean slowDisks =
                (dice.chance(Odds.RUN_ENDS_WITH_SLOW_DISKS) || !setup.isReplicated()) && setup.has(SLOW_DISK);
        long crash = slowDisks ? faults.add(FOLLOWERS, 0, dice.scaled(800, 1_300), SLOW_DISK) - 10 : 0;
        faults.crash(faults.targets(ALL), crash);
    }

    /** A node falls behind and then the leader goes. The runner heals the former first, and requires progress. */
    static void majorityHeals(FaultTimetable faults, Dice dice, Setup setup) {
        faults.add(dice.oneOf(FOLLOWER, FOLLOWER, LEADER), 0, FaultTimetable.UNTIL_END, PARTITION, PAUSE, KILL);
        faults.add(LEADER, faults.absence(), FaultTimetable.UNTIL_END, PARTITION, PAUSE, KILL);
    }
}
