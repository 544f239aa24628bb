package io.minos.nemesis.network;

import java.io.IOException;
import java.util.List;

/** Looks for traffic between nodes that a network fault cannot reach. */
public interface BypassWatch extends AutoCloseable {
    /**
     * Looks again.
     *
     * @return for each bypass found since the last call, a sentence that names it and the remedy
     */
    List<String> look() throws IOException;

    @Override
    default void close() {}
}
