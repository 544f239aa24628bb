package io.minos.scenarios.run.storm;

import java.time.Duration;

/**
 * The times of a storm's round, and the account of the writes that earn its faults.
 *
 * @param keepsOutage whether the round ends by taking the leader away
 * @param dueNanos when the next fault is drawn
 * @param owedNanos what the last round has left of the gap before the next fault
 * @param writesSpent how many writes must have been acknowledged before the next fault
 * @param stalledNanos for how long Minos itself has held the storm up
 */
record StormPace(
        long endNanos, boolean keepsOutage, long dueNanos, long owedNanos, long writesSpent, long stalledNanos) {
    static final StormPace INITIAL = new StormPace(0, false, 0, 0, 0, 0);
    private static final int WRITES_PER_FAULT = 2;
    /** So many faults may follow each other without a write in between. */
    private static final int IN_A_ROW = 3;

    StormPace beginRound(long nanos, Duration length, boolean endsWithOutage) {
        return new StormPace(
                nanos + length.toNanos(), endsWithOutage, nanos + owedNanos, 0, Long.MIN_VALUE, stalledNanos);
    }

    StormPace endRound(long nanos) {
        return new StormPace(endNanos, keepsOutage, dueNanos, Math.max(0, dueNanos - nanos), writesSpent, stalledNanos);
    }

    StormPace dueAt(long nanos) {
        return new StormPace(endNanos, keepsOutage, nanos, owedNanos, writesSpent, stalledNanos);
    }

    /** Charges the next fault to the writes, of which only the latest count as savings. */
    StormPace charged(long writes) {
        long spent = Math.max(writesSpent, writes - IN_A_ROW * WRITES_PER_FAULT) + WRITES_PER_FAULT;
        return new StormPace(endNanos, keepsOutage, dueNanos, owedNanos, spent, stalledNanos);
    }

    StormPace stalledFor(long nanos) {
        return new StormPace(endNanos, keepsOutage, dueNanos, owedNanos, writesSpent, stalledNanos + nanos);
    }
}
