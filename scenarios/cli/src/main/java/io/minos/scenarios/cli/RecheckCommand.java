package io.minos.scenarios.cli;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Reports;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.runner.Run;
import io.minos.scenarios.scenario.ScenarioException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "recheck",
        description = "Checks a run's history again and regenerates its reports.",
        footer = {
            "  minos recheck runs/20260101-120000-default-7",
            "  minos recheck \"$(ls -td runs/*/ | head -1)\"    # the latest run"
        })
final class RecheckCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "RUN", description = "Run directory.")
    private Path directory;

    @Override
    public Integer call() throws Exception {
        Path history = directory.resolve(Reports.HISTORY);
        if (!Files.isRegularFile(history)) {
            throw new ScenarioException("there is no run in " + directory + ": it has no " + Reports.HISTORY);
        }
        try {
            Judgement judgement = Run.judge(directory, RunLogs.in(directory), RunCommand.TIME_PER_CHECK);
            Conclusion.print(terminal(), judgement, directory);
            return judgement.verdict().exitCode();
        } catch (HarnessFailure e) {
            throw new ScenarioException(e.getMessage()); // the file is wrong, and Minos is not
        }
    }
}
