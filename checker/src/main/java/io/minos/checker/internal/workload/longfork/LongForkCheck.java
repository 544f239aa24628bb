package io.minos.checker.internal.workload.longfork;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.internal.workload.objects.WorkloadCheck;
import io.minos.checker.internal.workload.objects.WorkloadOperations;
import io.minos.checker.interop.Recorded;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.named.Datum;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.List;

/** Judges the workload {@code long-fork} with {@link LongFork}. */
public final class LongForkCheck extends WorkloadCheck {
    public LongForkCheck() {
        super("long-fork", "All readers see the writes of a group of keys in one order.");
    }

    @Override
    protected CheckResult judge(WorkloadOperations operations, History history, Ruling ruling, Budget budget) {
        List<Recorded> txns = new ArrayList<>();
        long writes = 0;
        long partialReads = 0;
        for (Operation operation : operations.all()) {
            if (!(operation.action() instanceof Action.Txn txn)) continue;
            // A damaged response is for the check of responses to report.
            if (!txn.readOnly() && txn.micros().size() != 1) continue;
            Datum micros = new Datum.Items(txn.micros().stream().map(LongForkCheck::micro).toList());
            txns.add(WorkloadOperations.recorded(operation, "txn", null, micros, micros));
            if (operation.ok() && txn.writes()) writes++;
            long missing = txn.micros().stream().filter(micro -> value(micro).equals(Datum.NIL)).count();
            if (missing > 0 && missing < txn.micros().size()) partialReads++;
        }
        String judged = new LongFork(WorkloadOperations.recording(txns, List.of())).judge(ruling);
        ruling.fact("writes", require(writes, "write", ruling));
        // A read that sees all writes of its group, or none, agrees with every order.
        ruling.fact("partialReads", require(partialReads, "partial read", ruling));
        return ruling.result(judged);
    }

    private static Datum micro(Action.Micro micro) {
        return Datum.of(Datum.of(micro instanceof Action.Micro.Read ? "r" : "w"), Datum.of(micro.key()), value(micro));
    }

    private static Datum value(Action.Micro micro) {
        String value = micro instanceof Action.Micro.Write write ? write.value()
                : micro instanceof Action.Micro.Read read && read.seen() != null ? read.seen().value() : null;
        return value == null ? Datum.NIL : Datum.of(value);
    }
}
