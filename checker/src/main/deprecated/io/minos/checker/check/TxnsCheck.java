package io.minos.checker.check;

import io.minos.checker.interop.Recording;
import io.minos.checker.interop.Transactions;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.Txns;
import java.util.List;

/** @deprecated use {@link io.minos.checker.judge.ModelSpec} */
@Deprecated
public final class TxnsCheck extends ForwardingCheck {
    public TxnsCheck(String name, Txns txns) {
        super(new io.minos.checker.txn.internal.check.TxnsCheck(name, txns));
    }

    public TxnsCheck(String name, Txns txns, ConsistencyModel promised) {
        super(new io.minos.checker.txn.internal.check.TxnsCheck(name, txns, promised));
    }

    public TxnsCheck(String name, Recording recording, Transactions.Kind kind, List<ConsistencyModel> promised) {
        super(new io.minos.checker.txn.internal.check.TxnsCheck(name, recording, kind, promised));
    }
}
