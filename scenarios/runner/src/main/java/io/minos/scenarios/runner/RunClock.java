package io.minos.scenarios.runner;

import java.util.concurrent.TimeUnit;

/** The time by which a run ends its load and schedules its faults. Tests give a run a virtual one. */
interface RunClock {
    RunClock SYSTEM = new RunClock() {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void sleepUntil(long nanos) throws InterruptedException {
            TimeUnit.NANOSECONDS.sleep(nanos - nanos());
        }
    };

    long nanos();

    void sleepUntil(long nanos) throws InterruptedException;
}
