package io.minos.checker.rule.linear;

import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Reductions;
import io.minos.checker.linear.justintime.JustInTime;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import io.minos.checker.model.named.NamedModel;
import io.minos.checker.verdict.Linearization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds an order to draw for each object of a history: a linearization, or else the end of a longest valid order.
 * The work is bounded and the same on every machine, so large or hard objects get none. It decides no verdict.
 */
public final class ObjectOrders {
    private static final int OPERATIONS_MAX = 20_000;
    private static final long SEARCH_STEPS_MAX = 2_000_000;
    private static final long SEARCH_WORDS_MAX = 1 << 21;
    private static final long STATE_CHARACTERS_MAX = 4 << 20;

    private final Engine engine = JustInTime.both();
    private long characters;

    private ObjectOrders() {}

    /** @param objects the spans of each object, by its name */
    public static <S, A> List<Linearization> of(NamedModel<S, A> named, Map<String, List<Span<A>>> objects) {
        ObjectOrders search = new ObjectOrders();
        List<Linearization> orders = new ArrayList<>();
        int room = OPERATIONS_MAX;
        for (Map.Entry<String, List<Span<A>>> object : objects.entrySet()) {
            List<Span<A>> spans = object.getValue();
            if (spans.size() > room) continue;
            room -= spans.size();
            Budget budget = Budget.ofSteps(SEARCH_STEPS_MAX / objects.size() + 100L * spans.size(), SEARCH_WORDS_MAX);
            Model<S, A> model =
                    named.of(object.getKey(), spans.stream().map(Span::action).toList());
            search.order(spans, model, budget).ifPresent(orders::add);
        }
        return orders;
    }

    private <S, A> Optional<Linearization> order(List<Span<A>> spans, Model<S, A> model, Budget budget) {
        Finding finding = engine.check(Reductions.apply(spans, model), model, budget);
        if (finding instanceof Finding.NotLinearizable) return LongestOrder.of(spans, model);
        if (!(finding instanceof Finding.Linearizable found)) return Optional.empty();
        Map<Long, Span<A>> byId = spans.stream().collect(Collectors.toMap(Span::id, Function.identity(), (a, b) -> a));
        List<Linearization.Step> steps = new ArrayList<>();
        S state = model.initial();
        for (long id : found.order()) {
            state = model.step(state, byId.get(id).action());
            if (state == null || characters > STATE_CHARACTERS_MAX) return Optional.empty();
            String words = model.describe(state);
            characters += words.length();
            steps.add(new Linearization.Step(id, List.of(words)));
        }
        return Optional.of(new Linearization(0, model.describe(model.initial()), steps, List.of()));
    }
}
