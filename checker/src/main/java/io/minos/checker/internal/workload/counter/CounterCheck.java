package io.minos.checker.internal.workload.counter;

import io.minos.checker.check.ExcusingCheck;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.StoredValues;
import io.minos.checker.internal.workload.objects.WorkloadCheck;
import io.minos.checker.internal.workload.objects.WorkloadOperations;
import io.minos.checker.internal.workload.objects.WorkloadOperations.Performed;
import io.minos.checker.interop.FinalReadSelection;
import io.minos.checker.interop.Recorded;
import io.minos.checker.interop.Recording;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.named.Datum;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Judges the workload {@code counter} with {@link Counter}, or with {@link EventualCounter} if reads may be stale. */
public final class CounterCheck extends WorkloadCheck {
    public CounterCheck() {
        super("counter", "A counter shows every acknowledged addition once, and nothing that was never added.",
                ObjectAction.CounterAdd.class, ObjectAction.CounterRead.class);
    }

    @Override
    protected CheckResult judge(WorkloadOperations operations, History history, Ruling ruling, Budget budget) {
        Guarantees guarantees = Guarantees.of(history);
        if (!updatesAreAtomic(operations, guarantees, ruling)) return ruling.result("");
        List<Performed> performed = operations.performed(CounterCheck::meaning);
        List<Recorded> recorded = new ArrayList<>();
        for (Performed one : performed) {
            if (one.action() instanceof ObjectAction.CounterAdd add) {
                recorded.add(one.recorded("add", add.key(), number(add.delta()), Datum.NIL));
            } else if (one.action() instanceof ObjectAction.CounterRead read && read.value() != null) {
                recorded.add(one.recorded("read", read.key(), Datum.NIL, number(read.value())));
            }
        }
        boolean current = guarantees.hasLinearizableReads();
        List<Recording> counters = WorkloadOperations.recording(recorded, List.of()).objects();
        // Reads that are built from transactions have the isolation level, and the checks of transactions order them.
        boolean ofStore = !operations.usesGuards();
        Guarantees.Reads level = ofStore ? guarantees.reads() : Guarantees.Reads.EVENTUAL;
        for (Recording counter : counters) {
            (current ? new Counter(counter) : new EventualCounter(counter, finalReads(counter), level)).judge(ruling);
            if (!guarantees.durable()) reportNeverAdded(counter, ruling);
        }
        LedgerSearch search = new LedgerSearch(ruling, budget);
        if (current && ofStore) {
            performed.stream().collect(Collectors.groupingBy(one -> one.action().firstKey(), TreeMap::new, Collectors.toList()))
                    .forEach((key, ofCounter) -> search.judge(Map.of(key, 0L), ofCounter));
        }
        long additions = requireWrites(performed, ObjectAction.CounterAdd.class, "addition", ruling);
        long reads = requireReads(operations, performed, ruling);
        ruling.fact("counters", counters.size());
        ruling.fact("additions", additions);
        ruling.fact("reads", reads);
        return ruling.result(Quantity.of(reads, "read") + " of " + Quantity.of(counters.size(), "counter") + " with "
                + Quantity.of(additions, "addition")
                + (current ? ", each within its bounds" + search.summary()
                        : "; none is too high, and the final reads show the sum"));
    }

    /** Reports the reads that are impossible whichever additions were lost, so that no fault excuses them as a loss. */
    private static void reportNeverAdded(Recording counter, Ruling ruling) {
        List<Addition> additions = Addition.of(counter);
        Counter.Sums up = Counter.Sums.of(additions, Addition::invoked, 1);
        Counter.Sums down = Counter.Sums.of(additions, Addition::invoked, -1);
        for (Reading read : Reading.of(counter)) {
            long least = down.before(read.returned());
            long most = up.before(read.returned());
            if (least <= read.value() && read.value() <= most) continue;
            String key = counter.operations().get(0).key();
            ruling.anomaly(ExcusingCheck.NEVER_ADDED, "#" + read.operation() + " read " + read.value() + " in " + key
                    + ", where only " + least + " to " + most + " were possible, even with lost additions.", key,
                    List.of(read.operation()), List.of());
        }
    }

    /** The last read of a process is not final for being the last, because the store may still be catching up. */
    private static FinalReadSelection finalReads(Recording counter) {
        return counter.operations().stream().anyMatch(Recorded::finalPhase) ? FinalReadSelection.of(counter, true)
                : new FinalReadSelection(List.of(), List.of("no final read of " + counter.operations().get(0).key()
                        + " came after the store had to settle"));
    }

    private static List<ObjectAction> meaning(Action.Txn txn) {
        return txn.readOnly()
                ? WorkloadOperations.values(txn).entrySet().stream().<ObjectAction>map(read ->
                        new ObjectAction.CounterRead(read.getKey(), StoredValues.number(read.getValue().value())))
                        .toList()
                : WorkloadOperations.differences(txn).entrySet().stream().<ObjectAction>map(change ->
                        new ObjectAction.CounterAdd(change.getKey(), change.getValue())).toList();
    }
}
