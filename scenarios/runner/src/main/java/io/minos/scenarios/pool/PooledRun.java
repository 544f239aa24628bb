package io.minos.scenarios.pool;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** One run of a {@link RunSource}. Only {@link #perform} is called on another thread than the source's methods. */
public interface PooledRun<T> {
    /** Performs the run on a thread of its own, which is interrupted to cancel it. */
    T perform() throws Exception;

    /** Returns the time after which the run counts as hung. By default, it has no such limit. */
    default Optional<Duration> timeLimit() {
        return Optional.empty();
    }

    /** Returns whether the run is to be cancelled, although the others go on. It may take its time to end. */
    default boolean isUnwanted() {
        return false;
    }

    /** Takes note of how the run has ended. The pool calls this exactly once, also if it gives up on the run. */
    void record(RunOutcome<T> outcome) throws IOException;
}
