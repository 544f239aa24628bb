package io.minos.checker.check;

import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.excuse.Excuse;
import io.minos.checker.internal.excuse.ViolationExcuses;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * A check of a guarantee that the store does not make under some faults. If the whole history passes, nothing changes.
 * If it does not, the violations that such a fault can have caused are reported in the fact {@link #EXCUSED} and do not
 * count.
 *
 * @param violatedByLoss whether a lost write violates the check, so that the faults which may lose writes excuse it
 */
public record ExcusingCheck(Check check, Scope scope, boolean violatedByLoss) implements Check {
    /** The fact with a sentence about the violations that were excused. */
    public static final String EXCUSED = "excused";
    /** The fact with the number of those violations. A run has the sum of its checks under the same name. */
    public static final String EXCUSED_COUNT = "excusedViolationCount";
    /** The fact of a result that has judged nothing besides, and counts as skipped. */
    public static final String WHOLLY_EXCUSED = "whollyExcused";
    /** The kind of anomaly for a counter that is outside the sums of the additions that were sent. */
    public static final String NEVER_ADDED = "never-added";

    /** What the check can judge if it cannot have the whole history. */
    public enum Scope {
        /** The history before the first excusing fault. Later anomalies are compared with the faults one by one. */
        WHOLE_HISTORY,
        /** Any set of keys up to their final reads. */
        ANY_KEYS,
        /** Any prefix of any set of keys. */
        ANY_PREFIX
    }

    /** Returns the check itself if no fault can excuse it. */
    public static Check around(Check check, Scope scope, boolean violatedByLoss, Guarantees guarantees) {
        boolean byLoss = violatedByLoss && !check.modelsLosses();
        boolean coversAll = guarantees.faults().except() && guarantees.faults().kinds().isEmpty();
        boolean excuses = !coversAll || (byLoss && !guarantees.durable());
        return excuses ? new ExcusingCheck(check, scope, byLoss) : check;
    }

    @Override
    public String name() {
        return check.name();
    }

    @Override
    public boolean concerns(History history) {
        return check.concerns(history);
    }

    @Override
    public Optional<String> skipReason(History history) {
        return check.skipReason(history);
    }

    @Override
    public boolean modelsLosses() {
        return check.modelsLosses();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        CheckResult whole = check.check(history, budget.share(2));
        if (whole.verdict() != Verdict.INVALID) return whole;
        var periods = new ViolationExcuses(history, violatedByLoss);
        if (periods.isEmpty()) return whole;
        var uncovered = new ViolationExcuses(history, false);
        List<Anomaly> standing = whole.anomalies().stream().filter(anomaly -> isBeyondLoss(anomaly)
                ? uncovered.excuse(anomaly).isEmpty()
                : scope == Scope.WHOLE_HISTORY && periods.excuse(anomaly).isEmpty()).toList();
        Ruling ruling = new Ruling(whole.check(), whole.promise(), history);
        standing.forEach(ruling::anomaly);
        if (!standing.isEmpty()) return partOf(whole, ruling.result(""));

        // An early violation can look late, because its watch or its witness ended after the fault, or a later one can hide it.
        History early = periods.beforeFirst();
        if (check.concerns(early) && check.skipReason(early).isEmpty()) {
            CheckResult result = check.check(early, budget.share(2));
            if (result.verdict() == Verdict.INVALID) return partOf(whole, result);
            if (result.facts().get(Ruling.UNFINISHED) instanceof String reason) ruling.unfinished(reason);
        }
        int passed = 0;
        for (History part : scope == Scope.WHOLE_HISTORY ? List.<History>of() : periods.unexcusedParts()) {
            if (!check.concerns(part)) continue;
            CheckResult result = check.check(part, budget);
            if (result.verdict() == Verdict.INVALID) return partOf(whole, result);
            result.whySearchGaveUp().ifPresent(ruling::searchGaveUp);
            if (result.verdict() == Verdict.VALID) passed++;
            else if (result.facts().containsKey(Ruling.UNFINISHED)) ruling.unfinished(result.reason());
        }
        if (scope == Scope.WHOLE_HISTORY && whole.facts().get(Ruling.UNFINISHED) instanceof String reason) {
            ruling.unfinished(reason);
        }
        List<Excuse> excuses = whole.anomalies().stream().map(periods::grant).toList();
        String excused = Quantity.of(whole.anomalyCount(), "violation") + " excused; the first came "
                + excuses.get(0).clause();
        ruling.fact(EXCUSED, excused);
        ruling.fact(EXCUSED_COUNT, whole.anomalyCount());
        Excuse.record(excuses, ruling);
        if (passed > 0) {
            return ruling.result("held in " + Quantity.of(passed, "period") + " that no fault excuses; " + excused);
        }
        if (scope == Scope.ANY_PREFIX) ruling.doubt("every operation ran under a fault for which the store guarantees nothing; " + excused);
        else ruling.fact(WHOLLY_EXCUSED, true);
        return ruling.result(excused);
    }

    /**
     * Returns whether no lost write can explain the anomaly. A lost write does not come back, so it does not explain a
     * read that missed what a later one observed. Nor does it grant a lease.
     */
    public static boolean isBeyondLoss(Anomaly anomaly) {
        return anomaly.kind().equals("stale") || anomaly.kind().equals("never-granted")
                || anomaly.kind().equals("beyond-loss") || ViolationExcuses.isInexcusable(anomaly);
    }

    /** A waiver of the violations that stand must clear neither the check's doubts nor the violations that were left out. */
    private static CheckResult partOf(CheckResult whole, CheckResult standing) {
        Object doubt = whole.facts().get(Ruling.ALSO_UNKNOWN);
        if (doubt != null) return Ruling.alsoUnknown(standing, doubt.toString());
        return standing.anomalyCount() >= whole.anomalyCount() ? standing
                : Ruling.alsoUnknown(standing, "it found further violations, which faults outside the guarantees may excuse");
    }
}
