package io.minos.scenarios.pool;

import java.io.IOException;
import java.util.Optional;

/**
 * How a run in a pool has ended. It has either a value or a failure.
 *
 * @param isStuck whether its thread did not end after the cancellation, so that the run may still have its nodes
 */
public record RunOutcome<T>(
        Optional<T> value, Optional<Throwable> failure, Cancellation cancellation, boolean isStuck) {
    /** Why the pool has cancelled a run. The run may have finished all the same. */
    public enum Cancellation {
        NONE,
        /** The run has said that it is unwanted. */
        UNWANTED,
        /** The run has exceeded its time limit. Its failure has the stack trace of that moment. */
        HUNG,
        /** The source has said that it is over. */
        OVER,
        /** The source has failed, or the pool's thread was interrupted. */
        ABORTED;

        /** Returns whether all runs of the pool were cancelled. */
        public boolean endsPool() {
            return this == OVER || this == ABORTED;
        }
    }

    /** Returns the value, or throws what the run has thrown. */
    public T orThrow() throws IOException {
        return switch (failure.orElse(null)) {
            case null -> value.orElseThrow();
            case IOException io -> throw io;
            case RuntimeException unchecked -> throw unchecked;
            case Error error -> throw error;
            case Throwable other -> throw new IOException(other.getMessage(), other);
        };
    }
}
