package io.minos.scenarios.launch;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.workload.CustomWorkload;
import io.minos.scenarios.cluster.attach.Access;
import io.minos.scenarios.cluster.attach.AttachedStore;
import io.minos.scenarios.cluster.attach.etcd.AttachedEtcd;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.launch.console.RunLine;
import io.minos.scenarios.run.RunSpec;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromFile;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromScenario;
import io.minos.scenarios.run.segment.Segmentation;
import io.minos.scenarios.scenario.Connections;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.catalogue.Rehearsal;
import io.minos.scenarios.scenario.plan.LeftOut;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.plugin.ClassPath;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns scenarios into runs under the options of the command line, of a test or of a Java program. Whatever is wrong
 * with a run is found here, before anything starts. A {@code source} is a scenario's file or its built-in name.
 */
public final class RunPlanner {
    /** Seeds are short enough to be typed. */
    private static final int SEED_BOUND = 1_000_000_000;

    private static final String NO_SEGMENTS = "none";

    /** @param segments how often the plan is played on one cluster */
    public record Planned(Plan plan, int segments, LongFunction<PlannedRun> runs) {
        public PlannedRun run(long seed) {
            return runs.apply(seed);
        }
    }

    private final RunEnvironment environment;
    private final RunOptions options;
    private final @Nullable ClusterAttachment attachment;

    public RunPlanner(RunEnvironment environment, RunOptions options) {
        this(environment, options, null);
    }

    /** @param attachment without one, a scenario that names an existing cluster is refused */
    public RunPlanner(RunEnvironment environment, RunOptions options, @Nullable ClusterAttachment attachment) {
        this.environment = environment;
        this.options = options;
        this.attachment = attachment;
    }

    public static long freshSeed() {
        return new SecureRandom().nextInt(SEED_BOUND);
    }

    /** Returns the scenario's own seed, or else a random one. */
    public long defaultSeed(String source) {
        return scenario(source).seed().orElseGet(RunPlanner::freshSeed);
    }

    /** Returns a default seed for each run that the scenario's {@code repeat} asks for. */
    public List<Long> defaultSeeds(String source) {
        OptionalLong own = scenario(source).seed();
        return Stream.generate(() -> own.orElseGet(RunPlanner::freshSeed))
                .limit(ScenarioFile.repeat(source, Catalogue.text(source)))
                .toList();
    }

    /** Returns the scenario as its file has it, with the values of its parameters. */
    public Scenario written(String source) {
        return Catalogue.written(source, options.set());
    }

    /** Returns the scenario as the options change it. */
    public Scenario scenario(String source) {
        return scenario(source, options);
    }

    private Scenario scenario(String source, RunOptions given) {
        Scenario scenario = Upgrades.over(
                withConnections(withWorkloads(Catalogue.find(source, located(given)))),
                given.list(RunOption.UPGRADE_TO));
        return given.has(RunOption.AVOID_KNOWN_BUGS) ? scenario.avoidingKnownBugs(true) : scenario;
    }

    /** Puts an existing cluster in place of the target. */
    private RunOptions located(RunOptions given) {
        Optional<StoreTarget> target =
                given.target().filter(_ -> endpoints().isPresent()).map(StoreTarget::parse);
        Optional<Endpoints> existing =
                endpoints().map(all -> target.map(all::through).orElse(all));
        if (existing.isPresent()
                && ((target.isPresent() && existing.get().client().isEmpty()) || given.has(RunOption.NODES))) {
            throw new ScenarioException(
                    "--attach excludes --nodes and a built-in --target, since the cluster already exists");
        }
        environment.require(given);
        return existing.map(all -> given.with(RunOption.TARGET, all.target())
                        .with(RunOption.NODES, all.urls().size()))
                .orElse(given);
    }

    private Optional<Endpoints> endpoints() {
        return attachment == null ? Optional.empty() : attachment.endpoints();
    }

    private Scenario withWorkloads(Scenario from) {
        String option = environment.parameter("--workload");
        List<String> workloads = options.list(RunOption.WORKLOAD);
        try {
            return workloads.isEmpty()
                    ? from
                    : from.with(workloads.stream()
                            .map(kind -> from.workloads().stream()
                                    .filter(own -> own instanceof CustomWorkload
                                            && own.kind().equals(kind))
                                    .findFirst()
                                    .orElseGet(() -> ScenarioFile.workloads(option, List.of(kind))
                                            .get(0)))
                            .toList());
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(option + ": " + e.getMessage());
        }
    }

    private Scenario withConnections(Scenario from) {
        if (from.cluster().isMaelstrom() && hasAny(RunOption.GATEWAY, RunOption.TLS)) {
            throw new ScenarioException("--gateway and --tls do not apply to a Maelstrom program");
        }
        Connections written = from.cluster().connections();
        Connections shared =
                options.get(RunOption.GATEWAY).map(written::withGateway).orElse(written);
        return from.with(options.has(RunOption.TLS) ? shared.withTls() : shared);
    }

    private boolean hasAny(RunOption... some) {
        return Stream.of(some).anyMatch(options::has);
    }

    /** Returns the command line that repeats the run with this seed. */
    public String command(String source, long seed) {
        RunLine line = environment.line("run", source);
        options.set().forEach((name, value) -> line.with("--set", name + "=" + value));
        if (attachment != null) attachment.in(line);
        line.with("--target", options.target().orElse(null))
                .with("--classpath", ClassPath.option(() -> scenario(source)));
        options.with(RunOption.TARGET, null).values().forEach((option, value) -> {
            if (option.isReplayed()) line.flag(option.flag(), true).argument(value.isEmpty() ? null : value);
        });
        return line.with("--seed", seed).toString();
    }

    /** Returns a run that records one history, however long it is. */
    public PlannedRun unsegmented(String source, long seed) {
        return plan(source, scenario(source)).run(seed);
    }

    /**
     * Plans, performs and judges one run in a shared JVM, and prints what {@code minos run} prints.
     *
     * @param directory new or empty
     */
    public Judgement perform(String source, long seed, Path directory, PrintWriter terminal)
            throws IOException, InterruptedException {
        PlannedRun run = plan(source, terminal::println).run(seed);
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
    public Planned plan(String source, Consumer<String> console) {
        Scenario chosen = scenario(source);
        boolean isMaelstrom = chosen.cluster().isMaelstrom();
        if (isMaelstrom && hasAny(RunOption.WORKLOAD, RunOption.UPGRADE_TO)) {
            throw new ScenarioException(
                    "--workload and --upgrade-to do not apply to a Maelstrom program, whose file names its workload");
        }
        Optional<Endpoints> existing = chosen.cluster().target().endpoints();
        refuseHold(environment, chosen);
        if (existing.isPresent() && attachment != null) {
            segments(
                    source, chosen, () -> Optional.of("an existing cluster cannot be reset between segments"), console);
            return attached(source, chosen, existing.get(), attachment);
        } else if (isMaelstrom && options.has(RunOption.CHECK_TIME)) {
            throw new ScenarioException("--check-time does not apply to a run of a Maelstrom program; give it to "
                    + "'minos recheck' afterwards");
        }
        Planned whole = plan(source, chosen);
        Supplier<Optional<String>> whyImpossible = () -> isMaelstrom
                ? Optional.of("a Maelstrom program cannot be reset between segments")
                : Segmentation.whyImpossible(
                        whole.plan().scenario(),
                        environment.program(chosen.cluster().target()));
        return segments(source, chosen, whyImpossible, console)
                .map(parts -> managed(
                        source, scenario(source, options.with(RunOption.TIME_LIMIT, parts.length())), parts.count()))
                .orElse(whole);
    }

    /** Plans one history of a scenario that the options have changed already, on nodes that Minos starts. */
    Planned plan(String source, Scenario chosen) {
        return chosen.cluster().isMaelstrom() ? ofMaelstrom(source, chosen) : managed(source, chosen, 1);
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

    private Planned planned(String source, Plan whole, int segments, BiFunction<Plan, RunSpec, PlannedRun> run) {
        options.timePerCheck(); // This refuses a wrong time before anything starts.
        // With the repeat rate that the scenario's file states, a gate can weigh a pass.
        Plan plan = ScenarioFile.repeatRate(source, Catalogue.text(source), whole::withRepeatRate)
                .orElse(whole);
        Scenario written = written(source);
        return new Planned(
                plan,
                segments,
                seed -> run.apply(
                        plan,
                        new RunSpec(plan.scenario(), written, seed, command(source, seed), options, Path.of(""))));
    }

    /** Makes a plan that leaves out nothing that a file requires. A refusal names the line of the file. */
    private Plan whole(String source, Supplier<Plan> planner) {
        Scenario.Cluster own = written(source).cluster();
        return ScenarioException.located(source, Catalogue.text(source), () -> {
            Plan plan = planner.get();
            Scenario.Cluster cluster = plan.asked().cluster();
            boolean isOwn = cluster.target().equals(own.target()) && cluster.nodes() == own.nodes();
            if (Catalogue.isFile(source)) LeftOut.refuse(plan, !isOwn);
            return plan;
        });
    }

    private boolean asksHosts() {
        return !options.has(RunOption.DRY_RUN);
    }

    private Planned managed(String source, Scenario chosen, int segments) {
        StoreProgram program = environment.program(chosen.cluster().target());
        Plan whole = remarked(
                whole(source, () -> Plan.of(chosen, program, asksHosts())), Rehearsal.remark(written(source), chosen));
        if (asksHosts()) Preloading.digest(program);
        return planned(
                source, whole, segments, (plan, spec) -> new ManagedRun(environment, plan, segments, program, spec));
    }

    private static Plan remarked(Plan plan, Optional<String> remark) {
        return new Plan(
                plan.asked(),
                plan.scenario(),
                plan.skippedWorkloads(),
                plan.skippedFaults(),
                plan.skippedChecks(),
                plan.retargeted(),
                Stream.concat(remark.stream(), plan.storeLimits().stream()).toList());
    }

    private Planned ofMaelstrom(String source, Scenario chosen) {
        if (options.has(RunOption.TOXIPROXY) || environment.mutant().isPresent()) {
            throw new ScenarioException("--toxiproxy and --mutant do not apply to a Maelstrom program");
        }
        MaelstromProgram program = MaelstromFile.of(chosen.cluster());
        Plan whole = whole(
                source,
                () -> MaelstromScenario.of(chosen, program, Optional.empty()).plan());
        Executables.missing("cluster.maelstrom.command", program.command(), program.directory())
                .ifPresent(missing -> {
                    throw new ScenarioException(chosen.name() + ": " + missing);
                });
        return planned(
                source,
                whole,
                1,
                (plan, spec) -> new MaelstromSession(
                        environment,
                        new MaelstromScenario(plan, program, Optional.empty()),
                        spec,
                        MaelstromSession.Logging.NONE,
                        Optional.empty()));
    }

    private Planned attached(String source, Scenario chosen, Endpoints endpoints, ClusterAttachment way) {
        Optional<StoreProgram> plugIn = plugIn(endpoints, chosen.cluster().flags());
        if (hasAny(RunOption.TOXIPROXY, RunOption.KEEP, RunOption.NODES, RunOption.UPGRADE_TO)) {
            throw new ScenarioException("--toxiproxy, --keep, --nodes and --upgrade-to are for nodes that Minos starts,"
                    + " and those of " + chosen.name() + " run already");
        }
        plugIn.filter(_ -> asksHosts())
                .flatMap(store -> store.refusal(chosen.cluster().flags()))
                .ifPresent(why -> {
                    throw new ScenarioException(why);
                });
        // The store has now seen the cluster, on whose settings its guarantees may depend.
        Plan whole = whole(
                source,
                () -> plugIn.map(store -> Plan.of(chosen, endpoints, store, asksHosts()))
                        .orElseGet(() -> Plan.of(chosen, endpoints, asksHosts())));
        String store = plugIn.map(StoreProgram::name).orElse(AttachedEtcd.STORE);
        return planned(
                source,
                whole,
                1,
                (plan, spec) ->
                        new AttachedRun(environment, plan, store, opener(plan.scenario(), endpoints, way), spec));
    }

    private AttachedRun.Opener opener(Scenario planned, Endpoints endpoints, ClusterAttachment way) {
        return plugIn(endpoints, planned.cluster().flags())
                .<AttachedRun.Opener>map(store -> directory -> new AttachedStore(planned, endpoints, store, directory))
                .orElseGet(() -> {
                    Access access = way.access();
                    return directory -> new AttachedEtcd(planned, endpoints, access, directory);
                });
    }

    /** Returns a new store for an existing cluster that a plug-in reaches, since each run needs its own. */
    private Optional<StoreProgram> plugIn(Endpoints endpoints, Map<String, String> flags) {
        if (attachment != null && !endpoints.client().isEmpty()) {
            if (!attachment.request(endpoints, flags).user().isEmpty()) {
                throw new ScenarioException("--user does not reach your own client; let that read the environment");
            }
            return endpoints.client().map(environment::program);
        }
        try {
            return attachment == null || endpoints.store().isEmpty()
                    ? Optional.empty()
                    : Optional.of(endpoints.store().get().attach(attachment.request(endpoints, flags)));
        } catch (IOException e) {
            throw new ScenarioException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the store that the options name; empty if they name none, or no {@link StoreProgram} describes it. */
    public Optional<StoreProgram> store() {
        return options.target()
                .filter(Stores::isTarget)
                .map(StoreTarget::parse)
                .map(environment::program)
                .or(() -> endpoints().flatMap(all -> plugIn(all, options.set())));
    }

    /** Returns the built-in scenario that runs if the user names none. */
    public String defaultSource() {
        return store().flatMap(store -> ProgramProfile.of(store.profile()).scenario())
                .orElse(Catalogue.names().get(0));
    }

    /** Decides whether a run is divided, and refuses segments that were requested and are impossible. */
    private Optional<Segmentation> segments(
            String source, Scenario whole, Supplier<Optional<String>> whyImpossible, Consumer<String> console) {
        String segment = options.get(RunOption.SEGMENT).orElse(null);
        if (NO_SEGMENTS.equals(segment) || (segment == null && !Segmentation.isLong(whole))) {
            return Optional.empty();
        }
        Duration length = segment != null
                ? RunOptions.duration(segment)
                : Segmentation.usualLength(
                        whole.cluster().target().endpoints().isPresent()
                                ? whole
                                : scenario(source, options.with(RunOption.TIME_LIMIT, null)));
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
