package io.minos.scenarios.cli.run;

import io.minos.checker.judge.JudgementFile;
import io.minos.reports.Reports;
import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.launch.CrashRecovery;
import io.minos.scenarios.launch.PlantedBugOfRun;
import io.minos.scenarios.launch.RunSeries;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.shrink.ShrinkResult;
import io.minos.scenarios.shrink.regression.RegressionFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code minos recover}. */
@Command(
        name = "recover",
        description = {
            "Starts a store on the files that a crash has left.",
            "The nodes get copies, so the run's files stay as they are. No load runs."
        },
        footer = {
            "  minos recover runs/20260101-120000-sweep/states/88",
            "  minos recover hunt/runs/hunt-7 --for 0s",
            "",
            "Exit codes: 0 every node answered, 1 a node did not, 254 usage error,",
            "  255 harness error."
        })
public final class RecoverCommand extends StoreCommand {
    @Parameters(
            index = "0",
            paramLabel = "RUN",
            description = "Directory of a sweep's state, of an INVALID run with a power cut, or of either when shrunk.")
    private Path run;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            defaultValue = "10m",
            description = "Leave the nodes running for this long (default: ${DEFAULT-VALUE}).")
    private String time;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "New or empty directory for the logs (default: runs/<time>-recover).")
    private @Nullable Path out;

    @Override
    protected int perform() throws IOException {
        Duration running = RunOptions.durationOrZero(time);
        if (Files.exists(run.resolve(ShrinkResult.FILE))) {
            run = new RegressionFile(run, Path.of("")).failingRun();
        }
        var recovery = new CrashRecovery(ENVIRONMENT, run, terminal());
        Scenario scenario = recovery.scenario();
        try (var bug = PlantedBugOfRun.of(JudgementFile.read(run.resolve(Reports.RESULT)))) {
            return recovery.perform(scenario, RunSeries.directory("recover", out), running) ? 0 : 1;
        }
    }
}
