package io.minos.checker.rule.txn;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.FinalStates;
import io.minos.checker.check.facts.SettledReads;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.durability.DurableWrites;
import io.minos.checker.txn.isolation.TxnTable;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Holds transactions over registers against the isolation level that the store promises. */
public final class Isolation implements Check {
    private static final String NAME = "isolation";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return !Guarantees.of(history).isStrictlySerializable()
                && !history.operations(Action.Txn.class).isEmpty();
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        CheckResult result = check(NAME, history, budget);
        if (Guarantees.of(history).durable() || result.verdict() == Verdict.INVALID) return result;
        // A level without sessions may reorder a client's writes, and that must not hide a loss without a fault.
        var losses = new Ruling(NAME, result.promise(), history);
        DurableWrites.judgeTransactions(history, losses, budget);
        return losses.hasAnomalies() ? losses.result("") : result;
    }

    static CheckResult check(String name, History history, Budget budget) {
        return of(name, history, budget)
                .map(check -> check.check(history, budget))
                .orElseGet(() -> {
                    Ruling ruling = new Ruling(name, "Transactions have the guaranteed isolation level.", history);
                    ruling.unfinished("the time for this check ran out before the transactions were read");
                    return ruling.result("");
                });
    }

    /** Returns the check of a run's transactions over registers, at the level that the store guarantees. */
    public static TxnsCheck of(History history) {
        return of(NAME, history, Budget.unlimited()).orElseThrow();
    }

    private static Optional<TxnsCheck> of(String name, History history, Budget budget) {
        Workloads.Workload all = Workloads.of(history).txns();
        Guarantees guarantees = Guarantees.of(history);
        // A read outside a transaction has the store's level of reads, and a range need not be atomic.
        Map<Boolean, List<Operation>> outside = all.operations().stream()
                .collect(Collectors.partitioningBy(operation ->
                        operation.action() instanceof Action.Read || operation.action() instanceof Action.Range));
        Predicate<Operation> isFinal = SettledReads.finalAmong(all.operations(), history);
        Set<Long> finalIds =
                all.operations().stream().filter(isFinal).map(Operation::index).collect(Collectors.toSet());
        List<Operation> plainReads = outside.get(true).stream()
                .filter(read -> read.action().serializable()
                        ? !guarantees.hasLinearizableReads() && isFinal.test(read)
                        : guarantees.isStrictlySerializable() || isFinal.test(read))
                .toList();
        var columns = new TxnColumns(all.keys());
        return columns.txns(outside.get(false), budget)
                .map(txns -> new TxnsCheck(
                        name,
                        txns,
                        () -> {
                            TxnTable.Builder table = TxnTable.Builder.of(
                                    txns,
                                    finalIds::contains,
                                    (builder, id) -> history.operation(id)
                                            .ifPresent(one -> columns.addComparisons(one.action(), builder)));
                            for (Operation read : plainReads) {
                                if (finalIds.contains(read.index())
                                        && FinalStates.of(history).reads().contains(read.index())) {
                                    columns.addFinalState(read, table);
                                } else {
                                    columns.addKeyByKey(read, finalIds.contains(read.index()), table);
                                }
                            }
                            return table.build();
                        },
                        List.of(guarantees.isolation())));
    }
}
