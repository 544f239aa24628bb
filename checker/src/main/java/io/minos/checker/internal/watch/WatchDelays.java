package io.minos.checker.internal.watch;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.WatchStream.Response;
import io.minos.checker.internal.facts.Calm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures how long one watch waited for a change while there was no fault, restart or change of leader. A later fault
 * may break the stream or release its events, but it does not explain a delay that came before it.
 */
final class WatchDelays {
    /** After a stall of Minos itself, other threads may record responses before the watch's reader does. */
    private static final long READER_LAG_NANOS = 500_000_000L;

    private record Period(long fromNanos, long toNanos) {
        long nanosAfter(long changedNanos) {
            return Math.max(0, toNanos - Math.max(fromNanos, changedNanos));
        }
    }

    private record Injections(List<Long> nanos) {
        static Injections of(History history) {
            return new Injections(history.notes(F.FAULT_INJECT).stream().map(Event::timeNanos).toList());
        }
    }

    private final History history;
    private final WatchStream stream;
    private final List<Long> injectionsNanos;
    /** The stable periods in which the stream was open until a fault began. */
    private final List<Period> beforeFaults = new ArrayList<>();
    /** The pauses between two responses, by the index of the later one. */
    private final Map<Long, Period> silences = new HashMap<>();

    /** @param boundNanos shorter periods are ignored */
    WatchDelays(History history, WatchStream stream, long boundNanos) {
        this.history = history;
        this.stream = stream;
        injectionsNanos = history.derived(Injections.class, Injections::of).nanos();
        findPeriodsBeforeFaults(boundNanos);
        findSilences(boundNanos);
    }

    private void findPeriodsBeforeFaults(long boundNanos) {
        long endNanos = stream.responses().stream().filter(Response::canceled).mapToLong(Response::timeNanos)
                .reduce(stream.request().completedNanos(), Math::min);
        for (long to : injectionsNanos) {
            long stable = Calm.of(history).sinceNanos(to - 1);
            long from = Math.max(stable, stream.request().invokedNanos());
            if (to <= endNanos && from <= to - boundNanos && wasAlive(stable, to)) {
                beforeFaults.add(new Period(from, to));
            }
        }
    }

    /** An earlier fault may have broken the connection without the client's knowledge. */
    private boolean wasAlive(long fromNanos, long toNanos) {
        return stream.responses().stream().mapToLong(Response::timeNanos).anyMatch(at -> fromNanos <= at && at < toNanos);
    }

    /** A stream that is behind and keeps delivering is not late, because its reader may be the slow one. */
    private void findSilences(long boundNanos) {
        List<Response> responses = stream.responses();
        for (int i = 1; i < responses.size(); i++) {
            long from = responses.get(i - 1).timeNanos();
            long end = responses.get(i).timeNanos();
            if (end - from < boundNanos) continue;
            long to = injectionsNanos.stream().filter(at -> at > from).reduce(end, Math::min);
            if (Calm.of(history).sinceNanos(to - 1) <= from) {
                silences.put(responses.get(i).index(), new Period(from, lastRoundTrip(from, to)));
            }
        }
    }

    /** Returns when the last request began that shows both Minos and the store at work during a silence. */
    private long lastRoundTrip(long fromNanos, long toNanos) {
        List<Operation> all = history.operations();
        return all.subList(Sorted.firstNotBelow(fromNanos, all, Operation::invokedNanos),
                        Sorted.firstNotBelow(toNanos, all, Operation::invokedNanos)).stream()
                .filter(one -> one.ok() && one.ofLoad() && one.completedNanos() <= toNanos - READER_LAG_NANOS)
                .mapToLong(Operation::invokedNanos).reduce(fromNanos, Math::max);
    }

    boolean wasOpenLongBeforeAFault() {
        return !beforeFaults.isEmpty();
    }

    /** Returns the longest that the watch waited, before some fault, for a change at this time that never arrived. */
    long beforeFaultNanos(long changedNanos) {
        return beforeFaults.stream().mapToLong(period -> period.nanosAfter(changedNanos)).reduce(0, Math::max);
    }

    /** Returns for how long the stream was silent between a change and this response; 0 if it was not for long. */
    long silenceNanos(Response response, long changedNanos) {
        Period silence = silences.get(response.index());
        return silence == null ? 0 : silence.nanosAfter(changedNanos);
    }
}
