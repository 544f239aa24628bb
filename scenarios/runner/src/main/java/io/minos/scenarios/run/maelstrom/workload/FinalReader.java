package io.minos.scenarios.run.maelstrom.workload;

import io.minos.checker.history.Datum;
import java.util.Optional;

/** The final reads of one node. For one thread. */
public interface FinalReader {
    /** Returns the next request; empty: the node has been read. */
    Optional<Request> next();

    /** Takes the value of a successful completion, and returns whether it brought the reads closer to their end. */
    boolean completed(Request request, Datum value);

    /**
     * Returns whether the cluster must be given time to recover first, because the first response is the one that
     * counts.
     */
    boolean needsRecovery();

    /** Sends one request until it succeeds. */
    static FinalReader of(Request read) {
        return new FinalReader() {
            private boolean done;

            @Override
            public Optional<Request> next() {
                return done ? Optional.empty() : Optional.of(read);
            }

            @Override
            public boolean completed(Request request, Datum value) {
                done = true;
                return true;
            }

            @Override
            public boolean needsRecovery() {
                return true;
            }
        };
    }
}
