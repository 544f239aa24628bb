package io.minos.checker.check;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.WatchStream.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The long pauses between two responses of a watch, as far as no fault, restart or change of leader explains them. A
 * stream that is behind and keeps delivering is not late, because its reader may be the slow one.
 */
final class WatchSilences {
    /** After a stall of Minos itself, other threads may record responses before the watch's reader does. */
    private static final long READER_LAG_NANOS = 500_000_000L;

    private record Silence(long fromNanos, long toNanos) {}

    /** By the index of the response that ended each. */
    private final Map<Long, Silence> silences = new HashMap<>();

    WatchSilences(History history, WatchStream stream, long boundNanos) {
        List<Response> responses = stream.responses();
        for (int i = 1; i < responses.size(); i++) {
            long from = responses.get(i - 1).timeNanos();
            long end = responses.get(i).timeNanos();
            if (end - from < boundNanos) continue;
            long to = history.notes(F.FAULT_INJECT).stream().mapToLong(Event::timeNanos).filter(at -> at > from)
                    .reduce(end, Math::min);
            if (Calm.of(history).sinceNanos(to - 1) <= from) {
                silences.put(responses.get(i).index(), new Silence(from, lastRoundTrip(history, from, to)));
            }
        }
    }

    /** Returns when the last request began that shows both Minos and the store at work during the silence. */
    private static long lastRoundTrip(History history, long fromNanos, long toNanos) {
        List<Operation> all = history.operations();
        return all.subList(Sorted.firstNotBelow(fromNanos, all, Operation::invokedNanos),
                        Sorted.firstNotBelow(toNanos, all, Operation::invokedNanos)).stream()
                .filter(one -> one.ok() && one.ofLoad() && one.completedNanos() <= toNanos - READER_LAG_NANOS)
                .mapToLong(Operation::invokedNanos).reduce(fromNanos, Math::max);
    }

    /** Returns for how long the stream was silent before this response, counted from a change; 0 if it was not for long. */
    long beforeNanos(Response response, long changedNanos) {
        Silence silence = silences.isEmpty() ? null : silences.get(response.index());
        return silence == null ? 0 : Math.max(0, silence.toNanos() - Math.max(silence.fromNanos(), changedNanos));
    }
}
