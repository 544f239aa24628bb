package io.minos.checker.verdict;

/** The ways to be of one kind of anomaly, where they have different causes. Text, as {@code result.json} has them. */
public final class Shapes {
    /** Progress of a watch is below the revision it starts from. */
    public static final String PROGRESS_BEFORE_START = "progress-before-start";
    /** A watch is told of a change below the revision it starts from. */
    public static final String EVENT_BEFORE_START = "event-before-start";
    /** Progress was told before an event that it includes, or is below one told before it. */
    public static final String PROGRESS_OUT_OF_STEP = "progress-out-of-step";
    /** After an event come older ones. */
    public static final String BACK_IN_TIME = "back-in-time";
    /** A deletion is never told, and its revision is one that was compacted at. */
    public static final String DELETION_AT_COMPACTION = "deletion-at-compaction";
    /** Events are never told, have been compacted since, and the watch was not cancelled. */
    public static final String GAP_BELOW_COMPACTION = "gap-below-compaction";
    /** Events are not delivered while the member has a watch from a negative revision, which it should have refused. */
    public static final String GAP_BESIDE_NEGATIVE_START = "gap-beside-negative-start";

    /** A linearizable read is answered at an older revision than others had been told before it was asked for. */
    public static final String STALE_READ = "stale-read";

    /** A response shows a value that no successful request wrote. */
    public static final String FROM_NOWHERE = "from-nowhere";
    /** A transaction was refused because it reads a compacted or future revision or a forbidden key, and its writes took effect. */
    public static final String REFUSED_TXN_APPLIED = "refused-txn-applied";

    public static final String PROMOTED_BY_UPDATE = "promoted-by-update";

    /** A transaction that puts and deletes one key was not refused. */
    public static final String PUT_AND_DELETE_ACCEPTED = "put-and-delete-accepted";
    /** A request was allowed without a permission that only a transaction inside a transaction needs. */
    public static final String NESTED_TXN = "nested-txn";
    /** A transaction was allowed without a permission that only the {@code prev_kv} or the lease of a put needs. */
    public static final String PUT_OPTIONS_IN_TXN = "put-options-in-txn";
    /** A watch on all keys from one on was allowed to a user who may read that key, but not all after it. */
    public static final String OPEN_ENDED_WATCH = "open-ended-watch";
    /** The keys of a lease were listed for a user who may not read them. */
    public static final String LISTED_LEASE_KEYS = "listed-lease-keys";
    /** Enough writes are indeterminate for the revisions that no known write has, but they cannot have made them. */
    public static final String UNEXPLAINED_REVISIONS = "unexplained-revisions";
    /** A counter is outside the sums of the additions that were sent, so that no lost write explains it. */
    public static final String NEVER_ADDED = "never-added";

    private Shapes() {}
}
