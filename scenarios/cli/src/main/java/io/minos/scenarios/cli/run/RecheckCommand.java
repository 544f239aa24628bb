package io.minos.scenarios.cli.run;

import io.minos.checker.certificate.StoredCertificate;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.judge.custom.CustomChecks;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.cli.check.GuaranteeOptions;
import io.minos.scenarios.cli.check.RunHistory;
import io.minos.scenarios.cli.common.BaselineOption;
import io.minos.scenarios.cli.common.CheckTimeOption;
import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.cli.common.VerboseOption;
import io.minos.scenarios.gate.baseline.BaselineReports;
import io.minos.scenarios.launch.Destination;
import io.minos.scenarios.launch.console.Conclusion;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.run.Run;
import io.minos.scenarios.run.judge.InstalledKnossos;
import io.minos.scenarios.run.judge.StoredDispute;
import io.minos.scenarios.run.segment.SegmentJudge;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.sweep.SweepCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "recheck",
        description = {
            "Checks a run's history again and regenerates its reports.",
            "With other guarantees or another scenario than the run's, or with --out, the run's own result and reports stay as they are."
        },
        footer = {
            "  minos recheck runs/20260101-120000-default-7",
            "  minos recheck runs/mine --consistency-model snapshot-isolation --out at-si",
            "  minos recheck \"$(ls -td runs/*/ | head -1)\"    # the latest run"
        })
public final class RecheckCommand extends StoreCommand {
    private static final String CHECKING = "checking the history";

    @Parameters(index = "0", paramLabel = "RUN", description = "Run directory.")
    private Path directory;

    @Mixin
    private CheckTimeOption checkTime;

    @Mixin
    private GuaranteeOptions guarantees;

    @Mixin
    private BaselineOption accepted;

    @Option(names = "--out", paramLabel = "DIR", description = "Write the reports to this new or empty directory.")
    private @Nullable Path out;

    @Option(names = "--scenario", paramLabel = "FILE",
            description = "Take the models and checkers of your own workloads from this scenario. Required if they "
                    + "are programs.")
    private @Nullable Path scenario;

    @Mixin
    private VerboseOption verbose;

    @Override
    protected int perform() throws Exception {
        Baseline baseline = accepted.read();
        boolean isLong = LongRunReports.isLongRun(directory);
        if (!isLong && !Files.isRegularFile(Reports.history(directory))) {
            throw new ScenarioException("there is no run in " + directory + ": it has no " + Reports.HISTORY);
        }
        List<WorkloadDefinition> workloads = scenario == null ? List.of() : ScenarioFile.read(scenario).workloads();
        try {
            if (!isLong) {
                // An UNKNOWN for lack of a model must not replace the run's verdict.
                HistoryReader.run(Reports.history(directory)).ifPresent(run -> CustomChecks.require(run, workloads));
            }
            Path saved = directory.resolve("scenario.yaml");
            boolean byOtherModels = scenario != null && !(Files.exists(saved) && Files.isSameFile(scenario, saved));
            if (out != null || !guarantees.isEmpty() || byOtherModels) {
                if (isLong) {
                    throw new ScenarioException("--out and other guarantees do not apply to a long run; give the directory of one of its segments");
                }
                return checkBeside(workloads, baseline);
            }
            if (!isLong) requireOwnReports();
            Judgement judgement = checkInPlace(isLong, workloads);
            judgement = BaselineReports.apply(baseline, judgement, directory, terminal());
            Conclusion.print(terminal(), judgement, directory);
            if (LongRunReports.isSegment(judgement)) {
                terminal().println("This is one segment. The reports of its long run change only if you recheck that run.");
            }
            return baseline.exitCode(judgement);
        } catch (HarnessFailure e) {
            throw new ScenarioException(e.getMessage()); // the file is wrong, and Minos is not
        }
    }

    /** A history that the user has recorded may lie among the user's own files. */
    private void requireOwnReports() {
        if (HistoryReader.run(Reports.history(directory)).filter(run -> run.has("command")).isPresent()) return;
        try {
            JudgementFile.read(directory.resolve(Reports.RESULT));
        } catch (HarnessFailure neverJudged) {
            Stream.of(Reports.RESULT, Reports.SUMMARY, Reports.JUNIT, Reports.HTML, Reports.TIMELINE)
                    .map(directory::resolve).filter(Files::exists).findFirst().ifPresent(file -> {
                        throw new ScenarioException(file + " is no report of Minos, and would be replaced; give --out");
                    });
        }
    }

    private Judgement checkInPlace(boolean isLong, List<WorkloadDefinition> workloads) throws IOException {
        ExecutorService threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try (var progress = ProgressLine.of(CHECKING, terminal())) {
            Judge judge = InstalledKnossos.addTo(new Judge(threads, checkTime.time()).growing());
            if (isLong) {
                return SegmentJudge.recheck(directory, judge, line -> terminal().println(PlainText.line(line)));
            }
            History history = Run.history(directory, Reports.history(directory));
            Judgement judgement = SweepCheck.restore(directory, Run.judge(directory, history,
                    RunLogs.in(directory), judge.withWorkloads(workloads)));
            StoredDispute.requireJudgedAgain(directory, judgement);
            StoredCertificate.write(history, directory);
            Run.report(directory, judgement, RunLogs.in(directory), history.events());
            return judgement;
        } finally {
            threads.shutdownNow();
        }
    }

    /** A gate reads the run's result, which must stay that of the guarantees that the run stated. */
    private int checkBeside(List<WorkloadDefinition> workloads, Baseline baseline) throws IOException {
        RunHistory run = new RunHistory(directory, guarantees);
        Judge judge = InstalledKnossos.addTo(new Judge(ForkJoinPool.commonPool(), checkTime.time()).growing())
                .withWorkloads(workloads);
        Path reports = out == null ? null : Destination.empty(out);
        Judgement judgement;
        try (var progress = ProgressLine.of(CHECKING, terminal())) {
            judgement = baseline.recordIn(SweepCheck.restore(directory, run.judge(judge)));
        }
        if (reports == null) {
            Conclusion.print(terminal(), judgement);
            terminal().println("The run's own result and reports are unchanged. To keep this result, add --out DIR.");
        } else {
            run.report(reports, judgement);
            Conclusion.print(terminal(), judgement, reports);
        }
        return baseline.exitCode(judgement);
    }
}
