package io.minos.checker.history;

import io.minos.checker.history.Action.Flag;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One watch request and all that was received on it, response by response.
 *
 * @param request the operation of f {@code watch}; ok: we ended it, info: the stream broke or never ended. On a shared
 *     stream, ok is recorded before the cancel request is sent, and responses may follow it.
 */
public record WatchStream(Operation request, Action.Watch watch, List<Response> responses) {
    /** The error of a stream that ended because an adapter printed something other than an event. */
    public static final String MALFORMED = "malformed-event";

    /** etcd's watch id in a refusal, and in the response to a progress request, which is for the whole stream. */
    public static final long NO_WATCH_ID = -1;

    public WatchStream {
        responses = List.copyOf(responses);
    }

    /** Returns whether the client may have sent its cancel request before the response arrived. */
    public boolean wasCanceledByClientBefore(Response response) {
        return !watch.stream().isEmpty() && request.completed() < response.index();
    }

    /**
     * @param index of the history's event
     * @param revision of the header
     * @param compactRevision 0: not cancelled because of compaction
     */
    public record Response(long index, long timeNanos, long revision, boolean created, boolean canceled, long compactRevision, boolean progress, List<WatchEvent> events,
            String cancelReason, @Nullable Long watchId, boolean fragment) {
        public Response {
            events = List.copyOf(events);
        }

        public Response(long index, long timeNanos, long revision, boolean created, boolean canceled, long compactRevision,
                boolean progress, List<WatchEvent> events) {
            this(index, timeNanos, revision, created, canceled, compactRevision, progress, events, "", null, false);
        }

        /** Returns whether it has {@link #NO_WATCH_ID}. */
        public boolean isOfNoWatch() {
            return watchId != null && watchId == NO_WATCH_ID;
        }
    }

    /**
     * One response as it was received, f {@code watch-response}.
     *
     * @param watch the stream's name in the history
     * @param cancelReason empty: none was given
     * @param watchId etcd's id of the watch within its stream; null: the store has none
     * @param fragment whether the next response continues this one
     */
    public record Message(@Flag String watch, @Flag long revision, @Flag boolean created, @Flag boolean canceled,
            @Flag long compactRevision, @Flag String cancelReason, @Flag boolean progress,
            @Flag List<WatchEvent> events, @Nullable Long watchId, @Flag boolean fragment) implements Value {
        public Message {
            events = List.copyOf(events);
        }

        /** A response of a store with plain prefix watches. */
        public Message(String watch, long revision, boolean created, boolean canceled, long compactRevision, String cancelReason,
                boolean progress, List<WatchEvent> events) {
            this(watch, revision, created, canceled, compactRevision, cancelReason, progress, events, null, false);
        }
    }

    /**
     * @param prev null: not told (not asked for, or left out by the server); {@link Seen#MISSING} is never used, because the
     *     wire cannot tell the two apart
     */
    public record WatchEvent(boolean delete, Kv kv, @Nullable Kv prev) {
        public long revision() {
            return kv.mod();
        }

        @Override
        public String toString() {
            return (delete ? "delete " + kv.key() : "put " + kv.key() + "=" + kv.value()) + " at revision " + kv.mod();
        }
    }
}
