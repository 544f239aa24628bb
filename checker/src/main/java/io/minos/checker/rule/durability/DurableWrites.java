package io.minos.checker.rule.durability;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.FinalReads;
import io.minos.checker.check.facts.FinalValues;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.RegisterAccess;
import io.minos.checker.check.facts.RegisterAccess.Condition;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.weak.AccessHistory;
import io.minos.checker.rule.weak.AccessHistory.Cause;
import io.minos.checker.rule.weak.AccessHistory.Explanation;
import io.minos.checker.rule.weak.WeakReads;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.isolation.Decision;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Finds lost writes by values alone, so it needs neither revisions nor linearizable reads. A write is lost if no order
 * of a key's writes ends with the value of any node. A write follows what its own process wrote or observed before; in
 * a linearizable store also whatever was acknowledged before it began.
 */
public final class DurableWrites implements Check {
    public static final String NAME = "durable-writes";

    /** These levels order the writes, and let any read but a final one be stale. */
    private static final ConsistencyModel REAL_TIME = ConsistencyModel.STRONG_READ_COMMITTED;

    private static final ConsistencyModel SESSIONS = ConsistencyModel.STRONG_SESSION_READ_COMMITTED;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return Guarantees.of(history).stated()
                && hasFinalReads(history)
                && !writes(history).isEmpty();
    }

    /** Returns whether the history guarantees durable writes, and has no final reads to check that by. */
    public static boolean lacksFinalReads(History history) {
        Guarantees guarantees = Guarantees.of(history);
        return guarantees.stated()
                && guarantees.durable()
                && !hasFinalReads(history)
                && !writes(history).isEmpty();
    }

    private static boolean hasFinalReads(History history) {
        return FinalReads.areDue(history) || FinalValues.of(history).hasSettledReads();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(
                NAME,
                "No acknowledged write is lost: the final reads show it or a value that can" + " have come after it.",
                history);
        Guarantees guarantees = Guarantees.of(history);
        Map<String, List<Changes.Change>> writes = acknowledgedWrites(history);
        long judged = 0;
        for (AccessHistory key : AccessHistory.Index.of(history).keys()) {
            if (writes.containsKey(key.key()) && judge(key, levels(guarantees), ruling, budget)) judged++;
        }
        judged += judgeTransactions(writes, history, ruling, budget);
        long unread = writes.size() - judged;
        if (unread > 0) ruling.noAnomalyFound();
        ruling.fact("keys", judged);
        if (judged == 0) ruling.doubt("no final read covers a key with an acknowledged write");
        return ruling.result(Quantity.of(judged, "key") + " with acknowledged writes, and the final reads show no loss"
                + (unread == 0 ? "" : "; not checked: " + Quantity.of(unread, "key") + " that no final read covers"));
    }

    /**
     * Reports the lost writes of transactions that no fault explains. It serves a store without durable writes, for
     * which this check is skipped.
     */
    public static void judgeTransactions(History history, Ruling ruling, Budget budget) {
        if (hasFinalReads(history)) judgeTransactions(acknowledgedWrites(history), history, ruling, budget);
    }

    /** Returns how many keys a final read covers. */
    private static long judgeTransactions(
            Map<String, List<Changes.Change>> writes, History history, Ruling ruling, Budget budget) {
        ConsistencyModel level = Guarantees.of(history).isStrictlySerializable() ? REAL_TIME : SESSIONS;
        long judged = 0;
        for (List<Changes.Change> ofKey : writes.values()) {
            if (!Workloads.of(history).txns().keys().contains(ofKey.get(0).key())) continue;
            if (judge(ofTransactions(ofKey, history), List.of(level), ruling, budget)) judged++;
        }
        return judged;
    }

    /** Returns the writes of the keys that have an acknowledged one. */
    private static Map<String, List<Changes.Change>> acknowledgedWrites(History history) {
        Map<String, List<Changes.Change>> writes = writes(history);
        writes.values()
                .removeIf(ofKey ->
                        ofKey.stream().noneMatch(write -> write.operation().ok()));
        return writes;
    }

    /** Returns the writes to registers, sets and the keys of transactions, by key. */
    private static Map<String, List<Changes.Change>> writes(History history) {
        Workloads workloads = Workloads.of(history);
        Map<String, List<Changes.Change>> writes = new LinkedHashMap<>();
        for (Changes.Change change : Changes.of(history)) {
            if (Stream.of(workloads.registers(), workloads.sets(), workloads.txns())
                    .anyMatch(workload -> workload.keys().contains(change.key()))) {
                writes.computeIfAbsent(change.key(), absent -> new ArrayList<>())
                        .add(change);
            }
        }
        Leases.of(history).keys().forEach(writes::remove); // a lease may take its keys away
        return writes;
    }

    /** Returns the levels to try in turn, so that a read which violates the first does not hide a lost write. */
    private static List<ConsistencyModel> levels(Guarantees guarantees) {
        return guarantees.hasLinearizableReads()
                ? List.of(REAL_TIME)
                : List.of(WeakReads.levelOfKey(guarantees.reads()), SESSIONS);
    }

    /** Returns the writes and final reads of a key. What transactions read is left to the check of their level. */
    private static AccessHistory ofTransactions(List<Changes.Change> writes, History history) {
        String key = writes.get(0).key();
        FinalValues finals = FinalValues.of(history);
        Operation last = writes.stream()
                .map(Changes.Change::operation)
                .filter(Operation::ok)
                .max(Comparator.comparingLong(Operation::completed))
                .orElseThrow();
        List<RegisterAccess> accesses = new ArrayList<>();
        writes.forEach(write ->
                accesses.add(new RegisterAccess(write.operation(), key, Condition.NONE, null, true, write.value())));
        finals.of(key).stream()
                .filter(shown -> shown.read().index() > last.completed()
                        && (shown.value() == null
                                || writes.stream()
                                        .anyMatch(write -> shown.value().equals(write.value()))))
                .forEach(shown -> accesses.add(
                        new RegisterAccess(shown.read(), key, Condition.EQUAL, shown.value(), false, null)));
        return new AccessHistory(
                history, accesses, access -> !access.writes(), read -> finals.isDue(last, read.operation()));
    }

    /** Returns whether a final read covers the key. */
    private static boolean judge(AccessHistory key, List<ConsistencyModel> levels, Ruling ruling, Budget budget) {
        Runnable report = null;
        for (String value : key.finalReads().stream()
                .map(RegisterAccess::expected)
                .distinct()
                .toList()) {
            AccessHistory ending = key.withFinalReads(read -> Objects.equals(read.expected(), value));
            Explanation explanation = explain(ending, levels, budget);
            if (explanation.cause() == Cause.NONE || explanation.cause() == Cause.RESPONSES) {
                if (explanation.decision() instanceof Decision.Proved) ruling.proved();
                else if (explanation.decision() instanceof Decision.Undecided open) ruling.unfinished(open.reason());
                else ruling.noAnomalyFound();
                return true;
            }
            if (report == null || explanation.cause() == Cause.EARLY_FINAL_STATE) {
                report = () -> ending.reportLoss(explanation, ruling);
            }
        }
        if (report != null) report.run();
        return report != null;
    }

    private static Explanation explain(AccessHistory key, List<ConsistencyModel> levels, Budget budget) {
        Explanation first = key.explain(levels.get(0), budget);
        return first.cause() == Cause.RESPONSES && levels.size() > 1 ? key.explain(levels.get(1), budget) : first;
    }
}
