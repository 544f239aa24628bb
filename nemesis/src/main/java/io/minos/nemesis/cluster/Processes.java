package io.minos.nemesis.cluster;

import java.io.IOException;
import java.util.OptionalLong;

/** Kills and starts the nodes' processes. A pause is a signal to the {@link #pid}. */
public interface Processes {

    /** Returns the id of the node's process on its machine; empty while it is dead. */
    OptionalLong pid(String node);

    /** Returns whether the node's process has ended although Minos did not stop or kill it. */
    default boolean hasCrashed(String node) {
        return pid(node).isEmpty();
    }

    /**
     * Kills the node with SIGKILL and waits at most 5 s for its end, which does not count as a crash.
     *
     * @return the exit status, 137 for SIGKILL
     * @throws IOException if it did not run or did not die
     */
    int kill(String node) throws IOException;

    /**
     * Starts a dead node on its data and waits until it answers. While a fault may keep the node from a majority,
     * this waits only a few seconds, and the node may not answer yet.
     *
     * @throws IOException if it did not answer in time; the message quotes the end of its log
     */
    void start(String node) throws IOException;

    /** As {@link #start}, for a node whose files were damaged. It may never answer, so the wait is shorter. */
    default void startDamaged(String node) throws IOException {
        start(node);
    }

    /** Starts a node without data as a new member of the running cluster. */
    default void join(String node) throws IOException {
        start(node);
    }
}
