package io.minos.checker.txn.isolation;

import io.minos.checker.txn.ConsistencyModel;

/**
 * The definition of an isolation level, as a row of the table in {@link #of}. Every level demands one order of the
 * commits, in which each read has a point where the key's state is what the read returned (Crooks et al., "Seeing is
 * believing", PODC 2017). The row says where those points may be.
 *
 * @param writersConflict whether a transaction must have seen the earlier writers of the keys that it writes. With
 *     {@link Reads#COMMITTED}, that applies only to a key that it read before it wrote it.
 */
record IsolationRules(Reads reads, boolean writersConflict, Order order) {
    /** What a read must and may see, the weakest first. */
    enum Reads {
        /** A read may return uncommitted writes. */
        DIRTY,
        /** A read returns any committed state before its transaction's commit. */
        COMMITTED,
        /** A read sees the transactions that the earlier reads of its transaction observed. */
        MONOTONIC,
        /** A read sees the transactions that any read of its transaction observes. */
        ATOMIC,
        /** A read also sees whatever those transactions had to see. */
        CAUSAL,
        /** All reads of a transaction have one point, its snapshot. */
        SNAPSHOT,
        /** The snapshot is immediately before the commit. */
        SERIAL;

        boolean atLeast(Reads other) {
            return compareTo(other) >= 0;
        }
    }

    /** What the order of commits respects. From {@link Reads#ATOMIC} on, the reads respect it too. */
    enum Order {
        NONE,
        SESSION,
        REAL_TIME
    }

    static IsolationRules of(ConsistencyModel level) {
        return switch (level) {
            case READ_UNCOMMITTED -> new IsolationRules(Reads.DIRTY, false, Order.NONE);
            case READ_COMMITTED -> new IsolationRules(Reads.COMMITTED, false, Order.NONE);
            case CURSOR_STABILITY -> new IsolationRules(Reads.COMMITTED, true, Order.NONE);
            case MONOTONIC_ATOMIC_VIEW -> new IsolationRules(Reads.MONOTONIC, false, Order.NONE);
            case READ_ATOMIC -> new IsolationRules(Reads.ATOMIC, false, Order.NONE);
            case UPDATE_ATOMIC -> new IsolationRules(Reads.ATOMIC, true, Order.NONE);
            case CAUSAL_CERONE -> new IsolationRules(Reads.CAUSAL, false, Order.NONE);
            case PARALLEL_SNAPSHOT_ISOLATION, CONSISTENT_VIEW -> new IsolationRules(Reads.CAUSAL, true, Order.NONE);
            case PREFIX -> new IsolationRules(Reads.SNAPSHOT, false, Order.NONE);
            case SNAPSHOT_ISOLATION -> new IsolationRules(Reads.SNAPSHOT, true, Order.NONE);
            case REPEATABLE_READ, SERIALIZABLE -> new IsolationRules(Reads.SERIAL, false, Order.NONE);
            case STRONG_SESSION_READ_UNCOMMITTED -> new IsolationRules(Reads.DIRTY, false, Order.SESSION);
            case STRONG_SESSION_READ_COMMITTED -> new IsolationRules(Reads.COMMITTED, false, Order.SESSION);
            case STRONG_SESSION_MONOTONIC_ATOMIC_VIEW -> new IsolationRules(Reads.MONOTONIC, false, Order.SESSION);
            case STRONG_SESSION_READ_ATOMIC -> new IsolationRules(Reads.ATOMIC, false, Order.SESSION);
            case CAUSAL -> new IsolationRules(Reads.CAUSAL, false, Order.SESSION);
            case STRONG_SESSION_PARALLEL_SNAPSHOT_ISOLATION -> new IsolationRules(Reads.CAUSAL, true, Order.SESSION);
            case STRONG_SESSION_PREFIX -> new IsolationRules(Reads.SNAPSHOT, false, Order.SESSION);
            case STRONG_SESSION_SNAPSHOT_ISOLATION -> new IsolationRules(Reads.SNAPSHOT, true, Order.SESSION);
            case STRONG_SESSION_SERIALIZABLE -> new IsolationRules(Reads.SERIAL, false, Order.SESSION);
            case STRONG_READ_UNCOMMITTED -> new IsolationRules(Reads.DIRTY, false, Order.REAL_TIME);
            case STRONG_READ_COMMITTED -> new IsolationRules(Reads.COMMITTED, false, Order.REAL_TIME);
            case STRONG_SNAPSHOT_ISOLATION -> new IsolationRules(Reads.SNAPSHOT, true, Order.REAL_TIME);
            case STRICT_SERIALIZABLE -> new IsolationRules(Reads.SERIAL, false, Order.REAL_TIME);
        };
    }

    IsolationRules with(Order other) {
        return new IsolationRules(reads, writersConflict, other);
    }

    boolean hasSnapshots() {
        return reads.atLeast(Reads.SNAPSHOT);
    }

    /** Returns whether each read has its own point, which must follow the transactions that the read must see. */
    boolean hasVisibility() {
        return reads.atLeast(Reads.MONOTONIC) && !hasSnapshots();
    }

    boolean hasStableCursors() {
        return reads == Reads.COMMITTED && writersConflict;
    }
}
