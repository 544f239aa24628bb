package io.minos.scenarios.cli;

import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.Rate;
import io.minos.scenarios.scenario.YamlText;
import io.minos.scenarios.suite.CampaignDirectory;
import io.minos.scenarios.suite.CampaignState;
import io.minos.scenarios.suite.Shard;
import io.minos.scenarios.suite.Suite;
import io.minos.scenarios.suite.SuiteFile;
import io.minos.scenarios.suite.SuiteRun;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "campaign",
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
final class CampaignCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "SUITE",
            description = "YAML file that lists the scenarios, targets and seeds.")
    private Path suite;

    @Option(names = "--out", required = true, paramLabel = "DIR",
            description = "Campaign directory: new, empty, or that of the campaign to resume. Each shard writes to "
                    + "its own subdirectory.")
    private Path out;

    @Option(names = "--shard", paramLabel = "K/N",
            description = "Run only shard K of N, such as 3/8. With auto, read K and N from the environment of a CI "
                    + "matrix, Kubernetes Indexed Job or Slurm array (default: the whole suite).")
    private @Nullable String shard;

    @Option(names = "--time-limit", paramLabel = "TIME",
            description = "Time budget for this invocation, such as 2h. A run that is not expected to finish within "
                    + "it is not started (default: no limit).")
    private @Nullable String timeLimit;

    @Option(names = "--classpath", paramLabel = "JAR[:JAR...]", description = "JARs that provide custom stores.")
    private String classpath = "";

    private final RunPlanner planner = new RunPlanner();

    @Override
    public Integer call() throws Exception {
        try (var stores = new ClassPath(classpath)) {
            Suite read = SuiteFile.read(suite);
            Shard part = shard == null ? Shard.WHOLE : Shard.parse(shard, System.getenv());
            return perform(read, part, directory(out, part), Optional.ofNullable(timeLimit).map(Overrides::duration), this::planned, terminal());
        }
    }

    /** A shard has a directory of its own in {@code --out}. */
    static Path directory(Path out, Shard part) {
        return part.equals(Shard.WHOLE) ? out : out.resolve("shard-" + part.index() + "-of-" + part.count());
    }

    private RunSeries.Part planned(SuiteRun run) {
        String again = new RunLine("run", run.source()).with("--target", run.target()).with("--classpath", classpath.isEmpty() ? null : classpath)
                .with("--time-limit", YamlText.duration(run.scenario().duration())).with("--rate", Rate.text(run.scenario().rate())).with("--seed", run.seed()).toString();
        return planner.plan(run.source(), run.scenario()).run().with(run.seed(), again);
    }

    /**
     * Runs what is left of the campaign in {@code directory}.
     *
     * @param planned how a run is done; what is wrong with one is found out here, before anything starts
     * @return the exit code, for all runs of the shard
     */
    static int perform(Suite suite, Shard shard, Path directory, Optional<Duration> timeLimit, Function<SuiteRun, RunSeries.Part> planned, PrintWriter terminal) {
        try (var campaign = CampaignDirectory.open(directory, suite.campaign(shard))) {
            Set<String> names = campaign.left();
            List<Recorded> left = suite.runs().stream().filter(run -> names.contains(run.name())).map(run -> new Recorded(run.name(), planned.apply(run), campaign)).toList();
            terminal.println(campaign.campaign().sentence());
            try (var interruption = new Interruption(terminal, () -> "the same command resumes where it stopped: " + campaign.campaign().sentence())) {
                new RunSeries(left, campaign::begin, timeLimit, terminal).perform();
            }
            return concluded(campaign.campaign(), directory, terminal);
        }
    }

    static int concluded(CampaignState campaign, Path directory, PrintWriter terminal) {
        terminal.println();
        campaign.unusable().forEach(each -> terminal.println("not counted: " + PlainText.line(each)));
        terminal.println(campaign.ending().name() + ": " + campaign.sentence());
        terminal.println("summary " + directory.resolve("summary.md"));
        return campaign.ending().exitCode();
    }

    /** A run whose end the campaign takes down, however it ends. */
    private record Recorded(String name, RunSeries.Part run, CampaignDirectory campaign) implements RunSeries.Part {
        @Override
        public Duration length() {
            return run.length();
        }

        @Override
        public Judgement perform(Path directory, PrintWriter terminal) {
            try {
                return run.perform(directory, terminal);
            } finally {
                campaign.end(name);
            }
        }
    }
}
