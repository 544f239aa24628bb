package io.minos.scenarios.draw;

import static io.minos.nemesis.fault.FaultKind.CLIENT_PARTITION;
import static io.minos.nemesis.fault.FaultKind.KILL;
import static io.minos.nemesis.fault.FaultKind.PARTITION;
import static io.minos.nemesis.fault.FaultKind.PAUSE;
import static io.minos.nemesis.internal.Aim.ALL;
import static io.minos.nemesis.internal.Aim.FOLLOWER;
import static io.minos.nemesis.internal.Aim.LEADER;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.internal.DrawRule.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The moves that follow no pattern. */
final class SwarmMoves {
    private static final long SWARM_MILLIS = 10_000;
    private static final int CONDITION_TURNS = 3;
    private static final long CONDITION_MILLIS = 1_000;
    private static final long GAP_MILLIS = 200;

    private SwarmMoves() {}

    /** As in swarm testing, the run has only a few kinds of fault, so that it meets each combination several times. */
    static void overlappingFaults(FaultTimetable faults, Dice dice, Setup setup) {
        int outageKinds = dice.between(1, 4);
        int conditionKinds = dice.between(0, 3);
        int operationKinds = dice.between(0, 2);
        double overlap = dice.oneOf(0.0, 0.3, 0.6, 0.9);
        List<FaultRecipe> outages = FaultRecipes.some(dice, outageKinds,
                setup.recipes(recipe -> recipe.role() == Role.OUTAGE));
        // Over a slow link, the probes that prove another fault of the network take many seconds.
        boolean cutsLinks = outages.stream().anyMatch(outage -> outage.kind().isBetweenNodes());
        List<FaultRecipe> conditions = FaultRecipes.some(dice, conditionKinds, setup.recipes(recipe ->
                recipe.role() == Role.CONDITION && !(cutsLinks && recipe.kind() == FaultKind.SLOW_LINK)));
        List<FaultRecipe> operations = FaultRecipes.some(dice, operationKinds,
                setup.recipes(recipe -> recipe.role() == Role.OPERATION));
        long start = 0;
        while (start < Math.max(SWARM_MILLIS, 6 * setup.electionMillis())) {
            long at = start + dice.scaled(100, 800);
            if (!operations.isEmpty() && dice.chance(0.7)) {
                at = faults.add(dice.pick(operations), at, 100) + dice.scaled(1, 500);
            }
            long end = (outages.isEmpty() ? at + faults.absence() : outages(faults, dice, setup, outages, overlap, at))
                    + faults.elections(5, 200);
            for (FaultRecipe condition : conditions) {
                if (dice.chance(0.6)) {
                    faults.add(condition, start, end - start);
                }
            }
            start = end + faults.elections(30, 400);
        }
    }

    /** Adds an outage and those that begin with it, during it, as it ends, or at a moment that it causes. */
    private static long outages(FaultTimetable faults, Dice dice, Setup setup, List<FaultRecipe> kinds, double overlap,
            long start) {
        long at = start;
        long end = faults.add(dice.pick(kinds), at, length(faults, dice));
        for (int more = 2; more > 0 && dice.chance(overlap); more--) {
            at = dice.oneOf(at, (at + end) / 2, Math.max(at, end - 100), end);
            end = Math.max(end, faults.add(dice.pick(kinds), at, length(faults, dice)));
        }
        List<MomentRecipe> moments = MomentRecipe.RECIPES.stream()
                .filter(moment -> moment.causes().isEmpty() && moment.canCome(setup)).toList();
        if (!moments.isEmpty() && dice.chance(0.5)) {
            MomentRecipe moment = dice.weighted(moments, MomentRecipe::weight);
            faults.add(dice.pick(kinds), faults.targets(moment.aim()), dice.oneOf(start + 100, end),
                    length(faults, dice), Optional.of(moment.draw().apply(dice)));
        }
        return faults.end();
    }

    /** Most outages last until the others have elected a leader. */
    private static long length(FaultTimetable faults, Dice dice) {
        return dice.chance(0.3) ? faults.elections(5, 180) : faults.absence();
    }

    /** Requests fail and connections break. At most one node restarts, since that frees what it has leaked. */
    static void failedRequests(FaultTimetable faults, Dice dice, Setup setup) {
        faults.add(ALL, 0, dice.scaled(500, 1_500), FaultKind.CLIENT_RESET, FaultKind.CLIENT_RESET, FaultKind.RESET,
                CLIENT_PARTITION);
        List<FaultRecipe> gentle = setup.recipes(recipe -> !recipe.isExclusive() && !recipe.restarts());
        // The kinds are equally likely here, because the usual weights favour elections.
        for (FaultRecipe recipe : dice.some(gentle, 1)) {
            faults.add(recipe, faults.end() + 50, recipe.role() == Role.OPERATION ? 100 : dice.scaled(500, 1_500));
        }
        long start = faults.end() + 50;
        long back = faults.add(dice.oneOf(LEADER, FOLLOWER), start + 50, faults.elections(50, 300),
                PARTITION, PAUSE, setup.isReplicated() ? KILL : PAUSE);
        if (dice.chance(0.5)) { // The transfers by which that node catches up fail at first.
            faults.add(ALL, start, back - start + dice.scaled(500, 1_500), FaultKind.DATA_LIMIT);
        }
    }

    /** Adds one fault after the other. A condition needs no recovery, so it comes with several draws of its details. */
    static void inTurn(FaultTimetable faults, List<FaultRecipe> recipes) {
        for (FaultRecipe recipe : recipes) {
            for (int left = recipe.role() == Role.CONDITION ? CONDITION_TURNS : 1; left > 0; left--) {
                faults.add(recipe, faults.end() + GAP_MILLIS, switch (recipe.role()) {
                    case CONDITION -> CONDITION_MILLIS;
                    case OPERATION -> GAP_MILLIS;
                    default -> recipe.restarts() ? faults.elections(5, 80) : faults.absence();
                });
            }
        }
    }

    /** The faults of the subject's file take turns, each with its own target, trigger and duration. */
    static void ownFault(FaultTimetable faults, Dice dice, Setup setup) {
        FaultRecipe recipe = new Deck<>(setup.recipes(FaultRecipe::isOwn), true).at(faults.visit()).choice();
        Duration written = recipe.own().orElseThrow().duration();
        faults.add(recipe, 0, written.isZero() ? faults.absence() : written.toMillis());
    }
}
