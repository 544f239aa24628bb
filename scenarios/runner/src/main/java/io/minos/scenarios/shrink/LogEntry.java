package io.minos.scenarios.shrink;

import io.minos.checker.measure.logs.DatedEntry;
import io.minos.reports.plot.Units;

/**
 * An entry of a node's log that was chosen for a draft.
 *
 * @param nanos since the start of the run, or {@link DatedEntry#NO_TIME}
 */
record LogEntry(long nanos, String text) {
    /** Returns its time and its lines without passwords, each cut to a length that a tracker can show. */
    String quoted() {
        return (nanos == DatedEntry.NO_TIME ? "" : Units.moment(nanos) + "  ") + DraftText.lines(text);
    }
}
