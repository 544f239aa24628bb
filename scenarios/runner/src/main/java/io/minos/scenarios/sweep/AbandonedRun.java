package io.minos.scenarios.sweep;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.run.Run;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;

/**
 * Judges what a run or a sweep has recorded, if Minos was killed or could not write before there was a result. Nothing
 * deletes or repeats such a run before this has looked at it.
 */
public final class AbandonedRun {
    private static final Duration TIME_PER_CHECK = Duration.ofSeconds(60);
    /** A further cluster of a run's sweep has its states in {@code sweep/jobs/N/trials/N}. */
    private static final int DEPTH_MAX = 6;

    /** A history in the directory or below it, and its judgement under the baseline. */
    public record Found(Path directory, Judgement judgement) {}

    private AbandonedRun() {}

    /** Returns whether a run stays on record although it did not finish: it has a new violation, or may have one. */
    public static boolean matters(Judgement judgement, Baseline baseline) {
        return baseline.verdict(judgement) == Verdict.INVALID
                || !judgement.toConfirm().isEmpty();
    }

    /** Returns the gravest history that {@link #matters}, and writes nothing. */
    public static Optional<Found> find(Path run, Baseline baseline) throws IOException {
        List<Found> found = new ArrayList<>();
        for (Path directory : recordings(run, DEPTH_MAX)) {
            judge(directory, run)
                    .filter(judgement -> matters(judgement, baseline))
                    .ifPresent(judgement -> found.add(
                            new Found(directory, baseline.given() ? baseline.recordIn(judgement) : judgement)));
        }
        return found.stream().min(Comparator.comparing(one -> baseline.verdict(one.judgement()) != Verdict.INVALID));
    }

    /** Makes the history that matters the run's own, and returns its judgement even if no report can be written. */
    public static Optional<Judgement> conclude(Path run, Baseline baseline) throws IOException {
        Optional<Found> found = find(run, baseline);
        if (found.isEmpty()) return Optional.empty();
        Judgement judgement = found.get().judgement();
        boolean isOfSweep = !found.get().directory().equals(run);
        if (isOfSweep) judgement = SweepCheck.add(judgement, Verdict.UNKNOWN, "The sweep did not finish.");
        try {
            if (isOfSweep) {
                moveUp(found.get().directory(), run);
                FileTrees.delete(run.resolve(RecoverySweep.IN_RUN));
            }
            Run.report(run, judgement, RunLogs.in(run));
        } catch (IOException fullDisk) {
            // The history stays, and is judged again.
        }
        return Optional.of(judgement);
    }

    /** Moves all but the result, which lacks the sweep's verdict. The history comes last, since it marks the run. */
    static void moveUp(Path part, Path run) throws IOException {
        for (Path entry : FileTrees.entries(part).stream()
                .sorted(Comparator.comparing(entry -> entry.endsWith(Reports.HISTORY)))
                .toList()) {
            Path target = run.resolve(entry.getFileName());
            if (!entry.endsWith(Reports.RESULT) && !Files.exists(target)) Files.move(entry, target);
        }
        Files.deleteIfExists(part.resolve(Reports.RESULT));
    }

    private static List<Path> recordings(Path directory, int depth) throws IOException {
        if (Files.exists(Reports.history(directory))) return List.of(directory);
        List<Path> found = new ArrayList<>();
        for (Path entry : depth == 0 ? List.<Path>of() : FileTrees.entries(directory)) {
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                    && !entry.endsWith(RunLogs.NODES)
                    && !entry.getFileName().toString().startsWith(SweepJob.INEXACT)) {
                found.addAll(recordings(entry, depth - 1));
            }
        }
        return found;
    }

    private static Optional<Judgement> judge(Path directory, Path run) throws IOException {
        try {
            Path result = directory.resolve(Reports.RESULT);
            if (Files.exists(result)) return Optional.of(JudgementFile.read(result));
            History history = Run.history(directory, Reports.history(directory));
            Judgement judgement = Run.judge(
                    directory,
                    history,
                    RunLogs.in(directory),
                    new Judge(ForkJoinPool.commonPool(), TIME_PER_CHECK)
                            .growing()
                            .withWorkloads(workloads(run)));
            return Optional.of(RunHeader.isCrashState(history) ? SweepCheck.withoutLoad(judgement) : judgement);
        } catch (HarnessFailure noFirstLine) {
            return Optional.empty();
        }
    }

    /** Without its scenario, a history is still judged by all checks but the user's programs. */
    private static List<WorkloadDefinition> workloads(Path run) {
        try {
            return ScenarioFile.read(run.resolve(ScenarioCopy.FILE)).workloads();
        } catch (ScenarioException missing) {
            return List.of();
        }
    }
}
