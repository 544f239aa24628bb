package io.minos.junit.harness;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.Operation;
import io.minos.checker.verdict.Judgement;
import io.minos.format.Mapping;
import io.minos.junit.History;
import io.minos.junit.MinosException;
import io.minos.junit.Nemesis;
import io.minos.junit.StoreClient;
import io.minos.junit.port.ClusterPlan;
import io.minos.junit.port.DrivenCluster;
import io.minos.junit.port.Judged;
import io.minos.junit.port.OpenCall;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.threads.Waits;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.gate.baseline.BaselineReports;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.launch.Interrupts;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.run.DrivenRun;
import io.minos.scenarios.run.Progress;
import io.minos.scenarios.run.hold.Hold;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.plan.Place;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster whose load is a test's. */
final class OwnCluster implements DrivenCluster {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /**
     * They go by revisions, and so by every change of every client: a test may make some that it does not record. What was lost is found
     * by the checks of the values, which know the final reads too.
     */
    private static final List<String> NOT_JUDGED = List.of("revision", "serializable-reads", "durability");

    private static final String ROOTLESS =
            "unshare --user --map-current-user --keep-caps --net sh -c 'PATH=$PATH:/usr/sbin; ip link set lo up && mvn -o test'";

    private final Path directory;
    private final ManagedCluster cluster;
    private final DrivenRun run;
    private final Keys keys = new Keys();
    private final Callers callers;
    private final OwnNemesis nemesis;
    private final long seed;
    private final String again;
    private final Baseline baseline;
    private final Guarantees promises;
    private final Optional<Hold> hold;

    OwnCluster(Installation installation, ClusterPlan plan, Path directory) throws IOException {
        this.directory = directory;
        Installation ofTest = installation.accepting(plan.baseline());
        baseline = ofTest.baseline();
        seed = plan.seed().orElseGet(RunPlanner::freshSeed);
        again = plan.name() + " with seed(" + seed + ")";
        var random = new SplittableRandom(seed);
        StoreProgram program = installation.planting(plan.mutant()).program(StoreTarget.parse(plan.target()));
        Scenario store = store(plan);
        promises = store.promises();
        var spec = new ClusterSpec(
                program,
                store.cluster(),
                directory.resolve(RunLogs.NODES),
                Optional.empty(),
                random.split(),
                declared(plan),
                false);
        Offer offer = Plan.offer(plan.name(), spec.cluster(), program, true);
        spec.faults().forEach(kind -> Plan.require(kind, offer));
        if (Place.of(spec.cluster()) == Place.NAMESPACES && !NamespacePrivileges.areHeld()) {
            throw new ScenarioException(
                    "hosts(\"namespaces\") needs root, since the test's own clients must reach the nodes; or start the build with: "
                            + ROOTLESS);
        }
        cluster = new ManagedCluster(spec);
        var progress = new Progress();
        DrivenRun begun = null;
        try {
            begun = new DrivenRun(directory, cluster, facts(plan), progress);
        } finally {
            if (begun == null) {
                Interrupts.without(cluster::close);
            }
        }
        run = begun;
        hold = ofTest.hold().map(option -> new Hold(option, directory, false));
        hold.ifPresent(progress::holdBy);
        callers = new Callers(node -> cluster.connect(node, TIMEOUT), run.recorder(), run.ids(), keys);
        run.recorder().tell(callers::observe);
        nemesis = new OwnNemesis(
                cluster, spec, offer, run.recorder(), random.split(), hold.map(any -> this::holdAtViolation));
    }

    /** Returns whether the cluster has been held, and is gone. */
    private boolean holdAtViolation(Faults faults) {
        try {
            return run.holdAtViolation(faults, () -> Waits.unlessInterrupted(callers::end), RunOptions.TIME_PER_CHECK);
        } catch (IOException e) {
            throw new MinosException("the cluster could not be held: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MinosException("the test was interrupted", e);
        }
    }

    /** Returns a scenario that states nothing about its store, so that a file which the target names counts fully. */
    private static Scenario store(ClusterPlan plan) {
        Mapping file = ScenarioFile.open(plan.name(), "{name: test, workloads: [{kind: register}]}", Map.of());
        Scenario plain = new Overrides(RunOptions.NONE
                        .with(RunOption.TARGET, plan.target())
                        .with(RunOption.NODES, plan.nodes())
                        .with(RunOption.HOSTS, plan.hosts()))
                .apply(ScenarioFile.scenario(file), Set.of(), file, true);
        Map<String, String> flags = new LinkedHashMap<>(plain.cluster().flags());
        flags.putAll(plan.flags());
        return plain.withFlags(flags);
    }

    private static Set<FaultKind> declared(ClusterPlan plan) {
        try {
            return plan.faults().stream().map(OwnNemesis::kind).collect(Collectors.toCollection(LinkedHashSet::new));
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    private ObjectNode facts(ClusterPlan plan) {
        ObjectNode facts = JsonNodeFactory.instance
                .objectNode()
                .put("seed", seed)
                .put("scenario", plan.name())
                .put("command", again);
        cluster.facts().forEach(facts::put);
        cluster.nodes().forEach(facts.putArray("nodes")::add);
        facts.put("version", Version.MINOS)
                .put("java", Runtime.version().toString())
                .put("started", Instant.now().toString());
        plan.mutant().ifPresent(bug -> facts.put("mutant", bug));
        Stream.concat(NOT_JUDGED.stream(), cluster.notJudged().stream())
                .distinct()
                .forEach(facts.putArray("notJudged")::add);
        promises.writeTo(facts);
        return facts;
    }

    @Override
    public Map<String, String> endpoints() {
        Map<String, String> endpoints = new LinkedHashMap<>();
        cluster.nodes().forEach(node -> {
            var proxy = cluster.entrance(node);
            endpoints.put(node, "http://" + proxy.getAddress().getHostAddress() + ":" + proxy.getPort());
        });
        return endpoints;
    }

    @Override
    public StoreClient client(Optional<String> node) {
        return Guarded.of(
                StoreClient.class,
                new OwnClient(
                        callers,
                        node.map(List::of).orElseGet(cluster::nodes),
                        one -> cluster.capabilities().pid(one).isPresent()));
    }

    @Override
    public Nemesis nemesis() {
        return Guarded.of(Nemesis.class, nemesis);
    }

    @Override
    public History history() {
        return Guarded.of(History.class, new History() {
            @Override
            public Path file() {
                return directory.resolve(Reports.HISTORY);
            }

            @Override
            public List<String> calls() {
                run.recorder().flush();
                return HistoryReader.read(file()).operations().stream()
                        .map(Operation::describe)
                        .toList();
            }
        });
    }

    @Override
    public OpenCall begin(String operation, List<String> arguments) {
        return Guarded.of(OpenCall.class, callers.begin(operation, arguments));
    }

    @Override
    public Judged judge() throws IOException, InterruptedException {
        callers.end();
        nemesis.holdAtViolation();
        Judgement judgement = run.end(nemesis::healAll, TIMEOUT, keys.prefixes(), RunOptions.TIME_PER_CHECK);
        if (hold.isPresent()) hold.get().explain(judgement);
        judgement = BaselineReports.apply(baseline, judgement, directory, new PrintWriter(Writer.nullWriter()));
        return VerdictText.of(judgement, directory, "again   " + again, Optional.empty());
    }

    @Override
    public void close() throws IOException {
        hold.ifPresent(Hold::close);
        nemesis.close();
        Interrupts.without(run);
    }
}
