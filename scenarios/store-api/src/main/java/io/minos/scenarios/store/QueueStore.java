package io.minos.scenarios.store;

import org.jspecify.annotations.Nullable;

/**
 * Gives a {@link SimpleStore} the workloads {@code total-queue} and {@code fifo-queue}. Each queue begins empty.
 *
 * @param <C> the store's connection
 */
public interface QueueStore<C> {
    void enqueue(C connection, String queue, String message) throws Exception;

    /** Removes a message and returns it, or returns null if the queue is empty. */
    @Nullable
    String dequeue(C connection, String queue) throws Exception;

    /** Returns whether each queue is linearizable and first in, first out, which {@code fifo-queue} checks. */
    default boolean isFifo() {
        return false;
    }
}
