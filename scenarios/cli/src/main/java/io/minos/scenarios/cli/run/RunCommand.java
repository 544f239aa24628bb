package io.minos.scenarios.cli.run;

import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.cli.common.AttachOptions;
import io.minos.scenarios.cli.common.BaselineOption;
import io.minos.scenarios.cli.common.CheckTimeOption;
import io.minos.scenarios.cli.common.HoldFlag;
import io.minos.scenarios.cli.common.RateConverter;
import io.minos.scenarios.cli.common.SetOption;
import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.cli.common.VerboseOption;
import io.minos.scenarios.cli.maelstrom.MaelstromCommand;
import io.minos.scenarios.launch.AttachedRun;
import io.minos.scenarios.launch.PlannedRun;
import io.minos.scenarios.launch.Preloading;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.launch.RunSeries;
import io.minos.scenarios.launch.console.RunLine;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.launch.console.TimeLine;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.run.maelstrom.workload.Workloads;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.SeedRange;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.section.Rate;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "run",
        description = "Runs scenarios against a cluster and checks their histories.",
        footer = {
            "  minos run",
            "  minos run kills --seed 7",
            "  minos run storm --time-limit 8h",
            "  minos run smoke kills --seeds 1..5 --budget 10m",
            "  minos run my-scenario.yaml --target etcd:/opt/etcd/etcd --time-limit 2m",
            "  minos run kills --target etcd:/opt/3.5/etcd --upgrade-to etcd:/opt/3.6/etcd",
            "  minos run --target postgres --set isolation=repeatable-read",
            "  minos run --attach jdbc:postgresql://localhost/test",
            "  minos run smoke \\",
            "      --attach http://10.0.0.1:2379,http://10.0.0.2:2379,http://10.0.0.3:2379",
            "",
            "Exit codes: 0 valid, 1 invalid, 2 unknown, 254 usage error, 255 harness error."
        })
public final class RunCommand extends StoreCommand {
    @Parameters(arity = "0..*", defaultValue = "default", paramLabel = "SCENARIO",
            description = "Built-in scenarios (see 'minos scenarios') or YAML files (default: the store's own, "
                    + "otherwise ${DEFAULT-VALUE}).")
    private List<String> scenarios;

    @Option(names = "--seed", paramLabel = "N",
            description = "Random seed (default: from the scenario, otherwise random).")
    private @Nullable Long seed;

    @Option(names = "--seeds", paramLabel = "A..B",
            description = "Run each scenario once per seed in this range, such as 1..5.")
    private @Nullable String seeds;

    @Option(names = "--budget", paramLabel = "TIME",
            description = "Time budget for a series of runs, such as 30m. A run that is not expected to finish within "
                    + "it is skipped. Ignored for a single run (default: no limit).")
    private @Nullable String budget;

    @Option(names = "--dry-run",
            description = "Print the schedule, without running anything.")
    private boolean dryRun;

    @Option(names = "--target", paramLabel = "TARGET",
            description = "Store to test (default: from the scenario, otherwise reference). " + TARGETS_HELP
                    + " Use maelstrom:FILE if that file describes a Maelstrom program.")
    private @Nullable String target;

    @Option(names = "--upgrade-to", paramLabel = "TARGET", split = ",",
            description = "Perform a rolling upgrade to this target during the load and its faults. Several "
                    + "comma-separated targets are applied in order.")
    private List<String> upgrades = List.of();

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes (default: from the scenario).")
    private @Nullable Integer nodes;

    @Option(names = "--hosts", paramLabel = "HOSTS",
            description = "Where to run the nodes: namespaces (one network namespace per node), or one command prefix "
                    + "per node, such as '{n1: ssh a, n2: ssh b}' (default: from the scenario, otherwise this "
                    + "machine).")
    private @Nullable String hosts;

    @Option(names = "--gateway", paramLabel = "SHARE",
            description = "Percentage of clients that use etcd's JSON gateway instead of gRPC, 0%% to 100%% "
                    + "(default: from the scenario).")
    private @Nullable String gateway;

    @Option(names = "--tls", description = "Use TLS for client and peer connections, with generated certificates.")
    private boolean tls;

    @Option(names = "--time-limit", paramLabel = "TIME",
            description = "Duration of the load in each run, such as 90s or 2m. The fault schedule is scaled to fit, "
                    + "but repeating faults keep their period, and a late fault extends the load. A long run repeats the "
                    + "schedule instead; see --segment (default: from the scenario).")
    private @Nullable String timeLimit;

    @Option(names = "--workload", paramLabel = "KIND", split = ",", completionCandidates = WorkloadKinds.class,
            description = "Comma-separated workloads to run instead of the scenario's: ${COMPLETION-CANDIDATES}.")
    private List<String> workloads = List.of();

    /** Lists the kinds only when the help or a completion needs them. */
    static final class WorkloadKinds implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return ScenarioFile.workloads().stream().map(WorkloadDefinition::kind).iterator();
        }
    }

    @Mixin
    private SetOption set = new SetOption();

    @Mixin
    private BaselineOption baseline = new BaselineOption();

    @Option(names = "--avoid-known-bugs",
            description = "Skip requests that trigger a known bug in this version of the store.")
    private boolean avoidKnownBugs;

    @Option(names = "--rate", paramLabel = "N", converter = RateConverter.class,
            description = "Total operations per second, or max for no limit (default: from the scenario).")
    private @Nullable Double rate;

    @Option(names = "--concurrency", paramLabel = "N",
            description = "Number of concurrent clients (default: from the scenario).")
    private @Nullable Integer concurrency;

    @Option(names = "--keep", description = "Keep the nodes' data directories even if the verdict is VALID.")
    private boolean keep;

    @Option(names = "--fail-fast",
            description = "Check the history during the load. At the first violation, stop the run and skip the "
                    + "remaining runs. Uses up to a fifth of a core.")
    private boolean failFast;

    @Mixin
    private HoldFlag hold = new HoldFlag();

    @Option(names = "--out", paramLabel = "DIR",
            description = "New or empty run directory (default: runs/<time>-<scenario>-<seed>). Several runs get one "
                    + "subdirectory each (default: under runs/<time>).")
    private @Nullable Path out;

    @Option(names = "--toxiproxy", paramLabel = "URL",
            description = "Use the Toxiproxy server at this API URL instead of the built-in proxy.")
    private @Nullable URI toxiproxy;

    @Mixin
    private AttachOptions attach;

    @Option(names = "--segment", paramLabel = "TIME",
            description = "Play the scenario repeatedly on the same cluster, for this long each time, and check each "
                    + "segment as it ends, so that memory stays bounded. 'none' records one history (default: "
                    + "segments from about a million operations on).")
    private @Nullable String segment;

    @Mixin
    private CheckTimeOption checkTime;

    @Mixin
    private VerboseOption verbose;

    @Override
    protected int perform() {
        if (target != null && StoreTarget.isKnown(target) && StoreTarget.parse(target) instanceof StoreTarget.Maelstrom program
                && Workloads.names().containsAll(scenarios)) {
            return maelstrom(program.written());
        }
        PrintWriter terminal = terminal();
        RunPlanner planner = planner();
        if (!spec.commandLine().getParseResult().hasMatchedPositional(0)) {
            scenarios = List.of(planner.defaultSource());
        }
        if (dryRun) {
            for (String name : scenarios) {
                RunPlanner.Planned planned = planner.plan(name, terminal::println);
                TimeLine.print(terminal, planned.plan(), planned.segments());
            }
            return 0;
        }
        Preloading.network();
        List<RegressionTally> tallies = new ArrayList<>();
        List<PlannedRun> runs = planned(planner, tallies);
        Map<Scenario, AttachedRun> attached = new LinkedHashMap<>();
        runs.stream().filter(AttachedRun.class::isInstance).map(AttachedRun.class::cast)
                .forEach(run -> attached.putIfAbsent(run.plan().scenario(), run));
        attached.values().forEach(AttachedRun::checkHosts);
        attach.confirm(List.copyOf(attached.keySet()), terminal);
        int code = RunSeries.run(runs, out, Optional.ofNullable(budget).map(RunOptions::duration),
                failFast || hold.isGiven(), terminal);
        tallies.forEach(tally -> tally.sentence().ifPresent(line -> Screen.remark(terminal, PlainText.line(line))));
        return code;
    }

    RunPlanner planner() {
        RunOptions options = RunOptions.NONE
                .with(RunOption.TARGET, target)
                .with(RunOption.UPGRADE_TO, upgrades)
                .with(RunOption.NODES, nodes)
                .with(RunOption.HOSTS, hosts)
                .with(RunOption.GATEWAY, gateway)
                .with(RunOption.TLS, tls)
                .with(RunOption.TIME_LIMIT, timeLimit)
                .with(RunOption.WORKLOAD, workloads)
                .with(RunOption.AVOID_KNOWN_BUGS, avoidKnownBugs)
                .with(RunOption.RATE, rate)
                .with(RunOption.CONCURRENCY, concurrency)
                .with(RunOption.KEEP, keep)
                .with(RunOption.FAIL_FAST, failFast)
                .with(RunOption.TOXIPROXY, toxiproxy)
                .with(RunOption.SEGMENT, segment)
                .with(RunOption.CHECK_TIME, checkTime.text())
                .with(RunOption.DRY_RUN, dryRun)
                .setting(set.values());
        return new RunPlanner(hold.environment(baseline.read(), this::terminal), options, attach);
    }

    /** Returns the file or built-in name of the first scenario that the command line names. */
    String firstSource() {
        return scenarios.get(0);
    }

    /** Runs a Maelstrom workload, which stands in place of a scenario, as {@code minos maelstrom} does. */
    private int maelstrom(String program) {
        // An option that is not listed is refused, so that none is ever dropped without a word.
        Set<String> taken = Set.of("--target", "--nodes", "--time-limit", "--rate", "--concurrency", "--seed", "--out", "--verbose");
        // A reference to a method of picocli would keep its class out of the class-data archive.
        spec.commandLine().getParseResult().matchedOptions().stream().map(option -> option.longestName())
                .filter(option -> !taken.contains(option)).findFirst().ifPresent(option -> {
                    throw new ScenarioException("--target maelstrom:COMMAND takes --nodes, --time-limit, --rate, --concurrency, --seed and --out, and not " + option
                            + "; 'maelstrom --help' has more, and so has a scenario file with cluster.maelstrom");
                });
        if (scenarios.size() > 1) {
            throw new ScenarioException("--target maelstrom:COMMAND runs one workload; name only one of " + scenarios);
        }
        long used = seed == null ? RunPlanner.freshSeed() : seed;
        String again = new RunLine("maelstrom", firstSource()).argument(program).with("--nodes", nodes)
                .with("--time-limit", timeLimit).with("--rate", rate == null ? null : Rate.text(rate))
                .with("--concurrency", concurrency).with("--seed", used).toString();
        return MaelstromCommand.of(spec, nodes, timeLimit, rate, concurrency, out)
                .perform(firstSource(), program, used, again);
    }

    /** Everything that can be wrong is found out here, before anything starts. */
    private List<PlannedRun> planned(RunPlanner planner, List<RegressionTally> tallies) {
        if (seed != null && seeds != null) {
            throw new ScenarioException("--seed and --seeds are mutually exclusive");
        }
        List<PlannedRun> runs = new ArrayList<>();
        for (String name : scenarios) {
            List<Long> all = seeds != null ? RunSeries.seeds(SeedRange.parse(seeds))
                    : seed != null ? List.of(seed) : planner.defaultSeeds(name);
            RunPlanner.Planned plan = planner.plan(name, terminal()::println);
            Optional<RegressionTally> tally = RegressionTally.of(name);
            tally.ifPresent(tallies::add);
            for (long used : all) {
                PlannedRun part = plan.run(used);
                // A run on an existing cluster must stay recognizable, so that the user is asked first.
                runs.add(tally.isEmpty() || part instanceof AttachedRun ? part : tally.get().counting(part));
            }
        }
        return runs;
    }
}
