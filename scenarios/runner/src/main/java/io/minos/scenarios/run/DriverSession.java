package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Event;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.scenario.Scenario;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * The driver of a run without its faults, final reads and judgement, for measuring it: the same clients, watchers,
 * status probe and recording. For one thread.
 */
public final class DriverSession implements Closeable {
    private final Progress progress = new Progress();
    private final RunContext run;
    private final GeneratedLoad load;

    /**
     * Starts the cluster, and returns when the clients are ready.
     *
     * @param system not started yet; the caller closes it
     * @param directory gets the history
     */
    public DriverSession(Scenario scenario, SystemUnderTest system, Path directory, long seed) throws IOException {
        var random = new SplittableRandom(seed);
        run = new RunContext(directory, system, JsonNodeFactory.instance.objectNode(), progress);
        try {
            SetupPhase.perform(run);
            load = new GeneratedLoad.Of(scenario, system).open(run.recorder, run.ids, random, progress);
            load.connect(random.split());
        } catch (IOException | RuntimeException e) {
            run.close();
            throw e;
        }
    }

    /** The operations that have ended, of all clients. */
    public record Count(long ok, long errors) {}

    /** Runs the workloads for so long, and returns when every operation has ended. */
    public Count work(Duration duration) throws InterruptedException {
        long invokedBefore = progress.invocations();
        long okBefore = progress.successes();
        send(duration);
        finish();
        long ok = progress.successes() - okBefore;
        return new Count(ok, progress.invocations() - invokedBefore - ok);
    }

    /** Runs the workloads for so long. Requests may still be open on return, until {@link #finish}. */
    public void send(Duration duration) throws InterruptedException {
        load.workUntil(System.nanoTime() + duration.toNanos(), () -> false);
    }

    /** Returns when every operation has ended. */
    public void finish() throws InterruptedException {
        load.finish();
    }

    /** Passes on each further event of the history, in the thread that records it. */
    public void listen(Consumer<Event> listener) {
        run.recorder.tell(listener);
    }

    /** Stops the clients and the cluster. */
    @Override
    public void close() throws IOException {
        try (run) {
            load.close();
        }
    }
}
