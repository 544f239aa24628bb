package io.minos.scenarios.runner.internal.schedule;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** Advances only while all of its threads sleep, so a schedule always plays in the same way. */
public class VirtualClock implements RunClock {
    private final Map<Thread, Long> sleepsUntil = new HashMap<>();
    private long now;
    private boolean released;

    @Override
    public synchronized long nanos() {
        return now;
    }

    @Override
    public synchronized Thread newThread(String name, Runnable task) {
        Thread thread = RunClock.super.newThread(name, () -> {
            task.run();
            synchronized (this) {
                sleepsUntil.put(Thread.currentThread(), Long.MAX_VALUE);
                notifyAll();
            }
        });
        sleepsUntil.put(thread, now);
        return thread;
    }

    @Override
    public synchronized void sleepUntil(long nanos) throws InterruptedException {
        sleepsUntil.put(Thread.currentThread(), nanos);
        notifyAll();
        while (now < nanos && !released) wait();
    }

    /** Returns when the threads have done all that is due by then. The test's own timeout bounds the wait. */
    public synchronized void advance(Duration step) throws InterruptedException {
        awaitSleep();
        now += step.toNanos();
        notifyAll();
        awaitSleep();
    }

    private synchronized void awaitSleep() throws InterruptedException {
        while (Collections.min(sleepsUntil.values()) <= now) wait();
    }

    /** Lets no thread sleep any more, so that the schedule can end. */
    public synchronized void release() {
        released = true;
        notifyAll();
    }
}
