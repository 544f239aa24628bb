package io.minos.scenarios.store.probe;

import io.minos.checker.history.Event;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.WatchStream.WatchEvent;
import io.minos.client.CallError;
import io.minos.client.WatchEnd;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The probe's one watch, of which it wants the first response and the first deletion. */
final class ProbeWatch implements WatchSink, AutoCloseable {
    private static final int SECONDS_MAX = 10;

    private final CompletableFuture<Optional<CallError>> creation = new CompletableFuture<>();
    private final CompletableFuture<Optional<WatchEvent>> deletion = new CompletableFuture<>();
    private final WatchedStream stream;

    ProbeWatch(Store store, String prefix) {
        stream = store.watch("probe", new WatchSpec(prefix, 0, true), this);
    }

    /** Waits for the first response; empty if it creates the watch. */
    Optional<CallError> errorOfCreation() {
        CallError timeout = new CallError("timeout", false, "");
        return creation.completeOnTimeout(Optional.of(timeout), SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }

    /** Waits for a deletion; empty if none comes. */
    Optional<WatchEvent> deletion() {
        return deletion.completeOnTimeout(Optional.empty(), SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }

    @Override
    public void response(WatchStream.Message response, Event.Facts facts) {
        creation.complete(
                response.canceled()
                        ? Optional.of(new CallError("canceled", true, response.cancelReason()))
                        : Optional.empty());
        response.events().stream().filter(WatchEvent::delete).forEach(event -> deletion.complete(Optional.of(event)));
    }

    @Override
    public void end(WatchEnd end) {
        creation.complete(end instanceof WatchEnd.Broken broken ? Optional.of(broken.error()) : Optional.empty());
        deletion.complete(Optional.empty());
    }

    @Override
    public void close() {
        stream.close();
    }
}
