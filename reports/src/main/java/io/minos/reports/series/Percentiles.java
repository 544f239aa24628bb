package io.minos.reports.series;

import io.minos.checker.verdict.Distribution;
import java.util.stream.LongStream;

/** Nearest-rank percentiles of latencies, in nanoseconds; exact, and zero when there are none. */
public record Percentiles(long count, long p50Nanos, long p99Nanos, long maxNanos) {
    static Percentiles of(long[] latencies) {
        long[] sorted = LongStream.of(latencies).sorted().toArray();
        return new Percentiles(sorted.length, Distribution.rank(sorted, 0.5), Distribution.rank(sorted, 0.99),
                Distribution.rank(sorted, 1));
    }
}
