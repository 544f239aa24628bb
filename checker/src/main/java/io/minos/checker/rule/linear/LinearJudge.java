package io.minos.checker.rule.linear;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Keys;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.RegisterAccess;
import io.minos.checker.check.facts.SettledReads;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Counterexample;
import io.minos.checker.linear.Crew;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Groups;
import io.minos.checker.linear.Reductions;
import io.minos.checker.linear.Shrinker;
import io.minos.checker.linear.justintime.JustInTime;
import io.minos.checker.linear.zones.UniqueValues;
import io.minos.checker.model.AppendRegister;
import io.minos.checker.model.FifoQueue;
import io.minos.checker.model.FiniteSet;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import io.minos.checker.model.UnorderedQueue;
import io.minos.checker.rule.weak.AccessSearch;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.isolation.Decision;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Linearization;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Rules on groups of spans by their values, and shrinks each violation to a counterexample. If a fault may have undone
 * writes, a group without an order is searched again with the losses as steps.
 */
public final class LinearJudge {
    /** Spans that share no key with those of another name. */
    record Named<S, A>(String name, List<Span<A>> spans, Model<S, A> model) {}

    /** A result lists about so many anomalies. These are shrunk however long their groups are. */
    private static final int LISTED = 20;
    /** Further groups are shrunk until so many spans have been, since that costs far more than the search. */
    private static final int SHRUNK_SPANS_MAX = 20_000;
    /** Shrinking gets this part of the time, and each counterexample this part of what is left of that. */
    private static final int SHRINKING = 4;

    private static final int PLAIN_MAX = 6;

    private final Engine byValues = new UniqueValues(JustInTime.both());
    private final Ruling ruling;
    private final Budget budget;
    private final History history;
    private final LossWindows windows;
    private boolean excerpts;
    private int groups;
    private int decided;
    private int contradicted;
    private long shrunkSpans;
    /** The time for all counterexamples, which begins at the first. */
    private @Nullable Budget shrinking;
    private int explainedByLoss;
    /** A read of a range has a span in each group whose keys it covers, so an index may be here several times. */
    private final LongStream.Builder judgedIndices = LongStream.builder();
    private long steps;

    public LinearJudge(History history, Ruling ruling, Budget budget) {
        this.ruling = ruling;
        this.budget = budget;
        this.history = history;
        this.windows = LossWindows.of(history);
    }

    /**
     * All of them: what easy ones leave of the time is there for hard ones, see {@link Groups#share}.
     *
     * @param operations those of the workload
     */
    <S, A> void judge(List<Named<S, A>> all, List<Operation> operations) {
        List<Named<S, A>> searched = new ArrayList<>(all);
        Predicate<Operation> isFinal = SettledReads.finalAmong(operations, history);
        // A result lists the first few.
        searched.sort(Comparator.comparing(group -> group.name.startsWith(Anomaly.PROBE_PREFIX)));
        Map<Integer, Finding> undecided = new TreeMap<>();
        Groups.share(searched.size(), budget, Crew.ALONE, (share, i) -> {
            Named<S, A> group = searched.get(i);
            List<Span<A>> reduced = Reductions.apply(group.spans, group.model);
            Finding finding = byValues.check(reduced, group.model, share);
            boolean isDecided = !(finding instanceof Finding.Undecided);
            if (finding instanceof Finding.NotLinearizable not && !windows.isEmpty()) {
                ruleWithLosses(group, reduced, not, isFinal, share);
            } else if (isDecided) {
                rule(group.name, group.spans, reduced, finding, group.model);
            }
            if (isDecided) undecided.remove(i);
            else undecided.put(i, finding);
            return isDecided;
        });
        undecided.forEach((i, finding) -> rule(searched.get(i).name, searched.get(i).spans, searched.get(i).spans, finding, searched.get(i).model));
    }

    private <S, A> void ruleWithLosses(Named<S, A> group, List<Span<A>> reduced, Finding.NotLinearizable not,
            Predicate<Operation> isFinal, Budget share) {
        var keys = new Keys(group.spans.stream().flatMap(span -> group.model.footprint(span.action()).keys().stream())
                .distinct().toList());
        List<RegisterAccess> accesses = group.spans.stream().map(Span::id).distinct().map(history::operation)
                .flatMap(Optional::stream).flatMap(operation -> RegisterAccess.all(operation, keys).stream()).toList();
        if (accesses.stream().noneMatch(access -> access.writes() && !windows.mayUndo(access.operation()).isEmpty())) {
            rule(group.name, group.spans, reduced, not, group.model);
            return;
        }
        Decision decision = AccessSearch.decide(accesses, ConsistencyModel.STRICT_SERIALIZABLE,
                access -> isFinal.test(access.operation()), history, share);
        if (decision instanceof Decision.Refuted
                && precedeLosses(not.blocked().stream().map(Finding.Blocked::id).toList())) {
            rule(group.name, group.spans, reduced, not, group.model);
            return;
        }
        groups++;
        count(group.spans);
        if (decision instanceof Decision.Undecided undecided) {
            ruling.unfinished(group.name + ": " + undecided.reason());
            return;
        }
        decided++;
        if (decision instanceof Decision.Proved proved) {
            explainedByLoss++;
            ruling.proved();
            ruling.lost(proved.lost());
        } else if (decision instanceof Decision.Refuted refuted) {
            ruling.anomaly("nonlinearizable", "No order of the operations on " + group.name + " explains their"
                    + " responses, whichever writes the faults undid.", group.name, refuted.anomaly().operations(),
                    refuted.anomaly().steps());
        }
    }

    /** Returns whether these operations completed before any fault could undo a write. */
    private boolean precedeLosses(List<Long> operations) {
        return windows.isEmpty() || operations.stream().map(history::operation).flatMap(Optional::stream)
                .allMatch(one -> (one.ok() ? one.completed() : one.index()) < windows.all().get(0).from());
    }

    /** @param finding some engine's, on {@code reduced} */
    public <S, A> void rule(String name, List<Span<A>> spans, List<Span<A>> reduced, Finding finding, Model<S, A> model) {
        groups++;
        count(spans);
        steps += finding.steps();
        if (finding instanceof Finding.Undecided undecided) {
            ruling.unfinished(undecided.steps() == 0 ? name + ": the search for an order could not decide it" : name + ": the search for an order ran out of time or memory after " + Quantity.of(undecided.steps(), "step") + " with " + undecided.deepest() + " of " + Quantity.of(undecided.definite(), "operation") + " placed");
            return;
        }
        decided++;
        if (finding instanceof Finding.NotLinearizable not) explain(name, spans, reduced, not, model);
        else replay(name, ((Finding.Linearizable) finding).order(), spans, model);
    }

    /** Knossos gives no order. An order that the replay rejects is a bug of Minos, and no pass. */
    private <S, A> void replay(String name, List<Long> order, List<Span<A>> spans, Model<S, A> model) {
        if (LinearizationReplay.holds(order, spans, model)) ruling.proved();
        else if (order.isEmpty()) ruling.noAnomalyFound();
        else throw new IllegalStateException("the replay rejects the order that the search has found for " + name);
    }

    /** Lets this judge tell a violation without an order, where the states of that order would mislead. */
    LinearJudge withExcerpts() {
        excerpts = true;
        return this;
    }

    /** Records a violation that was found without a search. */
    <S, A> void refuted(String name, List<Span<A>> spans, Counterexample<A> small, Model<S, A> model) {
        groups++;
        decided++;
        count(spans);
        ruling.anomaly(Contradiction.told("nonlinearizable", name, small, model, history));
    }

    private static String kind(Finding values) {
        return values instanceof Finding.Linearizable ? "revision-order" : "nonlinearizable";
    }

    private <S, A> void explain(String name, List<Span<A>> spans, List<Span<A>> reduced, Finding.NotLinearizable not, Model<S, A> model) {
        // The states of some models have revisions, and those alone may be wrong.
        List<Span<A>> byValue = spans.stream().map(span -> span.with(model.withoutRevisions(span.action()))).toList();
        boolean plainly = byValue.equals(spans);
        Finding values = plainly ? not : byValues.check(Reductions.apply(byValue, model), model, budget.share(4));
        if (shrinking == null) shrinking = budget.share(SHRINKING);
        Budget time = shrinking;
        contradicted++;
        if (contradicted > 1 && (!time.lasts() || (contradicted > LISTED && shrunkSpans > SHRUNK_SPANS_MAX))) {
            Counterexample<A> stuck = culprits(new Counterexample<>(reduced, not), model, time);
            ruling.anomaly(Contradiction.told(kind(values), name, stuck, model, history));
            return;
        }
        shrunkSpans += spans.size();
        Counterexample<A> small = shrink(byValues, spans, not, model, time);
        if (!plainly && values instanceof Finding.NotLinearizable alone) {
            // What contradicts itself without revisions convinces more, unless it takes many more operations to see.
            Counterexample<A> plain = shrink(byValues, byValue, alone, model, time);
            if (plain.definite() <= Math.max(small.definite(), PLAIN_MAX)) small = plain;
        }
        Linearization order = small.excerpt() ? null : LongestOrder.of(small.spans(), model).orElse(null);
        ruling.anomaly(Contradiction.told(kind(values), name, small, model, history).ordered(order));
    }

    private <S, A> Counterexample<A> shrink(Engine engine, List<Span<A>> spans, Finding.NotLinearizable found,
            Model<S, A> model, Budget time) {
        Counterexample<A> minimal = new Shrinker<>(engine, model, time.share(SHRINKING)).shrink(spans, found);
        Counterexample<A> small =
                Contradiction.retold(excerpts ? excerpt(minimal, spans, model) : minimal, model, time.share(SHRINKING));
        if (small.excerpt() || small.finding().blocked().isEmpty()) return small;
        if (small.finding().states().isEmpty()) return new Counterexample<>(small.spans(), small.finding(), true);
        return new LatestChanges<>(spans, model).shownIn(small, engine, time.share(SHRINKING))
                .orElseGet(() -> withoutOrder(small, LatestChanges.blocked(small), model));
    }

    /**
     * Shrinking makes the other changes optional. An order would then tell of an object that lacks what was written
     * to it, or pass through dozens of changes on which nothing depends.
     */
    private static <A> Counterexample<A> excerpt(Counterexample<A> small, List<Span<A>> all, Model<?, A> model) {
        List<Span<A>> needed = small.spans().stream().filter(span -> !span.optional()).toList();
        if (small.excerpt() || needed.isEmpty() || needed.size() > PLAIN_MAX) return small;
        Span<A> last = Collections.max(needed, Comparator.comparingLong(Span::returned));
        boolean accumulates = model instanceof FiniteSet || model instanceof FifoQueue
                || model instanceof UnorderedQueue || model instanceof AppendRegister;
        Set<Long> kept = small.spans().stream().map(Span::id).collect(Collectors.toSet());
        boolean lacksChange = (accumulates || kept.size() == 1) && all.stream().anyMatch(span ->
                !kept.contains(span.id()) && span.returned() < last.invoked()
                        && !model.footprint(span.action(), Set.of()).pure());
        if (!lacksChange && small.spans().size() - needed.size() <= PLAIN_MAX) return small;
        return withoutOrder(small, last, model);
    }

    private static <A> Counterexample<A> withoutOrder(Counterexample<A> small, Span<A> last, Model<?, A> model) {
        List<Span<A>> needed = small.spans().stream().filter(span -> !span.optional()).toList();
        String given = needed.stream().filter(span -> span.id() != last.id()).map(span -> "#" + span.id())
                .collect(Collectors.joining(", "));
        String why = model.describeAction(last.action()) + " is impossible"
                + (given.isEmpty() ? "" : " together with " + given) + ", whichever of the other changes took effect";
        return new Counterexample<>(needed, new Finding.NotLinearizable(List.of(), List.of(),
                List.of(new Finding.Blocked(last.id(), why)), small.finding().steps()), true);
    }

    /**
     * Returns only what could not come next. Zones name operations that clash, but neither an order nor which of them
     * is wrong. So a search is asked for that, and no order is claimed if it has no time.
     */
    private static <S, A> Counterexample<A> culprits(Counterexample<A> whole, Model<S, A> model, Budget time) {
        Finding.NotLinearizable found = whole.finding().states().isEmpty() && time.lasts()
                ? Contradiction.retold(whole, model, time.share(SHRINKING)).finding() : whole.finding();
        List<Long> blocked = found.blocked().stream().map(Finding.Blocked::id).toList();
        return new Counterexample<>(whole.spans().stream().filter(span -> blocked.contains(span.id())).toList(), found,
                found.states().isEmpty() && !blocked.isEmpty());
    }

    public String summary() {
        long[] indices = judgedIndices.build().sorted().toArray();
        long operations = IntStream.range(0, indices.length).filter(i -> i == 0 || indices[i] != indices[i - 1]).count();
        ruling.fact("operations", operations);
        ruling.fact("groups", groups);
        ruling.fact("decided", decided);
        ruling.fact("steps", steps);
        return Quantity.of(operations, "operation") + " in " + Quantity.of(groups, "group") + ", each linearizable"
                + (explainedByLoss == 0 ? "" : ", " + explainedByLoss + " of them only because faults may undo writes");
    }

    private <A> void count(List<Span<A>> spans) {
        spans.forEach(span -> judgedIndices.add(span.id()));
    }
}
