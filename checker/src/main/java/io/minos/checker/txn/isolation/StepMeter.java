package io.minos.checker.txn.isolation;

import io.minos.checker.linear.Budget;

/** Ends a search when its budget does. Every loop over the history counts its steps here. */
final class StepMeter {
    /** Passes through the loops, so that none of them has to report that it did not finish. */
    static final class Exhausted extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Exhausted() {
            super("the budget is exhausted", null, false, false);
        }
    }

    private final Budget budget;
    private long spent;
    private long alarm = Long.MAX_VALUE;
    private Runnable atAlarm = () -> {};

    StepMeter(Budget budget) {
        this.budget = budget;
    }

    void steps(long count) {
        if (!budget.spend(0, count)) throw new Exhausted();
        spent += count;
        if (spent < alarm) return;
        cancelAlarm();
        atAlarm.run();
    }

    /** Counts memory, in words of 8 bytes, that grows with the search and not with the history. */
    void keep(long words) {
        if (!budget.spend(words)) throw new Exhausted();
    }

    long spent() {
        return spent;
    }

    /** Interrupts the search once, after so many more steps. It goes on unless the action throws. */
    void setAlarm(long steps, Runnable action) {
        alarm = spent + steps;
        atAlarm = action;
    }

    void cancelAlarm() {
        alarm = Long.MAX_VALUE;
    }

    /** Ends the search after so many more steps, even if its budget lasts. */
    void limit(long steps) {
        setAlarm(steps, () -> {
            throw new Exhausted();
        });
    }
}
