package io.minos.checker.rule.revision;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Past;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.List;

/**
 * Reads of old revisions: below a compaction they are refused; at and above it they are answered, exactly as it was. A
 * serializable one is answered by what its member has applied: it may come before a compaction that others have seen, and
 * before the revision asked for.
 */
public final class Compactions implements Check {
    /** Of the run event: true when members compact of their own accord, so that a refusal needs no compaction in the history. */
    public static final String COMPACTS_ITSELF = "compactsItself";
    /** The fault {@code compact} reads this key to see its effect. */
    public static final String PROBED_KEY = "compacted";
    private static final String COMPACTED = "compacted";
    private static final String FUTURE = "future-revision";

    @Override
    public String name() {
        return "compaction";
    }

    @Override
    public boolean concerns(History history) {
        List<Operation> reads = history.operations(Action.ReadAt.class).stream().filter(read -> !isProbe(read) || read.ok()
                || COMPACTED.equals(read.error()) || refusedAsFuture(read, Told.of(history))).toList();
        return !reads.isEmpty() && !history.operations(Action.Compact.class).isEmpty() || reads.stream().anyMatch(read -> refusedWithoutCause(read, history));
    }

    /** No workload repeats a probe that another fault has made fail. The fault {@code compact} then lacks its evidence. */
    private static boolean isProbe(Operation read) {
        return ((Action.ReadAt) read.action()).key().equals(PROBED_KEY);
    }

    /** Returns whether the refusal is wrong in a history without compactions. Another program need not record them. */
    private static boolean refusedWithoutCause(Operation read, History history) {
        return refusedAsFuture(read, Told.of(history))
                || COMPACTED.equals(read.error()) && RunOrigin.of(history).recordsEveryField() && !CompactionRequests.of(history).areUnrecorded();
    }

    private static boolean refusedAsFuture(Operation read, Told told) {
        Action.ReadAt at = (Action.ReadAt) read.action();
        return FUTURE.equals(read.error()) && !at.serializable() && at.revision() <= told.newestBefore(read.index());
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "Reads below a compaction are refused; at and above it they show what was there at that revision, exactly.", history);
        List<Operation> compactions = history.operations(Action.Compact.class).stream().filter(operation -> !operation.failed()).toList();
        boolean unrecorded = CompactionRequests.of(history).areUnrecorded();
        Past past = Past.of(history);
        Told told = Told.of(history);
        long refused = 0;
        long exact = 0;
        for (Operation read : history.operations(Action.ReadAt.class)) {
            Action.ReadAt at = (Action.ReadAt) read.action();
            if (read.ok()) {
                exact++;
                answered(read, at, compactions, past, ruling);
            } else if (COMPACTED.equals(read.error())) {
                refused++;
                if (!unrecorded) refused(read, at, compactions, ruling);
            } else if (refusedAsFuture(read, told)) {
                ruling.anomaly("future", read.describe() + ": refused as a future revision, although others had observed revision " + told.newestBefore(read.index()) + " before.", at.key(), List.of(read.index()), List.of());
            }
        }
        ruling.fact("compactions", compactions.size());
        ruling.fact("refusedBelow", refused);
        ruling.fact("answered", exact);
        if (compactions.stream().noneMatch(Operation::ok)) ruling.tooLittleLoad("no compaction was acknowledged");
        // That none was below a compaction is chance in a short run; the result says how many were.
        if (exact == 0 && (refused == 0 || !history.operations(Action.ReadAt.class).stream().allMatch(Compactions::isProbe))) {
            ruling.tooLittleLoad("no read of an old revision was answered");
        }
        return ruling.result(Quantity.of(exact, "read") + " of old revisions exact, " + refused + " below a compaction refused");
    }

    private static void answered(Operation read, Action.ReadAt at, List<Operation> compactions, Past past, Ruling ruling) {
        if (!at.serializable()) {
            compactions.stream().filter(compaction -> compaction.ok() && compaction.completed() < read.index() && of(compaction) > at.revision()).findFirst().ifPresent(compaction ->
                    ruling.anomaly("served-below", read.describe() + ": below revision " + of(compaction) + ", compacted before.", at.key(), compaction, read));
        }
        if (at.seen() == null) return;
        Past.Wrong wrong = past.wrong(read, at.key(), at.seen().kv(), at.revision());
        if (wrong != null) wrong.put("inexact", read, ruling);
    }

    private static void refused(Operation read, Action.ReadAt at, List<Operation> compactions, Ruling ruling) {
        long most = compactions.stream().filter(compaction -> compaction.index() < read.completed()).mapToLong(Compactions::of).max().orElse(0);
        if (at.revision() < most) return;
        ruling.anomaly("refused-above", read.describe() + ": refused as compacted, although no compaction had gone beyond revision " + most + ".", at.key(), List.of(read.index()), List.of());
    }

    private static long of(Operation compaction) {
        return ((Action.Compact) compaction.action()).revision();
    }
}
