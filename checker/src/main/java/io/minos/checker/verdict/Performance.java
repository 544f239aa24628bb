package io.minos.checker.verdict;

/**
 * How much of one kind of operation the store did, and how fast.
 *
 * @param f the kind, by its name in the history
 * @param okPerSecond from the first invocation of this kind to its last answer
 * @param p50Nanos of the latencies of those that were ok, by nearest rank, as is {@code p99Nanos}; 0: none was ok
 */
public record Performance(
        String f,
        long operations,
        long ok,
        long fail,
        long info,
        double okPerSecond,
        long p50Nanos,
        long p99Nanos,
        long maxNanos) {}
