package io.minos.checker.linear.zones;

import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Certificate;
import io.minos.checker.linear.Counterexample;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.direct.DirectDecision;
import io.minos.checker.model.Model;
import io.minos.checker.model.Register;
import io.minos.checker.model.Span;
import java.util.List;
import java.util.Optional;

/**
 * Decides a register by zones and other objects by {@link DirectDecision} where that is possible, and leaves the rest to
 * another engine: values that are written twice, and deletes.
 */
public final class UniqueValues implements Engine {
    /** A search decides a shorter register with refusals quickly, and names its first violation, which zones need not. */
    private static final int LONG = 2_000;

    private final Engine otherwise;

    public UniqueValues(Engine otherwise) {
        this.otherwise = otherwise;
    }

    @Override
    public <S, A> Finding check(List<Span<A>> spans, Model<S, A> model, Budget budget) {
        if (isShortRegister(spans, model)) return decide(spans, model).orElseGet(() -> otherwise.check(spans, model, budget));
        return decide(spans, model).or(() -> refuteWithoutRefusals(spans, model)).or(() -> DirectDecision.of(spans, model))
                .orElseGet(() -> otherwise.check(spans, model, budget));
    }

    /** A refused compare-and-set changes nothing, so what is impossible without the refusals is impossible with them. */
    private static <S, A> Optional<Finding> refuteWithoutRefusals(List<Span<A>> spans, Model<S, A> model) {
        List<Span<A>> others = spans.stream().filter(span -> !DirectDecision.isRefusal(span)).toList();
        return others.size() == spans.size() ? Optional.empty() : decide(others, model).filter(Finding.NotLinearizable.class::isInstance);
    }

    @Override
    public <S, A> Optional<Counterexample<A>> excerpt(List<Span<A>> spans, Model<S, A> model) {
        return isShortRegister(spans, model) ? Optional.empty() : DirectDecision.excerpt(spans, model);
    }

    private static boolean isShortRegister(List<?> spans, Model<?, ?> model) {
        return model instanceof Register && spans.size() < LONG;
    }

    /** Empty: not by zones. An order is given only when it was followed step by step; what else answers say is looked at there. */
    static <S, A> Optional<Finding> decide(List<Span<A>> spans, Model<S, A> model) {
        Optional<Clusters<A>> clusters = Clusters.of(spans, model);
        if (clusters.isEmpty()) return Optional.empty();
        List<Finding.Blocked> blocked = clusters.get().contradiction();
        if (blocked.isEmpty()) blocked = Zones.clash(clusters.get().blocks(), span -> model.describeAction(span.action()));
        if (!blocked.isEmpty()) return Optional.of(new Finding.NotLinearizable(List.of(), List.of(), blocked, spans.size()));
        List<Long> order = Zones.order(clusters.get().blocks());
        return Certificate.holds(order, spans, model) ? Optional.of(new Finding.Linearizable(order, spans.size())) : Optional.empty();
    }
}
