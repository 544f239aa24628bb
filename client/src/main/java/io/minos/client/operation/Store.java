package io.minos.client.operation;

import io.minos.client.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A key-value store as one client sees it, at one endpoint. */
public interface Store {
    /** Sends the operation once. The future always completes normally, at the latest at the client's timeout. */
    CompletableFuture<Outcome<Answer>> perform(Operation operation);

    /**
     * Returns whether {@link #perform}, or making another such client, may keep the caller waiting. If so, the load
     * gives each client a thread; otherwise it sends from its own, which saves two thread switches an operation.
     */
    default boolean mayBlock() {
        return true;
    }

    /**
     * Opens a watch; see {@link WatchedStream}. Only asked of a store that answers watches.
     *
     * @param watch the stream's name in the history
     */
    default WatchedStream watch(String watch, WatchSpec spec, WatchSink sink) {
        throw new UnsupportedOperationException("this store has no watches");
    }

    /** Returns the watch that this store can serve in place of that one, for example one without previous values. */
    default WatchSpec supported(WatchSpec spec) {
        return spec;
    }

    /**
     * Makes this client use one session until {@link #disconnect}, in a store whose clients otherwise share a pool.
     * Guarantees such as read-your-writes hold only within a session.
     */
    default void keepSession() {}

    /** Returns whether the kept session was lost, so that further requests must be those of a new process. */
    default boolean lostSession() {
        return false;
    }

    /** Releases this client's connections, when it has nothing under way and will not be used again. */
    default void disconnect() {}

    /**
     * Drops the connection of the request under way, as if the client's process had died. Another thread calls it, and
     * it must not wait for that request, which still has to complete. Only {@link #disconnect} follows a success.
     *
     * @return false if this client cannot do that, and continues as before
     */
    default boolean abort() {
        return false;
    }

    /** Returns whether a watch may have {@link WatchOptions}, and start at a negative revision. */
    default boolean supportsWatchOptions() {
        return false;
    }

    /**
     * Opens a stream for many watches; empty if the protocol has none.
     *
     * @param name the stream's name in the history
     * @param readPause how long at a time its reader will pause
     */
    default Optional<SharedWatchStream> openWatchStream(String name, Duration readPause) {
        return Optional.empty();
    }
}
