package io.minos.scenarios.store;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import java.util.concurrent.CompletableFuture;

/**
 * Performs operations as an operator would, and records each in the history. What changes the store must be asked this way: a watch that
 * a compaction cancels, and a write that an alarm refuses, must find their reasons there.
 */
@FunctionalInterface
public interface Journal {
    /** @param store a client of this node */
    CompletableFuture<Outcome<Answer>> perform(String node, Store store, Operation operation);
}
