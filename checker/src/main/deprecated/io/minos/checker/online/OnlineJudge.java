package io.minos.checker.online;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.ExcusingCheck;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.internal.events.FaultFacts;
import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckDefinition;
import io.minos.checker.registry.CheckDefinition.Trait;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Judges a run while it goes on. What it finds is a violation, and the whole history shows it too; what it does not find
 * may be there all the same: a key is looked at while it is young. For one thread.
 *
 * @deprecated no command uses it; give the history so far to {@link io.minos.checker.judge.Judge#firstViolation}
 */
@Deprecated
public final class OnlineJudge {
    private static final Set<String> PER_PERIOD = CheckRegistry.checks().stream().filter(check -> check.has(Trait.PER_PERIOD))
            .map(CheckDefinition::name).collect(Collectors.toSet());

    private final Window window;
    private final Supplier<Budget> budgets;
    private final Set<String> injected = new HashSet<>();

    /**
     * @param weightMax how many operations, and keys shown to readers and watchers, are kept at most; at some hundred bytes each
     * @param budgets of each check, each time
     */
    public OnlineJudge(int weightMax, Supplier<Budget> budgets) {
        this.window = new Window(weightMax);
        this.budgets = budgets;
    }

    /** The next event of the run. */
    public void accept(Event event) {
        JsonNode fault = event.f().equals(F.FAULT_INJECT) ? event.value() : null;
        if (fault != null) {
            injected.add(fault.path("kind").asText());
            injected.addAll(FaultFacts.read(fault).amountsTo());
        }
        window.accept(event);
    }

    /** The first check that finds what it has seen so far to be INVALID. Takes as long as judging what is kept. */
    public Optional<CheckResult> look() {
        History history = window.history();
        for (Check check : CheckSelection.forRun(history, CheckContext.NONE).checks()) {
            // The window has no faults, so it cannot tell what they excuse.
            if (!PER_PERIOD.contains(check.name()) || check instanceof ExcusingCheck excusing
                    && injected.stream().anyMatch(kind -> excusing.isExcusedBy(kind, Guarantees.of(history)))) continue;
            if (check.modelsLosses() && !injected.isEmpty() && !Guarantees.of(history).durable()) continue;
            CheckResult result = check.check(history, budgets.get());
            if (result.verdict() == Verdict.INVALID) return Optional.of(result);
        }
        return Optional.empty();
    }

    /** How much is kept. */
    public int size() {
        return window.size();
    }

    /** How many keys it has stopped looking at. */
    public long keysLetGo() {
        return window.keysLetGo();
    }
}
