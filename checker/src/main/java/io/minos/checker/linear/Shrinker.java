package io.minos.checker.linear;

import io.minos.checker.model.Footprint;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes a contradiction small by relaxations only, so that what remains contradicts itself in its own right: cutting off the
 * future (a prefix of a linearizable history is linearizable), forgetting an answer (a read goes, a change becomes one of
 * unknown outcome) or one part of it. Never by dropping a change, which could make a contradiction of what was none. What is
 * reduced is reduced anew each time, since what may be left out, and what proves that a change happened, depends on the
 * answers that are left.
 *
 * <p>What is left is minimal, if the budget lasts: a relaxation that dissolved a contradiction dissolves whatever is a
 * relaxation of it, so that one look at each answer is enough.
 */
public final class Shrinker<S, A> {
    /** An attempt that needs a greater search than this is given up: the whole was contradicted by a smaller one, most likely. */
    private static final long WORDS_PER_ATTEMPT_MAX = 1 << 19;

    /** Of more spans than this, the engine is asked for an excerpt first: relaxing a queue or a set removes few. */
    private static final int RELAXED_MAX = 16;
    /** So many spans are too many to relax a few at a time. */
    private static final int LONG = 2_000;
    private static final int SHORT = 400;
    private static final long SHORT_STEPS_MAX = 2_000_000;
    private static final int[] NEIGHBOURS = {0, 100, 1_000};

    private final Engine engine;
    private final Model<S, A> model;
    private final Budget budget;
    /** Every change is in it, until the future it lies in is cut off. */
    private List<Span<A>> spans = List.of();

    /** @param budget when it runs out, what was reached so far is the answer */
    public Shrinker(Engine engine, Model<S, A> model, Budget budget) {
        this.engine = engine;
        this.model = model;
        this.budget = budget;
    }

    /**
     * @param all unreduced
     * @param found of the same, reduced
     * @return of what remains, reduced
     */
    public Counterexample<A> shrink(List<Span<A>> all, Finding.NotLinearizable found) {
        Optional<Counterexample<A>> excerpt = all.size() > RELAXED_MAX ? engine.excerpt(all, model) : Optional.empty();
        if (excerpt.filter(Counterexample::excerpt).isPresent()) return excerpt.get();
        if (excerpt.filter(part -> part.spans().size() <= SHORT).isPresent()) {
            // To find this part may have taken all the time, and to shrink it takes little.
            Shrinker<S, A> ofPart = new Shrinker<>(engine, model, Budget.ofSteps(SHORT_STEPS_MAX, WORDS_PER_ATTEMPT_MAX));
            ofPart.spans = excerpt.get().spans();
            return ofPart.relax(excerpt.get());
        }
        spans = excerpt.map(Counterexample::spans).orElse(all);
        Optional<Counterexample<A>> near = spans.size() > LONG ? narrow(found) : excerpt;
        return relax(near.orElseGet(() -> new Counterexample<>(Reductions.apply(all, model), found)));
    }

    private Counterexample<A> relax(Counterexample<A> from) {
        Counterexample<A> smallest = cutFuture(from);
        // A change whose answer is forgotten has to stay, and may then need others to prove that it happened: it comes last.
        smallest = forgetAnswers(smallest, true);
        smallest = forgetParts(smallest);
        return forgetAnswers(smallest, false);
    }

    /**
     * Forgets in one step all answers but those around the place at which the engine got stuck. What the reductions
     * then drop is dropped for good, since to forget more cannot make it matter again.
     */
    private Optional<Counterexample<A>> narrow(Finding.NotLinearizable found) {
        Set<Long> blocked = found.blocked().stream().map(Finding.Blocked::id).collect(Collectors.toSet());
        List<Span<A>> all = spans;
        long end = all.stream().filter(span -> blocked.contains(span.id()))
                .mapToLong(span -> span.optional() ? span.invoked() : span.returned()).max().orElse(Long.MIN_VALUE);
        List<Span<A>> past = all.stream().filter(span -> span.invoked() <= end)
                .sorted(Comparator.comparingLong(Span::invoked)).toList();
        for (int neighbours : NEIGHBOURS) {
            Set<Long> kept = new HashSet<>(blocked);
            past.subList(Math.max(0, past.size() - neighbours), past.size()).forEach(span -> kept.add(span.id()));
            Optional<Counterexample<A>> near = broken(forgetAllBut(kept, past));
            if (near.isPresent()) {
                Set<Long> left = near.get().spans().stream().map(Span::id).collect(Collectors.toSet());
                spans = spans.stream().filter(span -> left.contains(span.id())).toList();
                return near;
            }
        }
        return Optional.empty();
    }

    /** The writes that these spans observe keep their responses too. */
    private List<Span<A>> forgetAllBut(Set<Long> kept, List<Span<A>> all) {
        Set<Footprint.Fact> observed = new HashSet<>();
        all.stream().filter(span -> kept.contains(span.id()))
                .forEach(span -> observed.addAll(model.footprint(span.action()).observes()));
        List<Span<A>> relaxed = new ArrayList<>();
        for (Span<A> span : all) {
            boolean stays = span.optional() || kept.contains(span.id())
                    || model.footprint(span.action(), Set.of()).produces().stream().anyMatch(observed::contains);
            if (stays) relaxed.add(span);
            else forget(span, relaxed);
        }
        return relaxed;
    }

    /** The shortest prefix that contradicts itself, by bisection: once broken, a prefix stays broken however it goes on. */
    private Counterexample<A> cutFuture(Counterexample<A> whole) {
        List<Span<A>> all = spans;
        long[] returns = all.stream().filter(span -> !span.optional()).mapToLong(Span::returned).sorted().distinct().toArray();
        Counterexample<A> smallest = whole;
        int low = 0;
        int high = returns.length - 1;
        while (low < high && budget.lasts()) {
            int middle = (low + high) >>> 1;
            Optional<Counterexample<A>> broken = broken(prefix(all, returns[middle]));
            if (broken.isPresent()) {
                smallest = broken.get();
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return smallest;
    }

    private List<Span<A>> prefix(List<Span<A>> spans, long end) {
        List<Span<A>> prefix = new ArrayList<>();
        for (Span<A> span : spans) {
            if (span.returned() <= end || span.optional() && span.invoked() < end) prefix.add(span);
            else if (span.invoked() < end) forget(span, prefix);
        }
        return prefix;
    }

    private void forget(Span<A> span, List<Span<A>> into) {
        A bare = model.unanswered(span.action());
        if (bare != null) into.add(span.pending(bare));
    }

    /** @param pure of spans that change nothing, or of all others */
    private Counterexample<A> forgetAnswers(Counterexample<A> from, boolean pure) {
        List<Span<A>> order = spans.stream().filter(span -> !span.optional() && model.footprint(span.action(), Set.of()).pure() == pure).sorted(Comparator.comparingLong(Span::invoked)).toList();
        Counterexample<A> smallest = from;
        for (int size = Math.max(1, order.size() / 2); size >= 1; size /= 2) smallest = forgetAnswers(smallest, order, size);
        return smallest;
    }

    /** Tries, chunk by chunk from the oldest, to do without the answers of so many spans at a time. */
    private Counterexample<A> forgetAnswers(Counterexample<A> from, List<Span<A>> order, int size) {
        Counterexample<A> smallest = from;
        for (int start = 0; start < order.size() && budget.lasts(); start += size) {
            Set<Long> chunk = order.subList(start, Math.min(order.size(), start + size)).stream().map(Span::id).collect(Collectors.toSet());
            List<Span<A>> relaxed = new ArrayList<>();
            boolean any = false;
            for (Span<A> span : spans) {
                boolean forgets = !span.optional() && chunk.contains(span.id());
                any |= forgets;
                if (forgets) forget(span, relaxed);
                else relaxed.add(span);
            }
            if (any) smallest = broken(relaxed).orElse(smallest);
        }
        return smallest;
    }

    private Counterexample<A> forgetParts(Counterexample<A> from) {
        Counterexample<A> smallest = from;
        for (int i = 0; i < spans.size() && budget.lasts(); i++) {
            Optional<Counterexample<A>> less = forgetPart(i);
            while (less.isPresent()) {
                smallest = less.get();
                less = forgetPart(i);
            }
        }
        return smallest;
    }

    /** The first part of one span's answer that can be done without. */
    private Optional<Counterexample<A>> forgetPart(int at) {
        Span<A> span = spans.get(at);
        if (span.optional()) return Optional.empty();
        for (A weaker : model.weaker(span.action())) {
            if (!budget.lasts()) return Optional.empty();
            List<Span<A>> relaxed = new ArrayList<>(spans);
            relaxed.set(at, span.with(weaker));
            Optional<Counterexample<A>> less = broken(relaxed);
            if (less.isPresent()) return less;
        }
        return Optional.empty();
    }

    /** If they contradict themselves, they are what is made smaller next. */
    private Optional<Counterexample<A>> broken(List<Span<A>> relaxed) {
        List<Span<A>> reduced = Reductions.apply(relaxed, model);
        if (reduced.stream().allMatch(Span::optional)) return Optional.empty();
        if (!(engine.check(reduced, model, budget.limited(WORDS_PER_ATTEMPT_MAX)) instanceof Finding.NotLinearizable not)) return Optional.empty();
        spans = relaxed;
        return Optional.of(new Counterexample<>(reduced, not));
    }
}
