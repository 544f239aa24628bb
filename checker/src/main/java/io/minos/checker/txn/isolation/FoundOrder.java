package io.minos.checker.txn.isolation;

import static io.minos.checker.txn.isolation.OrderCertificate.NEVER;

import java.util.ArrayList;
import java.util.List;

/** An order that the search has found, in the history's own terms. A run's certificate is written from it. */
public final class FoundOrder {
    /** A read sees the state that its key has at a time. */
    public record Read(String key, int time) {}

    /**
     * A transaction that commits. Commits and losses have times of their own, which no read shares.
     *
     * @param operation the index of its invocation. Several transactions may stand for one operation.
     * @param reads those that see other transactions' writes, in their order
     */
    public record Entry(long operation, int snapshot, List<Read> reads, int commit, int loss) {
        public boolean isLost() {
            return loss != NEVER;
        }
    }

    private final TxnTable table;
    private final OrderCertificate order;

    FoundOrder(TxnTable table, OrderCertificate order) {
        this.table = table;
        this.order = order;
    }

    /** Returns the transactions that commit. */
    public List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        for (int txn = 0; txn < table.size(); txn++) {
            if (order.commits[txn] == NEVER) continue;
            List<Read> reads = new ArrayList<>();
            for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
                int time = order.points[micro];
                if (time >= 0) reads.add(new Read(table.names().key(table.key(micro)), time));
            }
            entries.add(new Entry(table.id(txn), order.snapshots[txn], reads, order.commits[txn], order.losses[txn]));
        }
        return entries;
    }
}
