package io.minos.checker.linear.direct;

import io.minos.checker.linear.Certificate;
import io.minos.checker.linear.Counterexample;
import io.minos.checker.linear.Finding;
import io.minos.checker.model.AppendRegister;
import io.minos.checker.model.FifoQueue;
import io.minos.checker.model.FiniteSet;
import io.minos.checker.model.Model;
import io.minos.checker.model.MultiRegister;
import io.minos.checker.model.Mutex;
import io.minos.checker.model.Register;
import io.minos.checker.model.Span;
import io.minos.checker.model.UnorderedQueue;
import io.minos.checker.model.VersionedRegister;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs the algorithm that a model has for distinct values. Each algorithm builds one order, throws a {@link Violation},
 * or gives up on a history that is not of its kind. An order counts only after {@link Certificate} has replayed it.
 */
public final class DirectDecision {
    private DirectDecision() {}

    /** Returns empty if it takes a search to decide. */
    public static <S, A> Optional<Finding> of(List<Span<A>> spans, Model<S, A> model) {
        try {
            return order(spans, model)
                    .filter(order -> Certificate.holds(order, spans, model))
                    .map(order -> new Finding.Linearizable(order, spans.size()));
        } catch (Violation violation) {
            return Optional.of(finding(violation, spans));
        }
    }

    /** Returns the operations that show a violation, or empty if the algorithm finds none. */
    public static <S, A> Optional<Counterexample<A>> excerpt(List<Span<A>> spans, Model<S, A> model) {
        try {
            if (model instanceof Register) SpuriousRefusals.refute(typed(spans));
            else order(spans, model);
            return Optional.empty();
        } catch (Violation violation) {
            if (model instanceof MultiRegister) {
                return Optional.of(new Counterexample<>(typed(violation.culprits()), finding(violation, spans)));
            }
            Set<Long> ids = violation.culprits().stream().map(Span::id).collect(Collectors.toSet());
            List<Span<A>> culprits =
                    spans.stream().filter(span -> ids.contains(span.id())).toList();
            return Optional.of(new Counterexample<>(culprits, finding(violation, spans), true));
        }
    }

    private static Finding.NotLinearizable finding(Violation violation, List<?> spans) {
        Finding.Blocked blamed = new Finding.Blocked(violation.culprits().get(0).id(), violation.getMessage());
        return new Finding.NotLinearizable(List.of(), List.of(), List.of(blamed), spans.size());
    }

    private static <A> Optional<List<Long>> order(List<Span<A>> spans, Model<?, A> model) throws Violation {
        if (model instanceof FifoQueue) return QueueOrder.of(typed(spans), true);
        if (model instanceof UnorderedQueue) return QueueOrder.of(typed(spans), false);
        if (model instanceof FiniteSet set) return SetOrder.of(typed(spans), set);
        if (model instanceof AppendRegister) return TextOrder.of(typed(spans));
        if (model instanceof VersionedRegister) return VersionChain.of(typed(spans));
        if (model instanceof MultiRegister) return ReadsFromOrder.of(typed(spans));
        if (model instanceof Register && spans.stream().anyMatch(DirectDecision::isRefusal)) {
            SpuriousRefusals.refute(typed(spans));
            return ReadsFromOrder.withRefusals(typed(spans));
        }
        if (model instanceof Mutex mutex) return HoldOrder.of(typed(spans), mutex.reentrant());
        return Optional.empty();
    }

    /** Returns whether the span is a register's compare-and-set that found another value. */
    public static boolean isRefusal(Span<?> span) {
        return ReadsFromOrder.isRefusal(span.action());
    }

    @SuppressWarnings("unchecked") // The class of the model fixes the type of its actions.
    private static <A> List<Span<A>> typed(List<? extends Span<?>> spans) {
        return (List<Span<A>>) spans;
    }
}
