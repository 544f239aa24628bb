package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What happened to the cluster before an anomaly was seen: the last faults, restarts, snapshots and election.
 *
 * @param seenNanos when the anomaly was seen, since the start of the run
 * @param events in order of time
 * @param origin when its damage arose; null in older results
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Prelude(
        long seenNanos, List<Entry> events, @Nullable Origin origin) {
    public Prelude {
        events = Parts.list(events);
    }

    public Prelude(long seenNanos, List<Entry> events) {
        this(seenNanos, events, null);
    }

    /** @param what a clause, such as "n2 restarted" */
    public record Entry(long timeNanos, String what) {}
}
