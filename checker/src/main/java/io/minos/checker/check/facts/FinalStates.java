package io.minos.checker.check.facts;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the final reads that show one state of the store. A range need not be atomic, and an indeterminate transaction
 * may commit in the middle of it. But a run reads its nodes in turn, so what two ranges show was not torn that way.
 */
public record FinalStates(Set<Long> reads) {
    public static FinalStates of(History history) {
        return history.derived(FinalStates.class, FinalStates::find);
    }

    private static FinalStates find(History history) {
        Map<List<Object>, List<Operation>> alike = new LinkedHashMap<>();
        for (Operation read : history.operations(Action.Range.class)) {
            if (read.ok() && read.f().equals(F.FINAL_READ) && read.action() instanceof Action.Range range) {
                alike.computeIfAbsent(
                                List.of(
                                        range.prefix(),
                                        new HashSet<>(range.effects().shown())),
                                absent -> new ArrayList<>())
                        .add(read);
            }
        }
        return new FinalStates(alike.values().stream()
                .filter(same -> same.size() > 1)
                .flatMap(List::stream)
                .map(Operation::index)
                .collect(Collectors.toSet()));
    }
}
