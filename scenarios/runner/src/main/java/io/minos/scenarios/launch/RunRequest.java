package io.minos.scenarios.launch;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.workload.CustomWorkload;
import io.minos.scenarios.cluster.attach.Access;
import io.minos.scenarios.cluster.attach.PlugInCluster;
import io.minos.scenarios.cluster.attach.etcd.ExistingCluster;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.launch.console.RunLine;
import io.minos.scenarios.run.segment.Segmentation;
import io.minos.scenarios.scenario.Connections;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.Rate;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.plugin.ClassPath;
import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code minos run}, with which the command line, JUnit and Java programs turn scenarios into runs. An
 * option that is null or not set is taken from the scenario. A {@code source} is a scenario's file or built-in name.
 */
public final class RunRequest {
    public static final Duration TIME_PER_CHECK = Duration.ofSeconds(60);
    /** Seeds are short enough to be typed. */
    private static final int SEED_BOUND = 1_000_000_000;
    private static final String NO_SEGMENTS = "none";

    /** How to reach an existing cluster. Without one, a scenario that names such a cluster is refused. */
    public interface ClusterAttachment {
        /** Returns the cluster that replaces the scenario's target, if there is one. */
        Optional<Endpoints> endpoints();

        Access access();

        /** Returns the URLs and the credentials for a plug-in, passwords included. */
        AttachableStore.Request request(Endpoints endpoints, Map<String, String> flags);

        /** Adds its options to the command line that repeats a run. */
        RunLine in(RunLine line);
    }

    private final RunEnvironment environment;
    private @Nullable String target;
    private @Nullable Integer nodes;
    private @Nullable String hosts;
    private @Nullable String timeLimit;
    private @Nullable Double rate;
    private @Nullable Integer concurrency;
    private @Nullable String gateway;
    private @Nullable String segment;
    private @Nullable String checkTime;
    private @Nullable URI toxiproxy;
    private @Nullable ClusterAttachment attachment;
    private List<String> workloads = List.of();
    private List<String> upgrades = List.of();
    private Map<String, String> set = Map.of();
    private boolean tls;
    private boolean avoidKnownBugs;
    private boolean keep;
    private boolean failFast;
    private boolean dryRun;

    public RunRequest(RunEnvironment environment) {
        this.environment = environment;
    }

    public RunRequest target(@Nullable String value) {
        target = value;
        return this;
    }

    public RunRequest nodes(@Nullable Integer value) {
        nodes = value;
        return this;
    }

    public RunRequest hosts(@Nullable String value) {
        hosts = value;
        return this;
    }

    public RunRequest timeLimit(@Nullable String value) {
        timeLimit = value;
        return this;
    }

    public RunRequest rate(@Nullable Double value) {
        rate = value;
        return this;
    }

    public RunRequest concurrency(@Nullable Integer value) {
        concurrency = value;
        return this;
    }

    public RunRequest gateway(@Nullable String value) {
        gateway = value;
        return this;
    }

    public RunRequest segment(@Nullable String value) {
        segment = value;
        return this;
    }

    public RunRequest checkTime(@Nullable String value) {
        checkTime = value;
        return this;
    }

    public RunRequest toxiproxy(@Nullable URI value) {
        toxiproxy = value;
        return this;
    }

    public RunRequest attachment(@Nullable ClusterAttachment value) {
        attachment = value;
        return this;
    }

    public RunRequest workloads(List<String> value) {
        workloads = value;
        return this;
    }

    public RunRequest upgrades(List<String> value) {
        upgrades = value;
        return this;
    }

    /** Gives values to parameters and settings, as {@code --set} does. */
    public RunRequest set(Map<String, String> values) {
        set = new TreeMap<>(values);
        return this;
    }

    public RunRequest tls(boolean value) {
        tls = value;
        return this;
    }

    public RunRequest avoidKnownBugs(boolean value) {
        avoidKnownBugs = value;
        return this;
    }

    public RunRequest keep(boolean value) {
        keep = value;
        return this;
    }

    public RunRequest failFast(boolean value) {
        failFast = value;
        return this;
    }

    public RunRequest dryRun(boolean value) {
        dryRun = value;
        return this;
    }

    public static long freshSeed() {
        return new SecureRandom().nextInt(SEED_BOUND);
    }

    /** Returns the scenario's own seed, or else a random one. */
    public long defaultSeed(String source) {
        return scenario(source).seed().orElseGet(RunRequest::freshSeed);
    }

    /** Returns a default seed for each run that the scenario's {@code repeat} asks for. */
    public List<Long> defaultSeeds(String source) {
        OptionalLong own = scenario(source).seed();
        return Stream.generate(() -> own.orElseGet(RunRequest::freshSeed))
                .limit(ScenarioFile.repeat(source, Catalogue.text(source))).toList();
    }

    /** Returns the scenario as its file has it, with the values of its parameters. */
    public Scenario written(String source) {
        return Catalogue.written(source, set);
    }

    /** Returns the scenario as the options change it. */
    public Scenario scenario(String source) {
        return scenario(source, Optional.ofNullable(timeLimit).map(Overrides::duration));
    }

    private Scenario scenario(String source, Optional<Duration> duration) {
        Scenario scenario = withConnections(withWorkloads(Catalogue.find(source, overrides(duration))));
        scenario = Upgrades.over(scenario, upgrades);
        return avoidKnownBugs ? scenario.avoidingKnownBugs(true) : scenario;
    }

    private Overrides overrides(Optional<Duration> duration) {
        Optional<Endpoints> existing = attachment == null ? Optional.empty() : attachment.endpoints()
                .map(all -> target == null ? all : all.through(StoreTarget.parse(target)));
        if (existing.isPresent() && ((target != null && existing.get().client().isEmpty()) || nodes != null)) {
            throw new ScenarioException("--attach excludes --nodes and a built-in --target, since the cluster already exists");
        }
        if (target != null) {
            environment.requireTarget(target);
        }
        return new Overrides(existing.map(all -> all.target().toString()).or(() -> Optional.ofNullable(target)),
                existing.map(all -> all.urls().size()).or(() -> Optional.ofNullable(nodes)), duration,
                Optional.ofNullable(rate), Optional.ofNullable(concurrency),
                Optional.ofNullable(hosts).map(text -> Hosts.parse(environment.parameter("--hosts"), text)), set);
    }

    private Scenario withWorkloads(Scenario from) {
        String option = environment.parameter("--workload");
        try {
            return workloads.isEmpty() ? from : from.with(workloads.stream().map(kind -> from.workloads().stream()
                    .filter(own -> own instanceof CustomWorkload && own.kind().equals(kind)).findFirst()
                    .orElseGet(() -> ScenarioFile.workloads(option, List.of(kind)).get(0))).toList());
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(option + ": " + e.getMessage());
        }
    }

    private Scenario withConnections(Scenario from) {
        if (from.cluster().isMaelstrom() && (gateway != null || tls)) {
            throw new ScenarioException("--gateway and --tls do not apply to a Maelstrom program");
        }
        Connections written = from.cluster().connections();
        Connections shared = gateway == null ? written : written.withGateway(gateway);
        return from.with(tls ? shared.withTls() : shared);
    }

    /** Returns the command line that repeats the run with this seed. */
    public String command(String source, long seed) {
        RunLine line = environment.line("run", source);
        set.forEach((name, value) -> line.with("--set", name + "=" + value));
        return (attachment == null ? line : attachment.in(line)).with("--target", target)
                .with("--classpath", ClassPath.option(() -> scenario(source))).with("--upgrade-to", joined(upgrades))
                .with("--nodes", nodes).with("--hosts", hosts).with("--time-limit", timeLimit)
                .with("--workload", joined(workloads)).with("--rate", rate == null ? null : Rate.text(rate))
                .with("--concurrency", concurrency).with("--gateway", gateway).flag("--tls", tls)
                .with("--segment", segment).with("--check-time", checkTime).with("--toxiproxy", toxiproxy)
                .flag("--avoid-known-bugs", avoidKnownBugs).flag("--fail-fast", failFast).with("--seed", seed)
                .toString();
    }

    private static @Nullable String joined(List<String> values) {
        return values.isEmpty() ? null : String.join(",", values);
    }

    /** Returns a run that records one history, however long it is. */
    public RunSeries.Part unsegmented(String source, long seed) {
        return planner().plan(source, scenario(source)).run().with(seed, command(source, seed));
    }

    /**
     * Plans, performs and judges one run in a shared JVM, and prints what {@code minos run} prints.
     *
     * @param directory new or empty
     */
    public Judgement perform(String source, long seed, Path directory, PrintWriter terminal)
            throws IOException, InterruptedException {
        RunSeries.Part run = plan(source, terminal::println).run().with(seed, command(source, seed));
        try {
            Files.delete(Destination.empty(directory).resolve(Destination.LOG)); // the JVM's owner keeps the log
            return run.perform(directory, terminal);
        } catch (FailureLog.Logged e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            } else if (e.getCause() instanceof InterruptedException cause) {
                throw cause;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /**
     * Finds out whatever is wrong with a scenario's runs, and starts nothing. A dry run logs in to no host.
     *
     * @param console is told if a long run has to do without segments
     * @throws ScenarioException if the runs are refused
     */
    public RunPlanner.Planned plan(String source, Consumer<String> console) {
        Scenario chosen = scenario(source);
        boolean isMaelstrom = chosen.cluster().isMaelstrom();
        if (isMaelstrom && !(workloads.isEmpty() && upgrades.isEmpty())) {
            throw new ScenarioException(
                    "--workload and --upgrade-to do not apply to a Maelstrom program, whose file names its workload");
        }
        Optional<Endpoints> existing = chosen.cluster().target().endpoints();
        refuseHold(environment, chosen);
        if (existing.isPresent() && attachment != null) {
            segments(source, chosen, () -> Optional.of("an existing cluster cannot be reset between segments"), console);
            return attached(source, chosen, existing.get(), attachment);
        } else if (isMaelstrom && checkTime != null) {
            throw new ScenarioException("--check-time does not apply to a run of a Maelstrom program; give it to "
                    + "'minos recheck' afterwards");
        }
        RunPlanner planner = planner();
        RunPlanner.Planned whole = planner.plan(source, chosen);
        Supplier<Optional<String>> whyImpossible = () -> isMaelstrom
                ? Optional.of("a Maelstrom program cannot be reset between segments")
                : Segmentation.whyImpossible(whole.plan().scenario(), environment.program(chosen.cluster().target()));
        return segments(source, chosen, whyImpossible, console).map(parts ->
                planner.planSegments(source, scenario(source, Optional.of(parts.length())), parts.count())).orElse(whole);
    }

    /** A property of the tests is for all of them, so a test that cannot be held runs as usual. */
    static void refuseHold(RunEnvironment environment, Scenario scenario) {
        if (environment.hold().isEmpty() || !environment.ownsProcess()) return;
        if (scenario.cluster().target().endpoints().isPresent()) {
            throw new ScenarioException("--hold would leave faults in force on an existing cluster; give --fail-fast, "
                    + "which heals them and leaves the nodes running");
        } else if (scenario.cluster().isMaelstrom()) {
            throw new ScenarioException("--hold does not apply to a Maelstrom program, whose nodes have no address");
        } else if (!scenario.sweep().isZero()) {
            throw new ScenarioException("--hold does not apply to a sweep, which saves each crash state that fails; "
                    + "'minos recover' starts the nodes on one");
        }
    }

    private RunPlanner planner() {
        return new RunPlanner(environment, Optional.ofNullable(toxiproxy), keep, failFast, !dryRun,
                timePerCheck(checkTime), set);
    }

    /** @param text as {@code --check-time} takes it; null: the default */
    public static Duration timePerCheck(@Nullable String text) {
        return text == null ? TIME_PER_CHECK : Overrides.duration(text);
    }

    private RunPlanner.Planned attached(String source, Scenario chosen, Endpoints endpoints, ClusterAttachment way) {
        Optional<StoreProgram> plugIn = plugIn(chosen.cluster());
        if (toxiproxy != null || keep || nodes != null || !upgrades.isEmpty()) {
            throw new ScenarioException("--toxiproxy, --keep, --nodes and --upgrade-to are for nodes that Minos starts,"
                    + " and those of " + chosen.name() + " run already");
        }
        plugIn.filter(store -> !dryRun).flatMap(store -> store.refusal(chosen.cluster().flags())).ifPresent(why -> {
            throw new ScenarioException(why);
        });
        // The store has now seen the cluster, on whose settings its guarantees may depend.
        Plan plan = RunPlanner.rated(source, RunPlanner.whole(source, written(source),
                () -> plugIn.map(store -> Plan.of(chosen, endpoints, store, !dryRun))
                        .orElseGet(() -> Plan.of(chosen, endpoints, !dryRun))));
        String store = plugIn.map(StoreProgram::name).orElse(ExistingCluster.STORE);
        return new RunPlanner.Planned(plan, (seed, again) -> new AttachedRun(environment, plan, store, seed, again,
                opener(plan.scenario(), endpoints, way), failFast, timePerCheck(checkTime), written(source)));
    }

    private AttachedRun.Opener opener(Scenario planned, Endpoints endpoints, ClusterAttachment way) {
        return plugIn(planned.cluster()).<AttachedRun.Opener>map(
                store -> directory -> new PlugInCluster(planned, endpoints, store, directory)).orElseGet(() -> {
                    Access access = way.access();
                    return directory -> new ExistingCluster(planned, endpoints, access, directory);
                });
    }

    /** Returns a new store for an existing cluster that a plug-in reaches, since each run needs its own. */
    private Optional<StoreProgram> plugIn(Scenario.Cluster cluster) {
        return cluster.target().endpoints().flatMap(endpoints -> plugIn(endpoints, cluster.flags()));
    }

    private Optional<StoreProgram> plugIn(Endpoints endpoints, Map<String, String> flags) {
        if (attachment != null && !endpoints.client().isEmpty()) {
            if (!attachment.request(endpoints, flags).user().isEmpty()) {
                throw new ScenarioException("--user does not reach your own client; let that read the environment");
            }
            return endpoints.client().map(environment::program);
        }
        try {
            return attachment == null || endpoints.store().isEmpty() ? Optional.empty()
                    : Optional.of(endpoints.store().get().attach(attachment.request(endpoints, flags)));
        } catch (IOException e) {
            throw new ScenarioException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the store that the options name; empty if they name none, or no {@link StoreProgram} describes it. */
    public Optional<StoreProgram> store() {
        return target != null && Stores.isTarget(target) ? Optional.of(environment.program(StoreTarget.parse(target)))
                : Optional.ofNullable(attachment).flatMap(ClusterAttachment::endpoints).flatMap(all -> plugIn(all, set));
    }

    /** Returns the built-in scenario that runs if the user names none. */
    public String defaultSource() {
        return store().flatMap(store -> ProgramProfile.of(store.profile()).scenario())
                .orElse(Catalogue.names().get(0));
    }

    /** Decides whether a run is divided, and refuses segments that were requested and are impossible. */
    private Optional<Segmentation> segments(String source, Scenario whole, Supplier<Optional<String>> whyImpossible,
            Consumer<String> console) {
        if (NO_SEGMENTS.equals(segment) || (segment == null && !Segmentation.isLong(whole))) {
            return Optional.empty();
        }
        Duration length = segment != null ? Overrides.duration(segment) : Segmentation.usualLength(
                whole.cluster().target().endpoints().isPresent() ? whole : scenario(source, Optional.empty()));
        Optional<String> why = whyImpossible.get();
        if (segment != null && why.isPresent()) {
            throw new ScenarioException("--segment does not apply to this run: " + why.get());
        } else if (segment == null && (why.isPresent() || length.compareTo(whole.duration()) >= 0)) {
            console.accept("This run will be checked as one history, which takes about 4 GB of heap for a million "
                    + "operations: " + why.orElse("its faults come only once; --segment repeats them") + ".");
            return Optional.empty();
        }
        return Optional.of(Segmentation.of(whole.duration(), length)).filter(segments -> segments.count() > 1);
    }
}
