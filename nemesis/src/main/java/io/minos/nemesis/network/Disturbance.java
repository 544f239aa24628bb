package io.minos.nemesis.network;

import java.io.IOException;
import java.util.List;

/** What one fault does to some ways, to be taken away together. */
public interface Disturbance {
    /**
     * Drops every byte on the ways, on connections that exist and on new ones.
     *
     * @throws IOException it could not be done everywhere; {@link #lift} undoes what was done
     */
    void blackhole() throws IOException;

    /**
     * Like {@link #blackhole}, but {@link #lift} delivers what was sent meanwhile. Under a packet filter the senders'
     * TCP does that by itself.
     */
    default void hold() throws IOException {
        blackhole();
    }

    /**
     * Takes all away, what can be even if the rest fails; may be called again.
     *
     * @throws IOException the first failure
     */
    void lift() throws IOException;

    /** Returns, after {@link #lift}, why parts of it may have ended earlier; empty if all of it has lasted. */
    default List<String> lapses() {
        return List.of();
    }
}
