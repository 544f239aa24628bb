package io.minos.checker.rule.weak;

import io.minos.checker.check.Check;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a check on the history without its reads at replicas, which have guarantees of their own. */
public record PrimaryCheck(Check check) implements Check {
    private record View(History history) {}

    /** Returns the history without its reads at replicas. */
    public static History viewOf(History whole) {
        return whole.derived(View.class, history -> {
                    Set<Long> omitted = history.operations().stream()
                            .filter(Operation::isReplicaRead)
                            .flatMap(read -> Stream.of(read.index(), read.completed()))
                            .collect(Collectors.toSet());
                    return new View(
                            omitted.isEmpty()
                                    ? history
                                    : history.with(history.events().stream()
                                            .filter(event -> !omitted.contains(event.index()))
                                            .toList()));
                })
                .history();
    }

    @Override
    public String name() {
        return check.name();
    }

    @Override
    public boolean concerns(History history) {
        return check.concerns(viewOf(history));
    }

    @Override
    public Optional<String> skipReason(History history) {
        return check.skipReason(viewOf(history));
    }

    @Override
    public boolean modelsLosses() {
        return check.modelsLosses();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        return check.check(viewOf(history), budget);
    }
}
