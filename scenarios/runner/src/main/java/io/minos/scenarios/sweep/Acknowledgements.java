package io.minos.scenarios.sweep;

import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Knows when the writes of a history were requested and acknowledged. All times are by {@link System#nanoTime}. */
final class Acknowledgements {
    /** @param endNanos of its response, or {@link Long#MAX_VALUE} if it has none */
    record Write(long invokedNanos, long endNanos) {}

    private final List<Write> writes;
    private final NavigableMap<Long, Write> byEnd = new TreeMap<>();

    Acknowledgements(List<Write> writes) {
        this.writes = writes;
        writes.forEach(write -> byEnd.put(write.endNanos(), write));
    }

    static Acknowledgements in(History history, long originNanos) {
        return new Acknowledgements(history.operations().stream()
                .filter(Operation::mayHaveChanged)
                .map(write -> new Write(
                        originNanos + write.invokedNanos(),
                        write.ok() ? originNanos + write.completedNanos() : Long.MAX_VALUE))
                .toList());
    }

    /** Returns whether a write that may have made the change was acknowledged after it and between these times. */
    boolean follow(long changeNanos, long fromNanos, long toNanos) {
        return byEnd.subMap(Math.min(Math.max(changeNanos, fromNanos), toNanos), toNanos).values().stream()
                .anyMatch(write -> write.invokedNanos() < changeNanos);
    }

    /** Returns how many writes may have made the change, and have no acknowledgement at the time of the crash. */
    long open(long changeNanos, long crashNanos) {
        return writes.stream()
                .filter(write -> write.invokedNanos() < changeNanos && write.endNanos() >= crashNanos)
                .count();
    }
}
