package io.minos.checker.check.told;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.told.WorkloadOperations.Performed;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Quantity;
import io.minos.checker.interop.Recorded;
import io.minos.checker.interop.Recording;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.named.Datum;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.List;

/** Judges the workload {@code counter} with {@link Counter}, or with {@link EventualCounter} if reads may be stale. */
final class CounterWorkload extends WorkloadCheck {
    CounterWorkload() {
        super("counter", "A counter shows every acknowledged addition once, and nothing that was never added.");
    }

    @Override
    CheckResult judge(WorkloadOperations operations, History history, Ruling ruling, Budget budget) {
        Guarantees guarantees = Guarantees.of(history);
        if (!updatesAreAtomic(operations, guarantees, ruling)) return ruling.result("");
        List<Performed> performed = operations.counters();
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
        counters.forEach(counter -> (current ? new Counter(counter) : new EventualCounter(counter)).judge(ruling));
        long additions = requireWrites(performed, ObjectAction.CounterAdd.class, "addition", ruling);
        long reads = requireReads(operations, performed, ruling);
        ruling.fact("counters", counters.size());
        ruling.fact("additions", additions);
        ruling.fact("reads", reads);
        return ruling.result(Quantity.of(reads, "read") + " of " + Quantity.of(counters.size(), "counter") + " with "
                + Quantity.of(additions, "addition")
                + (current ? ", each within its bounds" : "; none is too high, and the final reads show the sum"));
    }
}
