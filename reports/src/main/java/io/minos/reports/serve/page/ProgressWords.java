package io.minos.reports.serve.page;

import io.minos.reports.plot.Units;
import io.minos.reports.serve.shelf.Progress;

/** Where a run is, for people. */
final class ProgressWords {
    private static final long SECOND = 1_000_000_000;
    private static final long MILLI = 1_000_000;

    private ProgressWords() {}

    static String phase(Progress progress) {
        return switch (progress.phase()) {
            case "", "setup" -> "the nodes start";
            case "load" -> "under load, " + loaded(progress);
            case "majority" -> "only a majority is healed";
            case "idle" -> "between two rounds of the load";
            case "heal" -> "the faults are healed";
            case "recovery" -> "the cluster recovers";
            case "resumed" -> "under load again, after the heal";
            case "final" -> "final reads";
            case "done" -> "the history is complete, and Minos is checking it";
            default -> progress.phase();
        };
    }

    /** Whole ones: a figure that changes every moment is hard to read. */
    static String seconds(long nanos) {
        return nanos < SECOND ? "0 s" : Units.duration(nanos / SECOND * SECOND);
    }

    /** {@code 12 s of 48 s}. Faults that take long to heal make it longer. */
    private static String loaded(Progress progress) {
        long nanos = progress.nowNanos() - progress.loadNanos();
        long planned = progress.subject().loadMillis() * MILLI;
        return seconds(nanos)
                + (planned == 0
                        ? ""
                        : nanos > planned + SECOND
                                ? ", longer than the planned " + Units.duration(planned)
                                : " of " + Units.duration(planned));
    }
}
