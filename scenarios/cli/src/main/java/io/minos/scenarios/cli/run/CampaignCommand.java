package io.minos.scenarios.cli.run;

import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.campaign.Suite;
import io.minos.scenarios.campaign.SuiteFile;
import io.minos.scenarios.cli.common.BaselineOption;
import io.minos.scenarios.cli.common.CommandLineEnvironment;
import io.minos.scenarios.cli.common.SetOption;
import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.cli.common.VerboseOption;
import io.minos.scenarios.launch.CampaignRuns;
import io.minos.scenarios.scenario.RunOptions;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "campaign",
        description = {
            "Runs a suite of scenarios across targets and seeds.",
            "Repeat the command to resume an unfinished campaign."
        },
        footer = {
            "  minos campaign suite.yaml --out nightly --time-limit 2h",
            "  minos campaign suite.yaml --out nightly --shard 3/8   # on one of 8 machines",
            "  minos merge nightly --out whole                       # combine the shards",
            "",
            "Exit codes: 0 valid, 1 invalid, 2 unknown or incomplete, 254 usage error,",
            "  255 harness error."
        })
public final class CampaignCommand extends StoreCommand {
    @Parameters(
            index = "0",
            paramLabel = "SUITE",
            description = "YAML file that lists the scenarios, targets and seeds.")
    private Path suite;

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "Campaign directory: new, empty, or that of the campaign to resume. Each shard writes to "
                    + "its own subdirectory.")
    private Path out;

    @Mixin
    private SetOption set = new SetOption();

    @Option(
            names = "--shard",
            paramLabel = "K/N",
            description = "Run only shard K of N, such as 3/8. With auto, read K and N from the environment of a CI "
                    + "matrix, Kubernetes Indexed Job or Slurm array (default: the whole suite).")
    private @Nullable String shard;

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description = "Time budget for this invocation, such as 2h. A run that is not expected to finish within "
                    + "it is not started (default: no limit).")
    private @Nullable String timeLimit;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Run this many clusters at once, up to 32. Allow about two processors for each. A run "
                    + "with service limits still runs alone (default: 1, since a gate may judge any run's latency).")
    private int jobs = 1;

    @Mixin
    private BaselineOption baseline = new BaselineOption();

    @Mixin
    private VerboseOption verbose;

    @Override
    protected int perform() throws Exception {
        Suite read = SuiteFile.read(suite, set.values());
        Shard part = shard == null ? Shard.WHOLE : Shard.parse(shard, System.getenv());
        var environment = new CommandLineEnvironment(baseline.read());
        CampaignRuns.requireJobs(jobs, read, environment);
        CampaignRuns.requireSameBuilds(read, CampaignRuns.directory(out, part), environment);
        return CampaignRuns.perform(
                read,
                part,
                CampaignRuns.directory(out, part),
                Optional.ofNullable(timeLimit).map(RunOptions::duration),
                environment.baseline(),
                CampaignRuns.planner(environment),
                jobs,
                terminal());
    }
}
