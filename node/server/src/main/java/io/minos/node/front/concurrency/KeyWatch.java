package io.minos.node.front.concurrency;

import io.minos.etcd.api.Event;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchResponse;
import io.minos.node.front.Backend;
import io.minos.node.front.RpcException;
import io.minos.node.outcome.EtcdError;
import io.minos.node.outcome.EtcdError.Code;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A watch of our own, of one key or range, until it is closed or fails. */
final class KeyWatch implements Backend.WatchSink {
    private final BiConsumer<Event, WatchResponse> events;
    private final Consumer<RpcException> failed;
    private final Backend.WatchStream stream;
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * Nothing is heard before {@link #begin}: whoever is to close it can be told of it before. Both are called one at a time, on
     * any thread.
     *
     * @param events each event, and the response that it came in
     * @param failed it saw its last event, and need not be closed
     */
    KeyWatch(Backend backend, BiConsumer<Event, WatchResponse> events, Consumer<RpcException> failed) {
        this.events = events;
        this.failed = failed;
        this.stream = backend.watch(this);
    }

    void begin(WatchCreateRequest.Builder what) {
        stream.request(WatchRequest.newBuilder().setCreateRequest(what).build());
    }

    void close() {
        if (closed.compareAndSet(false, true)) {
            stream.close();
        }
    }

    @Override
    public void send(WatchResponse response) {
        if (response.getCanceled()) {
            fail(
                    response.getCompactRevision() > 0
                            ? new RpcException(EtcdError.COMPACTED)
                            : new RpcException(Code.UNKNOWN, response.getCancelReason()));
            return;
        }
        for (Event event : response.getEventsList()) {
            if (!closed.get()) {
                events.accept(event, response);
            }
        }
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void fail(RpcException error) {
        if (closed.compareAndSet(false, true)) {
            stream.close();
            failed.accept(error);
        }
    }
}
