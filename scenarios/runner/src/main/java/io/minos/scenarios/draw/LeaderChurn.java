package io.minos.scenarios.draw;

import io.minos.nemesis.fault.FaultSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Draws a run that consists of {@link FaultSequences} and restarts no node before the last two. Where nodes start
 * slowly, restarts take up most of an ordinary run, and a hunt would see only a few changes of leader in a minute.
 */
final class LeaderChurn {
    /** How much longer the load is than that of an ordinary run. */
    static final Duration EXTRA_LOAD = Duration.ofSeconds(17);
    /** High rates make logs diverge further. At a low one, some clients are still free when a new leader is elected. */
    static final List<Integer> RATES = List.of(60, 120, 200);
    /** Requests that are under way at a deposed leader stay in its log, so many clients make logs diverge further. */
    static final int CLIENTS_MIN = 24;
    /** These depend on what a leader or a member holds only in memory: its read index, lease timers and watchers. */
    static final Set<String> WORKLOADS = Set.of("register", "readers", "lease", "watch");
    private static final long FIRST_MILLIS = 1_000;
    /** What the last two sequences, with their crashes, take of the load. */
    private static final long LAST_MILLIS = 12_000;

    private LeaderChurn() {}

    /**
     * @param forCrash draws the last sequence but one
     * @param allowed the recipes whose faults the cluster can have and the store's guarantees cover
     */
    static List<FaultSpec> of(Dice dice, Dice forCrash, Setup setup, List<FaultRecipe> allowed, Duration load) {
        var running = new FaultTimetable(dice, setup, allowed.stream().filter(recipe -> !recipe.restarts()).toList());
        var sequences = new FaultSequences(dice, setup, running, true);
        long at = FIRST_MILLIS;
        while (at + running.overheadMillis() / 2 < load.toMillis() - LAST_MILLIS) {
            at = sequences.addWithoutCrash(at) + running.elections(50, 150);
            running.awaitRecovery(at);
        }
        var ending = new FaultTimetable(dice, setup, allowed);
        var crashes = new FaultSequences(dice, setup, ending, true);
        ending.awaitRecovery(at);
        at = crashes.addWithCrash(at, forCrash) + ending.elections(50, 150);
        ending.awaitRecovery(at);
        crashes.crashWhileDisksLag(at);
        return Stream.of(running, ending).flatMap(faults -> faults.before(load.toMillis()).stream())
                .sorted(Comparator.comparing(fault -> fault.trigger().first())).toList();
    }
}
