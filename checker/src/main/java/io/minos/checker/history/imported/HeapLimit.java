package io.minos.checker.history.imported;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/** Lets a reader refuse input with a message, before the input fills the heap and ends the JVM. */
public final class HeapLimit {
    /** Judging a history needs about as much memory again as holding it. */
    private static final double LIVE_SHARE_MAX = 0.5;

    private static final double COLLECT_AT_SHARE = 0.55;

    private HeapLimit() {}

    /** Returns whether live objects take more than half of the heap. It collects garbage only when that seems so. */
    public static boolean isReached() {
        Runtime runtime = Runtime.getRuntime();
        double suspicious = COLLECT_AT_SHARE * runtime.maxMemory();
        if (used(runtime) < suspicious || tenured() < suspicious) return false;
        System.gc();
        return used(runtime) > LIVE_SHARE_MAX * runtime.maxMemory();
    }

    /** Returns the end of a refusal: how large the heap is, and how to get a larger one. */
    public static String advice() {
        return "more than half of the heap of " + (Runtime.getRuntime().maxMemory() >> 20)
                + " MiB; MINOS_JAVA_OPTS=-Xmx… makes it larger";
    }

    private static long used(Runtime runtime) {
        return runtime.totalMemory() - runtime.freeMemory();
    }

    /** Only the old generation supports usage thresholds; the young one is mostly garbage. */
    private static long tenured() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .mapToLong(pool -> pool.getUsage().getUsed())
                .sum();
    }
}
