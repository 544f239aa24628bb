package io.minos.checker.rule.watch;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.WatchStream.Response;
import io.minos.checker.rule.watch.NodeHealth.Period;
import io.minos.checker.rule.watch.NodeHealth.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the time for which an event was due on one watch while the watch's node and links were healthy.
 *
 * <p>Once the node has shown that it has the change, only its own faults stop the clock. Until then the node depends on
 * the others, so the clock runs only while it can reach a leader with a quorum, and starts again after each recovery.
 */
final class WatchDelays {
    /** After a stall of Minos itself, other threads may record responses before the watch's reader does. */
    private static final long READER_LAG_NANOS = 500_000_000L;
    /** The time that a reader may need for each response with events that is ahead of the event. */
    private static final long RESPONSE_NANOS = 100_000_000L;
    /** A node that forwards requests to its leader may apply a change this much later than it answers with it. */
    private static final long APPLY_LAG_NANOS = 500_000_000L;

    private final History history;
    private final WatchStream stream;
    private final NodeHealth health;
    private final List<Period> periods;
    private final long allowedNanos;
    private final long healedNanos;
    private @Nullable Measurement measurement;

    /** @param healedNanos when the last fault was healed; {@link Long#MAX_VALUE} if that is not known */
    WatchDelays(History history, WatchStream stream, long boundNanos, long healedNanos) {
        this.history = history;
        this.stream = stream;
        this.healedNanos = healedNanos;
        health = NodeHealth.of(history);
        periods = health.periods(stream);
        allowedNanos = boundNanos + stream.watch().readPauseMillis() * 1_000_000;
    }

    /**
     * Returns for how long a change was due, if that was too long, and otherwise 0.
     *
     * @param changedNanos when the change had certainly happened
     * @param revision of the change; 0 in a store without revisions
     * @param delivery null if the event never arrived
     */
    long overdueNanos(long changedNanos, long revision, @Nullable Response delivery) {
        long due = Math.max(changedNanos, stream.request().invokedNanos());
        long awaitedUntil = delivery == null || stream.wasCanceledByClientBefore(delivery)
                ? stream.request().completedNanos()
                : delivery.timeNanos();
        if (awaitedUntil - due < allowedNanos) {
            return 0;
        }
        if (measurement == null) {
            measurement = new Measurement();
        }
        return measurement.overdueNanos(due, revision, delivery);
    }

    /** Returns when the last request began that shows both Minos and the store at work well before this time. */
    private long lastRoundTripNanos(long nanos) {
        List<Operation> all = history.operations();
        for (int i = Sorted.firstNotBelow(nanos, all, Operation::invokedNanos) - 1; i >= 0; i--) {
            Operation one = all.get(i);
            if (one.ok() && one.ofLoad() && one.completedNanos() <= nanos - READER_LAG_NANOS) {
                return one.invokedNanos();
            }
        }
        return 0;
    }

    /** Returns until when the stream could certainly have delivered an event that it never did. */
    private long findOpenUntilNanos() {
        Operation request = stream.request();
        long canceled = stream.responses().stream()
                .filter(response -> response.canceled() && !stream.wasCanceledByClientBefore(response))
                .mapToLong(Response::timeNanos)
                .min()
                .orElse(Long.MAX_VALUE);
        long end = Math.min(canceled, request.completedNanos());
        boolean closed = request.ok() && canceled == Long.MAX_VALUE;
        if (closed && healedNanos <= end) {
            return end;
        }
        if (stream.responses().isEmpty()) {
            return 0;
        }
        // A fault of the node may break the connection without the client's knowledge.
        long alive = Math.min(
                end, stream.responses().get(stream.responses().size() - 1).timeNanos());
        long intact = periods.stream()
                .filter(period -> period.state() == State.FAULTY && period.toNanos() > alive)
                .mapToLong(period -> Math.max(alive, period.fromNanos()))
                .reduce(end, Math::min);
        return Math.max(lastRoundTripNanos(closed ? intact : alive), health.lastInjectionNanos(intact));
    }

    /** The indexes that only a stream with a long wait needs. */
    private final class Measurement {
        private final long openUntilNanos = findOpenUntilNanos();
        /** The successful requests that the node has answered, of those that began while the watch was open. */
        private final List<Operation> answered = new ArrayList<>();
        /** When the node first showed each revision, or a later one. */
        private final NavigableMap<Long, Long> reachedNanos = new TreeMap<>();
        /** The times of the responses that kept the reader busy, each with the total of such time up to it. */
        private final NavigableMap<Long, Long> busyNanos = new TreeMap<>();

        /** When the stream's progress requests were sent, and the responses to them, which its first watch gets. */
        private final List<Long> askedNanos = history.notes(F.WATCH_PROGRESS_REQUEST).stream()
                .filter(note -> note.value() != null
                        && note.value().path("stream").asText().equals(stream.watch().stream()))
                .map(Event::timeNanos)
                .toList();

        private final List<Response> progress = history.watches().stream()
                .filter(other -> other.watch().stream().equals(stream.watch().stream()))
                .limit(1)
                .flatMap(first -> first.responses().stream())
                .filter(one -> one.progress() && one.isOfNoWatch())
                .toList();

        /** By the revision in their headers, when the stream last delivered events to its other watches. */
        private final NavigableMap<Long, Long> othersNanos = new TreeMap<>();

        Measurement() {
            history.watches().stream()
                    .filter(other -> other.request().index() != stream.request().index()
                            && !stream.watch().stream().isEmpty()
                            && other.watch().stream().equals(stream.watch().stream()))
                    .flatMap(other -> other.responses().stream())
                    .filter(one -> !one.events().isEmpty())
                    .forEach(one -> othersNanos.merge(one.revision(), one.timeNanos(), Math::max));
            long latest = 0;
            for (Map.Entry<Long, Long> other : othersNanos.entrySet()) {
                latest = Math.max(latest, other.getValue());
                other.setValue(latest);
            }
            Operation request = stream.request();
            history.operations().stream()
                    .filter(one -> one.index() > request.index()
                            && one.ok()
                            && one.ofLoad()
                            && health.servesOwnState()
                            && one.answeredBy() != null
                            && one.answeredBy().equals(request.node()))
                    .forEach(answered::add);
            answered.stream()
                    .filter(one -> one.effects().isOfKeys())
                    .forEach(one -> reachedNanos.merge(one.revision(), one.completedNanos(), Math::min));
            long earliest = Long.MAX_VALUE;
            for (Map.Entry<Long, Long> reached : reachedNanos.descendingMap().entrySet()) {
                earliest = Math.min(earliest, reached.getValue());
                reached.setValue(earliest);
            }
            long total = 0;
            long last = request.invokedNanos();
            for (long at : busyResponses()) {
                total += Math.min(at - last, RESPONSE_NANOS);
                busyNanos.put(at, total);
                last = at;
            }
        }

        /**
         * Empty responses deliver nothing. But for a reader that pauses, they show that it works through the events of
         * the other watches on its stream, if there were any since the watch's last response.
         */
        private List<Long> busyResponses() {
            NavigableSet<Long> others = new TreeSet<>();
            if (readsSlowly() && !stream.watch().stream().isEmpty()) {
                history.watches().stream()
                        .filter(other -> other.watch().stream().equals(stream.watch().stream()))
                        .flatMap(other -> other.responses().stream())
                        .filter(response -> !response.events().isEmpty())
                        .forEach(response -> others.add(response.index()));
            }
            List<Long> busy = new ArrayList<>();
            long last = stream.request().index();
            for (Response response : stream.responses()) {
                if (!response.events().isEmpty()
                        || !others.subSet(last, false, response.index(), false).isEmpty()) {
                    busy.add(response.timeNanos());
                }
                last = response.index();
            }
            return busy;
        }

        private boolean readsSlowly() {
            return stream.watch().readPauseMillis() > 0;
        }

        /** Returns until when the reader may have been busy with what was queued for others before the change. */
        private long backlogNanos(long nanos, long revision) {
            // The events of the past are queued when the watch is created, and are held back until it is announced.
            Optional<Response> creation = stream.responses().stream()
                    .findFirst()
                    .filter(one -> one.created() && !stream.watch().stream().isEmpty());
            Map.Entry<Long, Long> older = othersNanos.floorEntry(
                    Math.max(revision - 1, creation.map(Response::revision).orElse(0L)));
            long behind = Math.max(
                    older == null ? 0 : older.getValue(),
                    creation.map(Response::timeNanos).orElse(0L));
            return progress.stream()
                    .limit(Sorted.firstNotBelow(nanos, askedNanos, Long::longValue))
                    .filter(one -> one.revision() < revision)
                    .mapToLong(Response::timeNanos)
                    .reduce(behind, Math::max);
        }

        long overdueNanos(long knownNanos, long revision, @Nullable Response delivery) {
            long until = delivery == null ? openUntilNanos : lastRoundTripNanos(delivery.timeNanos());
            long held = heldNanos(knownNanos, revision);
            long queuedNanos = held == Long.MAX_VALUE ? knownNanos : Math.max(knownNanos, held);
            long dueNanos = Math.max(knownNanos, backlogNanos(queuedNanos, revision));
            if (!readsSlowly()) {
                return overdueBetween(dueNanos, until, held);
            }
            // A reader that pauses may fall behind by any amount, so only the time between two deliveries counts.
            long from = stream.responses().isEmpty()
                    ? dueNanos
                    : Math.max(dueNanos, stream.responses().get(0).timeNanos());
            long longest = 0;
            for (long at :
                    busyNanos.subMap(from, false, Math.max(from, until), false).keySet()) {
                longest = Math.max(longest, overdueBetween(from, lastRoundTripNanos(at), held));
                from = at;
            }
            return Math.max(longest, overdueBetween(from, until, held));
        }

        /** Returns when the node had shown that it has the change; {@link Long#MAX_VALUE} if it never did. */
        private long heldNanos(long dueNanos, long revision) {
            if (revision > 0) {
                Map.Entry<Long, Long> reached = reachedNanos.ceilingEntry(revision);
                return reached == null ? Long.MAX_VALUE : reached.getValue();
            }
            int later = Sorted.firstNotBelow(dueNanos + APPLY_LAG_NANOS, answered, Operation::invokedNanos);
            return answered.subList(later, answered.size()).stream()
                    .filter(Operation::didChange)
                    .mapToLong(Operation::completedNanos)
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
        }

        private long overdueBetween(long fromNanos, long toNanos, long heldNanos) {
            long waited = 0;
            long busy = 0;
            long longest = 0;
            int first = Sorted.firstNotBelow(fromNanos, periods, Period::toNanos);
            for (Period period : periods.subList(first, periods.size())) {
                if (period.fromNanos() >= toNanos) {
                    break;
                }
                if (period.recovers() && heldNanos > period.fromNanos()) {
                    waited = 0;
                    busy = 0;
                }
                long from = Math.max(fromNanos, period.fromNanos());
                from = period.state() == State.ISOLATED ? Math.max(from, heldNanos) : from;
                long to = Math.min(toNanos, period.toNanos());
                if (period.state() != State.FAULTY && from < to) {
                    waited += to - from;
                    busy += busyUntil(to) - busyUntil(from);
                    longest = waited - busy >= allowedNanos ? Math.max(longest, waited) : longest;
                }
            }
            return longest;
        }

        /** A reader is busy just before it records a response. */
        private long busyUntil(long nanos) {
            Map.Entry<Long, Long> before = busyNanos.floorEntry(nanos);
            Map.Entry<Long, Long> after = busyNanos.higherEntry(nanos);
            long total = before == null ? 0 : before.getValue();
            return after == null ? total : Math.max(total, after.getValue() - (after.getKey() - nanos));
        }
    }
}
