package io.minos.checker.linear.witness;

import io.minos.checker.certificate.internal.ExactSearch;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.witness.Testimony.Contradicted;
import io.minos.checker.linear.witness.Testimony.Explained;
import io.minos.checker.linear.witness.Testimony.Undecided;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Judges a whole etcd history by its revisions. Each response has the revision that it made or read, so the order is
 * known except for the indeterminate writes. Those are placed where a response proves them, and one sweep then names
 * the first contradiction that follows from what is certain. If revisions without a known maker remain, the search
 * for a certificate decides.
 */
public final class Witness {
    /** How the reason begins if the search has found no order, and no contradiction is certain. */
    public static final String TOO_MANY_CHOICES = "indeterminate operations allow too many orders";

    private final Columns columns;
    private final Budget budget;
    private final ExactSearch run;

    private Witness(Columns columns, Budget budget, ExactSearch run) {
        this.columns = columns;
        this.budget = budget;
        this.run = run;
    }

    /**
     * Whether an order by revisions explains every answer of a store that was empty at first, at revision 1.
     *
     * @param budget for choosing among operations of unknown outcome; all else is linear
     */
    public static Testimony of(Columns columns, Budget budget) {
        return of(columns, budget, new ExactSearch());
    }

    /** @param run the search for the certificate of the history from which the columns come */
    public static Testimony of(Columns columns, Budget budget, ExactSearch run) {
        return new Witness(columns, budget, run).judge();
    }

    private Testimony judge() {
        int last = 1;
        int first = Integer.MAX_VALUE;
        for (int op = 0; op < columns.size; op++) {
            if (columns.isIndefinite(op)) continue;
            last = Math.max(last, columns.revision[op]);
            first = Math.min(first, columns.revision[op]);
        }
        if (first == Integer.MAX_VALUE) return new Undecided("nothing was answered");
        if (first < 1) return new Undecided("not every response has a revision");
        // Most of the revisions would belong to others, and the places would not fit into memory.
        if (last > 2L * columns.size + 1_000) return new Undecided("revisions go up to " + last + ", and there are only " + columns.size + " operations");
        return judge(new Slots(columns, last));
    }

    private Testimony judge(Slots slots) {
        Unknowns unknowns = new Unknowns(columns);
        Stories stories = new Stories(columns, slots, unknowns);
        if (slots.doubled()) return stories.doubled(slots.one(), slots.other());
        if (slots.owner[1] != Slots.NOBODY) return stories.notNew(slots.owner[1]);
        Contradicted broken = new Proofs(columns, slots, unknowns).find();
        if (broken == null && !columns.others) broken = tooManyGaps(slots, unknowns, stories);
        return broken != null ? broken : sweep(slots, unknowns, stories);
    }

    /** Each revision without a known maker needs an indeterminate write of its own that was invoked in time. */
    private @Nullable Contradicted tooManyGaps(Slots slots, Unknowns unknowns, Stories stories) {
        int gaps = 0;
        int able = 0;
        int unknown = 0;
        for (int revision = 2; revision <= slots.last; revision++) {
            if (slots.owner[revision] != Slots.NOBODY || slots.hasPossibleMaker(columns, revision)) continue;
            gaps++;
            while (unknown < unknowns.size() && slots.inTime(columns.invoked[unknowns.op(unknown)], revision)) {
                if (!unknowns.placed(unknown++)) able++;
            }
            if (gaps > able) return stories.gap(revision, gaps, able);
        }
        return null;
    }

    /** Sweeps to the end, past whatever an indeterminate write without a place may explain. */
    private Testimony sweep(Slots slots, Unknowns unknowns, Stories stories) {
        Certainty certainty = new Certainty(columns, slots, unknowns);
        Sweep sweep = new Sweep(columns, slots);
        List<Contradicted> found = new ArrayList<>(1);
        Set<Integer> passed = new HashSet<>();
        sweep.run(() -> {
            Contradicted told = sweep.stoppedBy == Slots.NOBODY ? null : tell(sweep, certainty, stories);
            if (told != null) found.add(told);
            passed.add(sweep.stoppedAt);
            return told == null && budget.spend(0);
        });
        if (!found.isEmpty()) return found.get(0);
        if (passed.isEmpty()) return new Explained(sweep.order(), sweep.at(), unknowns.placedCount());
        var search = new GapSearch(columns, budget);
        Optional<Explained> order = search.borrow(run);
        if (order.isPresent()) return order.get();
        ExactSearch.ExactOrder own = search.search();
        if (own.refutedAt().isPresent() && !columns.others) {
            return stories.unexplained(search.invokedAt(own.refutedAt().getAsLong()));
        }
        return search.order(own.steps()).map(Testimony.class::cast).orElseGet(
                () -> undecided(TOO_MANY_CHOICES + " at " + passed.size() + " of " + slots.last + " revisions"));
    }

    private @Nullable Contradicted tell(Sweep sweep, Certainty certainty, Stories stories) {
        int revision = sweep.stoppedAt;
        if (sweep.tooLate != Slots.NOBODY) {
            boolean certain = certainty.placed(sweep.tooLate, revision) && certainty.placed(sweep.stoppedBy, revision);
            return certain ? stories.realTime(sweep.tooLate, sweep.stoppedBy, revision) : null;
        }
        // A deletion that changed nothing at its revision may have followed a put that has no place yet.
        boolean certain = certainty.placed(sweep.stoppedBy, revision) && sweep.stoppedPart >= 0 && certainty.of(sweep.stoppedPart, revision, sweep.store);
        return certain ? stories.mismatch(sweep.stoppedBy, sweep.stoppedPart, revision, sweep.store) : null;
    }

    private Undecided undecided(String why) {
        return new Undecided(budget.exhausted() ? "the time for this check ran out while it tried which indeterminate writes took effect" : why);
    }
}
