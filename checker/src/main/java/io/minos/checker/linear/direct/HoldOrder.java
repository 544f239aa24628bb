package io.minos.checker.linear.direct;

import static io.minos.checker.linear.direct.Violation.before;
import static io.minos.checker.linear.direct.Violation.name;

import io.minos.checker.linear.direct.IntervalOrders.Axis;
import io.minos.checker.linear.direct.IntervalOrders.Precedence;
import io.minos.checker.model.Mutex.Action;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides a lock that has an owner, in n log n.
 *
 * <p>A process's own operations show when it holds the lock: at least from the return of the first acquisition to the
 * invocation of the last release. The holds need one order that respects these times and their fences. Each hold is
 * then made as long as possible, so that a refused acquisition finds one. If a refusal needs another order of the
 * holds, a search has to decide.
 */
final class HoldOrder {
    private static final class Hold {
        private final Span<Action> first;
        private final List<Span<Action>> inner = new ArrayList<>(0);
        private @Nullable Span<Action> release;
        private @Nullable Span<Action> fencedBy;
        private int depth = 1;
        private long begin;
        private long end;

        private Hold(Span<Action> first) {
            this.first = first;
        }

        private long fence(long unknown) {
            return fencedBy == null ? unknown : ((Action.Acquire) fencedBy.action()).fence();
        }

        private long heldUntil() {
            return release == null ? Span.NEVER : release.invoked();
        }

        private long releasedBy() {
            return release == null ? Span.NEVER : release.returned();
        }
    }

    private final boolean reentrant;
    private final List<Hold> holds = new ArrayList<>();
    private final Map<String, Hold> open = new HashMap<>();
    private final Map<Long, Hold> byFence = new HashMap<>();
    private final List<Span<Action>> refusals = new ArrayList<>();
    private final LinearizationPoints points = new LinearizationPoints();
    /** The first indeterminate acquisition of a free lock. If it takes effect, the lock is never released. */
    private @Nullable Span<Action> abandoned;

    private HoldOrder(boolean reentrant) {
        this.reentrant = reentrant;
    }

    static Optional<List<Long>> of(List<Span<Action>> spans, boolean reentrant) throws Violation {
        List<Span<Action>> sorted =
                spans.stream().sorted(Comparator.comparingLong(Span::invoked)).toList();
        Map<String, Long> busyUntil = new HashMap<>();
        for (Span<Action> span : sorted) {
            Long until = busyUntil.put(span.action().process(), span.returned());
            boolean overlapsItsProcess = until != null && until >= span.invoked();
            if (overlapsItsProcess || span.optional() != (outcome(span) == null)) return Optional.empty();
        }
        HoldOrder lock = new HoldOrder(reentrant);
        for (Span<Action> span : sorted) {
            Hold hold = lock.open.get(span.action().process());
            if (hold == null) lock.withoutLock(span);
            else lock.withLock(span, hold);
        }
        return lock.order(IntervalOrders.sort(
                lock.holds,
                List.of(
                        new Axis<>(Hold::heldUntil, hold -> hold.first.returned()),
                        new Axis<>(hold -> hold.fence(0), hold -> hold.fence(Long.MAX_VALUE))),
                HoldOrder::conflict));
    }

    private static @Nullable Boolean outcome(Span<Action> span) {
        return span.action() instanceof Action.Acquire acquire
                ? acquire.acquired()
                : ((Action.Release) span.action()).released();
    }

    private void withoutLock(Span<Action> span) throws Violation {
        boolean succeeded = Boolean.TRUE.equals(outcome(span));
        if (span.action() instanceof Action.Release) {
            if (succeeded) throw new Violation(name(span) + " released a lock that its process did not hold", span);
            if (!span.optional()) points.add(span, span.invoked(), 0);
        } else if (succeeded) {
            Hold hold = new Hold(span);
            holds.add(hold);
            open.put(span.action().process(), hold);
            fence(span, hold);
        } else if (!span.optional()) {
            refusals.add(span);
        } else if (abandoned == null) {
            abandoned = span;
        }
    }

    private void withLock(Span<Action> span, Hold hold) throws Violation {
        boolean releases = span.action() instanceof Action.Release;
        boolean possible = releases || reentrant;
        if (Boolean.valueOf(!possible).equals(outcome(span))) {
            throw new Violation(
                    name(span) + (possible ? " was refused" : " acquired the lock")
                            + ", but its process had held it since " + name(hold.first),
                    span,
                    hold.first);
        }
        if (releases && --hold.depth == 0) {
            hold.release = span;
            open.remove(span.action().process());
        } else if (!span.optional()) {
            hold.inner.add(span);
            if (reentrant && !releases) {
                hold.depth++;
                fence(span, hold);
            }
        }
    }

    private void fence(Span<Action> span, Hold hold) throws Violation {
        long fence = ((Action.Acquire) span.action()).fence();
        if (fence == hold.fence(0) || fence == 0) return;
        if (hold.fencedBy != null) {
            throw new Violation(
                    name(span) + " got the fence " + fence + " within the hold in which " + name(hold.fencedBy)
                            + " got " + hold.fence(0),
                    span,
                    hold.fencedBy);
        }
        Hold other = byFence.put(fence, hold);
        if (other != null) {
            Span<Action> earlier = Objects.requireNonNull(other.fencedBy);
            throw new Violation(
                    name(span) + " got the fence " + fence + ", which " + name(earlier) + " got for another hold",
                    span,
                    earlier);
        }
        hold.fencedBy = span;
    }

    private Optional<List<Long>> order(List<Hold> sorted) throws Violation {
        long latest = Span.NEVER;
        for (int i = sorted.size() - 1; i >= 0; i--) {
            Hold hold = sorted.get(i);
            hold.end = Math.min(hold.releasedBy(), latest);
            latest = Math.min(hold.end, hold.first.returned());
        }
        TreeMap<Long, Integer> byEnd = new TreeMap<>();
        long free = Long.MIN_VALUE;
        for (int i = 0; i < sorted.size(); i++) {
            Hold hold = sorted.get(i);
            hold.begin = Math.max(hold.first.invoked(), free);
            points.add(hold.first, hold.begin, 2L * i);
            for (Span<Action> span : hold.inner) points.add(span, span.invoked(), 2L * i);
            if (hold.release != null) points.add(hold.release, hold.end, 2L * i + 1);
            byEnd.putIfAbsent(hold.end, i);
            free = hold.end;
        }
        long forGood = abandoned == null ? Span.NEVER : Math.max(free, abandoned.invoked());
        if (abandoned != null) points.add(abandoned, forGood, 2L * sorted.size());
        for (Span<Action> refusal : refusals) {
            Map.Entry<Long, Integer> next = byEnd.ceilingEntry(refusal.invoked());
            int at = next == null ? sorted.size() : next.getValue();
            long time = Math.max(refusal.invoked(), next == null ? forGood : sorted.get(at).begin);
            if (time > refusal.returned()) {
                requirePossibleHolder(refusal);
                return Optional.empty();
            }
            points.add(refusal, time, 2L * at);
        }
        return Optional.of(points.order());
    }

    /** A hold cannot explain a refusal if it precedes a hold that was over by then, or follows one that began later. */
    private void requirePossibleHolder(Span<Action> refusal) throws Violation {
        List<Hold> over = holds.stream()
                .filter(hold -> hold.releasedBy() < refusal.invoked())
                .toList();
        List<Hold> later = holds.stream()
                .filter(hold -> hold.first.invoked() > refusal.returned())
                .toList();
        Optional<Hold> last = over.stream().max(Comparator.comparingLong(Hold::heldUntil));
        Optional<Hold> next = later.stream().min(Comparator.comparingLong(hold -> hold.first.returned()));
        long fenceBefore = over.stream().mapToLong(hold -> hold.fence(0)).max().orElse(0);
        long fenceAfter = later.stream()
                .mapToLong(hold -> hold.fence(Long.MAX_VALUE))
                .min()
                .orElse(Long.MAX_VALUE);
        boolean possible = holds.stream()
                .filter(hold -> hold.releasedBy() >= refusal.invoked() && hold.first.invoked() <= refusal.returned())
                .filter(hold -> hold.fence(Long.MAX_VALUE) >= fenceBefore && hold.fence(0) <= fenceAfter)
                .anyMatch(hold -> last.stream().allMatch(other -> other.heldUntil() <= hold.first.returned())
                        && next.stream().allMatch(other -> hold.heldUntil() <= other.first.returned()));
        if (possible || later.isEmpty() && abandoned != null && abandoned.invoked() <= refusal.returned()) return;
        List<Span<Action>> culprits = new ArrayList<>(List.of(refusal));
        last.map(hold -> hold.release).ifPresent(culprits::add);
        next.map(hold -> hold.first).ifPresent(culprits::add);
        throw new Violation(name(refusal) + " was refused, but no process can have held the lock then", culprits);
    }

    private static Violation conflict(List<Precedence<Hold>> cycle) {
        List<Span<Action>> culprits = new ArrayList<>();
        List<String> clauses = new ArrayList<>();
        for (Precedence<Hold> edge : cycle) {
            Hold first = edge.first();
            Hold second = edge.second();
            Stream.of(second.first, second.fencedBy, second.release)
                    .filter(Objects::nonNull)
                    .forEach(culprits::add);
            String reason = edge.axis() == 1
                    ? "the fence " + first.fence(0) + " is less than " + second.fence(0)
                    : second.release == null ? "the latter never ended" : before(first.first, second.release);
            clauses.add("the hold that " + name(first.first) + " began precedes that of " + name(second.first)
                    + ", since " + reason);
        }
        culprits.sort(Comparator.comparing((Span<Action> span) -> span.action() instanceof Action.Release)
                .thenComparingLong(span -> -span.invoked()));
        return new Violation(String.join(", but ", clauses), culprits);
    }
}
