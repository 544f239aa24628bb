package io.minos.reports.compare;

import java.util.List;
import java.util.Optional;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * Where the truth lies behind a few measurements of the same thing, which noise disturbs.
 *
 * @param middle their mean
 */
public record Interval(double low, double middle, double high) {
    /** Of fewer, nothing can be told. */
    static final int LEAST = 3;

    /**
     * Student's interval around the mean; empty if there are fewer than {@value #LEAST}.
     *
     * @param risk how probable it may be that the truth lies outside
     */
    static Optional<Interval> of(List<Double> measured, double risk) {
        int count = measured.size();
        if (count < LEAST) {
            return Optional.empty();
        }
        double mean = measured.stream().mapToDouble(Double::doubleValue).sum() / count;
        double squares = measured.stream()
                .mapToDouble(each -> (each - mean) * (each - mean))
                .sum();
        double reach = reachPerDeviation(risk, count) * Math.sqrt(squares / (count - 1));
        return Optional.of(new Interval(mean - reach, mean, mean + reach));
    }

    static double reachPerDeviation(double risk, int count) {
        return TDistribution.of(count - 1).inverseSurvivalProbability(risk / 2) / Math.sqrt(count);
    }

    double halfWidth() {
        return (high - low) / 2;
    }

    /**
     * Returns how many measurements in all narrow this interval to a half-width, if they scatter like those so far.
     *
     * @param count how many this interval was made from
     * @return at most {@code countMax}
     */
    int countFor(double halfWidth, double risk, int count, int countMax) {
        double deviation = halfWidth() / reachPerDeviation(risk, count);
        int tooFew = count;
        int enough = countMax;
        while (enough - tooFew > 1) {
            int middle = (tooFew + enough) >>> 1;
            if (reachPerDeviation(risk, middle) * deviation <= halfWidth) {
                enough = middle;
            } else {
                tooFew = middle;
            }
        }
        return enough;
    }

    /** Noise alone would hardly do this. */
    boolean excludesZero() {
        return low > 0 || high < 0;
    }
}
