package io.minos.checker.check;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import java.util.ArrayList;
import java.util.List;

/**
 * The periods before and between faults in which a watch had time to deliver. A fault may break the stream, but it does
 * not explain an event that was overdue when it was injected.
 */
final class WatchQuietPeriods {
    private record Period(long fromNanos, long toNanos) {}

    private final List<Period> periods = new ArrayList<>();

    /** Keeps the periods of at least this length that end with a fault, and have no change of leader and no restart. */
    WatchQuietPeriods(History history, WatchStream stream, long boundNanos) {
        Operation request = stream.request();
        long endNanos = stream.responses().stream().filter(WatchStream.Response::canceled)
                .mapToLong(WatchStream.Response::timeNanos).reduce(request.completedNanos(), Math::min);
        for (long to : history.derived(Injections.class, Injections::of).nanos()) {
            long quiet = Calm.of(history).sinceNanos(to - 1);
            long from = Math.max(quiet, request.invokedNanos());
            if (to <= endNanos && from <= to - boundNanos && wasAlive(stream, quiet, to)) {
                periods.add(new Period(from, to));
            }
        }
    }

    private record Injections(List<Long> nanos) {
        static Injections of(History history) {
            return new Injections(history.notes(F.FAULT_INJECT).stream().map(Event::timeNanos).toList());
        }
    }

    /** An earlier fault may have broken the connection without the client's knowledge. */
    private static boolean wasAlive(WatchStream stream, long fromNanos, long toNanos) {
        return stream.responses().stream().anyMatch(response -> fromNanos <= response.timeNanos() && response.timeNanos() < toNanos);
    }

    boolean isEmpty() {
        return periods.isEmpty();
    }

    /** Returns the most time that one period left for the event of a change at this time; 0 if none left any. */
    long waitedNanos(long changedNanos) {
        return periods.stream().mapToLong(period -> period.toNanos() - Math.max(period.fromNanos(), changedNanos))
                .reduce(0, Math::max);
    }
}
