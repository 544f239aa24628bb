package io.minos.checker.internal.txn;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.internal.facts.Workloads;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.Txns;
import io.minos.checker.verdict.CheckResult;
import java.util.List;
import java.util.Optional;

/** Holds transactions over registers against the isolation level that the store promises. */
public final class Isolation implements Check {
    private static final String NAME = "isolation";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return !Guarantees.of(history).isStrictlySerializable() && !history.operations(Action.Txn.class).isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Workloads.Workload all = Workloads.of(history).txns();
        // A read outside a transaction has the store's level of reads, and not its isolation level.
        List<Operation> isolated = all.operations().stream().filter(
                operation -> !(operation.action() instanceof Action.Read || operation.action() instanceof Action.Range))
                .toList();
        Optional<Txns> txns = TxnColumns.of(new Workloads.Workload(all.keys(), isolated), budget);
        if (txns.isPresent()) {
            return new TxnsCheck(NAME, txns.get(), Guarantees.of(history).isolation()).check(history, budget);
        }
        Ruling ruling = new Ruling(NAME, "Transactions have the guaranteed isolation level.", history);
        ruling.unfinished("the budget ran out before the transactions were read");
        return ruling.result("");
    }
}
