package io.minos.scenarios.run.schedule;

import java.util.function.LongSupplier;

/**
 * How far the load is, as its faults count it. What passes while one of them is injected or healed is left out, so that the next keeps the
 * distance that the scenario gives it, however long that took.
 */
final class FaultClock {
    /** @param operations invoked */
    record Reading(long nanos, long operations) {}

    private final LongSupplier nanos;
    private final LongSupplier operations;
    private long nanosLeftOut;
    private long operationsLeftOut;

    /** It begins at zero, now. */
    FaultClock(LongSupplier nanos, LongSupplier operations) {
        this.nanos = nanos;
        this.operations = operations;
        nanosLeftOut = nanos.getAsLong();
        operationsLeftOut = operations.getAsLong();
    }

    Reading read() {
        return new Reading(nanos.getAsLong() - nanosLeftOut, operations.getAsLong() - operationsLeftOut);
    }

    /** Goes on from this earlier reading, as if nothing had passed since. */
    void setBack(Reading to) {
        Reading now = read();
        nanosLeftOut += now.nanos() - to.nanos();
        operationsLeftOut += now.operations() - to.operations();
    }
}
