package io.minos.scenarios.cli;

import io.minos.scenarios.catalogue.Catalogue;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.maelstrom.workload.Workloads;
import io.minos.scenarios.plan.Plan;
import io.minos.scenarios.scenario.Connections;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.Rate;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.SeedRange;
import io.minos.scenarios.scenario.Spelling;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.segment.Segmentation;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.store.reference.ReferenceNode;
import io.minos.scenarios.suite.Suite;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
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
            "  minos run smoke \\",
            "      --attach http://10.0.0.1:2379,http://10.0.0.2:2379,http://10.0.0.3:2379",
            "",
            "Exit codes: 0 valid, 1 invalid, 2 unknown, 254 usage error, 255 harness error."
        })
final class RunCommand extends Subcommand {
    static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");
    /** Seeds are short enough to be typed. */
    private static final int SEED_BOUND = 1_000_000_000;
    static final Duration TIME_PER_CHECK = Duration.ofSeconds(60);
    static final String TARGETS_HELP = "The built-in stores are reference (Minos's own node), etcd, kine, "
            + "kubernetes, nats, redis, valkey and zookeeper; see 'minos targets'. Most accept a path, as in "
            + "etcd:PATH. Use program:FILE for a store that a scenario file describes.";

    @Parameters(arity = "0..*", defaultValue = "default", paramLabel = "SCENARIO",
            description = "Built-in scenarios (see 'minos scenarios') or YAML files (default: ${DEFAULT-VALUE}).")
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
            description = "Print the schedule and the estimated duration, without running anything.")
    private boolean dryRun;

    @Option(names = "--target", paramLabel = "TARGET",
            description = "Store to test (default: from the scenario, otherwise reference). " + TARGETS_HELP
                    + " Use maelstrom:FILE if that file describes a Maelstrom program.")
    private @Nullable String target;

    @Option(names = "--classpath", paramLabel = "JAR[:JAR...]", description = "JARs that provide custom stores.")
    private String classpath = "";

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

    @Option(names = "--workload", paramLabel = "KIND", split = ",",
            description = "Comma-separated workloads to run instead of the scenario's: register, set, txn, bank, "
                    + "list-append, counter, long-fork, api, kubernetes, auth, maintenance, lease, lock, "
                    + "lock-service, election, watch, readers, sessions.")
    private List<String> workloads = List.of();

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

    @Option(names = "--out", paramLabel = "DIR",
            description = "New or empty run directory (default: runs/<time>-<scenario>-<seed>). Several runs get one "
                    + "subdirectory each (default: under runs/<time>).")
    private @Nullable Path out;

    @Option(names = "--toxiproxy", paramLabel = "URL",
            description = "Use the Toxiproxy server at this API URL instead of the built-in proxy.")
    private @Nullable URI toxiproxy;

    @Mixin
    private AttachOptions attach;

    @Mixin
    private SegmentOption segment;

    @Mixin
    private CheckTimeOption checkTime;

    @Override
    public Integer call() throws Exception {
        try (var stores = new ClassPath(classpath)) {
            return run();
        }
    }

    private int run() throws Exception {
        if (target != null && target.startsWith(Scenario.Cluster.MAELSTROM) && Workloads.names().containsAll(scenarios)) {
            return maelstrom(target.substring(Scenario.Cluster.MAELSTROM.length()));
        }
        PrintWriter terminal = terminal();
        if (dryRun) {
            for (String name : scenarios) {
                RunPlanner.Planned planned = plan(name, chosen(name));
                TimeLine.print(terminal, planned.plan());
                if (planned.segments() > 1) {
                    terminal.printf(Locale.ROOT, "  this is one of %d segments on the same cluster, which take about %,d minutes together%n",
                            planned.segments(), planned.plan().scenario().expectedRunTime().multipliedBy(planned.segments()).plusSeconds(59).toMinutes());
                }
            }
            return 0;
        }
        List<RunSeries.Part> runs = planned();
        attach.confirm(runs.stream().filter(AttachedRun.class::isInstance).map(run -> ((AttachedRun) run).plan().scenario()).distinct().toList(), terminal);
        return RunSeries.run(runs, out, Optional.ofNullable(budget).map(Overrides::duration), failFast, terminal);
    }

    /** Its workloads stand in place of scenarios; another command runs them. */
    private int maelstrom(String program) {
        // An option that is not listed is refused, so that none is ever dropped without a word.
        Set<String> taken = Set.of("--target", "--nodes", "--time-limit", "--rate", "--concurrency", "--seed", "--out");
        spec.commandLine().getParseResult().matchedOptions().stream().map(OptionSpec::longestName)
                .filter(option -> !taken.contains(option)).findFirst().ifPresent(option -> {
                    throw new ScenarioException("--target maelstrom:COMMAND takes --nodes, --time-limit, --rate, --concurrency, --seed and --out, and not " + option
                            + "; 'maelstrom --help' has more, and so has a scenario file with cluster.maelstrom");
                });
        List<String> words = new ArrayList<>(scenarios);
        words.add(program);
        Map<String, @Nullable Object> options = new LinkedHashMap<>();
        options.put("--nodes", nodes);
        options.put("--time-limit", timeLimit);
        options.put("--rate", rateText());
        options.put("--concurrency", concurrency);
        options.put("--seed", seed);
        options.put("--out", out);
        options.forEach((option, value) -> {
            if (value != null) {
                words.addAll(List.of(option, value.toString()));
            }
        });
        return spec.root().commandLine().getSubcommands().get("maelstrom").execute(words.toArray(String[]::new));
    }

    /** Everything that can be wrong is found out here, before anything starts. */
    private List<RunSeries.Part> planned() {
        if (seed != null && seeds != null) {
            throw new ScenarioException("--seed and --seeds are mutually exclusive");
        }
        List<RunSeries.Part> runs = new ArrayList<>();
        for (String name : scenarios) {
            Scenario chosen = chosen(name);
            List<Long> all = seeds(chosen);
            RunPlanner.RunFactory run = plan(name, chosen).run();
            all.forEach(used -> runs.add(run.with(used, again(name, used))));
        }
        return runs;
    }

    /** Returns the plan of the first scenario that the command line names, and starts nothing. */
    Plan firstPlan() {
        return plan(scenarios.get(0), chosen(scenarios.get(0))).plan();
    }

    /** Returns the first scenario that the command line names, as its file has it. */
    Scenario firstScenario() {
        return Catalogue.find(scenarios.get(0));
    }

    /** A dry run logs in to no host. */
    private RunPlanner.Planned plan(String name, Scenario chosen) {
        if (chosen.cluster().isMaelstrom() && !(workloads.isEmpty() && upgrades.isEmpty())) {
            throw new ScenarioException("--workload and --upgrade-to do not apply to a Maelstrom program, whose file names its workload");
        }
        Optional<Endpoints> existing = Endpoints.of(chosen.cluster().target());
        if (existing.isEmpty()) {
            return planManaged(name, chosen);
        }
        segment.decide(chosen, () -> chosen, () -> Optional.of("an existing cluster cannot be reset between segments"), terminal()::println);
        Plan plan = RunPlanner.located(name, () -> Plan.of(chosen, existing.get(), !dryRun));
        if (toxiproxy != null || keep || nodes != null || !upgrades.isEmpty()) {
            throw new ScenarioException("--toxiproxy, --keep, --nodes and --upgrade-to are for nodes that Minos starts, and those of " + chosen.name() + " run already");
        }
        return new RunPlanner.Planned(plan, (used, again) ->
                new AttachedRun(plan, existing.get(), used, again, attach.access(System.getenv()), failFast, checkTime.time(),
                        Catalogue.find(name)));
    }

    private RunPlanner.Planned planManaged(String name, Scenario chosen) {
        boolean isMaelstrom = chosen.cluster().isMaelstrom();
        if (isMaelstrom && checkTime.text() != null) {
            throw new ScenarioException("--check-time does not apply to a run of a Maelstrom program; give it to 'minos recheck' afterwards");
        }
        var planner = new RunPlanner(Optional.ofNullable(toxiproxy), keep, failFast, !dryRun, checkTime.time());
        RunPlanner.Planned whole = planner.plan(name, chosen);
        return segment.decide(chosen, () -> chosen(name, Optional.empty()),
                        () -> isMaelstrom ? Optional.of("a Maelstrom program cannot be reset between segments")
                                : Segmentation.whyImpossible(whole.plan().scenario(), program(chosen.cluster().target())),
                        terminal()::println)
                .map(parts -> planner.planSegments(name, chosen(name, Optional.of(parts.length())), parts.count())).orElse(whole);
    }

    /** @throws ScenarioException it is not here, or has not the bug that is planted */
    static StoreProgram program(String target) {
        if (Endpoints.of(target).isPresent()) {
            throw new ScenarioException("only 'minos run' tests an existing cluster");
        }
        try {
            StoreProgram program = Stores.program(target);
            if (Launcher.mutant().isPresent() && !(program instanceof ReferenceNode)) {
                throw new ScenarioException("--mutant " + Launcher.mutant().get() + " is a bug of the reference node, and " + program.name() + " has it not");
            }
            return program;
        } catch (IOException e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    private Scenario chosen(String name) {
        return chosen(name, Optional.ofNullable(timeLimit).map(Overrides::duration));
    }

    private Scenario chosen(String name, Optional<Duration> duration) {
        Scenario scenario = Upgrades.over(withConnections(withWorkloads(Catalogue.find(name, overrides(duration)))), upgrades);
        return avoidKnownBugs ? scenario.avoidingKnownBugs() : scenario;
    }

    static long freshSeed() {
        return new SecureRandom().nextInt(SEED_BOUND);
    }

    private List<Long> seeds(Scenario chosen) {
        if (seeds == null) {
            return List.of(seed != null ? seed : chosen.seed().orElseGet(RunCommand::freshSeed));
        }
        SeedRange range = SeedRange.parse(seeds);
        if (range.exceeds(Suite.RUNS_MAX)) {
            throw new ScenarioException("--seeds " + seeds + " are more than " + Suite.RUNS_MAX + " runs");
        }
        return LongStream.rangeClosed(range.first(), range.last()).boxed().toList();
    }

    private Scenario withConnections(Scenario from) {
        if (from.cluster().isMaelstrom() && (gateway != null || tls)) {
            throw new ScenarioException("--gateway and --tls do not apply to a Maelstrom program");
        }
        Connections shared = gateway == null ? from.cluster().connections() : from.cluster().connections().withGateway(gateway);
        return from.with(tls ? shared.withTls() : shared);
    }

    private Scenario withWorkloads(Scenario from) {
        try {
            return workloads.isEmpty() ? from : from.with(ScenarioFile.workloads("--workload", workloads));
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("--workload: " + e.getMessage());
        }
    }

    /** The command line that does this run again: what was asked for, and the seed that was chosen. */
    private String again(String scenario, long seedUsed) {
        return attach.in(new RunLine("run", scenario)).with("--target", target).with("--classpath", classpath.isEmpty() ? null : classpath)
                .with("--upgrade-to", upgrades.isEmpty() ? null : String.join(",", upgrades)).with("--nodes", nodes).with("--hosts", hosts).with("--time-limit", timeLimit)
                .with("--workload", workloads.isEmpty() ? null : String.join(",", workloads)).with("--rate", rateText()).with("--concurrency", concurrency)
                .with("--gateway", gateway).flag("--tls", tls).with("--segment", segment.text()).with("--check-time", checkTime.text())
                .with("--toxiproxy", toxiproxy).flag("--avoid-known-bugs", avoidKnownBugs).flag("--fail-fast", failFast).with("--seed", seedUsed).toString();
    }

    private @Nullable String rateText() {
        return rate == null ? null : Rate.text(rate);
    }

    static void requireTarget(String target) {
        if (!ScenarioFile.isTarget(target)) {
            throw new ScenarioException("--target cannot be \"" + target + "\"; allowed are " + String.join(", ", Stores.targets()) + Spelling.hint(target, Stores.targets()));
        }
    }

    private Overrides overrides(Optional<Duration> duration) {
        Optional<Endpoints> there = attach.endpoints();
        if (there.isPresent() && (target != null || nodes != null)) {
            throw new ScenarioException("--attach excludes --target and --nodes, since the cluster already exists");
        }
        if (target != null) {
            requireTarget(target);
        }
        return new Overrides(there.map(Endpoints::target).or(() -> Optional.ofNullable(target)), there.map(all -> all.urls().size()).or(() -> Optional.ofNullable(nodes)),
                duration, Optional.ofNullable(rate), Optional.ofNullable(concurrency))
                .on(Optional.ofNullable(hosts).map(text -> Hosts.parse("--hosts", text)));
    }
}
