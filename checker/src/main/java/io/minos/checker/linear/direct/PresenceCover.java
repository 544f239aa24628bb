package io.minos.checker.linear.direct;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The times at which an object certainly holds one of some values: a union of open intervals. */
final class PresenceCover<T> {
    private final ToLongFunction<T> to;
    /** By their beginnings. Each interval ends after all that begin earlier. */
    private final TreeMap<Long, T> intervals = new TreeMap<>();
    /** The end of each run of overlapping intervals, by its beginning. */
    private final TreeMap<Long, Long> runs = new TreeMap<>();

    PresenceCover(List<T> values, ToLongFunction<T> from, ToLongFunction<T> to) {
        this.to = to;
        long end = Long.MIN_VALUE;
        long run = Long.MIN_VALUE;
        for (T value : values.stream().sorted(Comparator.comparingLong(from)).toList()) {
            long begin = from.applyAsLong(value);
            if (to.applyAsLong(value) <= Math.max(begin, end)) continue;
            if (begin >= end) run = begin;
            end = to.applyAsLong(value);
            intervals.put(begin, value);
            runs.put(run, end);
        }
    }

    /** Returns the first time, from this one on, at which none of the values need be there. */
    long firstGap(long time) {
        Map.Entry<Long, Long> run = runs.lowerEntry(time);
        return run == null ? time : Math.max(time, run.getValue());
    }

    /** Returns the fewest values that cover the time from {@code begin} to {@code end}, or to the first gap. */
    List<T> covering(long begin, long end) {
        List<T> chain = new ArrayList<>();
        long time = begin;
        while (time <= end && firstGap(time) > time) {
            T value = intervals.lowerEntry(time).getValue();
            chain.add(value);
            time = to.applyAsLong(value);
        }
        return chain;
    }
}
