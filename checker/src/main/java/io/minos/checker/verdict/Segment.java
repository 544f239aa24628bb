package io.minos.checker.verdict;

import java.util.Map;

/**
 * The figures of one segment of a long run. A figure that was not measured is 0.
 *
 * @param startNanos since the first segment began
 * @param faults how many took effect
 */
public record Segment(
        int number,
        long startNanos,
        Verdict verdict,
        String reason,
        long operations,
        long faults,
        Map<String, Node> nodes,
        long driverHeapBytes) {

    /** Memory and disk are those at the end of the segment, and the latencies those of its successful operations. */
    public record Node(long memoryBytes, long diskBytes, long p50Nanos, long p99Nanos) {}
}
