package io.minos.checker.internal.isolation;

import io.minos.checker.linear.Budget;

/** Ends a search when its budget does. Every loop over the history counts its steps here. */
record StepMeter(Budget budget) {
    /** Passes through the loops, so that none of them has to report that it did not finish. */
    static final class Exhausted extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Exhausted() {
            super("the budget is exhausted", null, false, false);
        }
    }

    void steps(long count) {
        if (!budget.spend(0, count)) throw new Exhausted();
    }

    /** Counts memory, in words of 8 bytes, that grows with the search and not with the history. */
    void keep(long words) {
        if (!budget.spend(words)) throw new Exhausted();
    }
}
