package io.minos.checker.judge;

import io.minos.checker.verdict.Performance;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The performance of one kind of operation over the segments of a long run. Percentiles have three significant digits. */
final class SegmentedPerformance {
    private static final long SIGNIFICANT = 1_000;

    private final String f;
    private final NavigableMap<Long, Long> countsByLatency = new TreeMap<>();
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
        long unit = 1;
        while (nanos / unit >= SIGNIFICANT) {
            unit *= 10;
        }
        countsByLatency.merge(nanos / unit * unit, 1L, Long::sum);
    }

    Performance over(int segments) {
        return new Performance(f, operations, ok, fail, operations - ok - fail, Math.round(sumOfRates * 10 / segments) / 10.0,
                percentile(50), percentile(99), maxNanos);
    }

    private long percentile(int percent) {
        long left = (ok * percent + 99) / 100;
        for (Map.Entry<Long, Long> latency : countsByLatency.entrySet()) {
            left -= latency.getValue();
            if (left <= 0) {
                return latency.getKey();
            }
        }
        return 0;
    }
}
