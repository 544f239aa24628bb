package io.minos.scenarios.cluster;

import io.minos.scenarios.store.NodePlace;
import java.io.IOException;
import java.io.UncheckedIOException;

/** A node of the cluster. */
record Member(NodePlace place, StartLine start, NodeProcess process) {
    private static final int STOP_SECONDS = 3;

    String name() {
        return place.name();
    }

    void stop() {
        try {
            process.stop(STOP_SECONDS);
        } catch (IOException e) {
            if (process.isAlive()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** What it did instead of what it should, for a person, with what its log tells of the reason. */
    IOException complaint(String what) {
        String words = process.lastWords();
        return new IOException(name() + " " + what + "; " + words
                + (words.contains("io_setup") || words.contains("io_uring")
                        ? "; if the store needs asynchronous I/O, write asyncIo: true in its profile" : ""));
    }
}
