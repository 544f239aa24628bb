package io.minos.scenarios.cluster.maelstrom;

/** How the latencies of messages are spread around their mean, by Maelstrom's names. */
public enum LatencyDistribution {
    CONSTANT,
    /** From 0 to twice the mean. */
    UNIFORM,
    EXPONENTIAL;

    /** Returns a latency as a multiple of the mean, given a uniform random number from 0 to below 1. */
    double draw(double uniform) {
        return switch (this) {
            case CONSTANT -> 1;
            case UNIFORM -> 2 * uniform;
            case EXPONENTIAL -> -Math.log1p(-uniform);
        };
    }
}
