package io.minos.client.internal;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import java.util.concurrent.CompletableFuture;

/** A store that does not come with Minos, and so gets its requests as the deprecated records. */
public record PlugInStore(Store store) implements ForwardingStore {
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
}
