package io.minos.checker.linear.direct;

import io.minos.checker.model.FiniteSet;
import io.minos.checker.model.FiniteSet.Action;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * Decides a set whose elements enter it at most once.
 *
 * <p>Only the reads of the whole set tie the elements together. So this orders those reads, each at its earliest point,
 * and then fits each {@link ElementLife} between them. Without removals the reads are ordered by inclusion, and the
 * work is linear in their size. With removals, reads that overlap may have to be tried in several orders. If there is
 * no order, {@link SetProjection} looks for a violation among the elements that were in the way.
 */
final class SetOrder {
    /** It gives up after it has looked at so many elements of reads without getting further. */
    private static final long WORK_WITHOUT_PROGRESS_MAX = 20_000_000;

    private static final int WORK_PER_READ = 50;
    private static final int ROUNDS_MAX = 8;
    private static final int SUSPECTS_MAX = 16;
    /** The steps of one read: it has the last, and the changes before it have those in the middle. */
    private static final long STEPS = 4;

    /** @param hash a random number, whose sum over the placed reads identifies them */
    private record WholeRead(int number, Span<Action> span, List<ElementLife> elements, long hash) {}

    /** @param delayedBy the elements because of which the point is not earlier */
    private record Placement(WholeRead read, long time, List<ElementLife> delayedBy, long placedHash) {}

    private final Map<String, ElementLife> elements = new LinkedHashMap<>();
    private final List<WholeRead> reads = new ArrayList<>();
    private final TreeSet<WholeRead> unplaced = new TreeSet<>(Comparator.comparingInt(WholeRead::number));
    /** The elements that a read has, but no placed one. */
    private final TreeSet<ElementLife> awaited = new TreeSet<>(
            Comparator.<ElementLife>comparingLong(element -> element.addBy).thenComparing(element -> element.name));

    private final List<Placement> placed = new ArrayList<>();
    private final Set<ElementLife> suspects = new LinkedHashSet<>();
    private int deepest;

    private SetOrder(List<Span<Action>> spans) {
        SplittableRandom hashes = new SplittableRandom(0);
        for (Span<Action> span :
                spans.stream().sorted(Comparator.comparingLong(Span::invoked)).toList()) {
            if (!(span.action() instanceof Action.Read read)) {
                elements.computeIfAbsent(element(span.action()), ElementLife::new)
                        .operations
                        .add(span);
            } else if (!span.optional()) {
                List<ElementLife> seen = new ArrayList<>(read.seen().size());
                for (String name : read.seen()) {
                    ElementLife element = elements.computeIfAbsent(name, ElementLife::new);
                    element.seenIn(span);
                    element.reads++;
                    seen.add(element);
                }
                reads.add(new WholeRead(reads.size(), span, seen, hashes.nextLong()));
            }
        }
        unplaced.addAll(reads);
    }

    private static String element(Action action) {
        if (action instanceof Action.Add add) return add.element();
        return action instanceof Action.Remove remove ? remove.element() : ((Action.Contains) action).element();
    }

    static Optional<List<Long>> of(List<Span<Action>> spans, FiniteSet model) throws Violation {
        SetOrder set = new SetOrder(spans);
        Optional<List<Long>> order = set.order();
        if (order.isEmpty()) {
            SetProjection.refute(
                    set.suspects.stream().limit(SUSPECTS_MAX).toList(),
                    set.reads.stream().map(WholeRead::span).toList(),
                    model);
        }
        return order;
    }

    private Optional<List<Long>> order() {
        elements.values().stream().filter(element -> !element.bound()).forEach(suspects::add);
        if (!suspects.isEmpty()) return Optional.empty();
        elements.values().stream().filter(element -> element.reads > 0).forEach(awaited::add);
        PresenceCover<ElementLife> unread = new PresenceCover<>(
                elements.values().stream().filter(element -> element.reads == 0).toList(),
                element -> element.addBy,
                element -> element.removeFrom);
        Set<ElementLife> misfits = new LinkedHashSet<>();
        for (int round = 0; round < ROUNDS_MAX && placeReads(unread); round++) {
            LinearizationPoints points = new LinearizationPoints();
            List<ElementLife> failed = placeElements(points);
            if (failed.isEmpty()) return Optional.of(points.order());
            misfits.addAll(failed);
            while (!placed.isEmpty()) takeBack();
        }
        suspects.addAll(misfits);
        return Optional.empty();
    }

    private boolean placeReads(PresenceCover<ElementLife> unread) {
        Set<List<Long>> deadEnds = new HashSet<>();
        WholeRead tried = null;
        long work = 0;
        deepest = 0;
        while (!unplaced.isEmpty()) {
            WholeRead read = tried == null ? unplaced.first() : unplaced.higher(tried);
            if (read == null || read.span().invoked() > firstReturn()) {
                if (placed.isEmpty()) return false;
                deadEnds.add(configuration());
                tried = takeBack();
                continue;
            }
            work += WORK_PER_READ + read.elements().size();
            if (work > WORK_WITHOUT_PROGRESS_MAX) return false;
            List<ElementLife> obstacles = new ArrayList<>();
            boolean fits = place(read, unread, obstacles) && !deadEnds.contains(configuration());
            if (fits && placed.size() > deepest) {
                deepest = placed.size();
                work = 0;
                suspects.clear();
            } else if (placed.size() > deepest) {
                suspects.addAll(obstacles);
            }
            tried = fits ? null : takeBack();
        }
        return true;
    }

    private List<Long> configuration() {
        Placement last = placed.get(placed.size() - 1);
        return List.of(last.placedHash(), (long) last.read().number(), last.time());
    }

    private long firstReturn() {
        long first = Span.NEVER;
        for (WholeRead read : unplaced) {
            if (read.span().invoked() > first) break;
            first = Math.min(first, read.span().returned());
        }
        return first;
    }

    /** Places a read after the others in any case. If it does not fit, {@code obstacles} gets the elements at fault. */
    private boolean place(WholeRead read, PresenceCover<ElementLife> unread, List<ElementLife> obstacles) {
        int position = placed.size();
        Placement previous = position == 0 ? null : placed.get(position - 1);
        long time = read.span().invoked();
        List<ElementLife> delayedBy = List.of();
        if (previous != null && previous.time() > time) {
            time = previous.time();
            delayedBy = previous.delayedBy();
        }
        unplaced.remove(read);
        ElementLife leaving = null;
        for (ElementLife element : read.elements()) {
            if (element.readsPlaced++ == 0) {
                awaited.remove(element);
                element.firstRead = position;
            }
            if (element.addFrom > time) {
                time = element.addFrom;
                delayedBy = List.of(element);
            }
            boolean missedLater = element.removeFrom == Span.NEVER && element.firstRead + element.reads < reads.size();
            if (missedLater && obstacles.isEmpty()) obstacles.add(element);
            if (leaving == null || element.removeBy < leaving.removeBy) leaving = element;
        }
        long previousTime = previous == null ? Long.MIN_VALUE : previous.time();
        for (ElementLife element :
                previous == null ? List.<ElementLife>of() : previous.read().elements()) {
            if (element.firstRead + element.readsPlaced > position) continue;
            if (element.readsPlaced < element.reads && obstacles.isEmpty()) obstacles.add(element);
            if (element.removedAfter(previousTime) > time) {
                time = element.removedAfter(previousTime);
                delayedBy = List.of(element);
            }
        }
        if (unread.firstGap(time) > time) {
            delayedBy = new ArrayList<>(delayedBy);
            delayedBy.addAll(unread.covering(time, read.span().returned()));
            time = unread.firstGap(time);
        }
        placed.add(new Placement(read, time, delayedBy, read.hash() + (previous == null ? 0 : previous.placedHash())));
        if (leaving != null && leaving.removeBy < time) obstacles.add(leaving);
        if (!awaited.isEmpty() && awaited.first().addBy < time) obstacles.add(awaited.first());
        if (obstacles.isEmpty() && time <= Math.min(read.span().returned(), firstReturn())) return true;
        obstacles.addAll(delayedBy);
        return false;
    }

    private WholeRead takeBack() {
        WholeRead read = placed.remove(placed.size() - 1).read();
        unplaced.add(read);
        for (ElementLife element : read.elements()) {
            if (--element.readsPlaced == 0) awaited.add(element);
        }
        return read;
    }

    /** Adds each element as late and removes it as early as possible. Returns the elements that do not fit. */
    private List<ElementLife> placeElements(LinearizationPoints points) {
        for (int i = 0; i < placed.size(); i++) {
            points.add(placed.get(i).read().span(), placed.get(i).time(), STEPS * i + STEPS - 1);
        }
        List<ElementLife> misfits = new ArrayList<>();
        for (ElementLife element : elements.values()) {
            long added = Math.min(element.addBy, element.removeFrom);
            long lastRead = added;
            int before = element.firstRead;
            int after = before + element.reads;
            if (element.reads > 0) {
                added = Math.min(element.addBy, placed.get(before).time());
                lastRead = placed.get(after - 1).time();
            } else {
                before = readsUpTo(added);
                after = before;
            }
            if (!element.place(added, STEPS * before + 1, lastRead, STEPS * after + 1, points)) misfits.add(element);
        }
        return misfits;
    }

    private int readsUpTo(long time) {
        int low = 0;
        int high = placed.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (placed.get(middle).time() <= time) low = middle + 1;
            else high = middle;
        }
        return low;
    }
}
