package io.minos.scenarios.cluster.maelstrom;

import java.time.Duration;

/**
 * What may happen to any message between two nodes.
 *
 * @param latency its mean
 * @param loss the share that never arrives, from 0 to 1
 * @param duplication the share that arrives twice
 * @param delaysServices whether messages between nodes and services have the latency too, as in Maelstrom
 */
public record Weather(
        Duration latency, double loss, double duplication, LatencyDistribution distribution, boolean delaysServices) {
    public static final Weather FAIR = new Weather(Duration.ZERO, 0, 0);

    /** Each message between nodes takes its own time, up to twice the mean. */
    public Weather(Duration latency, double loss, double duplication) {
        this(latency, loss, duplication, LatencyDistribution.UNIFORM, false);
    }

    public Weather {
        if (latency.isNegative()) {
            throw new IllegalArgumentException("the latency must not be negative");
        }
        if (!(loss >= 0 && loss < 1) || !(duplication >= 0 && duplication <= 1)) {
            throw new IllegalArgumentException("loss must be 0 to 1, and less than 1, and duplication 0 to 1");
        }
    }
}
