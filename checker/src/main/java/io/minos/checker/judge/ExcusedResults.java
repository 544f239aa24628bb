package io.minos.checker.judge;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.check.excuse.ViolationExcuses;
import io.minos.checker.finding.CertifiedSteps;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.judge.custom.CustomCheck;
import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckDefinition;
import io.minos.checker.registry.CheckDefinition.Trait;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Applies the {@link ViolationExcuses} to the results of the checks, each as the registry says. */
final class ExcusedResults {
    private final History history;
    private final Supplier<Budget> budget;
    private ViolationExcuses.@Nullable Steps steps;

    ExcusedResults(History history, Supplier<Budget> budget) {
        this.history = history;
        this.budget = budget;
    }

    /** @param results one for each check */
    List<CheckResult> of(List<Check> checks, List<CheckResult> results) {
        if (!Guarantees.of(history).allowsExcuses()) return results;
        return IntStream.range(0, checks.size())
                .mapToObj(i -> of(checks.get(i), results.get(i)))
                .toList();
    }

    private CheckResult of(Check check, CheckResult result) {
        if (result.verdict() != Verdict.INVALID) return withLossesAsExcused(result);
        Optional<CheckDefinition> definition = CheckRegistry.checks().stream()
                .filter(one -> one.name().equals(check.name()))
                .findFirst();
        if (!definition.map(CheckDefinition::isExcusable).orElse(check instanceof CustomCheck)) return result;
        boolean byLoss = definition.map(one -> one.has(Trait.VIOLATED_BY_LOSS)).orElse(true) && !check.modelsLosses();
        boolean needsStep = definition.filter(one -> !one.has(Trait.OF_MEMBERS)).isPresent();
        ViolationExcuses excuses = ViolationExcuses.of(history);
        CheckResult left =
                excuses.applyTo(result, byLoss, needsStep ? this::steps : () -> ViolationExcuses.Steps.NOT_NEEDED);
        return left.verdict() == Verdict.INVALID
                ? left
                : violationBefore(check, excuses.beforeFaults(byLoss)).orElse(left);
    }

    /** An event that was overdue before the first fault shows only when its watch ends, which may be much later. */
    private Optional<CheckResult> violationBefore(Check check, History early) {
        if (!check.concerns(early) || check.skipReason(early).isPresent()) return Optional.empty();
        return Optional.of(check.check(early, budget.get()))
                .filter(result -> result.verdict() == Verdict.INVALID)
                .map(result -> Calls.of(result, history));
    }

    private ViolationExcuses.Steps steps() {
        if (steps == null) steps = new CertifiedSteps(history, budget.get());
        return steps;
    }

    /** In a store whose writes are durable, a write that a check has found to be lost is an excused violation. */
    private CheckResult withLossesAsExcused(CheckResult result) {
        if (!Guarantees.of(history).durable()
                || !(result.facts().get(Ruling.LOST_WRITE_COUNT) instanceof Number lost)) {
            return result;
        }
        Map<String, Object> facts = new LinkedHashMap<>(result.facts());
        facts.put(
                Excuse.EXCUSED,
                Quantity.of(lost.longValue(), "lost write")
                        + " excused, under faults that the guarantees do not cover");
        facts.put(Excuse.EXCUSED_COUNT, lost.longValue());
        return new CheckResult(
                result.check(),
                result.promise(),
                result.verdict(),
                result.reason(),
                List.of(),
                0,
                facts,
                result.millis());
    }
}
