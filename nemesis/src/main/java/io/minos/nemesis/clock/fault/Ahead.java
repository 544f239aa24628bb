package io.minos.nemesis.clock.fault;

import java.util.function.LongUnaryOperator;

/**
 * How far a clock can be ahead of another, going by what both have shown: from so many nanoseconds to so many.
 *
 * @param max less than {@code min}: what they have shown cannot be
 */
record Ahead(long min, long max) {
    static final Ahead UNKNOWN = new Ahead(Long.MIN_VALUE / 4, Long.MAX_VALUE / 4);
    private static final long SECOND = 1_000_000_000;
    /** Clocks are not read at once. */
    private static final long SLACK = 5_000_000;

    /**
     * Of a clock that shows whole seconds.
     *
     * @param second that it showed
     * @param asked when it was asked, by the other clock, in nanoseconds
     * @param answered and when the answer was there
     * @param other what the other clock would have shown instead
     */
    static Ahead of(long second, long asked, long answered, LongUnaryOperator other) {
        return new Ahead(
                second * SECOND - other.applyAsLong(answered) - SLACK,
                (second + 1) * SECOND - other.applyAsLong(asked) + SLACK);
    }

    /** When both are so. */
    Ahead and(Ahead also) {
        return new Ahead(Math.max(min, also.min), Math.min(max, also.max));
    }

    boolean isPossible() {
        return min <= max;
    }

    long width() {
        return max - min;
    }
}
