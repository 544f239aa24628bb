package io.minos.scenarios.hunt;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.internal.events.FaultTrait;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.reports.internal.finding.Baseline;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.runner.Run;
import io.minos.scenarios.runner.internal.UnfinishedHistory;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.sweep.internal.RecoverySweep;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * What a run had recorded when the hunt's time ran out. The copy is taken before the nodes are killed, so nothing that
 * follows from their end can count against the store.
 */
record CutRun(Path run, Path copy) {
    private static final Duration TIME_PER_CHECK = Duration.ofSeconds(5);
    /** Lets the history's file catch up with the logs, so that it has the fault behind each of their lines. */
    private static final long FLUSH_MILLIS = 250;

    /**
     * Returns nothing if the run is about to end by itself, since it has a result, is moving its files or is at its
     * final reads. Those are repeated until the nodes agree, so a copy could show a difference that does not last.
     */
    static Optional<CutRun> of(Path run, Baseline baseline) throws InterruptedException {
        Path copy = run.resolve("cut");
        try {
            if (Files.exists(run.resolve(Reports.RESULT))) return Optional.empty();
            Path source = recording(run, baseline);
            Path logs = Files.createDirectories(copy.resolve(RunLogs.NODES));
            for (String node : RunLogs.in(source).keySet()) {
                for (Path file : RunLogs.files(source.resolve(RunLogs.NODES), node)) {
                    Files.copy(file, logs.resolve(file.getFileName()), REPLACE_EXISTING);
                }
            }
            Thread.sleep(FLUSH_MILLIS);
            if (!source.equals(run) || Files.exists(run.resolve(Reports.HISTORY))) {
                Files.copy(source.resolve(Reports.HISTORY), copy.resolve(Reports.HISTORY), REPLACE_EXISTING);
                if (!Files.exists(source.resolve(Reports.RESULT)) && hasFinalReads(copy.resolve(Reports.HISTORY))) {
                    FileTrees.delete(copy);
                    Files.deleteIfExists(copy);
                    return Optional.empty();
                }
            }
            return Optional.of(new CutRun(run, copy)).filter(cut -> !Files.exists(run.resolve(Reports.RESULT)));
        } catch (IOException | HarnessFailure moved) {
            return Optional.empty();
        }
    }

    private static boolean hasFinalReads(Path history) throws IOException {
        try (Stream<String> lines = Files.lines(history, StandardCharsets.ISO_8859_1)) {
            return lines.anyMatch(line -> line.contains("\"f\":\"phase\",\"value\":{\"name\":\"final\""));
        }
    }

    /** Commands and faults on other hosts must be healed in order, and Maelstrom's checks need a whole history. */
    static boolean isPossible(Scenario scenario) {
        return !scenario.cluster().isMaelstrom() && scenario.cluster().hosts().isEmpty()
                && !scenario.hasFaultThat(FaultTrait.RUNS_COMMAND);
    }

    /** A sweep has a violation in a state that it has kept, or in a recording that has not been found free of any. */
    private static Path recording(Path run, Baseline baseline) throws IOException {
        Path sweep = run.resolve(RecoverySweep.IN_RUN);
        Path recording = sweep.resolve(RecoverySweep.RECORDING);
        return Stream.concat(FileTrees.entries(sweep.resolve(RecoverySweep.STATES)).stream(), Stream.of(recording))
                .filter(part -> Files.exists(part.resolve(Reports.RESULT))
                        ? baseline.verdict(JudgementFile.read(part.resolve(Reports.RESULT))) == Verdict.INVALID
                        : part.equals(recording) && Files.exists(part.resolve(Reports.HISTORY)))
                .findFirst().orElse(run);
    }

    /** Stops the run, and judges the copy meanwhile. */
    void end(DeadlineThread<?> step, Duration grace, Scenario scenario, Baseline baseline)
            throws ExecutionException, InterruptedException {
        step.interrupt();
        Optional<Judgement> violation = Optional.empty();
        try {
            try {
                violation = violation(scenario, baseline);
            } finally {
                step.join(grace);
                if (step.isDone()) replaceRun(violation);
            }
            if (!step.isDone()) throw new HarnessFailure("the run did not stop at the time limit; see " + run);
        } catch (IOException | RuntimeException e) {
            throw new ExecutionException(e);
        }
    }

    /** Returns the judgement of the copy, if it has a violation that the baseline does not accept, or a suspicion. */
    private Optional<Judgement> violation(Scenario scenario, Baseline baseline) throws IOException {
        if (copy.resolve(Reports.HISTORY).toFile().length() == 0) return Optional.empty();
        History history = HistoryReader.read(copy.resolve(Reports.HISTORY));
        Judgement judgement = new Judge(Runnable::run, TIME_PER_CHECK).withWorkloads(scenario.definitions())
                .judgeRun(history, UnfinishedHistory.context(history, RunLogs.in(copy)));
        return Optional.of(baseline.recordIn(judgement))
                .filter(one -> baseline.verdict(one) == Verdict.INVALID || !one.toConfirm().isEmpty());
    }

    /** Puts the copy in the place of all that the stopped run has left, and reports it if it has a judgement. */
    private void replaceRun(Optional<Judgement> violation) throws IOException {
        for (Path entry : FileTrees.entries(run)) {
            if (!entry.equals(copy) && !entry.endsWith(HuntDirectory.SCENARIO)) {
                FileTrees.delete(entry);
                Files.deleteIfExists(entry);
            }
        }
        for (Path entry : FileTrees.entries(copy)) {
            Files.move(entry, run.resolve(entry.getFileName()));
        }
        Files.delete(copy);
        if (violation.isPresent()) Run.report(run, violation.get(), RunLogs.in(run));
    }
}
