package io.minos.scenarios.run.liveness;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.Recorder;
import io.minos.nemesis.threads.Daemons;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongToDoubleFunction;

/**
 * Records when Minos itself was starved, so that no limit blames the store for it. A thread that wakes late shows a
 * stall, whether a collection, a quota, a signal or a suspended machine has caused it.
 */
public final class StallMeter implements AutoCloseable {
    static final long TICK_NANOS = Duration.ofMillis(10).toNanos();
    /** Shorter delays are ordinary on saturated processors, which have their own note. */
    private static final long STALL_NANOS_MIN = Duration.ofMillis(20).toNanos();

    private static final long SAMPLE_NANOS = Duration.ofMillis(250).toNanos();
    private static final long BUSY_NOTE_NANOS_MAX = Duration.ofSeconds(5).toNanos();
    private static final double SATURATED_FROM = 0.8;

    private final Recorder recorder;
    private final LongToDoubleFunction pressure;
    private long tickNanos;
    private long sampleNanos;
    /** The start of the saturation that is not yet recorded; equal to {@code sampleNanos} if there is none. */
    private long busyNanos;

    private volatile boolean closed;

    /** @param pressure returns the share of the time since its last call for which the processors were saturated */
    StallMeter(Recorder recorder, LongToDoubleFunction pressure, long nowNanos) {
        this.recorder = recorder;
        this.pressure = pressure;
        tickNanos = nowNanos;
        sampleNanos = nowNanos;
        busyNanos = nowNanos;
    }

    public static StallMeter start(Recorder recorder) {
        var pressure = new ProcessorPressure(Path.of("/proc"));
        pressure.sinceLastCall(System.nanoTime());
        var meter = new StallMeter(recorder, pressure::sinceLastCall, System.nanoTime());
        Daemons.named("stall-meter").newThread(meter::measure).start();
        return meter;
    }

    private void measure() {
        try {
            while (!closed) {
                LockSupport.parkNanos(TICK_NANOS);
                tick(System.nanoTime());
            }
        } catch (HarnessFailure e) {
            // The history takes no more events, which the run's own thread reports.
            closed = true;
        }
    }

    synchronized void tick(long nowNanos) {
        if (closed) return;
        recordStall(nowNanos);
        if (nowNanos - sampleNanos < SAMPLE_NANOS) return;
        boolean saturated = pressure.applyAsDouble(nowNanos) >= SATURATED_FROM;
        if (!saturated || nowNanos - busyNanos >= BUSY_NOTE_NANOS_MAX) recordSaturation(nowNanos);
        sampleNanos = nowNanos;
    }

    private void recordStall(long nowNanos) {
        long late = nowNanos - tickNanos - TICK_NANOS;
        tickNanos = nowNanos;
        if (late >= STALL_NANOS_MIN) {
            record(F.STALL, note(late + TICK_NANOS).put("reason", "Minos did not get to run."));
        }
    }

    /** The note includes the current sample, in which the saturation has ended at an unknown time. */
    private void recordSaturation(long nowNanos) {
        if (busyNanos != sampleNanos) record(F.PROCESSORS_BUSY, note(nowNanos - busyNanos));
        busyNanos = nowNanos;
    }

    private static ObjectNode note(long nanos) {
        return JsonNodeFactory.instance.objectNode().put("nanos", nanos);
    }

    private void record(String f, ObjectNode value) {
        recorder.record(Event.RUNNER, null, Event.Type.INFO, f, value, null, null);
    }

    synchronized void close(long nowNanos) {
        if (closed) return;
        closed = true;
        recordStall(nowNanos);
        recordSaturation(nowNanos);
    }

    /** Records what is still open. May be called again. */
    @Override
    public void close() {
        try {
            close(System.nanoTime());
        } catch (HarnessFailure e) {
            // The run reports the failed history when it closes the file.
            closed = true;
        }
    }
}
