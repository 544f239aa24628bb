package io.minos.checker.linear.direct;

import io.minos.checker.model.FiniteSet.Action;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * When one element enters a set and when it leaves, supposing that it does each at most once. One addition and one
 * removal take effect, and every other operation on the element only observes it.
 */
final class ElementLife {
    final String name;
    final List<Span<Action>> operations = new ArrayList<>(2);
    /** The bounds of the points at which it is added and removed; {@link Span#NEVER} if that does not happen. */
    long addFrom = Span.NEVER;

    long addBy = Span.NEVER;
    long removeFrom = Span.NEVER;
    long removeBy = Span.NEVER;
    /** How many reads of the whole set have it, and how many of those are placed. */
    int reads;

    int readsPlaced;
    /** The position of the first of these reads in their order. */
    int firstRead;
    /** The element was there at some time up to {@code seenBy}, and at some time from {@code seenFrom} on. */
    private long seenBy = Span.NEVER;

    private long seenFrom = Long.MIN_VALUE;
    private @Nullable Span<Action> addition;
    private @Nullable Span<Action> removal;

    ElementLife(String name) {
        this.name = name;
    }

    void seenIn(Span<Action> span) {
        seenBy = Math.min(seenBy, span.returned());
        seenFrom = Math.max(seenFrom, span.invoked());
    }

    /** Chooses the addition and the removal, and bounds them. Returns false if the bounds leave no point. */
    boolean bound() {
        for (Span<Action> span : operations) {
            if (span.optional()) continue;
            if (findsPresent(span) || Boolean.TRUE.equals(changed(span))) seenIn(span);
        }
        addition = effective(true, Long.MIN_VALUE);
        if (addition == null) return seenBy == Span.NEVER;
        removal = effective(false, Math.max(seenFrom, addition.invoked()));
        addFrom = addition.invoked();
        addBy = addition.returned();
        if (removal != null) {
            removeFrom = Math.max(addFrom, removal.invoked());
            boolean mayFindNothing = changed(removal) == null && removal.invoked() <= seenBy;
            if (!mayFindNothing) removeBy = removal.returned();
        }
        for (Span<Action> span : operations) {
            if (!observes(span, removal) || !findsPresent(span)) continue;
            addBy = Math.min(addBy, span.returned());
            removeFrom = Math.max(removeFrom, span.invoked());
        }
        for (Span<Action> span : operations) {
            if (!observes(span, removal) || findsPresent(span)) continue;
            if (span.returned() < Math.max(removeFrom, seenFrom)) addFrom = Math.max(addFrom, span.invoked());
            else if (span.invoked() > seenBy) removeBy = Math.min(removeBy, span.returned());
        }
        addBy = Math.min(addBy, removeBy);
        removeFrom = Math.max(removeFrom, addFrom);
        return addFrom <= addBy && removeFrom <= removeBy;
    }

    /** Returns the earliest point of the removal, if the element is still there at this time. */
    long removedAfter(long time) {
        Span<Action> later = removalAfter(time);
        return later == null ? Span.NEVER : Math.max(Math.max(removeFrom, time), later.invoked());
    }

    /** A removal that has returned by then came before the addition, and found nothing. */
    private @Nullable Span<Action> removalAfter(long time) {
        return removal == null || removal.returned() >= time ? removal : effective(false, time);
    }

    /** Returns the change that reports its effect, or else the first of those that can take effect from then on. */
    private @Nullable Span<Action> effective(boolean adds, long from) {
        Span<Action> first = null;
        for (Span<Action> span : operations) {
            if (!(adds ? span.action() instanceof Action.Add : span.action() instanceof Action.Remove)) continue;
            if (Boolean.TRUE.equals(changed(span))) return span;
            boolean possible = changed(span) == null && span.returned() >= from;
            if (possible && (first == null || span.invoked() < first.invoked())) first = span;
        }
        return adds && seenBy == Span.NEVER ? null : first;
    }

    private static @Nullable Boolean changed(Span<Action> span) {
        if (span.action() instanceof Action.Add add) return add.added();
        return span.action() instanceof Action.Remove remove ? remove.removed() : Boolean.FALSE;
    }

    private static boolean findsPresent(Span<Action> span) {
        return span.action() instanceof Action.Contains contains ? contains.in() : span.action() instanceof Action.Add;
    }

    private boolean observes(Span<Action> span, @Nullable Span<Action> remover) {
        return !span.optional() && span != addition && span != remover;
    }

    /**
     * Adds the points of the element's operations. Returns false if one that missed the element lies between the
     * addition and the removal; the addition is then bounded to follow it.
     *
     * @param lastRead the point of the last read that has the element; the addition's, if none has
     * @param addStep the step of the addition; the steps next to it and to {@code removeStep} are free
     */
    boolean place(long added, long addStep, long lastRead, long removeStep, LinearizationPoints points) {
        Span<Action> remover = removalAfter(lastRead);
        long removed = removedAfter(lastRead);
        if (addition != null) points.add(addition, added, addStep);
        boolean fits = true;
        for (Span<Action> span : operations) {
            if (!observes(span, remover)) continue;
            if (findsPresent(span)) {
                points.add(span, Math.max(added, span.invoked()), addStep);
            } else if (span.invoked() <= added) {
                points.add(span, span.invoked(), addStep - 1);
            } else if (span.returned() >= removed) {
                points.add(span, span.returned(), removeStep + 1);
            } else {
                addFrom = Math.max(addFrom, span.invoked());
                fits = false;
            }
        }
        if (remover != null) points.add(remover, removed, removeStep);
        return fits;
    }
}
