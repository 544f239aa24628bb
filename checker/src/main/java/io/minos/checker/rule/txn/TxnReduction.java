package io.minos.checker.rule.txn;

import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Anomaly;

/** Translates between a workload and the transactions on registers to which its check reduces it. */
public interface TxnReduction {
    /** The transactions are those that the clients performed. */
    TxnReduction NONE = new TxnReduction() {};

    /** Returns the level that the reduced transactions satisfy if the workload satisfies this one. */
    default ConsistencyModel level(ConsistencyModel guaranteed) {
        return guaranteed;
    }

    /** Returns the workload's name for a kind of anomaly. */
    default String kind(String reduced) {
        return reduced;
    }

    /** Returns the anomaly in the workload's terms. */
    default Anomaly anomaly(Anomaly reduced) {
        return reduced;
    }
}
