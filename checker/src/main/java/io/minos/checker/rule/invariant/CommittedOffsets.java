package io.minos.checker.rule.invariant;

import io.minos.checker.check.Ruling;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A consumer that starts at a listed offset misses no message that was not committed. Maelstrom allows the offset after
 * the committed one, or any lower one, so a stale list is no violation.
 */
final class CommittedOffsets {
    private final Map<String, MessageLog> logs;
    private final Ruling ruling;
    /** For each key, the highest offset that a commit had been invoked with, by the time of that invocation. */
    private final Map<String, NavigableMap<Long, Long>> commits = new HashMap<>();

    CommittedOffsets(Map<String, MessageLog> logs, Ruling ruling) {
        this.logs = logs;
        this.ruling = ruling;
    }

    void judge(List<LogOperation> operations) {
        for (LogOperation commit : operations) {
            if (commit.assigns() || commit.recorded().failed()) continue;
            long invoked = commit.recorded().invoked();
            commit.offsets().forEach((key, offset) -> {
                long highest = Math.max(offset, committedBefore(key, invoked));
                commits.computeIfAbsent(key, absent -> new TreeMap<>()).put(invoked, highest);
            });
        }
        for (LogOperation list : operations) {
            if (list.assigns()) list.offsets().forEach((key, offset) -> judge(list, key, offset));
        }
    }

    /** Returns -1 if nothing had been committed. */
    private long committedBefore(String key, long time) {
        Map.Entry<Long, Long> last =
                commits.getOrDefault(key, Collections.emptyNavigableMap()).lowerEntry(time);
        return last == null ? -1 : last.getValue();
    }

    private void judge(LogOperation list, String key, long listed) {
        long committed = committedBefore(key, list.recorded().returned());
        MessageLog log = logs.get(key);
        MessageLog.Placed next = log == null ? null : log.after(committed);
        // Where an empty log will start is not known: some number their messages from 1.
        long highest = next != null ? next.offset() : committed < 0 ? 1 : committed + 1;
        if (listed <= highest) return;
        String fact =
                committed < 0 ? "nothing had been committed" : "no offset above " + committed + " had been committed";
        ruling.anomaly(
                "uncommitted-offset",
                "#" + list.index() + " observed that the committed offset of " + key
                        + " is "
                        + listed + ", but " + fact + ".",
                key,
                List.of(list.index()),
                List.of());
    }
}
