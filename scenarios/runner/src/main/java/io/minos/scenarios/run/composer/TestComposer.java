package io.minos.scenarios.run.composer;

import io.minos.checker.measure.assertion.CommandRole;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.checker.measure.assertion.TestTemplate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Takes a directory of test commands through the phases of a run. One thread uses it. */
public final class TestComposer implements AutoCloseable {
    private static final long POLL_MILLIS = 10;
    /** Each start costs a process and a log, so the rate of a scenario counts only up to this many a second. */
    private static final double RATE_MAX = 20;

    private static final Duration RESUMED = Duration.ofSeconds(1);

    private final TestTemplate template;
    private final CommandLauncher launcher;
    private final RandomGenerator random;
    private final CommandSchedule schedule;
    private final long intervalNanos;
    private final Map<CompletableFuture<Boolean>, String> running = new HashMap<>();
    private long dueNanos = System.nanoTime();
    private boolean isSetUp;

    /** Creates a composer that starts at most {@code rate} commands a second, and that closes the launcher. */
    public TestComposer(TestCommandsWorkload workload, CommandLauncher launcher, double rate, RandomGenerator random) {
        this.launcher = launcher;
        this.random = random;
        template = TestTemplate.read(workload.directory());
        schedule = new CommandSchedule(template, workload.parallel(), random);
        intervalNanos = (long) (TimeUnit.SECONDS.toNanos(1) / Math.min(rate, RATE_MAX));
    }

    /** Runs one {@code first_} command. If it fails, no other runs, since they would blame the store for it. */
    public void runFirst() throws InterruptedException {
        List<String> first = template.of(CommandRole.FIRST);
        isSetUp = first.isEmpty() || succeeds(launcher.start(first.get(random.nextInt(first.size()))));
    }

    /** Starts the next command of the load if one is due, without waiting. */
    public void poll() {
        if (isSetUp && System.nanoTime() - dueNanos >= 0) {
            // A failure of Minos stays, so that awaitRunning throws it.
            running.keySet().removeIf(result -> result.isDone() && !result.isCompletedExceptionally());
            schedule.next(running.values()).ifPresent(command -> {
                running.put(launcher.start(command), command);
                dueNanos = System.nanoTime() + intervalNanos;
            });
        }
    }

    /** Starts commands until this reading of {@link System#nanoTime}, or until the load is over. */
    public void workUntil(long endNanos, BooleanSupplier isOver) throws InterruptedException {
        while (System.nanoTime() - endNanos < 0 && !isOver.getAsBoolean()) {
            poll();
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Waits until each command has ended or timed out. */
    public void awaitRunning() throws InterruptedException {
        for (CompletableFuture<Boolean> result : running.keySet()) {
            succeeds(result);
        }
        running.clear();
    }

    /** Continues the load for a moment, to show that it succeeds after the faults. */
    public void resume() throws InterruptedException {
        workUntil(System.nanoTime() + RESUMED.toNanos(), launcher::hasKilled);
        awaitRunning();
    }

    /** Runs the closing commands in turn. A {@code finally_} command may presume that no other was cut short. */
    public void runLast() throws InterruptedException {
        for (String command : template.of(CommandRole.EVENTUALLY, CommandRole.FINALLY)) {
            if (isSetUp && (CommandRole.EVENTUALLY.includes(command) || !launcher.hasKilled())) {
                succeeds(launcher.start(command));
            }
        }
    }

    private static boolean succeeds(CompletableFuture<Boolean> result) throws InterruptedException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        }
    }

    @Override
    public void close() {
        launcher.close();
    }
}
