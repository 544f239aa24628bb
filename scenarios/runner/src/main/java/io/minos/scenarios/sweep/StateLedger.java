package io.minos.scenarios.sweep;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.process.GracePeriod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Numbers the states of all of a sweep's clusters, keeps those that matter, and knows when it is over. Thread-safe. */
final class StateLedger {
    /** The files of the result grow with every state, so they are not written after each one that passes. */
    private static final long WRITE_EVERY_NANOS = Duration.ofSeconds(2).toNanos();

    private final SweepResult result;
    private final Path directory;
    private final RecoverySweep.Limits limits;
    private final RecoverySweep.Display display;
    private final Predicate<SweepResult> isDecided;
    private final BooleanSupplier isTimeUp;
    private final long endNanos;
    private long writtenNanos = System.nanoTime() - WRITE_EVERY_NANOS;
    private int begun;
    private boolean isStopped;

    /**
     * @param isDecided whether further states would not change the result
     * @param isTimeUp a further reason to begin no more states
     */
    StateLedger(
            SweepResult result,
            Path directory,
            RecoverySweep.Limits limits,
            RecoverySweep.Display display,
            Predicate<SweepResult> isDecided,
            BooleanSupplier isTimeUp) {
        this.result = result;
        this.directory = directory;
        this.limits = limits;
        this.display = display;
        this.isDecided = isDecided;
        this.isTimeUp = isTimeUp;
        endNanos = System.nanoTime() + limits.time().toNanos();
    }

    synchronized boolean isDecided() {
        return GracePeriod.hasBegun() || isDecided.test(result);
    }

    /** Returns whether no further state may begin. */
    synchronized boolean isOver() {
        return isStopped
                || begun >= limits.states()
                || (begun > 0 && timeLeft().isNegative())
                || isTimeUp.getAsBoolean()
                || isDecided();
    }

    Duration timeLeft() {
        return Duration.ofNanos(endNanos - System.nanoTime());
    }

    /** Counts a further state, if it may begin. */
    synchronized boolean begin() {
        if (isOver()) return false;
        begun++;
        return true;
    }

    synchronized void stop() {
        isStopped = true;
    }

    synchronized <T> T query(Function<SweepResult, T> query) {
        return query.apply(result);
    }

    synchronized void update(Consumer<SweepResult> change) {
        change.accept(result);
    }

    /** Tells the user of something that is no state's verdict. */
    synchronized void say(String line) {
        display.step(activity(), line);
    }

    /** Moves the files of a trial to the sweep's states, or deletes them. */
    synchronized void add(SweepJob.Tried tried, RecoveryTrial trial) throws IOException {
        ClusterCrash crash = tried.turn().crash();
        SweepResult.State state = result.add(crash, tried.judgement(), tried.inexact(), nextName());
        if (place(state, tried.files())) {
            trial.keep(crash, tried.judgement(), tried.inexact().isEmpty(), directory.resolve(state.directory()));
        }
        show(state);
    }

    /** Adds the recorded run of a further cluster, which has a violation of its own. */
    synchronized void addRecordedRun(Judgement judgement, Path files) throws IOException {
        SweepResult.State state = result.addRecordedRun(judgement, nextName());
        place(state, files);
        show(state);
    }

    private String nextName() {
        return RecoverySweep.STATES + "/" + (result.size() + 1);
    }

    private boolean place(SweepResult.State state, Path files) throws IOException {
        if (state.directory().isEmpty()) {
            FileTrees.delete(files);
            return false;
        }
        Files.createDirectories(directory.resolve(RecoverySweep.STATES));
        Files.move(files, directory.resolve(state.directory()));
        return true;
    }

    private void show(SweepResult.State state) throws IOException {
        say(state.line());
        if (state.verdict() != Verdict.VALID || System.nanoTime() - writtenNanos >= WRITE_EVERY_NANOS) {
            result.write(directory, false);
            result.summarize(directory, false, warning -> {});
            writtenNanos = System.nanoTime();
        }
    }

    private String activity() {
        return "restarting on crash state " + (result.size() + 1)
                + (result.verdict() == Verdict.INVALID ? ", after a violation" : "");
    }
}
