package io.minos.nemesis.fault;

import java.io.IOException;
import java.util.Optional;

/** Restarts that operators plan: gentle ones, on the same data, with the program that a node has or with another. */
public interface Restarts {
    /** Those of a cluster that Minos does not start. */
    Restarts NONE = new Restarts() {
        @Override
        public boolean serves(String node) {
            return false;
        }

        @Override
        public String version(String node) {
            return "";
        }

        @Override
        public Optional<String> restart(String node) throws IOException {
            throw new IOException("Minos did not start " + node + ", and does not restart it");
        }

        @Override
        public Optional<String> upgrade(String node, String target) throws IOException {
            return restart(node);
        }

        @Override
        public Optional<String> noWayBack(String node) {
            return Optional.empty();
        }

        @Override
        public Optional<String> goBack(String node) throws IOException {
            return restart(node);
        }
    };

    /** Whether the node serves clients, with all that takes: for most stores a leader and a majority. About a second. */
    boolean serves(String node);

    /** Stops the node gracefully, whatever state the cluster is in, and returns when the node has ended. */
    default void stop(String node) throws IOException {
        throw new IOException("this cluster cannot stop " + node + " gracefully");
    }

    /** As the node itself says; empty: it does not. */
    String version(String node);

    /**
     * Stops it gently and starts it again, without waiting until it serves.
     *
     * @return why it has to wait, such as for another node that does not serve, and nothing was done; empty: done
     * @throws IOException it cannot be done, and waiting does not help
     */
    Optional<String> restart(String node) throws IOException;

    /**
     * The same, and from then on it runs another program.
     *
     * @param target as {@code --target} names it
     */
    Optional<String> upgrade(String node, String target) throws IOException;

    /** Why the program that it ran before its last upgrade cannot take its data over again; empty: it can. */
    Optional<String> noWayBack(String node) throws IOException;

    /** As {@link #restart}, and from then on it runs the program that it ran before its last upgrade. */
    Optional<String> goBack(String node) throws IOException;
}
