package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.format.output.Artifacts;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import io.minos.reports.finding.Baseline;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.process.GracePeriod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.slf4j.LoggerFactory;

/**
 * The one step through which a run ends: after its last phase, a failure of Minos, an interrupt or a signal. It judges
 * the history so far, announces the verdict, and then writes the reports.
 */
final class RunEnding {
    /** Together with the judging, this fits into a {@link GracePeriod}. */
    private static final Duration HEALED_WITHIN = Duration.ofSeconds(75);

    private static final Duration UNWOUND_WITHIN = Duration.ofSeconds(30);

    /** Takes a run to the stop of its nodes. */
    interface Phases {
        void perform() throws IOException, InterruptedException;
    }

    private final RunContext run;
    private final Duration timePerCheck;
    private final List<WorkloadDefinition> workloads;

    RunEnding(RunContext run, Duration timePerCheck, List<WorkloadDefinition> workloads) {
        this.run = run;
        this.timePerCheck = timePerCheck;
        this.workloads = workloads;
    }

    /** Performs the phases, judges the history and writes the reports. It fails as {@link Run#perform} does. */
    Judgement after(Phases phases, boolean keepData) throws IOException, InterruptedException {
        try (var grace = GracePeriod.open()) {
            try {
                record(run, phases);
            } catch (InterruptedException interrupt) {
                Judgement soFar = conclude(keepData);
                if (Baseline.recordedIn(soFar).verdict(soFar) != Verdict.INVALID) throw interrupt;
                if (!GracePeriod.hasBegun()) Thread.currentThread().interrupt();
                return soFar;
            } catch (IOException | RuntimeException | Error failure) {
                return violationBefore(failure, keepData).orElseThrow(() -> rethrown(failure));
            }
            return conclude(keepData);
        }
    }

    /** Ends a run whose caller sends the requests, and has not come to its last phases. */
    void cutShort() throws IOException {
        run.cutOff();
        conclude(false);
    }

    /**
     * Performs the phases on a thread of their own, and ends the history however they end.
     *
     * @throws InterruptedException if this thread was interrupted, or the JVM is shutting down
     */
    static void record(RunContext run, Phases phases) throws IOException, InterruptedException {
        var ended = new CompletableFuture<Optional<Throwable>>();
        Thread thread = Daemons.start("minos-run", () -> {
            try {
                phases.perform();
                run.endHistory();
                ended.complete(Optional.empty());
            } catch (Exception | Error failure) {
                ended.complete(Optional.of(failure));
            }
        });
        Optional<Throwable> failure;
        try (var grace = GracePeriod.open(() -> ended.complete(Optional.of(new InterruptedException())))) {
            failure = ended.get();
        } catch (InterruptedException | ExecutionException e) {
            failure = Optional.of(e);
        }
        if (failure.isEmpty()) return;
        // Ctrl-C reaches Minos's own helpers too, so a failure may come before the shutdown's call.
        if (failure.get() instanceof InterruptedException || GracePeriod.hasBegun()) {
            interrupt(run, thread);
            throw new InterruptedException("the run was interrupted");
        }
        recordFailure(run, failure.get());
        throw rethrown(failure.get());
    }

    /** Nothing that follows from the end of the nodes may count against the store, so the history ends first. */
    private static void interrupt(RunContext run, Thread phases) {
        if (run.abort()) join(phases, HEALED_WITHIN);
        run.cutOff();
        phases.interrupt();
        join(phases, UNWOUND_WITHIN);
    }

    private static void join(Thread thread, Duration limit) {
        Waits.unlessInterrupted(() -> thread.join(limit.toMillis()));
    }

    /** Stops the cluster too. Further failures are added to the first. */
    private static void recordFailure(RunContext run, Throwable failure) {
        if (!run.hasBegunLoad()) return;
        LoggerFactory.getLogger(Run.class).info("The run failed", failure);
        String reason =
                Objects.toString(failure.getMessage(), "").lines().findFirst().orElse(failure.toString());
        try (run) {
            run.recorder.record(
                    Event.RUNNER,
                    null,
                    Event.Type.INFO,
                    F.HARNESS_FAILURE,
                    JsonNodeFactory.instance.objectNode().put("reason", reason),
                    null,
                    null);
        } catch (IOException | RuntimeException further) {
            failure.addSuppressed(further);
        }
    }

    private static IOException rethrown(Throwable failure) {
        if (failure instanceof Error error) throw error;
        if (failure instanceof RuntimeException unchecked) throw unchecked;
        return (IOException) failure;
    }

    /** Concludes a run that a failure has ended, and returns its judgement if that is INVALID. */
    private Optional<Judgement> violationBefore(Throwable failure, boolean keepData) {
        try {
            if (run.hasBegunLoad() || JudgePhase.showsCrashAtStart(run, failure, timePerCheck)) {
                return Optional.of(conclude(keepData)).filter(soFar -> soFar.verdict() == Verdict.INVALID);
            }
        } catch (IOException | RuntimeException further) {
            failure.addSuppressed(further);
        }
        return Optional.empty();
    }

    /** An interrupt would close the files that are being read, so this waits for a thread that gets none. */
    private Judgement conclude(boolean keepData) throws IOException {
        try {
            return CompletableFuture.supplyAsync(
                            () -> judgeAndReport(keepData), task -> Daemons.start("minos-verdict", task))
                    .join();
        } catch (CompletionException e) {
            throw rethrown(e.getCause() instanceof UncheckedIOException io ? io.getCause() : e.getCause());
        }
    }

    private Judgement judgeAndReport(boolean keepData) {
        run.progress.phase("judging");
        Artifacts.release(run.directory);
        JudgePhase.Result judged = JudgePhase.perform(run.directory, run.cluster.logs(), timePerCheck, workloads);
        boolean isViolated = judged.judgement().verdict() == Verdict.INVALID;
        if (isViolated) ReportPhase.keepCrashFiles(run); // The verdict names them.
        Judgement judgement = run.progress.announce(judged.judgement());
        try {
            if (run.ageing.isPresent()) run.ageing.get().keepEnd(judgement.verdict());
            ReportPhase.perform(run.directory, judgement, run.cluster.logs(), judged.history());
        } catch (IOException e) {
            if (!isViolated) throw new UncheckedIOException(e);
            run.progress.notice("The verdict stands, but its reports could not be written (" + e.getMessage()
                    + "). To write them later, run "
                    + NextCommands.of(judgement.run()).line("recheck", run.directory));
        }
        ReportPhase.keepData(run.cluster, run.directory, judgement, keepData, run.progress::notice);
        return judgement;
    }
}
