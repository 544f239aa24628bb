package io.minos.scenarios.runner;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Recorder;
import io.minos.scenarios.cluster.ProcessIds;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * A load that counts one request every 10 ms of a virtual clock, and sends none. The clock advances only while the
 * nemesis thread sleeps, so a schedule of minutes plays in milliseconds, and always in the same way.
 */
final class VirtualLoad implements RunClock, TimedLoad, TimedLoad.Source {
    private static final long STEP_NANOS = Duration.ofMillis(10).toNanos();

    private Progress progress;
    private long now;
    private long sleepsUntil = -1;
    private boolean drained;

    @Override
    public synchronized long nanos() {
        return now;
    }

    @Override
    public synchronized void sleepUntil(long nanos) throws InterruptedException {
        sleepsUntil = nanos;
        notifyAll();
        while (now < nanos && !drained) {
            wait();
        }
    }

    /** The test's own timeout bounds this wait. */
    private synchronized void awaitNemesis() throws InterruptedException {
        while (sleepsUntil <= now) {
            wait();
        }
    }

    @Override
    public void workUntil(long endNanos, BooleanSupplier isOver) throws InterruptedException {
        for (awaitNemesis(); nanos() < endNanos && !isOver.getAsBoolean(); awaitNemesis()) {
            progress.invoked(1);
            advance();
        }
    }

    private synchronized void advance() {
        now += STEP_NANOS;
        notifyAll();
    }

    @Override
    public synchronized void drain() {
        drained = true;
        notifyAll();
    }

    @Override
    public TimedLoad open(Recorder recorder, ProcessIds ids, SplittableRandom random, Progress ofRun) {
        progress = ofRun;
        return this;
    }

    @Override
    public boolean awaitRecovery() {
        return true;
    }

    @Override
    public void describe(ObjectNode facts) {}

    @Override
    public void connect(RandomGenerator random) {}

    @Override
    public void readFinalState(boolean recovered) {}

    @Override
    public void close() {}
}
