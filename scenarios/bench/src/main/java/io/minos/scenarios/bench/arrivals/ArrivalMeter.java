package io.minos.scenarios.bench.arrivals;

import io.minos.checker.history.Event;
import io.minos.checker.measure.plan.ArrivalAccount;
import org.HdrHistogram.Histogram;

/** Measures an open-loop load by the events of its history, and not by what the load says of itself. Thread-safe. */
final class ArrivalMeter {
    /**
     * @param sent the requests that went to the store
     * @param openMax the most requests that awaited a response at one time
     * @param lateMillisP99 of the time from a request's planned arrival to its invocation
     */
    record Reading(long sent, long openMax, double lateMillisP99, double lateMillisMax) {}

    private final Histogram lateNanos = new Histogram(3);
    private long sent;
    private long open;
    private long openMax;

    synchronized void observe(Event event) {
        if (event.process().equals(Event.RUNNER)) return;
        Long arrivedNanos = event.arrivedNanos();
        if (arrivedNanos != null) {
            lateNanos.recordValue(event.timeNanos() - arrivedNanos);
            sent++;
            open++;
        } else if (ArrivalAccount.NO_FREE_CLIENT.equals(event.error())) {
            sent--;
            open--;
        } else {
            openMax = Math.max(openMax, open--);
        }
    }

    /** Returns what has happened since the last reading. */
    synchronized Reading read() {
        var reading =
                new Reading(sent, openMax, lateNanos.getValueAtPercentile(99) / 1e6, lateNanos.getMaxValue() / 1e6);
        lateNanos.reset();
        sent = 0;
        openMax = 0;
        return reading;
    }
}
