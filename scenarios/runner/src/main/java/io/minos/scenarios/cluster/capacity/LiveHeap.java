package io.minos.scenarios.cluster.capacity;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.List;

/**
 * Measures the most that has been in the heap for long. A large heap is seldom collected, so its peak is mostly garbage.
 * A peak that could limit the clusters therefore counts only with what survives a collection. For one thread.
 */
final class LiveHeap {
    private static final Duration COLLECTED_EVERY = Duration.ofSeconds(10);

    private final long trustedBytesMax;
    private long collectedNanos = System.nanoTime() - COLLECTED_EVERY.toNanos();
    private long liveBytesMax;

    /** @param trustedBytesMax a peak up to this size is taken as it is */
    LiveHeap(long trustedBytesMax) {
        this.trustedBytesMax = trustedBytesMax;
    }

    long peakBytes() {
        long peak = peakOfPools();
        if (peak <= trustedBytesMax) return Math.max(peak, liveBytesMax);
        if (System.nanoTime() - collectedNanos >= COLLECTED_EVERY.toNanos()) {
            ManagementFactory.getMemoryMXBean().gc();
            collectedNanos = System.nanoTime();
            pools().forEach(MemoryPoolMXBean::resetPeakUsage);
            liveBytesMax = Math.max(liveBytesMax, peakOfPools());
        }
        return liveBytesMax;
    }

    private static long peakOfPools() {
        return pools().stream().mapToLong(pool -> pool.getPeakUsage().getUsed()).sum();
    }

    /** The pools of young objects, which fill up in any case, are those that have no threshold. */
    private static List<MemoryPoolMXBean> pools() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .filter(MemoryPoolMXBean::isUsageThresholdSupported)
                .toList();
    }
}
