package io.minos.checker.linear.justintime;

import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.Finding;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import java.util.List;
import java.util.function.Function;

/**
 * Both searches in turns, each longer than the one before: depth first finds an order where there is one, breadth first finds
 * out where there is none, and nobody knows beforehand.
 */
public final class JustInTime implements Engine {
    private static final long FIRST_TURN_WORK = 20_000;

    /** Depth first gets through most long histories with this much. */
    private static final long WORK_PER_EVENT = 20;

    private final List<Function<Timeline<?, ?>, Search>> ways;

    private JustInTime(List<Function<Timeline<?, ?>, Search>> ways) {
        this.ways = ways;
    }

    public static JustInTime both() {
        return new JustInTime(List.of(DepthFirst::new, Frontier::new));
    }

    public static JustInTime depthFirst() {
        return new JustInTime(List.of(DepthFirst::new));
    }

    public static JustInTime breadthFirst() {
        return new JustInTime(List.of(Frontier::new));
    }

    @Override
    public <S, A> Finding check(List<Span<A>> spans, Model<S, A> model, Budget budget) {
        Timeline<S, A> timeline = new Timeline<>(spans, model);
        List<Search> searches = ways.stream().map(way -> way.apply(timeline)).toList();
        for (long turn = Math.max(FIRST_TURN_WORK, WORK_PER_EVENT * timeline.events()); ; turn *= 2) {
            for (Search search : searches) {
                Finding finding = search.advance(turn, budget);
                if (finding != null) return finding;
                if (budget.exhausted()) return undecided(searches, spans);
            }
        }
    }

    private static Finding undecided(List<Search> searches, List<? extends Span<?>> spans) {
        int deepest = searches.stream().mapToInt(Search::deepest).max().orElse(0);
        int definite = (int) spans.stream().filter(span -> !span.optional()).count();
        return new Finding.Undecided(deepest, definite, searches.stream().mapToLong(Search::steps).sum());
    }
}
