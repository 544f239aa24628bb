package io.minos.nemesis.fault;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;

/**
 * What operators ask of a store while clients write. Every call ends within half a minute, and says in a few words what was seen to come of it. What the checks
 * have to know of goes into the history as a client's operation does.
 */
public interface Operators {
    /** Those of a store that is asked for none of this. */
    Operators NONE = new Operators() {};

    /** The leader hands over to another node. */
    default String handOver(String leader, String next) throws IOException {
        throw unknown("how to transfer its leadership");
    }

    /** The store forgets its old revisions, but for the last {@code keep}. */
    default String compact(String node, long keep) throws IOException {
        throw unknown("how to compact it");
    }

    /** The node gives back what its database has free. */
    default String defragment(String node) throws IOException {
        throw unknown("how to defragment it");
    }

    /** The node's database is copied while clients write, and the copy is checked. */
    default String snapshot(String node) throws IOException {
        throw unknown("how to take a snapshot of it");
    }

    /** As {@link #snapshot}, into a file of this machine. */
    default void backUp(String node, Path file) throws IOException {
        throw unknown("how to take a snapshot of it");
    }

    /** What the node holds of this revision, or of the latest if there is no such yet. */
    default Contents contents(String node, long revision) throws IOException {
        throw unknown("how to read all of it");
    }

    /** The cluster begins to convert its data for the previous version. */
    default String beginDowngrade(String node) throws IOException {
        throw unknown("how to downgrade it");
    }

    /** The cluster gives its downgrade up, if it has begun one. */
    default void cancelDowngrade() throws IOException {
        throw unknown("how to downgrade it");
    }

    /** Where the node's failpoints are set, by gofail's HTTP API. */
    default URI failpoints(String node) throws IOException {
        throw unknown("of failpoints in it");
    }

    private static IOException unknown(String what) {
        return new IOException("Minos does not know " + what + ": the store offers no such operator request");
    }
}
