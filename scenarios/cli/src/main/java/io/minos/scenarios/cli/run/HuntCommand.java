package io.minos.scenarios.cli.run;

import io.minos.reports.text.NextCommands;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.cli.common.BaselineOption;
import io.minos.scenarios.cli.common.HoldFlag;
import io.minos.scenarios.cli.common.SetOption;
import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.cli.common.VerboseOption;
import io.minos.scenarios.hunt.Hunt;
import io.minos.scenarios.hunt.HuntLimits;
import io.minos.scenarios.launch.CampaignRuns;
import io.minos.scenarios.launch.DrawnRuns;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.launch.RunSeries;
import io.minos.scenarios.launch.console.RunLine;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "hunt",
        description = {
            "Searches for bugs with randomly generated scenarios.",
            "It generates a scenario from each seed, runs it, and shrinks the failures. Repeat the command with the "
                    + "same --out to resume."
        },
        footer = {
            "  minos hunt --target etcd --time-limit 30m --out hunt",
            "  minos hunt mystore.yaml --time-limit 2h --out hunt --shard 3/8",
            "  minos hunt --target etcd --seed 7 --dry-run   # print the scenario of seed 7",
            "",
            "Exit codes: 0 no violation found, 1 violation found, 2 too few conclusive runs,",
            "  254 usage error, 255 harness error."
        })
public final class HuntCommand extends StoreCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "Scenario file that describes the store. Generated scenarios keep its cluster, guarantees "
                    + "and service limits on outages, and include its workloads and faults.")
    private @Nullable String file;

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            split = ",",
            description = "Store to test (default: from FILE, otherwise reference). Add other versions, separated "
                    + "by commas, to test mixed-version clusters; for a Compose file, image:NAME:TAG. " + TARGETS_HELP)
    private List<String> targets = List.of();

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description = "End the hunt after this much time, summed over all invocations (default: 30m; no limit "
                    + "with --runs).")
    private @Nullable String timeLimit;

    @Option(
            names = "--extend",
            paramLabel = "TIME",
            description = "Hunt for this much longer in --out, as a nightly job does. A hunt of another build, file or "
                    + "options is first moved to DIR.previous.")
    private @Nullable String extend;

    @Option(names = "--runs", paramLabel = "N", description = "Stop after this many runs, summed over all invocations.")
    private @Nullable Integer runs;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Run this many clusters at once, up to 32. With 2 or more, a cluster that has been stuck "
                    + "for 15 s does not count, and the next run starts beside it "
                    + "(default: one more while a processor is idle and memory suffices, if the clusters keep to "
                    + "their own ports and directories).")
    private @Nullable Integer jobs;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Hunt directory: new, empty, or that of the hunt to resume (default: runs/<time>-hunt). "
                    + "Each shard writes to its own subdirectory.")
    private @Nullable Path out;

    @Option(names = "--seed", paramLabel = "FIRST", description = "First seed (default: random).")
    private @Nullable Long seed;

    @Option(
            names = "--shard",
            paramLabel = "K/N",
            description = "Run only shard K of N of the seeds, such as 3/8. With auto, read K and N from the "
                    + "environment of a CI matrix, Kubernetes Indexed Job or Slurm array (default: all seeds).")
    private @Nullable String shard;

    @Option(
            names = "--shrink",
            paramLabel = "TIME",
            defaultValue = "5m",
            description = "Maximum time to shrink each new finding; 0s disables shrinking "
                    + "(default: ${DEFAULT-VALUE}). All shrinking together takes at most a third of --time-limit.")
    private String shrink;

    @Mixin
    private SetOption set = new SetOption();

    @Mixin
    private BaselineOption baseline = new BaselineOption();

    @Option(
            names = "--avoid-known-bugs",
            description = "Skip requests that trigger a known bug in this version of the store.")
    private boolean avoidKnownBugs;

    @Option(
            names = "--fail-fast",
            description = "Stop the hunt at the first new finding. Without --baseline, also stop each run at its first "
                    + "violation.")
    private boolean failFast;

    @Mixin
    private HoldFlag hold = new HoldFlag();

    @Option(
            names = "--keep-histories",
            description = "Keep the history, timeline and logs of every run, also of VALID ones, for 'minos recheck'.")
    private boolean keepHistories;

    @Option(
            names = "--hosts",
            paramLabel = "HOSTS",
            description = "Where to run the nodes, as for 'minos run' (default: from FILE, otherwise this machine).")
    private @Nullable String hosts;

    @Option(names = "--dry-run", description = "Print the scenario generated from the first seed, without running it.")
    private boolean dryRun;

    @Option(names = "--attach", hidden = true)
    private @Nullable String attach;

    @Mixin
    private VerboseOption verbose;

    @Override
    protected int perform() throws Exception {
        if (attach != null) {
            throw new ScenarioException(DrawnRuns.NO_EXISTING_CLUSTER);
        } else if (extend != null && (out == null || timeLimit != null)) {
            throw new ScenarioException("--extend needs --out, and takes the place of --time-limit");
        } else if (hold.isGiven()
                && spec.commandLine().getParseResult().hasMatchedOption("--shrink")
                && !RunOptions.durationOrZero(shrink).isZero()) {
            throw new ScenarioException("a hunt with --hold does not shrink; resume it without --hold for that");
        }
        var environment = hold.environment(baseline.read(), this::terminal);
        HuntLimits limits = DrawnRuns.limits(
                        environment,
                        seed,
                        Optional.ofNullable(extend != null ? extend : timeLimit).map(RunOptions::duration),
                        runs,
                        RunOptions.durationOrZero(shrink),
                        failFast)
                .withKeepHistories(keepHistories);
        Shard part = shard == null ? Shard.WHOLE : Shard.parse(shard, System.getenv());
        var drawn = DrawnRuns.of(
                environment,
                Optional.ofNullable(file),
                targets,
                RunOptions.NONE
                        .setting(set.values())
                        .with(RunOption.HOSTS, hosts)
                        .with(RunOption.AVOID_KNOWN_BUGS, avoidKnownBugs)
                        .with(RunOption.FAIL_FAST, failFast));
        if (jobs != null) drawn.jobs(jobs);
        if (dryRun) {
            Optional.ofNullable(out).ifPresent(given -> drawn.useIoPoints(CampaignRuns.directory(given, part)));
            long first = Hunt.seeds(seed != null ? seed : RunPlanner.freshSeed(), part)
                    .findFirst()
                    .orElseThrow();
            PlainText.document(
                    terminal(), drawn.drawForIdleMachine(first).text().stripTrailing());
            return 0;
        }
        Path given = out != null ? out : RunSeries.directory("hunt", null);
        if (extend != null) {
            drawn.extend(CampaignRuns.directory(Path.of(given.toAbsolutePath().normalize() + ".previous"), part));
        }
        drawn.continuedBy(withoutLimits()
                .with("--shard", shard == null ? null : part)
                .with("--out", given)
                .toString());
        String resumption = (out != null ? "" : "with --out " + NextCommands.quoted(given.toString()) + ", ")
                + "the same command resumes where it stopped";
        return drawn.hunt(
                CampaignRuns.directory(given, part),
                part,
                seed == null ? OptionalLong.empty() : OptionalLong.of(seed),
                limits,
                resumption,
                terminal());
    }

    /** Returns this command line without the options that say where the hunt is and when it ends. */
    private RunLine withoutLimits() {
        var line = new RunLine("hunt", file);
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptionsSet()) {
            String name = option.longestName();
            if (option.arity().max() == 0) {
                line.flag(name, true);
            } else if (!List.of("--time-limit", "--extend", "--runs", "--shard", "--out", "--hold")
                    .contains(name)) {
                option.originalStringValues().forEach(value -> line.with(name, value));
            }
        }
        return line;
    }
}
