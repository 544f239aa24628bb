package io.minos.checker.linear.direct;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Sorts items so that they respect several interval orders at once, in n log n. */
final class IntervalOrders<T> {
    /** One item precedes another if it ends before the other starts. An item may end before its own start. */
    record Axis<T>(ToLongFunction<T> start, ToLongFunction<T> end) {}

    /** @param axis the position of the axis that orders the two */
    record Precedence<T>(T first, T second, int axis) {}

    /** What remains to be sorted, along one axis. */
    private final class Remainder {
        private final long[] start;
        private final long[] end;
        private final TreeSet<Integer> byEnd;
        private final Deque<Integer> byStart = new ArrayDeque<>();
        private final boolean[] free = new boolean[items.size()];

        private Remainder(Axis<T> axis) {
            start = items.stream().mapToLong(axis.start()).toArray();
            end = items.stream().mapToLong(axis.end()).toArray();
            byEnd = new TreeSet<>(
                    Comparator.<Integer>comparingLong(item -> end[item]).thenComparingInt(item -> item));
            IntStream.range(0, items.size()).forEach(byEnd::add);
            byEnd.stream().sorted(Comparator.comparingLong(item -> start[item])).forEach(byStart::add);
        }

        /** Returns an item that has to precede this one, or -1. */
        private int blocker(int item) {
            Integer first = byEnd.first();
            Integer other = first == item ? byEnd.higher(first) : first;
            return other != null && end[other] < start[item] ? other : -1;
        }

        private void release() {
            if (byEnd.isEmpty()) return;
            int first = byEnd.first();
            while (!byStart.isEmpty() && start[byStart.peek()] <= end[first]) free(byStart.remove());
            if (!free[first] && blocker(first) < 0) free(first);
        }

        private void free(int item) {
            if (free[item]) return;
            free[item] = true;
            if (remainders.stream().allMatch(remainder -> remainder.free[item])) ready.add(item);
        }
    }

    private final List<T> items;
    private final List<Remainder> remainders = new ArrayList<>();
    private final Deque<Integer> ready = new ArrayDeque<>();

    private IntervalOrders(List<T> items) {
        this.items = items;
    }

    /** @param explain describes a cycle, which has two precedences, or a few if items end before they start */
    static <T> List<T> sort(List<T> items, List<Axis<T>> axes, Function<List<Precedence<T>>, Violation> explain)
            throws Violation {
        IntervalOrders<T> orders = new IntervalOrders<>(items);
        axes.forEach(axis -> orders.remainders.add(orders.new Remainder(axis)));
        List<T> sorted = new ArrayList<>();
        while (sorted.size() < items.size()) {
            orders.remainders.forEach(remainder -> remainder.release());
            Integer next = orders.ready.poll();
            if (next == null) throw explain.apply(orders.cycle());
            orders.remainders.forEach(remainder -> remainder.byEnd.remove(next));
            sorted.add(items.get(next));
        }
        return sorted;
    }

    /** Every remaining item waits for one of the two that end first on some axis, so the walk soon repeats itself. */
    private List<Precedence<T>> cycle() {
        List<Integer> visited = new ArrayList<>();
        List<Precedence<T>> walk = new ArrayList<>();
        int item = remainders.get(0).byEnd.first();
        while (!visited.contains(item)) {
            visited.add(item);
            int axis = 0;
            while (remainders.get(axis).blocker(item) < 0) axis++;
            int blocker = remainders.get(axis).blocker(item);
            walk.add(new Precedence<>(items.get(blocker), items.get(item), axis));
            item = blocker;
        }
        return walk.subList(visited.indexOf(item), walk.size());
    }
}
