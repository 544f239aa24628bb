package io.minos.client.operation;

import java.time.Duration;
import java.util.Optional;

/** A store that leaves everything but its requests to another. */
public interface ForwardingStore extends Store {
    Store store();

    @Override
    default boolean mayBlock() {
        return store().mayBlock();
    }

    @Override
    default WatchedStream watch(String watch, WatchSpec spec, WatchSink sink) {
        return store().watch(watch, spec, sink);
    }

    @Override
    default WatchSpec supported(WatchSpec spec) {
        return store().supported(spec);
    }

    @Override
    default void keepSession() {
        store().keepSession();
    }

    @Override
    default boolean lostSession() {
        return store().lostSession();
    }

    @Override
    default boolean abort() {
        return store().abort();
    }

    @Override
    default void disconnect() {
        store().disconnect();
    }

    @Override
    default boolean supportsWatchOptions() {
        return store().supportsWatchOptions();
    }

    @Override
    default Optional<SharedWatchStream> openWatchStream(String name, Duration readPause) {
        return store().openWatchStream(name, readPause);
    }
}
