package io.minos.scenarios.run;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.history.index.RunEnd;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.Reports;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.run.judge.InstalledKnossos;
import io.minos.scenarios.run.judge.UnfinishedHistory;
import io.minos.scenarios.run.maelstrom.MaelstromHistory;
import io.minos.scenarios.run.maelstrom.MaelstromJudge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads a history back from its file, and runs the checks. */
final class JudgePhase {
    private JudgePhase() {}

    record Result(Judgement judgement, History history) {}

    /** The workloads' own models and checkers take part. */
    static Result perform(
            Path directory,
            Map<String, Supplier<Stream<String>>> logs,
            Duration timePerCheck,
            List<WorkloadDefinition> workloads) {
        ExecutorService threads =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try {
            History history = history(directory, Reports.history(directory));
            Judge judge = InstalledKnossos.addTo(
                    new Judge(threads, timePerCheck).growing().withWorkloads(workloads));
            return new Result(judge(directory, history, logs, judge), history);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Judges what a run has recorded so far, while its nodes still run. */
    static Judgement soFar(RunContext run, History history, Duration timePerCheck, List<WorkloadDefinition> workloads) {
        ExecutorService threads =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        // The logs of a long run also have the crashes that earlier segments have excused.
        boolean readsLogs = run.facts.path(SegmentEnd.SEGMENT).asInt() <= 1
                || EventIndex.of(history).exits().stream().anyMatch(NodeExit::isUnexpected);
        try {
            return judge(
                    run.directory,
                    history,
                    readsLogs ? run.cluster.logs() : Map.of(),
                    new Judge(threads, timePerCheck).growing().withWorkloads(workloads));
        } finally {
            threads.shutdownNow();
        }
    }

    /** Closes a run that did not start. If a node panicked, that is a verdict on the store and no failure of Minos. */
    static boolean showsCrashAtStart(RunContext run, Throwable failure, Duration timePerCheck) throws IOException {
        if (!(failure instanceof IOException)) return false;
        run.close();
        return judge(
                                run.directory,
                                history(run.directory, Reports.history(run.directory)),
                                run.cluster.logs(),
                                new Judge(Runnable::run, timePerCheck))
                        .verdict()
                == Verdict.INVALID;
    }

    static History history(Path directory, Path file) {
        HistoryReader.run(file)
                .filter(run -> run.has(Recording.RECORDED_AS) && !MaelstromHistory.isDescribedBy(run))
                .ifPresent(run -> {
                    throw new HarnessFailure(
                            directory + " has a history that another tool recorded: check it again with "
                                    + run.path("command").asText());
                });
        History history = HistoryReader.read(file);
        // A client of the user's may have faults of its own kinds.
        Guarantees.Coverage coverage = Guarantees.of(history.run()).faults();
        List<String> unknown = new ArrayList<>(coverage.kinds());
        if (!unknown.isEmpty()) {
            unknown.removeAll(Stream.of(FaultKind.values()).map(FaultKind::text).toList());
            history.notes(F.FAULT_INJECT).stream()
                    .map(Event::value)
                    .filter(Objects::nonNull)
                    .forEach(fault -> unknown.removeIf(fault.path("kind").asText()::equals));
        }
        if (!unknown.isEmpty()) {
            throw new HarnessFailure(file + " line 1: promises." + (coverage.except() ? "except" : "faults") + " has \""
                    + unknown.get(0) + "\", which is no kind of fault and is never injected; the command faults lists "
                    + "the kinds.");
        }
        return history;
    }

    static Judgement judge(Path directory, History history, Map<String, Supplier<Stream<String>>> logs, Judge judge) {
        if (MaelstromHistory.isDescribedBy(history.run())) {
            return MaelstromJudge.judge(history.events(), judge);
        }
        if (RunEnd.whyUnfinished(history).isPresent() && UnfinishedHistory.mayBeExcused(history)) {
            return judge.judgeRun(history, CheckContext.NONE);
        }
        boolean expectsLogs = !logs.isEmpty() || Files.isDirectory(directory.resolve(RunLogs.NODES));
        return judge.judgeRun(
                history, expectsLogs ? CheckContext.expectingLogs(history, logs) : CheckContext.withLogs(logs));
    }
}
