package io.minos.scenarios.hunt;

import io.minos.format.output.Artifacts;
import io.minos.reports.Reports;
import io.minos.scenarios.suite.CampaignDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;

/** The threads of a hunt's runs and shrinkings, each with its deadline. Thread-safe. */
final class HuntSteps {
    private final Hunt.Timing timing;
    private final List<DeadlineThread<?>> steps = new CopyOnWriteArrayList<>();
    private volatile boolean stuck;

    HuntSteps(Hunt.Timing timing) {
        this.timing = timing;
    }

    <T> DeadlineThread<T> start(String name, Callable<T> work) {
        var step = new DeadlineThread<>(name, work);
        steps.removeIf(DeadlineThread::isDone);
        steps.add(step);
        return step;
    }

    <T> T await(DeadlineThread<T> step, Duration expected) throws ExecutionException, InterruptedException {
        try {
            return step.await(timing.deadline().apply(expected), timing.grace());
        } finally {
            expectDone(step);
        }
    }

    void expectDone(DeadlineThread<?> step) {
        if (!step.isDone()) stuck = true;
    }

    /** Returns whether a step could not be stopped, and may still have its nodes. */
    boolean areStuck() {
        return stuck;
    }

    void stopAll() throws InterruptedException {
        DeadlineThread.stopAll(steps, timing.grace());
    }

    /** What a run wrote about its own failure stays, unless it only reacted to the deadline. */
    static void writeFailure(Throwable failure, Path place) throws IOException {
        Path file = place.resolve(CampaignDirectory.FAILURE);
        if (failure instanceof DeadlineThread.HungException || !Files.exists(file)) {
            Reports.replace(file, Artifacts.trace(failure));
        }
    }
}
