package io.minos.checker.internal.facts;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.internal.events.EventIndex;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Since when, at any time, no fault was active and the same leader has led, as the notes of nemesis and runner tell. */
public final class Calm {
    private static final long SECOND = 1_000_000_000L;

    /** From this time on the value holds; {@link Long#MAX_VALUE}: a fault is active. */
    private final TreeMap<Long, Long> sinceNanos = new TreeMap<>();
    /** The elections, and the starts and exits of nodes, any of which may have changed the leader unseen. */
    private final TreeSet<Long> leaderChanges = new TreeSet<>();

    public static Calm of(History history) {
        return history.derived(Calm.class, Calm::new);
    }

    private Calm(History history) {
        Set<String> active = new HashSet<>();
        for (Event note : history.notes()) {
            String id = note.value() == null ? "" : note.value().path("id").asText();
            switch (note.f()) {
                case F.FAULT_INJECT -> active.add(id);
                case F.FAULT_HEALED -> {
                    if (EventIndex.of(history).endsFault(note)) active.remove(id);
                }
                case F.LEADER, F.NODE_STATE -> leaderChanges.add(note.timeNanos());
                default -> {
                    continue;
                }
            }
            sinceNanos.put(note.timeNanos(), active.isEmpty() ? note.timeNanos() : Long.MAX_VALUE);
        }
    }

    /**
     * Returns for how long a lease should have been over at a time, or a negative number. A fault or a new leader may
     * let every lease run anew.
     *
     * @param ttlSeconds 0 if it is not known
     */
    public long overdueNanos(long renewedNanos, long ttlSeconds, long nanos) {
        long since = sinceNanos(nanos);
        if (ttlSeconds == 0 || since == Long.MAX_VALUE) return -1;
        return Math.max(0, nanos - Math.max(renewedNanos, since)) - Math.min(ttlSeconds, Long.MAX_VALUE / SECOND) * SECOND;
    }

    /**
     * Returns the same, added up over all stable periods of the last leader. A fault may hold an expiry up, but a lease
     * that outlasts many such periods is not explained by that.
     */
    public long overdueUnderLeaderNanos(long renewedNanos, long ttlSeconds, long nanos) {
        long from = Math.max(renewedNanos, Objects.requireNonNullElse(leaderChanges.floor(nanos), 0L));
        long sum = Math.max(0, overdueNanos(renewedNanos, ttlSeconds, nanos));
        for (long end : from < nanos ? sinceNanos.subMap(from, false, nanos, true).keySet() : Set.<Long>of()) {
            sum += Math.max(0, overdueNanos(renewedNanos, ttlSeconds, end - 1));
        }
        return sum;
    }

    /** Returns whether an operation began at least so long after the last disturbance, and ended before the next. */
    public boolean surrounds(Operation operation, Duration before) {
        return sinceNanos(operation.completedNanos()) <= operation.invokedNanos() - before.toNanos();
    }

    /** @return nanoseconds since the start, at most {@code nanos}; {@link Long#MAX_VALUE}: it is not calm then */
    public long sinceNanos(long nanos) {
        Map.Entry<Long, Long> last = sinceNanos.floorEntry(nanos);
        return last == null ? 0 : Objects.requireNonNull(last.getValue());
    }
}
