package io.minos.scenarios.run.load;

import io.minos.checker.history.Action;
import java.time.Duration;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Decides when the load compacts the store, and up to which revision. */
final class CompactionSchedule {
    /** A compaction leaves this many revisions, for the watches that start in the past. */
    private static final long REVISIONS_KEPT = 200;
    /** Compactions that come more often than this are many enough to vary. */
    private static final Duration DRAWN_BELOW = Duration.ofSeconds(1);
    /** A short run under faults reaches few revisions, and those compactions do not wait for more than this. */
    private static final long FIRST_DRAWN_REVISION = 30;

    private final long everyNanos;
    /** The revisions at which a key was deleted, since what the last compaction left. */
    private final NavigableSet<Long> deletions = new TreeSet<>();

    private long dueNanos;
    private boolean aimsAtDeletion = true;
    private long last = 1;

    /** @param every zero: never */
    CompactionSchedule(Duration every, long nowNanos) {
        everyNanos = every.toNanos();
        dueNanos = every.isZero() ? Long.MAX_VALUE : nowNanos + everyNanos;
    }

    void deletedAt(long revision) {
        if (dueNanos != Long.MAX_VALUE) {
            deletions.add(revision);
        }
    }

    /** Returns the compaction to send now, if one is due. */
    Optional<Action.Compact> next(long nowNanos, long revision, RandomGenerator random) {
        boolean varies = everyNanos < DRAWN_BELOW.toNanos();
        if (nowNanos < dueNanos || revision <= (varies ? FIRST_DRAWN_REVISION : REVISIONS_KEPT)) {
            return Optional.empty();
        }
        dueNanos = nowNanos + everyNanos;
        return Optional.of(varies ? drawn(revision, random) : new Action.Compact(atMost(revision - REVISIONS_KEPT)));
    }

    /** Some come close to the newest revision, and the store must refuse those that are past or future. */
    private Action.Compact drawn(long revision, RandomGenerator random) {
        int kind = random.nextInt(10);
        long target = kind == 0
                ? last
                : kind == 1
                        ? revision + random.nextInt(10)
                        : atMost(revision
                                - random.nextLong(
                                        kind < 5 ? 10 : Math.min(REVISIONS_KEPT, Math.max(1, revision - last))));
        // A short load may send only one compaction, and its check needs one that succeeds.
        target = last == 1 ? Math.min(target, revision) : target;
        last = Math.max(last, Math.min(target, revision));
        return new Action.Compact(target, random.nextInt(3) == 0);
    }

    /** Every other time this is the revision of a deletion, whose event a watch from there must still get. */
    private long atMost(long newest) {
        Long deletion = deletions.floor(newest);
        deletions.headSet(newest, true).clear();
        boolean aims = aimsAtDeletion && deletion != null;
        aimsAtDeletion = !aims;
        return aims ? deletion : newest;
    }
}
