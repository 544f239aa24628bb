package io.minos.client.operation;

import io.minos.checker.history.WatchStream;
import io.minos.client.Rpc;
import io.minos.client.Streams;
import io.minos.client.WatchEnd;
import io.minos.etcd.api.WatchCancelRequest;
import io.minos.etcd.api.WatchProgressRequest;
import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One gRPC stream with many watches, as etcd's own client has it. Responses are passed to their watches by id, and none
 * is merged or corrected. Thread-safe. Sinks are called under its lock, and may call back on the same thread.
 */
public final class SharedWatchStream implements WatchedStream {
    /** Small, so that a pause soon holds the server up. */
    private static final int SLOW_WINDOW_BYTES = 32 << 10;
    /** Each request for more takes a turn of the event loop, and a busy machine makes only a few turns a second. */
    private static final int READ_AHEAD = 16;

    private final String name;
    private final Duration readPause;
    private final Wording wording;
    private final Streams.Sender<WatchRequest> sender;
    /** In the order of their requests, which is also that of the responses that create them. */
    private final Queue<Watch> requested = new ArrayDeque<>();
    /** Canceled watches stay, so that whatever follows their cancellation is recorded. */
    private final Map<Long, Watch> byId = new HashMap<>();

    private final List<Watch> open = new ArrayList<>();
    private @Nullable Watch first;
    private @Nullable WatchEnd end;
    private long progressRequests;
    /** So many progress requests, the oldest, have been answered or will never be. */
    private long progressRequestsSettled;

    private boolean paused;
    private int readsDue;
    private UnaryOperator<WatchSink> filter = sink -> sink;

    SharedWatchStream(Streams streams, String name, Duration readPause, Wording wording) {
        this.name = name;
        this.readPause = readPause;
        this.wording = wording;
        sender = streams.open(
                Rpc.WATCH,
                new Streams.Options(false, readPause.isZero() ? 0 : SLOW_WINDOW_BYTES),
                Streams.Listener.of(this::received, this::ended));
        sender.request(READ_AHEAD);
    }

    /** Passes the responses of all later watches through a filter, and returns this stream. */
    public synchronized SharedWatchStream through(UnaryOperator<WatchSink> next) {
        filter = next;
        return this;
    }

    String name() {
        return name;
    }

    Duration readPause() {
        return readPause;
    }

    /**
     * Creates a watch. Closing the result ends the sink at once and then sends a cancel request; what the server still
     * sends for the watch reaches the sink after its end.
     */
    synchronized WatchedStream watch(String watchName, WatchSpec spec, WatchSink sink) {
        Watch watch = new Watch(watchName, spec, filter.apply(sink), progressRequests);
        if (end != null) {
            sink.end(end instanceof WatchEnd.Closed ? new WatchEnd.Finished() : end);
            return () -> {};
        }
        first = first == null ? watch : first;
        requested.add(watch);
        open.add(watch);
        sender.send(WatchRequest.newBuilder()
                .setCreateRequest(WatchRequests.create(spec))
                .build());
        return () -> cancel(watch);
    }

    /**
     * Asks up to which revision all watches have got their events. etcd does not answer while one of them is behind.
     */
    public synchronized void requestProgress() {
        progressRequests++;
        sender.send(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
    }

    /** Returns the ids other than 0 that the server must refuse for a watch that is requested now. */
    public synchronized List<Long> takenIds() {
        return open.stream()
                .filter(watch -> watch.isCreated() && !watch.canceledByServer && watch.id != 0)
                .map(watch -> watch.id)
                .toList();
    }

    /** Stops reading, after 16 more responses at most, or reads on. */
    public synchronized void pauseReading(boolean pause) {
        paused = pause;
        if (!paused && readsDue > 0) {
            int reads = readsDue;
            readsDue = 0;
            sender.request(reads);
        }
    }

    /** Ends the stream with all its watches. */
    @Override
    public void close() {
        sender.close();
    }

    private synchronized void cancel(Watch watch) {
        if (open.remove(watch)) {
            watch.sink.end(new WatchEnd.Closed());
            if (watch.isCreated()) {
                sendCancel(watch);
            }
        }
    }

    private void sendCancel(Watch watch) {
        sender.send(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(watch.id))
                .build());
    }

    private synchronized void received(WatchResponse response) {
        if (response.getCreated() && !requested.isEmpty()) {
            created(requested.remove(), response);
        } else if (response.getWatchId() == WatchStream.NO_WATCH_ID && Wording.isProgress(response)) {
            progressed(response);
        } else {
            // A response that belongs to no watch is recorded with the first, where the check reports its id.
            Watch watch = byId.getOrDefault(response.getWatchId(), first);
            if (watch != null) {
                delivered(watch, response);
            }
        }
        readsDue++;
        pauseReading(paused);
    }

    private void created(Watch watch, WatchResponse response) {
        if (!response.getCanceled()) {
            watch.id = response.getWatchId();
            byId.put(watch.id, watch);
            if (!open.contains(watch)) {
                sendCancel(watch);
            }
        }
        watch.pass(response);
    }

    private void delivered(Watch watch, WatchResponse response) {
        watch.canceledByServer |= response.getCanceled();
        if (!response.getCanceled()) {
            // Events and progress share one queue in the server, so no response to an earlier progress request can
            // follow.
            progressRequestsSettled = Math.max(progressRequestsSettled, watch.earlierProgressRequests);
        }
        watch.pass(response);
    }

    /**
     * The response binds every watch that was requested before the progress request. It does not say which request it
     * answers, and etcd lets the creation of a later watch overtake it, so it is taken for the oldest that may be open.
     */
    private void progressed(WatchResponse response) {
        for (Watch watch : List.copyOf(open)) {
            if (watch.isCreated()
                    && !watch.canceledByServer
                    && watch.earlierProgressRequests <= progressRequestsSettled) {
                watch.pass(response);
            }
        }
        progressRequestsSettled = Math.min(progressRequestsSettled + 1, progressRequests);
    }

    private synchronized void ended(WatchEnd how) {
        end = how;
        List<Watch> ending = List.copyOf(open);
        open.clear();
        ending.forEach(watch -> watch.sink.end(how));
    }

    private final class Watch {
        private final String name;
        private final WatchSpec spec;
        private final WatchSink sink;
        private final long earlierProgressRequests;
        private long id = WatchStream.NO_WATCH_ID;
        private boolean canceledByServer;

        Watch(String name, WatchSpec spec, WatchSink sink, long earlierProgressRequests) {
            this.name = name;
            this.spec = spec;
            this.sink = sink;
            this.earlierProgressRequests = earlierProgressRequests;
        }

        boolean isCreated() {
            return id != WatchStream.NO_WATCH_ID;
        }

        void pass(WatchResponse response) {
            sink.response(
                    wording.message(name, response, spec.options().binary()), Wording.facts(response.getHeader()));
        }
    }
}
