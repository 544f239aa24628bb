package io.minos.scenarios.shrink.internal;

import io.minos.scenarios.shrink.RepeatRate;
import java.util.stream.IntStream;

/**
 * Derives how often a regression must run from its measured repeat rate. Ten failures in ten runs do not prove a rate
 * of 100%, so this uses Laplace's rule of succession, which allows for the size of the sample.
 */
final class Repeats {
    private static final double MISS_MAX = 0.05;
    /** A pull request cannot wait for more. */
    private static final int RUNS_MAX = 20;

    private Repeats() {}

    /** Returns the fewest runs that catch the bug in 95% of the cases, up to a limit. */
    static int needed(RepeatRate rate) {
        return IntStream.range(1, RUNS_MAX).filter(runs -> miss(rate, runs) <= MISS_MAX).findFirst().orElse(RUNS_MAX);
    }

    /** Returns the probability that so many runs all pass although the bug is there. */
    static double miss(RepeatRate rate, int runs) {
        double miss = 1;
        for (int passed = 0; passed < runs; passed++) {
            miss *= (rate.runs() - rate.failed() + passed + 1.0) / (rate.runs() + passed + 2.0);
        }
        return miss;
    }
}
