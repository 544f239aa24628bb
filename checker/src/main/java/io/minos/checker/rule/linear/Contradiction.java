package io.minos.checker.rule.linear;

import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.RegisterAccess;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Counterexample;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Wgl;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impasse;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Shapes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A counterexample told to a person. */
public final class Contradiction<S, A> {
    private static final int PREFIX_SHOWN_MAX = 12;
    /** So many operations are taken in at a glance. */
    private static final int GIVEN_FIRST_MAX = 8;

    private static final int OTHERS_SHOWN_MAX = 16;

    private final History history;
    private final Model<S, A> model;
    private final List<Span<A>> spans;
    private final Finding.NotLinearizable finding;

    private Contradiction(History history, Model<S, A> model, Counterexample<A> small) {
        this.history = history;
        this.model = model;
        this.spans = small.spans();
        this.finding = small.finding();
    }

    /**
     * @param kind "nonlinearizable"; or "revision-order", when it takes the revisions to contradict it
     * @param name of what was operated on
     */
    public static <S, A> Anomaly told(
            String kind, String name, Counterexample<A> small, Model<S, A> model, History history) {
        return small.excerpt()
                ? ofExcerpt(kind, name, small, history)
                : new Contradiction<>(history, model, small).told(kind, name);
    }

    private static Anomaly ofExcerpt(String kind, String name, Counterexample<?> excerpt, History history) {
        List<Long> ids = excerpt.spans().stream().map(Span::id).sorted().toList();
        Finding.Blocked blamed = excerpt.finding().blocked().get(0);
        List<String> steps =
                ids.stream().map(id -> "Given: " + describe(history, id) + ".").toList();
        return new Anomaly(
                        kind,
                        "No order of the operations on " + name + " explains their responses; " + blamed.why() + ".",
                        name,
                        ids,
                        steps)
                .shaped(shape(ids, history))
                .with(new Impossible(blamed.id(), null, null));
    }

    /**
     * A value is from nowhere if only requests that failed have sent it, or none. A read is stale if somebody had been
     * told a later revision before it was asked for.
     */
    static @Nullable String shape(List<Long> ids, History history) {
        List<Operation> answered = ids.stream()
                .map(history::operation)
                .flatMap(Optional::stream)
                .filter(Operation::ok)
                .toList();
        if (answered.stream().anyMatch(one -> showsUnwritten(one, history))) return Shapes.FROM_NOWHERE;
        boolean stale = answered.stream()
                .filter(read -> !Changes.madeRevision(read) && read.revision() > 0)
                .anyMatch(read -> answered.stream()
                        .anyMatch(other -> other.completed() < read.index() && other.revision() > read.revision()));
        return stale ? Shapes.STALE_READ : null;
    }

    private static boolean showsUnwritten(Operation operation, History history) {
        return operation.revision() > 0
                && RegisterAccess.of(operation)
                        .filter(read -> read.observes() && read.expected() != null)
                        .filter(read -> RegisterAccess.byKey(history).containsKey(read.key()))
                        .filter(read -> RegisterAccess.byKey(history).get(read.key()).stream()
                                .noneMatch(write -> Objects.equals(write.written(), read.expected())))
                        .isPresent();
    }

    /**
     * Of the same spans, how far the reference engine gets and in which states it gets stuck: not every engine says, and an
     * engine that stops at the first return that cannot be does not say what may come before it.
     */
    public static <S, A> Counterexample<A> retold(Counterexample<A> small, Model<S, A> model, Budget budget) {
        if (small.excerpt()) return small;
        Finding retold = new Wgl().check(small.spans(), model, budget);
        return retold instanceof Finding.NotLinearizable not ? new Counterexample<>(small.spans(), not) : small;
    }

    private Anomaly told(String kind, String name) {
        List<Long> ids = spans.stream()
                .filter(span -> !span.optional())
                .map(Span::id)
                .distinct()
                .sorted()
                .toList();
        String blocked = finding.blocked().isEmpty()
                ? ""
                : "; " + finding.blocked().get(0).why();
        String head = kind.equals("revision-order")
                ? "The values of " + name + " could be linearizable, but not in the order the revisions give"
                : "No order of the operations on " + name + " explains their responses";
        return new Anomaly(kind, head + blocked + ".", name, ids, steps(), impasse(), List.of())
                .shaped(shape(ids, history));
    }

    private Impasse impasse() {
        List<Impasse.Part> parts = spans.stream()
                .sorted(Comparator.comparingLong(Span::invoked))
                .map(span -> new Impasse.Part(span.id(), model.describeAction(span.action()), !answered(span)))
                .toList();
        List<Long> order = finding.prefix().subList(skipped(), finding.prefix().size());
        return new Impasse(
                parts,
                order,
                finding.states(),
                finding.blocked().stream()
                        .map(blocked -> new Impasse.Next(blocked.id(), blocked.why()))
                        .toList());
    }

    /** Of many operations, those that decide by themselves come first, and what else it takes last. */
    private List<String> steps() {
        List<Long> given =
                spans.stream().filter(span -> !span.optional()).map(Span::id).toList();
        List<Long> others = new ArrayList<>();
        if (given.size() > GIVEN_FIRST_MAX) {
            List<Long> decide = impasse().decide();
            given.stream().filter(id -> !decide.contains(id)).forEach(others::add);
            given = given.stream().filter(decide::contains).toList();
        }
        List<String> steps = new ArrayList<>();
        given.forEach(id -> steps.add("Given: " + describe(history, id) + "."));
        conclude(steps);
        Collections.reverse(others);
        others.stream().limit(OTHERS_SHOWN_MAX).forEach(id -> steps.add("It takes: " + describe(history, id) + "."));
        if (others.size() > OTHERS_SHOWN_MAX) {
            steps.add("It takes " + Quantity.of(others.size() - OTHERS_SHOWN_MAX, "earlier operation") + " as well.");
        }
        return steps;
    }

    private void conclude(List<String> steps) {
        long optional = spans.stream().filter(Span::optional).count();
        if (optional > 0) {
            steps.add(Quantity.of(optional, "other change")
                    + " may have taken effect at any time, or not at all; no choice explains the responses.");
        }
        int skipped = skipped();
        if (finding.prefix().isEmpty()) {
            steps.add("No operation can be linearized first.");
        } else {
            steps.add("A longest linearizable prefix: " + (skipped > 0 ? "… " : "")
                    + finding.prefix().stream()
                            .skip(skipped)
                            .map(id -> "#" + id)
                            .collect(Collectors.joining(", ")) + ".");
        }
        for (String state : finding.states()) steps.add("Then " + state + ".");
        for (Finding.Blocked blocked : finding.blocked()) {
            steps.add("Next would be #" + blocked.id() + ", but " + blocked.why() + ".");
        }
    }

    /** A span may also end before a return that is not its own, of somebody who saw what it did. */
    private boolean answered(Span<A> span) {
        return history.operation(span.id())
                .map(operation -> operation.ok() && operation.completed() == span.returned())
                .orElse(false);
    }

    private int skipped() {
        return Math.max(0, finding.prefix().size() - PREFIX_SHOWN_MAX);
    }

    private static String describe(History history, long id) {
        return history.operation(id).map(Operation::describe).orElse("#" + id);
    }
}
