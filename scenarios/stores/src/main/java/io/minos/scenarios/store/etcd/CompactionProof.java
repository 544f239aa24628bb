package io.minos.scenarios.store.etcd;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Shows that a compaction has taken effect: a revision that it kept can be read, and one that it removed cannot. The
 * reads are in the history, where the check {@code compaction} judges them too.
 */
record CompactionProof(Members members) {
    private static final String COMPACTED = "compacted";
    private static final int ATTEMPTS = 4;

    interface Members {
        List<String> running();

        long newestRevision(String node) throws IOException;

        /** Sends a linearizable read. */
        Outcome<Answer> readAt(String node, long revision);
    }

    /**
     * @param kept a revision from before the compaction that it has kept
     * @throws IOException if the reads do not show it
     */
    void require(String node, long compacted, long kept) throws IOException {
        Outcome<Answer> read = readAt(node, kept);
        // The load compacts too, and may have removed that revision meanwhile.
        for (int attempt = 1; isCompacted(read) && attempt < ATTEMPTS; attempt++) {
            read = readAt(node, members.newestRevision(other(node).orElse(node)));
        }
        if (read.problem().isPresent()) {
            throw new IOException(
                    "read of a revision that is kept: " + read.problem().get());
        } else if (!isCompacted(readAt(node, compacted - 1))) {
            throw new IOException(
                    "revision " + (compacted - 1) + " can still be read after a compaction at " + compacted);
        }
    }

    /** Another fault may end the node just after its compaction. The read is linearizable, so any member will do. */
    private Outcome<Answer> readAt(String node, long revision) {
        Outcome<Answer> first = members.readAt(node, revision);
        return first.problem().isEmpty() || isCompacted(first)
                ? first
                : other(node).map(other -> members.readAt(other, revision)).orElse(first);
    }

    private Optional<String> other(String node) {
        return members.running().stream().filter(other -> !other.equals(node)).findFirst();
    }

    private static boolean isCompacted(Outcome<Answer> read) {
        return read.problem().filter(error -> error.name().equals(COMPACTED)).isPresent();
    }
}
