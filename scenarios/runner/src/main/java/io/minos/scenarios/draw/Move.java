package io.minos.scenarios.draw;

import static io.minos.nemesis.fault.FaultKind.DISK_ERROR;
import static io.minos.nemesis.fault.FaultKind.DISK_FULL;
import static io.minos.nemesis.fault.FaultKind.KILL;
import static io.minos.nemesis.fault.FaultKind.PARTITION;
import static io.minos.nemesis.fault.FaultKind.PAUSE;
import static io.minos.nemesis.fault.FaultKind.TRANSFER_LEADER;

import io.minos.scenarios.plan.Plan;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * A few faults that together bring a store into one of its difficult states, which independent faults would meet too
 * rarely. The kinds, targets, lengths and parameters of the faults are still drawn.
 */
@SuppressWarnings("ImmutableEnumChecker")
enum Move {
    CRASH_AFTER_CATCH_UP(RecoveryMoves::crashAfterCatchUp, setup -> setup.canCrash() && setup.isReplicated()),
    SECOND_CRASH(RecoveryMoves::secondCrash, Setup::canCrash),
    SURVIVOR_CARRIES_QUORUM(RecoveryMoves::survivorCarriesQuorum,
            setup -> setup.has(KILL) && setup.has(DISK_ERROR, DISK_FULL)),
    CRASH_AT_FILE_CHANGE(RecoveryMoves::crashAtFileChange, setup -> setup.canCrash() && setup.points().hasPoints()),
    CRASH_IN_MAINTENANCE(RecoveryMoves::crashInMaintenance,
            setup -> setup.canCrash() && !RecoveryMoves.maintenance(setup).isEmpty()),
    CRASH_AFTER_OVERWRITE(RecoveryMoves::crashAfterOverwrite, setup -> setup.canCrash() && setup.canDepose()),
    IO_POINT(RecoveryMoves::nextIoPoint, setup -> setup.points().hasPoints()),
    LEADERS_FALL(ElectionMoves::leadersFall, Setup::canDepose),
    LEADER_RETURNS(ElectionMoves::leaderReturns, Setup::canDepose),
    LEADER_WAKES(ElectionMoves::leaderWakes, setup -> setup.isReplicated() && setup.has(PAUSE)),
    LAGGARD_TAKES_OVER(ElectionMoves::laggardTakesOver, Setup::canDepose),
    SUCCESSOR_CRASHES(ElectionMoves::successorCrashes, setup -> setup.canCrash() && setup.has(TRANSFER_LEADER)),
    OVERLAPPING_FAULTS(SwarmMoves::overlappingFaults, setup -> true),
    FAILED_REQUESTS(SwarmMoves::failedRequests, setup -> setup.subject().generatesLoad()),
    OWN_FAULT(SwarmMoves::ownFault, setup -> !setup.recipes(FaultRecipe::isOwn).isEmpty()),
    OPERATOR_SERIES(SeriesMoves::operations, setup -> !setup.recipes(SeriesMoves::isOperation).isEmpty()),
    DAMAGE_SERIES(SeriesMoves::damage, setup -> !setup.recipes(SeriesMoves::isDamage).isEmpty()),
    /** {@link SweepScenario} has the faults of the run whose crash states are tried. */
    CRASH_STATES((faults, dice, setup) -> { }, setup -> setup.has(KILL) && setup.points().hasPoints()
            && !setup.subject().hasTestCommands() && setup.workloads().stream().anyMatch(Plan::canSweep)
            && Plan.missingForSweep(setup.offer()).isEmpty()),
    FINAL_RESTART(RecoveryMoves::finalRestart, Setup::canCrash),
    MAJORITY_HEALS(ElectionMoves::majorityHeals, setup -> setup.nodes() >= 3 && !setup.subject().hasBackends()
            && setup.has(PARTITION, PAUSE, KILL) && setup.subject().isAvailableWithMajority());

    interface Script {
        void write(FaultTimetable faults, Dice dice, Setup setup);
    }

    private final Script script;
    private final Predicate<Setup> applies;

    Move(Script script, Predicate<Setup> applies) {
        this.script = script;
        this.applies = applies;
    }

    boolean applies(Setup setup) {
        return applies.test(setup);
    }

    /** @param visit counts the earlier times of this move, which share its choices out among them */
    FaultTimetable draw(long visit, Setup setup) {
        var faults = new FaultTimetable(visit, Dice.of(visit, text() + " faults"), setup);
        script.write(faults, Dice.of(visit, text()), setup);
        return faults;
    }

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
