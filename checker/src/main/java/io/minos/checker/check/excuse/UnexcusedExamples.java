package io.minos.checker.check.excuse;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.History;
import io.minos.checker.verdict.Anomaly;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Picks anomalies that no fault excuses, so that a result lists one however many others came first.
 * {@link ViolationExcuses} sees only the listed ones, and would otherwise excuse the rest unseen. Which faults excuse
 * depends on the check, so there is one example for each case.
 */
public final class UnexcusedExamples {
    private final List<Predicate<Anomaly>> wanted = new ArrayList<>();
    private final List<Anomaly> examples = new ArrayList<>();

    public UnexcusedExamples(History history) {
        Guarantees guarantees = Guarantees.of(history);
        if (!guarantees.allowsExcuses()) {
            return;
        }
        ViolationExcuses excuses = ViolationExcuses.of(history);
        wanted.add(anomaly -> excuses.inReach(anomaly, false).isEmpty());
        wanted.add(excuses::isOutOfReach);
    }

    public void offer(Anomaly anomaly) {
        if (wanted.removeIf(test -> test.test(anomaly))) {
            examples.add(anomaly);
        }
    }

    public List<Anomaly> examples() {
        return List.copyOf(examples);
    }
}
