package io.minos.checker.rule.longfork;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.history.Action;
import io.minos.checker.history.Datum;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.txn.Numbering;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.objects.WorkloadCheck;
import io.minos.checker.rule.objects.WorkloadOperations;
import io.minos.checker.txn.isolation.Decision;
import io.minos.checker.txn.isolation.IsolationSearch;
import io.minos.checker.txn.isolation.TxnTable;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.List;

/**
 * Judges the workload {@code long-fork} with {@link LongFork}. A lost write can look like a fork, so if writes may be
 * lost, {@link IsolationSearch} decides whether a loss explains it. The checks of all transactions hold these to the
 * rest of the isolation level.
 */
public final class LongForkCheck extends WorkloadCheck {
    public LongForkCheck() {
        super("long-fork", "All readers see the writes of a group of keys in one order.");
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    @Override
    protected CheckResult judge(WorkloadOperations operations, History history, Ruling ruling, Budget budget) {
        List<Recorded> txns = new ArrayList<>();
        List<Operation> included = new ArrayList<>();
        long writes = 0;
        long partialReads = 0;
        for (Operation operation : operations.all()) {
            if (!(operation.action() instanceof Action.Txn txn)) continue;
            // A damaged response is for the check of responses to report.
            if (!txn.readOnly() && txn.micros().size() != 1) continue;
            Datum micros = new Datum.Items(
                    txn.micros().stream().map(LongForkCheck::micro).toList());
            txns.add(WorkloadOperations.recorded(operation, "txn", null, micros, micros));
            included.add(operation);
            if (operation.ok() && txn.writes()) writes++;
            long missing = txn.micros().stream()
                    .filter(micro -> value(micro).equals(Datum.NIL))
                    .count();
            if (missing > 0 && missing < txn.micros().size()) partialReads++;
        }
        LongFork forks = new LongFork(WorkloadOperations.recording(txns, List.of()));
        String judged;
        if (!LossWindows.of(history).isEmpty() && findsAnomaly(forks, history)) {
            judged = explainByLosses(included, history, ruling, budget);
        } else {
            judged = forks.judge(ruling);
            if (forks.comparesAllReads()) ruling.proved();
        }
        ruling.fact("writes", require(writes, "write", ruling));
        // A read that sees all writes of its group, or none, agrees with every order.
        ruling.fact("partialReads", require(partialReads, "partial read", ruling));
        return ruling.result(judged);
    }

    private boolean findsAnomaly(LongFork forks, History history) {
        Ruling trial = new Ruling(name(), "", history);
        forks.judge(trial);
        return trial.hasAnomalies();
    }

    private static String explainByLosses(List<Operation> txns, History history, Ruling ruling, Budget budget) {
        Numbering names = new Numbering();
        TxnTable.Builder table = new TxnTable.Builder(names);
        for (Operation operation : txns) {
            table.begin(
                    operation.index(),
                    names.ofProcess(operation.process()),
                    operation.index(),
                    operation.completed(),
                    operation.ok(),
                    operation.failed());
            for (Action.Micro micro : ((Action.Txn) operation.action()).micros()) {
                int value = value(micro).equals(Datum.NIL)
                        ? Txns.NIL
                        : names.ofValue(value(micro).toString());
                if (micro instanceof Action.Micro.Read) table.read(names.ofKey(micro.key()), value);
                else table.write(names.ofKey(micro.key()), value);
            }
        }
        Decision decision = IsolationSearch.decide(
                table.build(), Guarantees.of(history).isolation(), LossWindows.of(history), budget);
        if (decision instanceof Decision.Refuted refuted) {
            ruling.anomaly(refuted.anomaly());
        } else if (decision instanceof Decision.Proved proof) {
            ruling.proved();
            ruling.lost(proof.lost());
        } else if (decision instanceof Decision.Undecided undecided) {
            ruling.unfinished("two reads disagree, and " + undecided.reason());
        }
        return "the reads see the writes in one order, with losses that the faults explain";
    }

    private static Datum micro(Action.Micro micro) {
        return Datum.of(Datum.of(micro instanceof Action.Micro.Read ? "r" : "w"), Datum.of(micro.key()), value(micro));
    }

    private static Datum value(Action.Micro micro) {
        String value = micro instanceof Action.Micro.Write write
                ? write.value()
                : micro instanceof Action.Micro.Read read && read.seen() != null
                        ? read.seen().value()
                        : null;
        return value == null ? Datum.NIL : Datum.of(value);
    }
}
