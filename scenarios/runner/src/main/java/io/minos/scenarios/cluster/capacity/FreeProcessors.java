package io.minos.scenarios.cluster.capacity;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/**
 * Lets a hunt or a shrink start a further cluster when half a processor has been idle for a while, and the memory
 * suffices. For one thread.
 */
public final class FreeProcessors implements IntPredicate {
    /** A new cluster has begun its load by then. */
    private static final long WINDOW_NANOS = Duration.ofSeconds(3).toNanos();
    /** The idle time of a shorter while is mostly noise. */
    private static final long SAMPLE_NANOS = Duration.ofMillis(500).toNanos();

    private static final double IDLE_MIN = 0.5;
    /** A cluster that has ended leaves its share to the next one, unless the processors were all busy. */
    private static final double IDLE_MIN_TO_REPLACE = 0.2;

    private static final int CLUSTERS_MAX = 32;
    /** A cluster that waits for a timeout or for a dead node takes almost no processor time. */
    private static final long CLUSTERS_PER_PROCESSOR = 3;

    /** More clusters than this need more idle time, because a calm must not pass for a cluster that waits. */
    private final int processors;

    private final int clustersMax;
    private final IntPredicate memory;
    private final DoubleSupplier idle;
    private final LongSupplier nanos;
    private long sinceNanos;
    private int allowed;

    /**
     * @param clustersMax how many may work at once
     * @param memory says whether a cluster fits beside so many others
     * @param idle returns how many processors have been idle since its last call
     */
    public FreeProcessors(
            int processors, int clustersMax, IntPredicate memory, DoubleSupplier idle, LongSupplier nanos) {
        this.memory = memory;
        this.processors = processors;
        this.clustersMax = clustersMax;
        this.idle = idle;
        this.nanos = nanos;
        sinceNanos = nanos.getAsLong();
    }

    /**
     * @param light how many clusters beyond one for each processor need no more idle time than the others
     * @param notices is told once if memory limits the clusters
     */
    public static FreeProcessors ofThisMachine(int light, Consumer<String> notices) {
        int processors = Runtime.getRuntime().availableProcessors();
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return new FreeProcessors(
                processors + light,
                (int) Math.min(CLUSTERS_MAX, CLUSTERS_PER_PROCESSOR * processors),
                ClusterMemory.ofThisMachine(notices)::hasRoom,
                () -> {
                    double load = system.getCpuLoad();
                    return load < 0 ? 0 : processors * (1 - load);
                },
                System::nanoTime);
    }

    @Override
    public boolean test(int running) {
        return allows(running, 0);
    }

    /** @param waiting how many of the running clusters only wait, and so take memory but hardly any processor time */
    public boolean allows(int running, int waiting) {
        boolean replaces = running < allowed;
        if (running > 0 && !replaces && nanos.getAsLong() - sinceNanos < WINDOW_NANOS) return false;
        double free = sample();
        double needed = (replaces ? IDLE_MIN_TO_REPLACE : IDLE_MIN) + (running < processors ? 0 : IDLE_MIN);
        return decide(running, running == 0 || (running - waiting < clustersMax && free >= needed && fits(running)));
    }

    /**
     * Returns whether a cluster may take the place of one that only waits. While the processors are busy, that one may
     * be at work on its recovery, which a further load would delay. It is then replaced only when it is stuck, since it
     * may also spin, and only a few are, lest the clusters starve each other.
     *
     * @param stuck whether each has waited for longer than a sound cluster does on a busy machine
     */
    public boolean allowsReplacement(int running, int waiting, boolean stuck) {
        if (nanos.getAsLong() - sinceNanos < SAMPLE_NANOS) return false;
        return decide(running, (sample() >= IDLE_MIN || (stuck && waiting <= processors)) && fits(running));
    }

    private double sample() {
        sinceNanos = nanos.getAsLong();
        return idle.getAsDouble();
    }

    private boolean fits(int running) {
        return running < CLUSTERS_MAX && memory.test(running);
    }

    private boolean decide(int running, boolean starts) {
        allowed = running + (starts ? 1 : 0);
        return starts;
    }
}
