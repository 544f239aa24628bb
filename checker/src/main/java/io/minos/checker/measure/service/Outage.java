package io.minos.checker.measure.service;

import io.minos.checker.measure.service.Periods.Interval;
import java.util.List;

/**
 * The time between two successes on a curve. Its whole length is an upper bound of the downtime, on which a pass
 * rests. Only its {@linkplain #observed observed} part shows downtime, on which a violation rests.
 *
 * @param ended whether a success ends it; otherwise the curve does
 * @param triedNanos when a request first waited in it, or its end if none did
 * @param lull the time after its last failure in which no request was waiting
 * @param lastErrorNanos when its last error came, or a time before its start if it has none
 * @param excluded the part that a measure does not count
 * @param ambiguous the part that a measure counts, although another fault may explain it
 */
record Outage(
        long fromNanos,
        long toNanos,
        boolean ended,
        long triedNanos,
        Interval lull,
        long lastErrorNanos,
        Periods excluded,
        Periods ambiguous) {
    static final Interval NO_LULL = new Interval(0, 0);
    static final long NO_ERROR = Long.MIN_VALUE;

    Outage(long fromNanos, long toNanos, boolean ended, long triedNanos, Interval lull, long lastErrorNanos) {
        this(fromNanos, toNanos, ended, triedNanos, lull, lastErrorNanos, Periods.NONE, Periods.NONE);
    }

    /** Returns a time without any request. */
    static Outage unobserved(long fromNanos, long toNanos) {
        return new Outage(fromNanos, toNanos, false, toNanos, NO_LULL, NO_ERROR);
    }

    long nanos() {
        return toNanos - fromNanos - excluded.overlapNanos(fromNanos, toNanos);
    }

    /** Returns the part in which requests were tried, and none succeeded. */
    Periods observed() {
        return Periods.of(observedFromNanos(), toNanos)
                .minus(Periods.of(List.of(lull)))
                .minus(excluded);
    }

    long observedFromNanos() {
        return Math.max(fromNanos, triedNanos);
    }

    boolean hasErrors() {
        return lastErrorNanos > fromNanos;
    }

    /** Returns whether requests still failed when the curve ended, so that the length is no upper bound. */
    boolean isOpen() {
        return !ended && hasErrors();
    }

    /** Returns the rest of this outage from a later start on. */
    Outage since(long startNanos, Periods without, Periods unclear) {
        return new Outage(startNanos, toNanos, ended, triedNanos, lull, lastErrorNanos, without, unclear);
    }

    /** Returns the part of this outage before an instant, which then counts as its end. */
    Outage until(long endNanos) {
        return toNanos <= endNanos ? this : new Outage(fromNanos, endNanos, true, triedNanos, lull, lastErrorNanos);
    }

    /** Returns whether another fault than the one that it is counted for was in force during a part of it. */
    boolean isShared() {
        return excluded.overlapNanos(fromNanos, toNanos) + ambiguous.overlapNanos(fromNanos, toNanos) > 0;
    }
}
