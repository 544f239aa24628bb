package io.minos.checker.verdict;

import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.commons.statistics.descriptive.Quantile;
import org.apache.commons.statistics.descriptive.Quantile.EstimationMethod;

/**
 * Of times that were measured; median and p90 by nearest rank, so that each figure is one that was seen.
 *
 * @param count at least 1: what was never seen has no distribution
 */
public record Distribution(long count, long medianMillis, long p90Millis, long maxMillis) {
    /** Empty: there are none. */
    public static Optional<Distribution> of(LongStream millis) {
        long[] sorted = millis.sorted().toArray();
        return sorted.length == 0 ? Optional.empty() : Optional.of(new Distribution(sorted.length, rank(sorted, 0.5), rank(sorted, 0.9), sorted[sorted.length - 1]));
    }

    /** Returns the smallest value that at least this share does not exceed, or 0 if there are none. */
    public static long rank(long[] sorted, double share) {
        return sorted.length == 0 ? 0 : (long) Quantile.withDefaults().with(EstimationMethod.HF1)
                .evaluate(sorted.length, index -> sorted[index], share);
    }
}
