package io.minos.checker.judge;

import io.minos.checker.verdict.Performance;
import org.HdrHistogram.Histogram;

/** The performance of one kind of operation over the segments of a long run. Percentiles have three significant digits. */
final class SegmentedPerformance {
    private static final int SIGNIFICANT_DIGITS = 3;

    private final String f;
    private final Histogram latencies = new Histogram(SIGNIFICANT_DIGITS);
    private long operations;
    private long ok;
    private long fail;
    private long maxNanos;
    private double sumOfRates;

    SegmentedPerformance(String f) {
        this.f = f;
    }

    void add(Performance segment) {
        operations += segment.operations();
        ok += segment.ok();
        fail += segment.fail();
        maxNanos = Math.max(maxNanos, segment.maxNanos());
        sumOfRates += segment.okPerSecond();
    }

    void addLatency(long nanos) {
        latencies.recordValue(Math.max(0, nanos));
    }

    Performance over(int segments) {
        return new Performance(
                f,
                operations,
                ok,
                fail,
                operations - ok - fail,
                Math.round(sumOfRates * 10 / segments) / 10.0,
                percentile(50),
                percentile(99),
                maxNanos);
    }

    private long percentile(int percent) {
        return Math.min(maxNanos, latencies.getValueAtPercentile(percent));
    }
}
