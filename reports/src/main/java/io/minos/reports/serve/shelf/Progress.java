package io.minos.reports.serve.shelf;

import java.util.List;

/**
 * How far a run is that is under way. Times are in nanoseconds since it began.
 *
 * @param phase by its name in the history; empty: there is none yet
 * @param loadNanos when the load began; below zero: it did not yet
 * @param leader who leads, and its term; empty: nobody was seen to
 * @param okPerSecond successes in each of the last seconds
 * @param faults that are in force
 * @param notes what happened to the cluster, the latest first
 */
public record Progress(
        Subject subject,
        String phase,
        long nowNanos,
        long loadNanos,
        long ok,
        long fail,
        long info,
        String leader,
        List<Long> okPerSecond,
        List<Fault> faults,
        List<Note> notes) {
    public Progress {
        okPerSecond = List.copyOf(okPerSecond);
        faults = List.copyOf(faults);
        notes = List.copyOf(notes);
    }

    /** @param says {@code kill of n1} */
    public record Fault(String id, String says, long sinceNanos) {}

    public record Note(long nanos, String says) {}
}
