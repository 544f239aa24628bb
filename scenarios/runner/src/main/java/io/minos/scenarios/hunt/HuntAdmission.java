package io.minos.scenarios.hunt;

import io.minos.scenarios.cluster.capacity.FreeProcessors;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;

/**
 * Decides whether a further cluster of a hunt may start. A run that only waits for its cluster leaves its place to the
 * next one.
 *
 * @param jobs the number of clusters that the user has chosen, if any
 */
record HuntAdmission(OptionalInt jobs, FreeProcessors machine, HuntRunner runner) {
    /** The pause in which a calm compares the nodes is mostly shorter. */
    static final Duration WAITS_FROM = Duration.ofMillis(500);
    /** Elections and restarts are over by then, also on a busy machine. */
    static final Duration STUCK_FROM = Duration.ofSeconds(15);

    /**
     * @param running the number of clusters that count
     * @param waited for each run that has its nodes, how long it has only waited
     */
    boolean allows(int running, List<Duration> waited) {
        if (jobs.isPresent() && (running < jobs.getAsInt() || jobs.getAsInt() == 1)) return running < jobs.getAsInt();
        if (jobs.isEmpty() && !runner.mayShareMachine()) return running == 0;
        // A number that the user has given is exceeded only for a stuck cluster.
        List<Duration> waits = atLeast(jobs.isPresent() ? STUCK_FROM : WAITS_FROM, waited);
        if (!waits.isEmpty() && running - waits.size() < jobs.orElse(1)) {
            return machine.allowsReplacement(
                    running, waits.size(), Collections.min(waits).compareTo(STUCK_FROM) >= 0);
        }
        return jobs.isEmpty() && machine.allows(running, waits.size());
    }

    static List<Duration> atLeast(Duration least, List<Duration> waited) {
        return waited.stream().filter(time -> time.compareTo(least) >= 0).toList();
    }
}
