package io.minos.checker.history;

import java.util.List;
import java.util.function.ToLongFunction;

/** Lists in the order of a number that each element has. */
public final class Sorted {
    private Sorted() {}

    /** The place of the first element whose number is not below this one; the list's size: there is none. */
    public static <T> int firstNotBelow(long number, List<T> sorted, ToLongFunction<T> numberOf) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (numberOf.applyAsLong(sorted.get(middle)) < number) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the elements whose numbers are at least {@code from} and below {@code to}. */
    public static <T> List<T> between(long from, long to, List<T> sorted, ToLongFunction<T> numberOf) {
        int first = firstNotBelow(from, sorted, numberOf);
        return sorted.subList(first, Math.max(first, firstNotBelow(to, sorted, numberOf)));
    }
}
