package io.minos.scenarios.pool;

import java.io.IOException;
import java.util.Optional;

/** Decides which runs a {@link RunPool} performs, and when. Only the thread that drains the pool calls it. */
public interface RunSource {
    /**
     * Returns a run that may begin now. The pool asks again at once after it got a run, after each run has ended, and
     * four times a second. It is finished when it gets no run while none is under way.
     *
     * @param running the number of runs that have begun, and have not been recorded
     */
    Optional<PooledRun<?>> next(int running) throws IOException;

    /** Returns whether the runs under way are to be cancelled, and no other may begin. */
    default boolean isOver() {
        return false;
    }
}
