package io.minos.checker.rule.counter;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.StoredValues;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.ledger.LedgerJudge;
import io.minos.checker.rule.ledger.LedgerLevel;
import io.minos.checker.rule.objects.WorkloadCheck;
import io.minos.checker.rule.objects.WorkloadOperations;
import io.minos.checker.rule.objects.WorkloadOperations.Performed;
import io.minos.checker.verdict.CheckResult;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Judges the workload {@code counter} with {@link LedgerJudge}. */
public final class CounterCheck extends WorkloadCheck {
    public CounterCheck() {
        super(
                "counter",
                "A counter shows every acknowledged addition once, and nothing that was never added.",
                ObjectAction.CounterAdd.class,
                ObjectAction.CounterRead.class);
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    @Override
    protected CheckResult judge(WorkloadOperations operations, History history, Ruling ruling, Budget budget) {
        Guarantees guarantees = Guarantees.of(history);
        if (!updatesAreAtomic(operations, guarantees, ruling)) return ruling.result("");
        List<Performed> performed = operations.performed(CounterCheck::meaning);
        Map<String, List<Performed>> counters = performed.stream()
                .filter(one -> !(one.action() instanceof ObjectAction.CounterRead read && read.value() == null))
                .collect(Collectors.groupingBy(one -> one.action().firstKey(), TreeMap::new, Collectors.toList()));
        // Operations that are built from transactions have the isolation level.
        LedgerJudge judge = new LedgerJudge(
                operations,
                history,
                operations.usesGuards() ? LedgerLevel.of(guarantees.isolation()) : LedgerLevel.of(guarantees.reads()),
                ruling,
                budget);
        counters.values().forEach(judge::judge);
        String judged = judge.finish();
        long additions = requireWrites(performed, ObjectAction.CounterAdd.class, "addition", ruling);
        long reads = requireReads(operations, performed, ruling);
        ruling.fact("counters", counters.size());
        ruling.fact("additions", additions);
        ruling.fact("reads", reads);
        return judge.illustrated(ruling.result(Quantity.of(reads, "read") + " of "
                + Quantity.of(counters.size(), "counter") + " with " + Quantity.of(additions, "addition")
                + ", each within its bounds" + judged));
    }

    /** Returns the operations with a read for each counter of a range; none if Minos builds additions from guards. */
    public static List<Performed> nativeOperations(History history) {
        var all = new WorkloadOperations(
                history,
                "counter",
                action -> action instanceof ObjectAction.CounterAdd || action instanceof ObjectAction.CounterRead);
        return all.usesGuards() ? List.of() : all.performed(CounterCheck::meaning);
    }

    private static List<ObjectAction> meaning(Action.Txn txn) {
        return txn.readOnly()
                ? WorkloadOperations.values(txn).entrySet().stream()
                        .<ObjectAction>map(read -> new ObjectAction.CounterRead(
                                read.getKey(),
                                StoredValues.number(read.getValue().value())))
                        .toList()
                : WorkloadOperations.differences(txn).entrySet().stream()
                        .<ObjectAction>map(change -> new ObjectAction.CounterAdd(change.getKey(), change.getValue()))
                        .toList();
    }
}
