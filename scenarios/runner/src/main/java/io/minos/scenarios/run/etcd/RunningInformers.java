package io.minos.scenarios.run.etcd;

import io.minos.checker.history.Recorder;
import io.minos.client.operation.RecordedStore;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.scenario.etcd.kubernetes.Informers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Runs the {@link Informers} of the workload {@code kubernetes} against a real cluster, on one thread. */
public final class RunningInformers implements Informers.Driver, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration END_WITHIN = Duration.ofSeconds(30);

    private final SystemUnderTest system;
    private final Recorder recorder;
    private final ProcessIds ids;
    private final Map<String, RecordedStore> connections = new HashMap<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("informers"));
    private final Informers informers;
    private volatile @Nullable RuntimeException failure;

    public RunningInformers(
            int count, SystemUnderTest system, Recorder recorder, ProcessIds ids, RandomGenerator random) {
        this.system = system;
        this.recorder = recorder;
        this.ids = ids;
        informers = new Informers(count, this, random);
    }

    @Override
    public RecordedStore connect(int node) {
        return connections.computeIfAbsent(
                system.nodes().get(node % system.nodes().size()),
                name -> new RecordedStore(recorder, system.connect(name, TIMEOUT), name));
    }

    @Override
    public String process() {
        return ids.next();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // close reports a task that has failed
    public void after(Duration delay, Runnable task) {
        try {
            thread.schedule(() -> perform(task), delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException runIsOver) {
            // The informers have stopped, so the task would do nothing.
        }
    }

    private void perform(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    /** Returns when the end of every request and stream is recorded. May be called again. */
    @Override
    public void close() {
        if (thread.isShutdown()) {
            return;
        }
        long deadline = System.nanoTime() + END_WITHIN.toNanos();
        try {
            after(Duration.ZERO, informers::stop);
            while (!ask(informers::areIdle, deadline) && failure == null) {
                Thread.sleep(5);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("The informers did not end within " + END_WITHIN.toSeconds() + " s.", e);
        } finally {
            thread.shutdownNow();
        }
        if (failure != null) {
            throw new IllegalStateException("An informer failed.", failure);
        }
    }

    private boolean ask(Callable<Boolean> question, long deadlineNanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        long leftNanos = deadlineNanos - System.nanoTime();
        if (leftNanos <= 0) {
            throw new TimeoutException();
        }
        return thread.submit(question).get(leftNanos, TimeUnit.NANOSECONDS);
    }
}
