package io.minos.scenarios.run.schedule;

import io.minos.nemesis.threads.Daemons;
import java.util.concurrent.TimeUnit;

/** The time by which a run ends its load and schedules its faults. Tests give a run a virtual one. */
public interface RunClock {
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

    /** Creates a thread that goes by this clock. A virtual clock advances only while all such threads sleep. */
    default Thread newThread(String name, Runnable task) {
        return Daemons.named(name).newThread(task);
    }
}
