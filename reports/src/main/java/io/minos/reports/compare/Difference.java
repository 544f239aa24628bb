package io.minos.reports.compare;

import io.minos.reports.plot.Units;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * How a quantity changed from A to B.
 *
 * @param each one a pair: the logarithm of a ratio, or milliseconds ({@link Quantity#isRatio})
 * @param interval empty: there are too few pairs to tell
 */
public record Difference(Quantity quantity, List<Double> each, Optional<Interval> interval) {
    /**
     * How probable it may be that a store differs from itself in any quantity. Bonferroni: each may take its share, so that all
     * intervals hold together.
     */
    static final double RISK = 0.01;

    /** An interval that reaches further from its mean can hide a difference that matters: a fifth, or a second. */
    private static final double RATIO_HALF_WIDTH_MAX = Math.log(1.2);

    private static final double MILLIS_HALF_WIDTH_MAX = 1_000;
    private static final int MORE_PAIRS_MAX = 10_000;
    private static final double TEN_TIMES = Math.log(10);
    private static final double PERCENT = 100;

    public Difference {
        each = List.copyOf(each);
    }

    static Difference of(Quantity quantity, List<Pair> pairs) {
        List<Double> each = pairs.stream()
                .map(quantity::change)
                .filter(change -> change.isPresent())
                .map(change -> change.getAsDouble())
                .toList();
        return new Difference(quantity, each, Interval.of(each, riskPerQuantity()));
    }

    private static double riskPerQuantity() {
        return RISK / Quantity.values().length;
    }

    /**
     * Returns about how many more pairs of runs it takes to tell a difference that matters from noise. It is 0 if those
     * so far do, or if the quantity was not measured at all.
     */
    public int morePairsNeeded() {
        if (interval.isEmpty()) {
            return each.isEmpty() ? 0 : Interval.LEAST - each.size();
        }
        double halfWidthMax = quantity.isRatio() ? RATIO_HALF_WIDTH_MAX : MILLIS_HALF_WIDTH_MAX;
        if (isReal() || interval.get().halfWidth() <= halfWidthMax) {
            return 0;
        }
        int count = Math.max(each.size(), Interval.LEAST);
        // A large mean is told from noise as soon as the interval no longer reaches zero.
        double halfWidth = Math.max(halfWidthMax, Math.abs(interval.get().middle()));
        return interval.get().countFor(halfWidth, riskPerQuantity(), count, count + MORE_PAIRS_MAX) - count;
    }

    /** Returns {@code about 12 more pairs of runs are needed}. */
    String morePairs() {
        int more = morePairsNeeded();
        return (interval.isEmpty() || more == MORE_PAIRS_MAX ? "at least " : "about ")
                + Units.count(more)
                + (more == 1 ? " more pair of runs is needed" : " more pairs of runs are needed");
    }

    /** It is more than noise. */
    public boolean isReal() {
        return interval.filter(Interval::excludesZero).isPresent();
    }

    /** One plain sentence. */
    public String sentence() {
        if (interval.isEmpty()) {
            return each.isEmpty()
                    ? quantity.words() + " was not measured on both sides."
                    : quantity.words() + ": not enough runs to tell (" + Units.count(each.size(), "pair") + "); "
                            + morePairs() + ".";
        }
        Interval known = interval.get();
        if (morePairsNeeded() > 0) {
            return quantity.words() + ": not enough runs to tell (" + signed(known.middle()) + " in B, within "
                    + signed(known.low()) + " to " + signed(known.high()) + "); " + morePairs() + ".";
        }
        if (known.low() == known.high()) { // no noise at all
            return quantity.words() + " " + change(known.middle()) + ".";
        }
        return quantity.words() + " " + change(known.middle())
                + (isReal() ? ": more than noise" : ": no more than noise") + " (" + signed(known.low()) + " to "
                + signed(known.high()) + ").";
    }

    private String change(double value) {
        if (signed(value).equals("0")) {
            return "is the same in B";
        }
        String more = quantity.isRatio() ? "higher" : "longer";
        String less = quantity.isRatio() ? "lower" : "shorter";
        return "is " + signed(value).replaceFirst("^>\\+", "more than ").replaceFirst("^[+−]", "") + " "
                + (value > 0 ? more : less) + " in B";
    }

    /** {@code +21 %}, {@code −350 ms}; without a sign, if it rounds to nothing. How far beyond ten times it is says nothing. */
    public String signed(double value) {
        if (quantity.isRatio() && value > TEN_TIMES) {
            return ">+900 %";
        }
        String size = quantity.isRatio()
                ? String.format(Locale.ROOT, "%,.0f %%", Math.abs(Math.exp(value) - 1) * PERCENT)
                : Units.millis(Math.round(Math.abs(value)));
        return size.startsWith("0 ") ? "0" : (value > 0 ? "+" : "−") + size;
    }
}
