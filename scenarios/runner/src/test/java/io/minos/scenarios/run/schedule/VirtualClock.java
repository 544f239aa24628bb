package io.minos.scenarios.run.schedule;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Advances only while all of its threads sleep. Threads that are due run one at a time, the oldest first, so a schedule
 * always plays in the same way.
 */
public class VirtualClock implements RunClock {
    private final Map<Thread, Long> sleepsUntil = new LinkedHashMap<>();
    private long now;
    private boolean released;

    @Override
    public synchronized long nanos() {
        return now;
    }

    @Override
    public synchronized Thread newThread(String name, Runnable task) {
        Thread thread = RunClock.super.newThread(name, () -> {
            try {
                awaitTurn();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            task.run();
            synchronized (this) {
                sleepsUntil.remove(Thread.currentThread());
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
        awaitTurn();
    }

    private synchronized void awaitTurn() throws InterruptedException {
        while (!released
                && sleepsUntil.keySet().stream()
                        .filter(thread -> sleepsUntil.get(thread) <= now)
                        .findFirst()
                        .filter(Thread.currentThread()::equals)
                        .isEmpty()) {
            wait();
        }
    }

    /** Returns when the threads have done all that is due by then. The test's own timeout bounds the wait. */
    public synchronized void advance(Duration step) throws InterruptedException {
        awaitSleep();
        now += step.toNanos();
        notifyAll();
        awaitSleep();
    }

    private synchronized void awaitSleep() throws InterruptedException {
        while (sleepsUntil.values().stream().anyMatch(due -> due <= now)) wait();
    }

    /** Lets no thread sleep any more, so that the schedule can end. */
    public synchronized void release() {
        released = true;
        notifyAll();
    }
}
