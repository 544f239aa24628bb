package io.minos.checker.rule.linear;

import io.minos.checker.check.facts.Changes;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.verdict.Impasse;
import io.minos.checker.verdict.Linearization;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The longest valid order of operations on different keys, whose only common state is the store's revision. */
final class RevisionOrder {
    private RevisionOrder() {}

    /** Returns empty if the revisions of these operations agree with real time. */
    static Optional<Linearization> of(Collection<Long> indices, History history) {
        List<Operation> answered = indices.stream()
                .distinct()
                .map(history::operation)
                .flatMap(Optional::stream)
                .filter(operation -> operation.ok() && operation.revision() > 0)
                .sorted(Comparator.comparingLong(Operation::completed))
                .toList();
        for (Operation next : answered) {
            List<Operation> before = answered.stream()
                    .filter(other -> other.completed() < next.index())
                    .sorted(Comparator.comparingLong(Operation::revision)
                            .thenComparing(other -> !Changes.madeRevision(other)))
                    .toList();
            long reached = before.isEmpty() ? 0 : before.get(before.size() - 1).revision();
            if (next.revision() < reached || (next.revision() == reached && Changes.madeRevision(next))) {
                List<Linearization.Step> steps = before.stream()
                        .map(step -> new Linearization.Step(step.index(), List.of(state(step.revision()))))
                        .toList();
                String why = next.says() + " at revision " + next.revision() + " is impossible: " + state(reached);
                return Optional.of(new Linearization(
                        0,
                        "the revision is at most " + before.get(0).revision(),
                        steps,
                        List.of(new Impasse.Next(next.index(), why))));
            }
        }
        return Optional.empty();
    }

    private static String state(long revision) {
        return "the revision is " + revision + " or later";
    }
}
