package io.minos.scenarios.hunt.draw;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.plan.Plan;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/** The themes of a hunt's runs. They are the same for all stores, and one is dropped if it does not apply. */
@SuppressWarnings("ImmutableEnumChecker")
enum RunProfile {
    /** Two are dealt before each other run, or one if the store has no replicas. */
    STORM(0, 0, Set.of("register", "set", "readers"), StormDraw::applies),
    /** It has no fault, and so no restart that would release what a vanished client holds. */
    CONTENTION(
            2,
            0,
            Set.of("register", "counter", "txn", "vanishing"),
            setup -> setup.subject().generatesLoad()),
    RECOVERY(4, 0.3, Set.of("set"), Setup::canCrash),
    /** {@link SweepScenario} has the faults of the run whose crash states are tried. */
    SWEEP(
            2,
            0,
            Set.of("set"),
            setup -> setup.has(FaultKind.KILL)
                    && setup.points().hasPoints()
                    && !setup.subject().hasTestCommands()
                    && setup.workloads().stream().anyMatch(Plan::canSweep)
                    && Plan.missingForSweep(setup.offer()).isEmpty()),
    IO_POINTS(2, 0.3, Set.of(), setup -> setup.points().hasPoints()),
    /** A short run with the workloads and the families of faults that storms leave out, such as leases and clocks. */
    TOUR(2, 0, Set.of("register", "readers"), setup -> setup.subject().generatesLoad()),
    SWARM(2, 0, Set.of(), setup -> true),
    /** A set's elements are never overwritten, so the final reads still show damage to an old record. */
    OPERATIONS(
            2,
            0,
            Set.of("set"),
            setup -> !setup.recipes(recipe -> recipe.isExclusive() && !recipe.isOwn())
                    .isEmpty()),
    LEAKS(1, 0, Set.of("watch"), setup -> setup.subject().generatesLoad()),
    FILE(
            4,
            0,
            Set.of(),
            setup -> !setup.recipes(FaultRecipe::isOwn).isEmpty()
                    || !setup.ownEpisodes().isEmpty());

    /** How many runs it has in each pass through the profiles. */
    final int weight;
    /** The chance of a light load, under which later writes do not cover up what a node did before its crash. */
    final double lightShare;
    /** The workloads that each run has, if the store supports them. */
    final Set<String> workloads;

    final Predicate<Setup> applies;

    RunProfile(int weight, double lightShare, Set<String> workloads, Predicate<Setup> applies) {
        this.weight = weight;
        this.lightShare = lightShare;
        this.workloads = workloads;
        this.applies = applies;
    }

    /** Returns the chance of faults that need recorded disks, with which a cluster costs about half as much again. */
    double recordedShare() {
        return switch (this) {
            case TOUR, CONTENTION -> 0;
            case STORM -> 0.3;
            case RECOVERY, SWARM, OPERATIONS -> 0.4;
            case SWEEP, IO_POINTS, LEAKS, FILE -> 1;
        };
    }

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
