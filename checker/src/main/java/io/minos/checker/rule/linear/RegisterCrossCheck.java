package io.minos.checker.rule.linear;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Reductions;
import io.minos.checker.linear.justintime.JustInTime;
import io.minos.checker.linear.zones.UniqueValues;
import io.minos.checker.model.Register;
import io.minos.checker.model.Span;
import io.minos.checker.rule.weak.PrimaryCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Has Knossos judge the small register histories of a run, one for each key. It gets them without revisions, of which
 * it knows nothing, and without Minos's reductions.
 *
 * <p>A pass of {@link LinearizableRegister} claims that every key is linearizable, so Knossos is compared with that
 * verdict, however it was reached. Any other result, and a pass that rests on excuses or lost writes, does not say
 * that of each key. Minos's own search then answers the same question as Knossos.
 */
public final class RegisterCrossCheck {
    /** Knossos cannot be stopped while it prepares a history. */
    static final int OPERATIONS_MAX = 1_000;
    /** One history gets this part of the time that is left, so that a hard one does not starve the others. */
    private static final int SHARES = 4;

    private final Map<String, List<Span<Register.Action>>> registers;
    private final CheckResult result;
    private final boolean claimsEveryKey;
    private final List<String> disputed = new ArrayList<>();
    private long judged;

    private RegisterCrossCheck(History history, CheckResult result) {
        this.registers = Spans.registers(Workloads.of(history).registers());
        this.result = result;
        this.claimsEveryKey = result.verdict() == Verdict.VALID
                && !result.facts().containsKey(Excuse.EXCUSED)
                && LossWindows.of(history).isEmpty();
    }

    /**
     * Returns the results, with a {@link CrossCheck} in that of the registers. After a disagreement it is not VALID.
     *
     * @param knossos is asked only if there is a small history, and may throw a {@link HarnessFailure}
     * @param budget is asked once Knossos is loaded
     */
    public static List<CheckResult> addTo(
            List<CheckResult> results, History history, Supplier<Engine> knossos, Supplier<Budget> budget) {
        History checked = Guarantees.of(history).replicas().isPresent() ? PrimaryCheck.viewOf(history) : history;
        String name = new LinearizableRegister().name();
        return results.stream()
                .map(result -> !result.check().equals(name) || result.crashed()
                        ? result
                        : new RegisterCrossCheck(checked, result).perform(knossos, budget))
                .toList();
    }

    private CheckResult perform(Supplier<Engine> knossos, Supplier<Budget> budget) {
        if (registers.isEmpty()) return result;
        List<String> small = registers.keySet().stream()
                .filter(key -> registers.get(key).size() <= OPERATIONS_MAX)
                .sorted(Comparator.comparingInt(key -> registers.get(key).size()))
                .toList();
        String failure = "";
        try {
            if (!small.isEmpty()) compareAll(small, knossos.get(), budget.get());
        } catch (HarnessFailure e) {
            failure = e.getMessage();
        }
        return with(new CrossCheck(
                CrossCheck.KNOSSOS,
                registers.size(),
                judged,
                disputed.size(),
                registers.size() - small.size(),
                failure));
    }

    private void compareAll(List<String> keys, Engine knossos, Budget budget) {
        for (String key : keys) {
            if (!budget.lasts()) return;
            var model = new Register(key);
            List<Span<Register.Action>> spans = registers.get(key);
            Finding ours = claimsEveryKey
                    ? new Finding.Linearizable(List.of(), 0)
                    : new UniqueValues(JustInTime.both())
                            .check(Reductions.apply(spans, model), model, budget.share(SHARES));
            if (ours instanceof Finding.Undecided) continue;
            Finding theirs = knossos.check(spans, model, budget.share(SHARES));
            if (theirs instanceof Finding.Undecided) continue;
            judged++;
            if (ours.getClass() != theirs.getClass()) disputed.add(key);
        }
    }

    private CheckResult with(CrossCheck crossCheck) {
        // A disputed pass is no longer a proof.
        CheckResult kept = crossCheck.isDisputed() ? result.resting(CheckResult.Basis.NO_ANOMALY_FOUND) : result;
        Map<String, Object> facts = new LinkedHashMap<>(kept.facts());
        facts.putAll(crossCheck.facts());
        Verdict verdict = result.verdict();
        String reason = result.reason();
        if (crossCheck.isDisputed()) {
            String doubt = "Knossos and Minos contradict each other on " + disputed.get(0)
                    + (disputed.size() == 1 ? "" : " and " + (disputed.size() - 1) + " more");
            if (verdict == Verdict.INVALID) {
                facts.put(Ruling.ALSO_UNKNOWN, doubt);
            } else {
                verdict = Verdict.UNKNOWN;
                reason = doubt;
            }
        }
        return new CheckResult(
                result.check(),
                result.promise(),
                verdict,
                reason,
                result.anomalies(),
                result.anomalyCount(),
                result.violations(),
                facts,
                result.millis());
    }
}
