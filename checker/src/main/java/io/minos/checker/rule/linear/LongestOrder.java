package io.minos.checker.rule.linear;

import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Reductions;
import io.minos.checker.linear.Wgl;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import io.minos.checker.verdict.Impasse;
import io.minos.checker.verdict.Linearization;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the longest valid order of spans that contradict each other. It explains a verdict and never changes one. */
public final class LongestOrder<S, A> {
    private static final int STEPS_MAX = 50;
    private static final int STATES_MAX = 5;
    /** The search is bounded by steps, so that the same history gives the same result on every machine. */
    private static final long SEARCH_STEPS_MAX = 200_000;

    private static final long SEARCH_WORDS_MAX = 1 << 20;

    private final Model<S, A> model;
    private final List<Span<A>> indeterminate;
    private final Set<Long> placed = new HashSet<>();
    private final Map<Long, Span<A>> unplaced = new HashMap<>();

    private LongestOrder(List<Span<A>> spans, List<Span<A>> reduced, Model<S, A> model) {
        this.model = model;
        // The reductions drop an indeterminate write that nobody saw, but the state that it leaves is possible.
        this.indeterminate = spans.stream().filter(Span::optional).toList();
        reduced.forEach(span -> unplaced.put(span.id(), span));
    }

    /** Returns empty if the spans are linearizable, or if a short search does not decide that. */
    public static <S, A> Optional<Linearization> of(List<Span<A>> spans, Model<S, A> model) {
        List<Span<A>> reduced = Reductions.apply(spans, model);
        Finding finding = new Wgl().check(reduced, model, Budget.ofSteps(SEARCH_STEPS_MAX, SEARCH_WORDS_MAX));
        return finding instanceof Finding.NotLinearizable stuck
                ? new LongestOrder<>(spans, reduced, model).replay(stuck)
                : Optional.empty();
    }

    private Optional<Linearization> replay(Finding.NotLinearizable stuck) {
        List<Long> order = stuck.prefix();
        int omitted = Math.max(0, order.size() - STEPS_MAX);
        List<Linearization.Step> steps = new ArrayList<>();
        S state = model.initial();
        S before = state;
        for (int i = 0; i < order.size(); i++) {
            Span<A> span = unplaced.remove(order.get(i));
            state = span == null ? null : model.step(state, span.action());
            if (state == null) return Optional.empty();
            placed.add(span.id());
            if (i < omitted) {
                before = state;
                continue;
            }
            Set<String> states = possible(state, span.returned());
            if (i == order.size() - 1) states.addAll(stuck.states());
            steps.add(new Linearization.Step(span.id(), List.copyOf(states)));
        }
        List<Impasse.Next> blocked = stuck.blocked().stream()
                .map(one -> new Impasse.Next(one.id(), one.why()))
                .toList();
        return Optional.of(new Linearization(omitted, model.describe(before), steps, blocked));
    }

    /** Returns the state itself, and what each indeterminate operation that can take effect now would make of it. */
    private Set<String> possible(S state, long stepReturned) {
        long firstReturn = stepReturned;
        for (Span<A> span : unplaced.values()) {
            if (span.optional()) continue;
            firstReturn = Math.min(firstReturn, span.returned());
        }
        Set<String> states = new LinkedHashSet<>(List.of(model.describe(state)));
        for (Span<A> span : indeterminate) {
            boolean inTime = span.invoked() < firstReturn;
            if (inTime && !placed.contains(span.id()) && states.size() < STATES_MAX) {
                S other = model.step(state, span.action());
                if (other != null) states.add(model.describe(other));
            }
        }
        return states;
    }
}
