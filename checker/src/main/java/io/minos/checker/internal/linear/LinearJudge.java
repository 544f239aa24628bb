package io.minos.checker.internal.linear;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.facts.Contradiction;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Counterexample;
import io.minos.checker.linear.Crew;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Groups;
import io.minos.checker.linear.Reductions;
import io.minos.checker.linear.Shrinker;
import io.minos.checker.linear.Span;
import io.minos.checker.linear.Wgl;
import io.minos.checker.linear.justintime.JustInTime;
import io.minos.checker.linear.witness.Testimony;
import io.minos.checker.linear.witness.Witness;
import io.minos.checker.linear.zones.UniqueValues;
import io.minos.checker.model.Model;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Linearization;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Judges groups of spans. What the {@linkplain Witness revision witness} says of the whole history counts
 * first: an order that explains everything, or a contradiction, which is the verdict on the group it is about. Every other
 * group is searched: with revisions, by an order that keeps what they promise; then, to name what is broken, by the values
 * alone.
 */
public final class LinearJudge {
    /** Spans that share no key with those of another name. */
    record Named<S, A>(String name, List<Span<A>> spans, Model<S, A> model) {}

    /** Making a contradiction small costs far more than finding it; a few small ones are what a person reads. */
    private static final int SHRUNK_MAX = 3;

    /** The part of the time that making one of them small may take: the verdict is known, and somebody waits for it. */
    private static final int SHRINKING = 20;

    private static final int PLAIN_MAX = 6;

    /** So many contradictions get a longest valid order, each of which takes a short search. */
    private static final int ORDERED_MAX = 20;

    /** Revisions leave it hardly a choice. */
    private final Engine byRevisions = new Wgl();
    private final Engine byValues = new UniqueValues(JustInTime.both());
    private final Ruling ruling;
    private final Budget budget;
    private final History history;
    private final Testimony testimony;
    private boolean contradictionTold;
    private int groups;
    private int witnessed;
    private int decided;
    private int contradicted;
    private long spansJudged;
    private long steps;

    public LinearJudge(History history, Ruling ruling, Budget budget) {
        this.ruling = ruling;
        this.budget = budget;
        this.history = history;
        this.testimony = RevisionTestimony.of(history, budget);
    }

    /** All of them: what easy ones leave of the time is there for hard ones, see {@link Groups#share}. */
    <S, A> void judge(List<Named<S, A>> all) {
        List<Named<S, A>> searched = new ArrayList<>();
        for (Named<S, A> group : all) if (!settledByWitness(group)) searched.add(group);
        searched.sort(Comparator.comparing(group -> group.name.startsWith(Anomaly.PROBE_PREFIX))); // only the first few are made small
        Map<Integer, Finding> undecided = new TreeMap<>();
        Groups.share(searched.size(), budget, Crew.ALONE, (share, i) -> {
            Named<S, A> group = searched.get(i);
            List<Span<A>> reduced = Reductions.apply(group.spans, group.model);
            Finding finding = engineFor(reduced).check(reduced, group.model, share);
            boolean isDecided = !(finding instanceof Finding.Undecided);
            if (isDecided) rule(group.name, group.spans, reduced, finding, group.model);
            if (isDecided) undecided.remove(i);
            else undecided.put(i, finding);
            return isDecided;
        });
        undecided.forEach((i, finding) -> rule(searched.get(i).name, searched.get(i).spans, searched.get(i).spans, finding, searched.get(i).model));
    }

    private boolean settledByWitness(Named<?, ?> group) {
        boolean witnesses = testimony instanceof Testimony.Explained || testimony instanceof Testimony.Contradicted contradicted && isAbout(contradicted, group);
        if (!witnesses) return false;
        groups++;
        spansJudged += group.spans.size();
        decided++;
        witnessed++;
        if (testimony instanceof Testimony.Contradicted contradicted) tell(group, contradicted);
        return true;
    }

    /** @param finding some engine's, on {@code reduced} */
    public <S, A> void rule(String name, List<Span<A>> spans, List<Span<A>> reduced, Finding finding, Model<S, A> model) {
        groups++;
        spansJudged += spans.size();
        steps += finding.steps();
        if (finding instanceof Finding.Undecided undecided) {
            ruling.unfinished(undecided.steps() == 0 ? name + ": the engine did not decide it" : name + ": the budget ran out after " + Quantity.of(undecided.steps(), "step") + " with " + undecided.deepest() + " of " + Quantity.of(undecided.definite(), "operation") + " placed");
            return;
        }
        decided++;
        if (finding instanceof Finding.NotLinearizable not) explain(name, spans, reduced, not, model);
    }

    /** A contradiction is told once; one about no operation in particular is another check's. */
    private <S, A> boolean isAbout(Testimony.Contradicted contradicted, Named<S, A> group) {
        if (contradictionTold || contradicted.kind().equals(Testimony.Contradicted.UNEXPLAINED)) return false;
        String key = contradicted.key();
        return group.spans.stream().anyMatch(span -> contradicted.operations().contains(span.id()) && (key == null || group.model.footprint(span.action()).keys().contains(key)));
    }

    private <S, A> void tell(Named<S, A> group, Testimony.Contradicted contradicted) {
        contradictionTold = true;
        Finding values = byValues.check(Reductions.apply(byValue(group.spans, group.model), group.model), group.model, budget.share(4));
        Optional<Linearization> order = LongestOrder.stuckAt(contradicted.operations(), byValue(group.spans, group.model), group.model)
                .or(() -> RevisionOrder.of(contradicted.operations(), history))
                .or(() -> LongestOrder.stuckAt(contradicted.operations(), group.spans, group.model));
        ruling.anomaly(Contradiction.told(kind(values), group.name, contradicted, history).ordered(order.orElse(null)));
        ruling.fact("contradiction", contradicted.kind());
    }

    private static String kind(Finding values) {
        return values instanceof Finding.Linearizable ? "revision-order" : "nonlinearizable";
    }

    private static <S, A> List<Span<A>> byValue(List<Span<A>> spans, Model<S, A> model) {
        return spans.stream().map(span -> new Span<>(span.id(), span.invoked(), span.returned(), model.withoutRevisions(span.action()))).toList();
    }

    private Engine engineFor(List<? extends Span<?>> spans) {
        return spans.stream().allMatch(span -> span.rank().equals(Span.Rank.UNKNOWN)) ? byValues : byRevisions;
    }

    private <S, A> void explain(String name, List<Span<A>> spans, List<Span<A>> reduced, Finding.NotLinearizable not, Model<S, A> model) {
        List<Span<A>> byValue = byValue(spans, model);
        boolean plainly = byValue.equals(spans);
        Finding values = plainly ? not : byValues.check(Reductions.apply(byValue, model), model, budget.share(4));
        boolean shrinks = contradicted++ < SHRUNK_MAX;
        Counterexample<A> small = shrinks ? shrink(engineFor(reduced), spans, not, model) : culprits(reduced, not);
        if (shrinks && !plainly && values instanceof Finding.NotLinearizable alone) {
            // What contradicts itself without revisions convinces more, unless it takes many more operations to see.
            Counterexample<A> plain = shrink(byValues, byValue, alone, model);
            if (plain.definite() <= Math.max(small.definite(), PLAIN_MAX)) small = plain;
        }
        Optional<Linearization> order = Optional.empty();
        if (shrinks) {
            order = LongestOrder.of(small.spans(), model);
        } else if (contradicted <= ORDERED_MAX) {
            List<Long> blocked = not.blocked().stream().map(Finding.Blocked::id).toList();
            order = LongestOrder.stuckAt(blocked, byValue, model).or(() -> LongestOrder.of(values instanceof Finding.NotLinearizable ? byValue : spans, model));
        }
        Anomaly told = Contradiction.told(kind(values), name, small, model, history);
        ruling.anomaly((shrinks ? told : Contradiction.ofLateResponse(told, spans, history)).ordered(order.orElse(null)));
    }

    private <S, A> Counterexample<A> shrink(Engine engine, List<Span<A>> spans, Finding.NotLinearizable found, Model<S, A> model) {
        return Contradiction.retold(new Shrinker<>(engine, model, budget.share(SHRINKING)).shrink(spans, found), model, budget.share(SHRINKING));
    }

    /** Unshrunk: only what could not come next. */
    private static <A> Counterexample<A> culprits(List<Span<A>> spans, Finding.NotLinearizable found) {
        List<Long> blocked = found.blocked().stream().map(Finding.Blocked::id).toList();
        return new Counterexample<>(spans.stream().filter(span -> blocked.contains(span.id())).toList(), found);
    }

    public String summary() {
        ruling.fact("operations", spansJudged);
        ruling.fact("groups", groups);
        ruling.fact("decided", decided);
        ruling.fact("steps", steps);
        ruling.fact("decidedBy", witnessed == 0 ? "search" : witnessed == groups ? "revision witness" : "revision witness and search");
        if (testimony instanceof Testimony.Explained explained) ruling.fact("unknownOutcomesPlaced", explained.placed());
        if (testimony instanceof Testimony.Undecided undecided) ruling.fact("witnessSilent", undecided.reason());
        boolean unplaced = testimony instanceof Testimony.Undecided undecided && undecided.reason().contains(Witness.TOO_MANY_CHOICES);
        return Quantity.of(spansJudged, "operation") + " in " + Quantity.of(groups, "group") + ", each linearizable"
                + (unplaced ? "; indeterminate writes were placed group by group, not for all keys at once" : "");
    }
}
