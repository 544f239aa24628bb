package io.minos.client.internal;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.SharedWatchStream;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A store that does not come with Minos, and so gets its requests as the deprecated records. */
public record PlugInStore(Store store) implements Store {
    /** Returns a built-in store as it is, and wraps any other. */
    public static Store adapt(Store store) {
        return isBuiltIn(store) ? store : new PlugInStore(store);
    }

    /** Returns a request in the form in which a store, or a part of one, expects it. */
    public static Operation adapt(Operation request, Object receiver) {
        return isBuiltIn(receiver) ? request : released(request);
    }

    /** Returns the record that earlier releases had for a request. */
    public static Operation released(Operation request) {
        return request instanceof Operation.Asked ? Operation.of(request.asked()) : request;
    }

    private static boolean isBuiltIn(Object part) {
        return part.getClass().getName().startsWith("io.minos.");
    }

    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        return store.perform(released(operation));
    }

    @Override
    public boolean mayBlock() {
        return store.mayBlock();
    }

    @Override
    public WatchedStream watch(String watch, WatchSpec spec, WatchSink sink) {
        return store.watch(watch, spec, sink);
    }

    @Override
    public WatchSpec supported(WatchSpec spec) {
        return store.supported(spec);
    }

    @Override
    public void keepSession() {
        store.keepSession();
    }

    @Override
    public boolean lostSession() {
        return store.lostSession();
    }

    @Override
    public void disconnect() {
        store.disconnect();
    }

    @Override
    public boolean supportsWatchOptions() {
        return store.supportsWatchOptions();
    }

    @Override
    public Optional<SharedWatchStream> openWatchStream(String name, Duration readPause) {
        return store.openWatchStream(name, readPause);
    }
}
