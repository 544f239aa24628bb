package io.minos.scenarios.cluster.internal;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/** Lets a hunt or a shrink start a further cluster when half a processor has been idle for a while. For one thread. */
public final class FreeProcessors implements IntPredicate {
    /** A new cluster has begun its load by then. */
    private static final long WINDOW_NANOS = Duration.ofSeconds(3).toNanos();
    private static final long HEAP_PER_CLUSTER = 1L << 30;
    private static final double IDLE_MIN = 0.5;
    /** A cluster that has ended leaves its share to the next one, unless the processors were all busy. */
    private static final double IDLE_MIN_TO_REPLACE = 0.2;
    private static final int CLUSTERS_MAX = 32;
    /** A cluster that waits for a timeout or for a dead node takes almost no processor time. */
    private static final long CLUSTERS_PER_PROCESSOR = 3;

    /** More clusters than this need more idle time, because a calm must not pass for a cluster that waits. */
    private final int processors;
    private final int clustersMax;
    private final DoubleSupplier idle;
    private final LongSupplier nanos;
    private long sinceNanos;
    private int allowed;

    /** @param idle returns how many processors have been idle since its last call */
    FreeProcessors(int processors, int clustersMax, DoubleSupplier idle, LongSupplier nanos) {
        this.processors = processors;
        this.clustersMax = clustersMax;
        this.idle = idle;
        this.nanos = nanos;
        sinceNanos = nanos.getAsLong();
    }

    /** @param light how many clusters beyond one for each processor need no more idle time than the others */
    public static FreeProcessors ofThisMachine(int light) {
        int processors = Runtime.getRuntime().availableProcessors();
        long byHeap = Runtime.getRuntime().maxMemory() / HEAP_PER_CLUSTER;
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return new FreeProcessors(processors + light,
                (int) Math.min(CLUSTERS_MAX, Math.min(CLUSTERS_PER_PROCESSOR * processors, byHeap)), () -> {
            double load = system.getCpuLoad();
            return load < 0 ? 0 : processors * (1 - load);
        }, System::nanoTime);
    }

    @Override
    public boolean test(int running) {
        boolean replaces = running < allowed;
        if (running > 0 && !replaces && nanos.getAsLong() - sinceNanos < WINDOW_NANOS) return false;
        sinceNanos = nanos.getAsLong();
        double free = idle.getAsDouble();
        double needed = (replaces ? IDLE_MIN_TO_REPLACE : IDLE_MIN) + (running < processors ? 0 : IDLE_MIN);
        boolean starts = running == 0 || (running < clustersMax && free >= needed);
        allowed = running + (starts ? 1 : 0);
        return starts;
    }
}
