package io.minos.checker.rule.linear;

import io.minos.checker.linear.Certificate;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Verifies the order that a search has found, on the spans as they were recorded. It shares no code with a search. */
final class LinearizationReplay {
    private LinearizationReplay() {}

    /**
     * Returns whether the order has every definite span, respects real time and explains every response.
     *
     * @param order ids; the reads of a range's keys share one
     */
    static <S, A> boolean holds(List<Long> order, List<Span<A>> spans, Model<S, A> model) {
        Map<Long, List<Span<A>>> unplaced = new HashMap<>();
        spans.forEach(span ->
                unplaced.computeIfAbsent(span.id(), absent -> new ArrayList<>()).add(span));
        // The certificate does not copy a large state in every step, but it needs an id for each span.
        if (unplaced.size() == spans.size()) {
            return Certificate.holds(order, spans, model);
        }
        S state = model.initial();
        long invokedMax = Long.MIN_VALUE;
        for (long id : order) {
            S next = null;
            Iterator<Span<A>> candidates = unplaced.getOrDefault(id, List.of()).iterator();
            while (next == null && candidates.hasNext()) {
                Span<A> span = candidates.next();
                invokedMax = Math.max(invokedMax, span.invoked());
                next = span.returned() < invokedMax ? null : model.step(state, span.action());
            }
            if (next == null) {
                return false;
            }
            candidates.remove();
            state = next;
        }
        return unplaced.values().stream().flatMap(List::stream).allMatch(Span::optional);
    }
}
