package io.minos.checker.measure.service;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A set of instants, as sorted intervals that do not touch. A query takes logarithmic time. Immutable. */
final class Periods {
    /** Later than any event, and small enough to add to. */
    static final long NEVER = Long.MAX_VALUE / 4;

    static final Periods NONE = new Periods(List.of());

    /** An interval that includes its start and excludes its end. */
    record Interval(long fromNanos, long toNanos) {}

    private final long[] starts;
    private final long[] ends;
    /** The total length of the intervals before each one, and at last that of all. */
    private final long[] lengthsBefore;

    private Periods(List<Interval> disjoint) {
        starts = new long[disjoint.size()];
        ends = new long[disjoint.size()];
        lengthsBefore = new long[disjoint.size() + 1];
        for (int i = 0; i < starts.length; i++) {
            starts[i] = disjoint.get(i).fromNanos();
            ends[i] = disjoint.get(i).toNanos();
            lengthsBefore[i + 1] = lengthsBefore[i] + ends[i] - starts[i];
        }
    }

    static Periods of(long fromNanos, long toNanos) {
        return fromNanos < toNanos ? new Periods(List.of(new Interval(fromNanos, toNanos))) : NONE;
    }

    /** Returns the union of intervals, which may be empty, overlap and come in any order. */
    static Periods of(Collection<Interval> intervals) {
        if (intervals.isEmpty()) return NONE;
        List<Interval> sorted = new ArrayList<>(intervals);
        sorted.removeIf(interval -> interval.fromNanos() >= interval.toNanos());
        sorted.sort(Comparator.comparingLong(Interval::fromNanos));
        List<Interval> merged = new ArrayList<>();
        for (Interval next : sorted) {
            Interval last = merged.isEmpty() ? null : merged.get(merged.size() - 1);
            if (last == null || last.toNanos() < next.fromNanos()) {
                merged.add(next);
            } else if (last.toNanos() < next.toNanos()) {
                merged.set(merged.size() - 1, new Interval(last.fromNanos(), next.toNanos()));
            }
        }
        return new Periods(merged);
    }

    List<Interval> intervals() {
        return IntStream.range(0, starts.length)
                .mapToObj(i -> new Interval(starts[i], ends[i]))
                .toList();
    }

    boolean isEmpty() {
        return starts.length == 0;
    }

    long nanos() {
        return lengthsBefore[starts.length];
    }

    boolean contains(long nanos) {
        return endOfPeriodAt(nanos) > nanos;
    }

    /** Returns the end of the interval that contains the instant, or the instant itself if none does. */
    long endOfPeriodAt(long nanos) {
        int last = lastStartingBy(nanos);
        return last < 0 ? nanos : Math.max(nanos, ends[last]);
    }

    /** Returns the start of the first interval that begins after the instant, or {@link #NEVER}. */
    long nextStart(long nanos) {
        int next = lastStartingBy(nanos) + 1;
        return next < starts.length ? starts[next] : NEVER;
    }

    /** Returns how much of the time between two instants belongs to this set. */
    long overlapNanos(long fromNanos, long toNanos) {
        return fromNanos < toNanos ? nanosBefore(toNanos) - nanosBefore(fromNanos) : 0;
    }

    Periods union(Periods other) {
        return of(
                Stream.concat(intervals().stream(), other.intervals().stream()).toList());
    }

    Periods within(long fromNanos, long toNanos) {
        return isEmpty() ? NONE : minus(of(-NEVER, fromNanos)).minus(of(toNanos, NEVER));
    }

    Periods minus(Periods other) {
        List<Interval> rest = new ArrayList<>();
        for (int i = 0; i < starts.length; i++) {
            long from = other.endOfPeriodAt(starts[i]);
            while (from < ends[i]) {
                long to = Math.min(ends[i], other.nextStart(from));
                rest.add(new Interval(from, to));
                from = other.endOfPeriodAt(to);
            }
        }
        return new Periods(rest);
    }

    /** Returns how much of this set lies before the instant. */
    long nanosBefore(long nanos) {
        int last = lastStartingBy(nanos);
        return last < 0 ? 0 : lengthsBefore[last] + Math.min(nanos, ends[last]) - starts[last];
    }

    private int lastStartingBy(long nanos) {
        int found = Arrays.binarySearch(starts, nanos);
        return found >= 0 ? found : -found - 2;
    }
}
