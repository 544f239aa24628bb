package io.minos.scenarios.run.maelstrom.workload;

import io.minos.checker.history.Datum;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Polls every log of one node from its beginning, until it is past the last acknowledged message, and then once more.
 */
final class FinalLogReader implements FinalReader {
    /**
     * A node that keeps its logs in a service reads a message at a time, and would not answer a poll of all logs in
     * time.
     */
    private static final int LOGS_PER_POLL = 16;

    private final Logs logs;
    private final Map<String, Long> acknowledged;
    /** The next offset of each unfinished log; the log that was polled longest ago comes first. */
    private final Map<String, Long> next = new LinkedHashMap<>();

    private Map<String, Long> requested = Map.of();

    /** @param acknowledged the highest acknowledged offset of each log */
    FinalLogReader(Logs logs, Map<String, Long> acknowledged) {
        this.logs = logs;
        this.acknowledged = new TreeMap<>(acknowledged);
        this.acknowledged.keySet().forEach(key -> next.put(key, 0L));
    }

    @Override
    public Optional<Request> next() {
        requested = new TreeMap<>();
        for (String key : next.keySet().stream().limit(LOGS_PER_POLL).toList()) {
            requested.put(key, next.remove(key));
        }
        next.putAll(requested);
        return requested.isEmpty() ? Optional.empty() : Optional.of(logs.poll(requested));
    }

    @Override
    public boolean completed(Request request, Datum value) {
        Map<String, Long> highest = Logs.highestPolled(value);
        boolean progress = false;
        for (Map.Entry<String, Long> from : requested.entrySet()) {
            String key = from.getKey();
            if (from.getValue() > acknowledged.get(key)) {
                next.remove(key);
                progress = true;
            } else if (highest.getOrDefault(key, -1L) >= from.getValue()) {
                next.put(key, highest.get(key) + 1);
                progress = true;
            }
        }
        return progress;
    }

    @Override
    public boolean needsRecovery() {
        return false;
    }
}
