package io.minos.checker.rule.txn;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.Options;
import io.minos.checker.txn.TxnAnalysis;
import io.minos.checker.txn.TxnAnomaly;
import io.minos.checker.txn.TxnReport;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Precedence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * No transaction contradicts what others read and wrote, or the order in which it ran. It says less than
 * {@link LinearizableTxn} and costs next to nothing, however many transactions there are; and what it finds has a name, is
 * told in words, and says which consistency models the store did not keep.
 */
public final class SerializableTxn implements Check {
    @Override
    public String name() {
        return "serializable-txn";
    }

    /** Without a transaction that read something nothing can be told. */
    @Override
    public boolean concerns(History history) {
        return history.operations(Action.Txn.class).stream().anyMatch(SerializableTxn::reads);
    }

    private static boolean reads(Operation operation) {
        return operation.ok() && ((Action.Txn) operation.action()).reads();
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        if (!LossWindows.of(history).isEmpty()) return Isolation.check(name(), history, budget);
        Ruling ruling = new Ruling(name(), "Transactions are strictly serializable: their dependencies and their real-time order form no cycle.", history);
        Optional<Txns> txns = TxnColumns.of(Workloads.of(history).txns(), budget);
        if (txns.isEmpty()) {
            ruling.unfinished("the time budget ran out before the history's transactions were assembled");
            return ruling.result("");
        }
        TxnReport report = TxnAnalysis.of(txns.get(), Options.NOTHING_GRANTED, budget);
        // The analysis skips a key to which a value was written twice, and the search does not.
        if (report.clean() && report.finished() && !report.doubts().isEmpty()) return Isolation.check(name(), history, budget);
        report.anomalies().forEach(anomaly -> tell(anomaly, ruling));
        doubt(report, ruling);
        tell(report, true, TxnReduction.NONE, ruling);
        ruling.noAnomalyFound();
        long dependencies = report.dependencies().values().stream().mapToLong(Long::longValue).sum();
        return ruling.result(Quantity.of(report.transactions(), "transaction") + " and " + (dependencies == 1 ? "1 dependency" : dependencies + " dependencies") + ", without contradiction");
    }

    public static void tell(TxnAnomaly anomaly, Ruling ruling) {
        ruling.anomaly(anomalyOf(anomaly));
    }

    static Anomaly anomalyOf(TxnAnomaly anomaly) {
        List<Long> txns = anomaly.txns().stream().sorted().toList();
        List<Precedence> cycle = anomaly.cycle().stream().map(link -> new Precedence(link.from(), link.to(), link.dependency(), link.words())).toList();
        return new Anomaly(anomaly.kind().toString(), anomaly.summary(), anomaly.key(), txns, anomaly.steps()).around(cycle);
    }

    /** Says why the analysis alone cannot pass the history. */
    static void doubt(TxnReport report, Ruling ruling) {
        report.doubts().forEach(ruling::doubt);
        if (!report.finished()) ruling.fact(Ruling.UNFINISHED, report.doubts().get(report.doubts().size() - 1));
    }

    /** Says what the analysis counted. @param withFindings false if losses explain what it found */
    static void tell(TxnReport report, boolean withFindings, TxnReduction reduction, Ruling ruling) {
        boolean nothing = report.externalReads() == 0 && report.dependencies().values().stream().allMatch(count -> count == 0);
        if (nothing && report.doubts().isEmpty()) ruling.doubt("no transaction read what another could have written");
        ruling.fact("transactions", report.transactions());
        report.dependencies().forEach(ruling::fact);
        if (report.clean() || !withFindings) return;
        ruling.fact("found", report.counts().entrySet().stream()
                .map(entry -> reduction.kind(entry.getKey().toString()) + ": " + entry.getValue())
                .collect(Collectors.joining(", ")));
        // The report knows which models an anomaly on items rules out, which may be more than for the workload.
        if (reduction == TxnReduction.NONE) ruling.fact("models", report.models());
    }
}
