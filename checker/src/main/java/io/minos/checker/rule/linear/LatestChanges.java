package io.minos.checker.rule.linear;

import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Counterexample;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Reductions;
import io.minos.checker.linear.Shrinker;
import io.minos.checker.model.Footprint;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Makes the state in a counterexample one that the real history had. Any overwrite proves a read stale, so a minimal
 * counterexample may keep an early one, and would then quote a value that was long gone at the time of the read.
 *
 * @param all the spans from which the counterexample was shrunk
 */
record LatestChanges<S, A>(List<Span<A>> all, Model<S, A> model) {
    /** A compare-and-set brings along the changes that lead to it, and more than these would bury the violation. */
    private static final int ADDED_MAX = 6;

    /** Returns the span that cannot come next. */
    static <A> Span<A> blocked(Counterexample<A> small) {
        long id = small.finding().blocked().get(0).id();
        return small.spans().stream()
                .filter(span -> span.id() == id)
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns a counterexample with the last acknowledged change of each key that the blocked span looks at; empty if
     * there is no small one, or if the response is impossible whatever came before it.
     */
    Optional<Counterexample<A>> shownIn(Counterexample<A> small, Engine engine, Budget budget) {
        Span<A> blocked = blocked(small);
        Set<Long> latest = before(blocked);
        if (small.spans().stream().map(Span::id).toList().containsAll(latest)) return Optional.of(small);
        if (small.definite() == 1) return Optional.empty();
        List<Span<A>> restored = restored(small, latest);
        Finding finding = engine.check(Reductions.apply(restored, model), model, budget);
        if (!(finding instanceof Finding.NotLinearizable found)) return Optional.empty();
        latest.add(blocked.id());
        Counterexample<A> again = new Shrinker<>(new Keeping(latest, engine), model, budget).shrink(restored, found);
        if (again.spans().size() > small.spans().size() + ADDED_MAX) return Optional.empty();
        return Optional.of(Contradiction.retold(again, model, budget))
                .filter(told -> !told.finding().states().isEmpty());
    }

    private Set<Long> before(Span<A> blocked) {
        Footprint footprint = model.footprint(blocked.action());
        Set<String> keys = new TreeSet<>(footprint.senses());
        footprint.observes().forEach(fact -> keys.add(fact.key()));
        Comparator<Span<A>> order = Comparator.comparingLong(Span::invoked);
        Map<String, Span<A>> latest = new TreeMap<>();
        for (Span<A> span : all) {
            if (span.returned() >= blocked.invoked()) continue;
            for (Footprint.Fact fact : model.footprint(span.action(), keys).produces()) {
                if (keys.contains(fact.key())) latest.merge(fact.key(), span, BinaryOperator.maxBy(order));
            }
        }
        return latest.values().stream().map(Span::id).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the history up to the counterexample's end, with only its responses and those of these changes. */
    private List<Span<A>> restored(Counterexample<A> small, Set<Long> changes) {
        Map<Long, Long> returns = small.spans().stream()
                .filter(span -> !span.optional())
                .collect(Collectors.toMap(Span::id, Span::returned, Math::max));
        long end = Collections.max(returns.values());
        List<Span<A>> spans = new ArrayList<>();
        for (Span<A> span : all) {
            if (span.invoked() > end) continue;
            A unanswered = model.unanswered(span.action());
            if (span.optional()
                    || changes.contains(span.id())
                    || returns.getOrDefault(span.id(), Span.NEVER) == span.returned()) {
                spans.add(span);
            } else if (unanswered != null) {
                spans.add(new Span<>(span.id(), span.invoked(), Span.NEVER, unanswered));
            }
        }
        return spans;
    }

    /** Decides nothing without these operations, so that a shrinker keeps them. */
    private record Keeping(Set<Long> ids, Engine engine) implements Engine {
        @Override
        public <T, B> Finding check(List<Span<B>> spans, Model<T, B> model, Budget budget) {
            return spans.stream()
                            .filter(span -> !span.optional())
                            .map(Span::id)
                            .toList()
                            .containsAll(ids)
                    ? engine.check(spans, model, budget)
                    : new Finding.Undecided(0, 0, 0);
        }
    }
}
