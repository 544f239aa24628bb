package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Recorder;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.run.schedule.VirtualClock;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** A load that counts one request every 10 ms of its virtual clock, and sends none. */
final class VirtualLoad extends VirtualClock implements TimedLoad, TimedLoad.Source {
    private Progress progress;

    @Override
    public void workUntil(long endNanos, BooleanSupplier isOver) throws InterruptedException {
        advance(Duration.ZERO);
        while (nanos() < endNanos && !isOver.getAsBoolean()) {
            progress.invoked(1);
            advance(Duration.ofMillis(10));
        }
    }

    @Override
    public void drain() {
        release();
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
