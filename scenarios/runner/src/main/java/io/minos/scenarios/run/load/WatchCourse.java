package io.minos.scenarios.run.load;

import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.client.WatchEnd;
import io.minos.client.operation.WatchSpec;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * One watcher through its streams: it goes on where the last one broke off, on the next node; or, an old one, starts anew in
 * the past again and again. Not thread-safe.
 */
public final class WatchCourse {
    /** How far back it starts; beyond what compaction keeps, so that some are cancelled. */
    private static final int REVISIONS_BACK_MAX = 600;
    /** Soon reached, under any load. */
    private static final int REVISIONS_AHEAD_MAX = 30;
    private static final int AHEAD_ONE_IN = 4;

    private final List<String> prefixes;
    private String prefix;
    private int streams;
    private final boolean old;
    private final WatchWorkload workload;
    private int node;
    private boolean pinned;
    private long startRevision;
    private long seen;
    private long compacted;

    /**
     * @param node where it begins
     * @param workload that it is one of
     */
    public WatchCourse(String prefix, int node, boolean old, WatchWorkload workload) {
        this(List.of(prefix), node, old, workload);
    }

    /** @param prefixes a watcher that resumes keeps the first; an old one takes the next for each stream */
    WatchCourse(List<String> prefixes, int node, boolean old, WatchWorkload workload) {
        this.workload = workload;
        this.prefixes = List.copyOf(prefixes);
        this.prefix = prefixes.get(0);
        this.node = node;
        this.old = old;
    }

    /** Keeps it on its first node. */
    WatchCourse pinned() {
        pinned = true;
        return this;
    }

    public String prefix() {
        return prefix;
    }

    /** Which node is to be asked; the numbers grow, and go round the nodes. */
    public int node() {
        return node;
    }

    /** The next stream is opened now, with this request. */
    public WatchSpec next() {
        if (old) {
            seen = 0;
            prefix = prefixes.get(streams++ % prefixes.size());
        }
        return new WatchSpec(prefix, startRevision, true, workload.askProgress());
    }

    /** Returns whether the stream must be ended: it was cancelled. */
    public boolean received(WatchStream.Message response) {
        if (!response.events().isEmpty()) {
            seen = response.events().get(response.events().size() - 1).revision();
        } else if (response.progress() && response.watchId() == null) {
            seen = Math.max(seen, response.revision()); // Clients of Kubernetes resume from a bookmark.
        } else if (startRevision == 0 && response.created()) {
            // from now on is from the revision after the one that the creation tells
            seen = response.revision();
        }
        if (response.compactRevision() > 0) {
            seen = Math.max(seen, response.compactRevision() - 1);
            startRevision = response.compactRevision();
            compacted = response.compactRevision();
        }
        return response.canceled();
    }

    /** The stream has ended, for whatever reason. */
    public void ended(WatchEnd end) {
        if (!pinned && !(end instanceof WatchEnd.Closed)) {
            node++;
        }
        if (!old && seen > 0) {
            startRevision = seen + 1;
        }
    }

    /** The stream that follows starts in the past, as a rule; half of the time at a compaction's own revision, where most of what can go wrong goes wrong. */
    public void startAnew(long newestRevision, RandomGenerator random) {
        if (workload.future() && random.nextInt(AHEAD_ONE_IN) == 0) {
            startRevision = newestRevision + 2 + random.nextInt(REVISIONS_AHEAD_MAX);
        } else {
            startRevision = compacted > 0 && random.nextBoolean() ? compacted : Math.max(1, newestRevision - random.nextInt(REVISIONS_BACK_MAX));
        }
        if (newestRevision == 0) {
            startRevision = 0; // A store without revisions can only be watched from now on.
        }
    }

    /** Up to this revision everything has been delivered. */
    public long seen() {
        return seen;
    }
}
