package io.minos.checker.rule.predicate;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.SettledReads;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.ObjectAction.Between;
import io.minos.checker.history.ObjectAction.PredicateTxn;
import io.minos.checker.history.ObjectAction.Row;
import io.minos.checker.history.ObjectAction.RowOp;
import io.minos.checker.history.ObjectAction.Rows;
import io.minos.checker.history.Operation;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.objects.WorkloadCheck;
import io.minos.checker.rule.objects.WorkloadOperations;
import io.minos.checker.rule.objects.WorkloadOperations.Performed;
import io.minos.checker.rule.txn.TxnsCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Judges the workload {@code predicate} against the isolation level that the store guarantees. A row that comes twice
 * or does not meet the condition is left to the check {@code responses}, which no fault excuses.
 */
public final class PredicateCheck extends WorkloadCheck {
    public static final String NAME = "predicate";
    /** Predicate-many-preceders (Bailis et al.): two selects of one transaction disagree on a row. */
    public static final String PHANTOM = "PMP";

    public PredicateCheck() {
        super(
                NAME,
                "Selects by a condition have the guaranteed isolation level, and no insert is lost.",
                PredicateTxn.class);
    }

    /** Returns the check of a run's selects at the guaranteed level, whether or not the run is evidence enough. */
    public static TxnsCheck of(History history) {
        List<Performed> performed = new WorkloadOperations(history, NAME, PredicateTxn.class::isInstance)
                .performed(PredicateCheck::selectOfAll);
        return isolation(performed, new RowRegisters(performed), history);
    }

    private static TxnsCheck isolation(List<Performed> performed, RowRegisters rows, History history) {
        Predicate<Operation> isSettled = SettledReads.finalAmong(
                performed.stream().map(Performed::operation).toList(), history);
        Set<Long> finalReads = performed.stream()
                .filter(one -> one.isFinalRead() || isSettled.test(one.operation()))
                .map(one -> one.operation().index())
                .collect(Collectors.toSet());
        return new TxnsCheck(
                NAME, rows.txns(), finalReads, Guarantees.of(history).isolation(), rows);
    }

    /** Returns a final read, which is a range over the workload's prefix, as a select without a condition. */
    private static List<ObjectAction> selectOfAll(Action.Txn range) {
        List<Row> rows = range.effects().shown().stream()
                .map(kv -> new Row(kv.key(), Long.parseLong(kv.value())))
                .toList();
        return List.of(new PredicateTxn(
                "", List.of(new RowOp(null, new Between(Long.MIN_VALUE, Long.MAX_VALUE))), List.of(new Rows(rows))));
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    @Override
    protected CheckResult judge(WorkloadOperations operations, History history, Ruling ruling, Budget budget) {
        Guarantees guarantees = Guarantees.of(history);
        List<Performed> performed = operations.performed(PredicateCheck::selectOfAll);
        var rows = new RowRegisters(performed);
        CheckResult isolation = isolation(performed, rows, history).check(history, budget);
        if (isolation.verdict() == Verdict.INVALID) {
            // The search shows one contradiction, and a fault that the guarantees exclude may excuse just that one.
            if (LossWindows.of(history).isEmpty()) {
                performed.stream().filter(Performed::isFinalRead).forEach(read -> compare(read, rows, ruling));
            }
            if (!ruling.hasAnomalies()) {
                return isolation;
            } else if (!Set.of("lost", "not-rolled-back")
                    .contains(isolation.anomalies().get(0).kind())) {
                ruling.include(isolation);
            }
            return ruling.result("");
        }
        rows.insertedTwice().forEach(key -> ruling.doubt(key + " was inserted twice, so its selects are ambiguous"));
        requireWrites(performed, PredicateTxn.class, "inserting transaction", ruling);
        requireReads(operations, performed, ruling);
        if (!operations.planned() && !guarantees.isStrictlySerializable() && !allHaveFinalReads(performed, rows)) {
            ruling.doubt("without real-time order and final reads, a lost insert would not show");
        }
        CheckResult rest = ruling.result("");
        return rest.verdict() == Verdict.VALID ? isolation : rest;
    }

    private static boolean allHaveFinalReads(List<Performed> performed, RowRegisters rows) {
        Set<Row> covered = new HashSet<>();
        performed.stream()
                .filter(Performed::isFinalRead)
                .map(one -> (PredicateTxn) one.action())
                .forEach(read -> read.replay(
                        row -> {},
                        (condition, found) ->
                                rows.matching(read.group(), condition).forEach(insert -> covered.add(insert.row()))));
        return performed.stream()
                .filter(one -> one.operation().ok())
                .allMatch(one -> covered.containsAll(((PredicateTxn) one.action()).inserts()));
    }

    /** Reports each acknowledged row that a final read lacks, and each row of a failed transaction that it has. */
    private static void compare(Performed finalRead, RowRegisters rows, Ruling ruling) {
        Operation read = finalRead.operation();
        var txn = (PredicateTxn) finalRead.action();
        txn.replay(row -> {}, (condition, result) -> {
            Set<Row> found = new HashSet<>(result);
            for (RowRegisters.Insert insert : rows.matching(txn.group(), condition)) {
                Operation writer = insert.operation();
                boolean shown = found.contains(insert.row());
                if (writer.completed() < read.index() && (shown ? writer.failed() : writer.ok())) {
                    ruling.anomaly(
                            shown ? "not-rolled-back" : "lost",
                            "#" + writer.index()
                                    + (shown ? " failed to insert " : " inserted ") + insert.row()
                                    + ", and the final read #"
                                    + read.index() + (shown ? " shows it." : " does not show it."),
                            insert.row().key(),
                            writer,
                            read);
                }
            }
        });
    }
}
