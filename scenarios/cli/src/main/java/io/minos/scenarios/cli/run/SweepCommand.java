package io.minos.scenarios.cli.run;

import io.minos.reports.finding.Baseline;
import io.minos.scenarios.cli.common.BaselineOption;
import io.minos.scenarios.cli.common.CommandLineEnvironment;
import io.minos.scenarios.cli.common.SetOption;
import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.cli.common.VerboseOption;
import io.minos.scenarios.launch.PlannedSweep;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.launch.RunSeries;
import io.minos.scenarios.launch.SideBySide;
import io.minos.scenarios.launch.console.RunLine;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.plugin.ClassPath;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.sweep.RecoverySweep;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "sweep",
        description = {
            "Tests a store's recovery on many crash states.",
            "It records one short run, restarts the cluster on states that a crash around each rename, sync and "
                    + "truncation could have left, and checks what the nodes recover."
        },
        footer = {
            "  minos sweep --target etcd",
            "  minos sweep mystore.yaml --time-limit 1m --fail-fast",
            "",
            "Exit codes: 0 no violation found, 1 violation found, 2 too few conclusive states,",
            "  254 usage error, 255 harness error."
        })
public final class SweepCommand extends StoreCommand {
    private static final int STATES_MAX = RecoverySweep.STATES_MAX;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "Scenario file that describes the store. The sweep takes its cluster, guarantees and "
                    + "workloads.")
    private @Nullable String file;

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            description = "Store to test (default: from FILE, otherwise reference). " + TARGETS_HELP)
    private @Nullable String target;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes (default: from FILE, otherwise 3).")
    private @Nullable Integer nodes;

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            defaultValue = "10m",
            description = "Begin no state after this much time, not counting the recorded run "
                    + "(default: ${DEFAULT-VALUE}).")
    private String timeLimit;

    @Option(names = "--states", paramLabel = "N", description = "Stop after this many states.")
    private @Nullable Integer states;

    @Option(names = "--fail-fast", description = "Stop at the first new finding.")
    private boolean failFast;

    @Option(
            names = "--posix",
            description = "Let a crash lose the name of a synced file until its directory is synced, as POSIX allows.")
    private boolean posix;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Run this many clusters at once, up to 32. Each records a run of its own (default: one more "
                    + "while a processor is idle, if the nodes keep to their own ports and directories).")
    private @Nullable Integer jobs;

    @Option(names = "--seed", paramLabel = "SEED", description = "Seed of the load and the states (default: random).")
    private @Nullable Long seed;

    @Option(names = "--out", paramLabel = "DIR", description = "New or empty directory (default: runs/<time>-sweep).")
    private @Nullable Path out;

    @Mixin
    private SetOption set = new SetOption();

    @Mixin
    private BaselineOption baseline = new BaselineOption();

    @Mixin
    private VerboseOption verbose;

    @Override
    protected int perform() {
        if (states != null && (states < 1 || states > STATES_MAX)) {
            throw new ScenarioException("--states must be from 1 to " + STATES_MAX + ", not " + states);
        }
        var limits = new RecoverySweep.Limits(
                RunOptions.duration(timeLimit), states == null ? STATES_MAX : states, failFast, posix);
        RunOptions options = RunOptions.NONE.with(RunOption.TARGET, target).with(RunOption.NODES, nodes);
        ENVIRONMENT.require(options);
        String source = file != null
                ? file
                : options.target()
                        .map(StoreTarget::parse)
                        .flatMap(StoreTarget::file)
                        .map(ConfiguredFile::file)
                        .filter(Catalogue::isFile)
                        .orElse("smoke");
        Scenario subject = Catalogue.find(source, options.setting(set.values()));
        Baseline accepted = baseline.read();
        PlannedSweep sweep = PlannedSweep.of(new CommandLineEnvironment(accepted), subject);
        var sideBySide = new SideBySide(
                ENVIRONMENT,
                sweep.plan().scenario(),
                jobs == null ? OptionalInt.empty() : OptionalInt.of(jobs),
                terminal()::println);
        long chosen = seed != null ? seed : RunPlanner.freshSeed();
        RunLine again = ENVIRONMENT
                .line("sweep", file)
                .with("--target", target)
                .with("--nodes", nodes)
                .with("--classpath", ClassPath.option(() -> subject))
                .with("--seed", chosen)
                .with("--time-limit", timeLimit)
                .with("--states", states)
                .flag("--fail-fast", failFast)
                .flag("--posix", posix)
                .with("--jobs", jobs)
                .with("--baseline", accepted.given() ? accepted.file() : null);
        set.values().forEach((name, value) -> again.with("--set", name + "=" + value));
        return sweep.perform(
                RunSeries.directory("sweep", out), chosen, again.toString(), limits, sideBySide, terminal());
    }
}
