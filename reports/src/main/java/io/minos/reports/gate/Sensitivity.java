package io.minos.reports.gate;

import io.minos.reports.plot.Units;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/**
 * What it means that so many runs were clean: how probably they would have shown a bug, if there is one. Exact, by the binomial
 * distribution; runs are taken to be independent, which they are under different seeds.
 *
 * @param runs without a violation, waived or not; each scenario and seed once
 */
public record Sensitivity(long runs) {
    /** What is usual, where a policy does not say how sure it wants to be. */
    public static final double CONFIDENCE = 0.95;

    /** The probability that at least one of the runs shows a bug that shows in one run of {@code oneRunIn}. */
    public double seen(long oneRunIn) {
        return -Math.expm1(runs * Math.log1p(-1.0 / oneRunIn));
    }

    /** How many clean runs it takes to have seen such a bug with this probability. */
    public static long runsFor(long oneRunIn, double confidence) {
        return Math.max(1, (long) Math.ceil(Math.log1p(-confidence) / Math.log1p(-1.0 / oneRunIn)));
    }

    /** How many more it takes. */
    public long missing(long oneRunIn, double confidence) {
        return Math.max(0, runsFor(oneRunIn, confidence) - runs);
    }

    /**
     * The rarest bug that would have been seen with this probability shows in one run of so many: a third of the runs for 95%,
     * which is known as the rule of three. 0: there was no run.
     */
    public double rarest(double confidence) {
        return runs == 0 ? 0 : 1 / -Math.expm1(Math.log1p(-confidence) / runs);
    }

    /** What the runs are worth, and how many more would be worth more. */
    public String sentence() {
        if (runs == 0) {
            return "No run passed, so no bug is ruled out.";
        }
        return String.format(
                Locale.ROOT,
                "%s can rule out only bugs that occur in at least %s of runs (at %s confidence)."
                        + " A 1-in-10 bug needs %,d more runs, and a 1-in-100 bug %,d more.",
                Units.count(runs, "passing run"),
                percent(1 / rarest(CONFIDENCE)),
                percent(CONFIDENCE),
                missing(10, CONFIDENCE),
                missing(100, CONFIDENCE));
    }

    /** {@code 95%}; only what is certain is 100%, and only what cannot be is 0%. */
    static String percent(double probability) {
        double percent = 100 * probability;
        if (percent > 99.9 && percent < 100) {
            return "over 99.9%";
        }
        return percent > 0 && percent < 0.1
                ? "under 0.1%"
                : BigDecimal.valueOf(percent)
                                .setScale(1, RoundingMode.HALF_UP)
                                .stripTrailingZeros()
                                .toPlainString() + "%";
    }
}
