package io.minos.checker.rule.ledger;

import io.minos.checker.check.Guarantees;
import io.minos.checker.txn.ConsistencyModel;

/**
 * What a guarantee means for sums.
 *
 * @param session whether the order keeps each client's order
 * @param realTime whether the order respects real time
 */
public record LedgerLevel(String name, View view, boolean session, boolean realTime) {
    /** What one read may see of the writes. */
    public enum View {
        /** It sees the state at one point of the order. */
        SNAPSHOT,
        /** It sees each key at a point of its own, but with a write also all that the write depends on. */
        CAUSAL,
        /** It sees each key at a point of its own, but the last write of one key also in the others. */
        ATOMIC,
        /** It sees each key at a point of its own. */
        PER_KEY,
        /** It sees any of the writes, because the replicas need not agree on an order. */
        ANY_SUBSET
    }

    /** Returns the level of operations outside transactions. */
    public static LedgerLevel of(Guarantees.Reads reads) {
        return switch (reads) {
            case LINEARIZABLE -> new LedgerLevel(reads.toString(), View.SNAPSHOT, true, true);
            case SEQUENTIAL -> new LedgerLevel(reads.toString(), View.SNAPSHOT, true, false);
            case READ_YOUR_WRITES -> new LedgerLevel(reads.toString(), View.ANY_SUBSET, true, false);
            case EVENTUAL -> new LedgerLevel(reads.toString(), View.ANY_SUBSET, false, false);
        };
    }

    /**
     * Returns the level of transactions that lose no updates. A transfer reads only what it writes, so snapshot
     * isolation and serializability are the same.
     */
    public static LedgerLevel of(ConsistencyModel model) {
        View view = View.PER_KEY;
        if (model.contains(ConsistencyModel.SNAPSHOT_ISOLATION) || model.contains(ConsistencyModel.REPEATABLE_READ)) {
            view = View.SNAPSHOT;
        } else if (model.contains(ConsistencyModel.PARALLEL_SNAPSHOT_ISOLATION)
                || model.contains(ConsistencyModel.CONSISTENT_VIEW)) {
            view = View.CAUSAL;
        } else if (model.contains(ConsistencyModel.UPDATE_ATOMIC)) {
            view = View.ATOMIC;
        }
        return new LedgerLevel(
                model.toString(),
                view,
                model.contains(ConsistencyModel.STRONG_SESSION_READ_COMMITTED),
                model.contains(ConsistencyModel.STRONG_READ_COMMITTED));
    }

    /** Returns whether a read sees each transfer wholly or not at all, so that it shows the bank's total. */
    public boolean keepsTotals() {
        return view == View.SNAPSHOT || view == View.CAUSAL;
    }

    /** Returns whether the first operation precedes the second in session or real-time order, where that counts. */
    boolean orders(Posting first, Posting second) {
        return first.completed() < second.invoked()
                && (realTime
                        || (session
                                && first.operation()
                                        .process()
                                        .equals(second.operation().process())));
    }

    /**
     * Returns whether the first must take effect before the second. No read sees a write from its future, so such a
     * write comes after the read, unless it can be undone before it.
     */
    boolean precedes(Posting first, Posting second, Ledger ledger) {
        return orders(first, second)
                || (first.completed() < second.invoked()
                        && ((first.readsKeyOf(second) && second.losableSince() > ledger.losableUntil(first.completed()))
                                || (second.isFinal() && first.writes())));
    }
}
