package io.minos.scenarios.shrink;

import io.minos.checker.history.Quantity;

/** In how many of some runs of one scenario the violation recurred. */
public record RepeatRate(int failed, int runs) {
    static final RepeatRate NONE = new RepeatRate(0, 0);

    RepeatRate and(boolean recurred) {
        return new RepeatRate(failed + (recurred ? 1 : 0), runs + 1);
    }

    /** Returns the probability that so many further runs all pass, by Laplace's rule of succession. */
    public double chanceToMiss(int further) {
        double miss = 1;
        for (int passed = 0; passed < further; passed++) {
            miss *= (runs - failed + passed + 1.0) / (runs + passed + 2.0);
        }
        return miss;
    }

    /** Returns {@code 4 of 5 runs}, or {@code not measured}. */
    public String text() {
        return runs == 0 ? "not measured" : failed + " of " + Quantity.of(runs, "run");
    }
}
