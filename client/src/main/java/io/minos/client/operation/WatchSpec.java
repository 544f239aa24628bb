package io.minos.client.operation;

/**
 * What a watch asks for.
 *
 * @param prefix of the keys watched
 * @param startRevision the first revision wanted; 0: from now on
 * @param prevKv whether each event shall carry the pair as it was before
 * @param asksProgress whether progress requests are sent on its stream; on a stream of its own, one is sent at once
 */
public record WatchSpec(String prefix, long startRevision, boolean prevKv, boolean asksProgress, WatchOptions options) {
    public WatchSpec {
        if (prefix.isEmpty()) {
            throw new IllegalArgumentException("a watch needs a prefix");
        }
    }

    /** A watch of a whole prefix, which every store with watches supports. */
    public WatchSpec(String prefix, long startRevision, boolean prevKv, boolean asksProgress) {
        this(prefix, startRevision, prevKv, asksProgress, WatchOptions.NONE);
        if (startRevision < 0) {
            throw new IllegalArgumentException("startRevision must not be negative: " + startRevision);
        }
    }

    public WatchSpec(String prefix, long startRevision, boolean prevKv) {
        this(prefix, startRevision, prevKv, false);
    }
}
