package io.minos.checker.check.facts;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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
    /** The elections, and the starts and exits that may have changed the leader unseen. */
    private final TreeSet<Long> leaderChanges = new TreeSet<>();
    private final boolean hasTerms;

    public static Calm of(History history) {
        return history.derived(Calm.class, Calm::new);
    }

    private Calm(History history) {
        Set<String> active = new HashSet<>();
        String leader = null;
        hasTerms = history.notes(F.LEADER).stream().anyMatch(note -> note.value() != null && note.value().path("term").asLong() > 0);
        for (Event note : history.notes()) {
            String id = note.value() == null ? "" : note.value().path("id").asText();
            String node = note.value() == null ? "" : note.value().path("node").asText();
            switch (note.f()) {
                case F.FAULT_INJECT -> active.add(id);
                case F.FAULT_HEALED -> {
                    if (EventIndex.of(history).endsFault(note)) active.remove(id);
                }
                case F.LEADER -> {
                    leader = node;
                    leaderChanges.add(note.timeNanos());
                }
                case F.NODE_STATE -> {
                    if (!hasTerms || leader == null || leader.equals(node)) leaderChanges.add(note.timeNanos());
                }
                default -> {
                    continue;
                }
            }
            sinceNanos.put(note.timeNanos(), active.isEmpty() ? note.timeNanos() : Long.MAX_VALUE);
        }
    }

    /**
     * Returns for how long a lease should have been over at a time, in the present stable period, or a negative number.
     *
     * @param ttlSeconds 0 if it is not known
     */
    public long overdueNanos(long renewedNanos, long ttlSeconds, long nanos) {
        return ttlSeconds == 0 || sinceNanos(nanos) == Long.MAX_VALUE ? -1 : overdue(renewedNanos, ttlSeconds, nanos).getLast();
    }

    /**
     * Returns the same, added up over all stable periods of the last leader. A fault may hold an expiry up, but a lease
     * that outlasts many such periods is not explained by that.
     */
    public long overdueUnderLeaderNanos(long renewedNanos, long ttlSeconds, long nanos) {
        return overdue(renewedNanos, ttlSeconds, nanos).stream().mapToLong(each -> Math.max(0, each)).sum();
    }

    /**
     * Returns by how much each period of the last leader outlasts a lease. A new leader starts its time to live again,
     * and a fault only suspends it. Without terms an election may go unseen, so that every fault counts as one.
     */
    private List<Long> overdue(long renewedNanos, long ttlSeconds, long nanos) {
        long from = Math.min(nanos, Math.max(renewedNanos, Objects.requireNonNullElse(leaderChanges.floor(nanos), 0L)));
        long ttlNanos = Math.min(ttlSeconds, Long.MAX_VALUE / SECOND) * SECOND;
        List<Long> ends = new ArrayList<>(sinceNanos.subMap(from, false, nanos, true).keySet());
        ends.add(nanos);
        List<Long> overdue = new ArrayList<>();
        long left = ttlNanos;
        for (long end : ends) {
            long stable = sinceNanos(from) == Long.MAX_VALUE ? 0 : end - from;
            overdue.add(stable - left);
            left = hasTerms ? Math.max(0, left - stable) : ttlNanos;
            from = end;
        }
        return overdue;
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
