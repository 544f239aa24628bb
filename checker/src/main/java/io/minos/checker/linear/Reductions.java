package io.minos.checker.linear;

import io.minos.checker.model.Footprint;
import io.minos.checker.model.Footprint.Fact;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Makes the spans fewer and tighter before a search, without changing the verdict.
 *
 * <ol>
 *   <li><b>Optional actions that leave behind what nobody looks at are made equal</b>, where the model knows that they are as
 *       good as each other: engines try one of several equal ones.
 *   <li><b>An optional pure action is dropped.</b> It changes no state and its answer is unknown: it constrains nothing.
 *   <li><b>An optional action all of whose values nobody looks at is dropped</b>, if no answer senses one of its keys. Without
 *       it everything is as if it never happened. Conversely take an order in which it took effect: until the next change of
 *       each of its keys, no answer given is one that needs the value it left (nobody observes it) or one that merely needs
 *       it not to be another (nobody senses the key); and a compare-and-set of unknown outcome that finds it does nothing,
 *       as what it expects is observed by definition, and so may be taken to never happen. So the order without it
 *       explains the same answers. "Missing" is a value like any other here: a delete is dropped if nobody finds the key
 *       missing or expects it to be. Dropping one may leave another unobserved, so this is repeated.
 *   <li><b>An optional action whose value somebody certainly saw, and which alone can have put it there, must have taken
 *       effect before that somebody returned.</b>
 * </ol>
 */
public final class Reductions {
    private Reductions() {}

    public static <A> List<Span<A>> apply(List<Span<A>> spans, Model<?, A> model) {
        if (spans.stream().noneMatch(Span::optional)) return spans;
        List<Span<A>> alike = alike(spans, model);
        // Only what an optional action leaves behind can make a difference.
        Set<String> keys = new LinkedHashSet<>();
        alike.stream().filter(Span::optional).forEach(span -> keys.addAll(model.footprint(span.action()).keys()));
        return bound(drop(alike, model, keys), model, keys);
    }

    /** The model as it is for these spans alone: see {@link Model#within}. */
    public static <S, A> Model<S, A> within(List<Span<A>> spans, Model<S, A> model) {
        Map<Boolean, List<A>> actions = spans.stream().collect(Collectors.partitioningBy(Span::optional, Collectors.mapping(Span::action, Collectors.toList())));
        return model.within(actions.get(false), actions.get(true));
    }

    private static <A> List<Span<A>> alike(List<Span<A>> spans, Model<?, A> model) {
        UnaryOperator<A> alike = model.alike(spans.stream().map(Span::action).toList());
        return spans.stream().map(span -> span.optional() ? span.with(alike.apply(span.action())) : span).toList();
    }

    private static <A> List<Span<A>> drop(List<Span<A>> spans, Model<?, A> model, Set<String> keys) {
        Set<Fact> certainlyObserved = new HashSet<>();
        Set<String> certainlySensed = new HashSet<>();
        Map<Span<A>, Footprint> kept = new IdentityHashMap<>();
        for (Span<A> span : spans) {
            Footprint footprint = model.footprint(span.action(), keys);
            if (span.optional()) {
                kept.put(span, footprint);
            } else {
                certainlyObserved.addAll(footprint.observes());
                certainlySensed.addAll(footprint.senses());
            }
        }
        while (true) {
            Set<Fact> observed = new HashSet<>(certainlyObserved);
            Set<String> sensed = new HashSet<>(certainlySensed);
            for (Footprint footprint : kept.values()) {
                observed.addAll(footprint.observes());
                sensed.addAll(footprint.senses());
            }
            if (!kept.values().removeIf(footprint -> !matters(footprint, observed, sensed))) {
                return spans.stream().filter(span -> !span.optional() || kept.containsKey(span)).toList();
            }
        }
    }

    private static boolean matters(Footprint footprint, Set<Fact> observed, Set<String> sensed) {
        return footprint.produces().stream().anyMatch(fact -> observed.contains(fact) || sensed.contains(fact.key()));
    }

    private static <A> List<Span<A>> bound(List<Span<A>> spans, Model<?, A> model, Set<String> keys) {
        Map<Fact, Integer> producers = new HashMap<>();
        Map<Fact, Long> seenBy = new HashMap<>();
        for (Span<A> span : spans) {
            Footprint footprint = model.footprint(span.action(), keys);
            for (Fact fact : new HashSet<>(footprint.produces())) producers.merge(fact, 1, Integer::sum);
            if (!span.optional()) for (Fact fact : footprint.observes()) seenBy.merge(fact, span.returned(), Math::min);
        }
        List<Span<A>> bounded = new ArrayList<>();
        for (Span<A> span : spans) {
            long bound = span.optional() ? earliestProof(model.footprint(span.action()), producers, seenBy) : Span.NEVER;
            // Seen before it was even asked for: no bound helps, the search will say so.
            bounded.add(bound > span.invoked() && bound != Span.NEVER ? span.returnedBefore(bound) : span);
        }
        return bounded;
    }

    private static long earliestProof(Footprint footprint, Map<Fact, Integer> producers, Map<Fact, Long> seenBy) {
        long earliest = Span.NEVER;
        for (Fact fact : footprint.produces()) {
            // A missing key needs nobody who made it so.
            if (fact.value() != null && producers.getOrDefault(fact, 0) == 1) earliest = Math.min(earliest, seenBy.getOrDefault(fact, Span.NEVER));
        }
        return earliest;
    }
}
