package io.minos.scenarios.launch.doctor;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Recorder;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.shape.Shapes;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.DescriptorLimit;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.compose.ComposeProgram;
import io.minos.scenarios.scenario.plan.StoreOffer;
import io.minos.scenarios.scenario.shape.RunShapes;
import io.minos.scenarios.store.ReplicatedProgram;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.support.AdapterStarts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Starts the store of a scenario and tries once each thing that a run needs of it. It gives no verdict. */
public final class Doctor {
    private static final Duration LEADER_WITHIN = Duration.ofSeconds(10);
    private static final Duration SLOW_ADAPTER = Duration.ofMillis(500);
    private static final List<FaultKind> OPERATOR_FAULTS = List.of(
            FaultKind.SNAPSHOT,
            FaultKind.COMPACT,
            FaultKind.DEFRAGMENT,
            FaultKind.TRANSFER_LEADER,
            FaultKind.MEMBER_REPLACE,
            FaultKind.FAILOVER);

    private interface Trial {
        Diagnosis perform() throws InterruptedException;
    }

    private final Scenario scenario;
    private final StoreProgram program;
    private final Consumer<Diagnosis> findings;
    private final Remedies remedies;
    private boolean healthy = true;
    private UnaryOperator<Diagnosis> withOutput = UnaryOperator.identity();

    /** @param findings gets each diagnosis as soon as it is made */
    public Doctor(Scenario scenario, StoreProgram program, Consumer<Diagnosis> findings) {
        this.scenario = scenario;
        this.program = program;
        this.findings = findings;
        remedies = Remedies.of(scenario);
    }

    /**
     * Does the same, but returns nothing if no cluster forms through the proxies and namespaces can be tried instead.
     * Then nothing has been reported as a failure of the start.
     */
    public Optional<Boolean> examineUnlessNamespacesAreNeeded(Path directory) throws IOException, InterruptedException {
        return examine(directory, true);
    }

    private Optional<Boolean> examine(Path directory, boolean mayUseNamespaces)
            throws IOException, InterruptedException {
        withOutput = new FailureOutput(directory.resolve("nodes"))::addTo;
        report(version());
        var spec = new ClusterSpec(
                        program, scenario, directory.resolve("nodes"), Optional.empty(), new SplittableRandom(1))
                .preparedFor(FaultKind.CLIENT_PARTITION);
        var facts = JsonNodeFactory.instance.objectNode().put("scenario", scenario.name());
        try (var history = HistoryWriter.create(directory.resolve(Reports.HISTORY), facts);
                var cluster = new ManagedCluster(spec)) {
            history.tell(new DescriptorLimit());
            var ids = new ProcessIds();
            Optional<String> failure = start(cluster, history, ids);
            boolean hasProxies = scenario.cluster().hosts().isEmpty()
                    && scenario.cluster().nodes() > 1
                    && !(program instanceof ComposeProgram);
            if (failure.isEmpty()) {
                report(Diagnosis.ok("start", String.join(", ", cluster.nodes()) + " serve"));
                cluster.capabilities()
                        .get(AdapterStarts.class)
                        .lastAdapterStart()
                        .map(this::adapter)
                        .ifPresent(this::report);
                examineRunning(cluster, history, new Clients(cluster, history, ids, scenario.timeout()));
            } else if (failure.get().matches("(?s)the adapter of \\S+ (printed|answered) .*")) {
                report(Diagnosis.failed(
                        "adapter",
                        failure.get(),
                        "The adapter must print nothing but responses, and log to stderr; " + remedies.manual()));
                report(Diagnosis.skipped("the rest", "it can be tried only after the adapter works"));
            } else if (hasProxies
                    && mayUseNamespaces
                    && NamespacePrivileges.missing().isEmpty()) {
                report(Diagnosis.skipped("start", "no cluster formed through the proxies: " + failure.get()));
                return Optional.empty();
            } else {
                report(Diagnosis.failed(
                        "start",
                        failure.get(),
                        remedyForStart(failure.get())
                                + (!hasProxies
                                        ? ""
                                        : " A store that listens at the address that it advertises needs hosts: namespaces"
                                                + NamespacePrivileges.missing()
                                                        .map(lack -> ", which " + lack)
                                                        .orElse("")
                                                + ".")));
                report(Diagnosis.skipped("the rest", "it can be tried only after the start works"));
            }
        }
        return Optional.of(healthy);
    }

    private String remedyForStart(String failure) {
        if (failure.startsWith("the adapter of ")) {
            return "Check that the adapter speaks your store's protocol; " + remedies.manual();
        }
        return program instanceof ComposeProgram ? "Each node must serve at cluster.compose.port." : remedies.start();
    }

    private void examineRunning(ManagedCluster cluster, Recorder history, Clients clients) throws InterruptedException {
        var messages = new MessageTrials(cluster, clients, remedies);
        boolean writes = (!cluster.answers(F.WRITE) && cluster.probes().isEmpty()) || attempt("write", messages::write);
        if (cluster.answers(F.READ)) {
            attempt("read", messages::read);
            attempt("cas", messages::cas);
        }
        for (WorkloadDefinition workload : workloads()) {
            if (workload.kind().equals(F.TEST_COMMANDS)) {
                report(Diagnosis.skipped(workload.kind(), "only a run tries test commands"));
            } else if (workload.share() > 0
                    && workload.missing(cluster::answers).isEmpty()) {
                attempt(workload.kind(), () -> messages.workload(workload));
            }
        }
        if (cluster.answers(F.WATCH)) {
            attempt(F.WATCH, messages::watch);
        }
        attempt("leader", () -> leader(cluster));
        cluster.logs().entrySet().stream()
                .filter(log -> cluster.nodes().contains(log.getKey()) && isEmpty(log.getValue()))
                .findFirst()
                .ifPresent(log -> report(Diagnosis.failed(
                        "logs",
                        log.getKey() + " has logged nothing, so every run would be UNKNOWN",
                        "Let the nodes log to their standard output or error, where Minos looks for crashes.")));
        var faults =
                new FaultTrials(cluster, cluster.nemesis(history, new SplittableRandom(1)), clients, remedies, program);
        if (!writes) {
            report(Diagnosis.skipped("the rest", "faults need clients that can write"));
        } else if (!attempt("kill", faults::kill)) {
            report(Diagnosis.skipped("partition", "it needs all nodes"));
        } else if (attempt("partition", faults::partition)
                && !ReplicatedProgram.actionsOf(program).isEmpty()) {
            for (FaultKind kind : OPERATOR_FAULTS) {
                if (cluster.nodes().size() > 1
                        && StoreOffer.of(program).lacks(kind).isEmpty()) {
                    attempt(kind.text(), () -> faults.operate(kind));
                }
            }
        }
        if (healthy && cluster.answers(F.WRITE)) examineShapes(new ShapeTrials(cluster, clients, messages));
    }

    private void examineShapes(ShapeTrials trials) throws InterruptedException {
        Shapes accepted = RunShapes.acceptedBy(program);
        boolean hasAdapter = scenario.cluster().target().isProgram()
                && !(program instanceof ComposeProgram compose
                        && !compose.section().client().isEmpty());
        String place = hasAdapter ? "under cluster" : "in the store's profile.yaml";
        if (!accepted.equals(Shapes.NONE)) report(trials.declared(accepted, place));
        // The built-in stores declare all that they can.
        if (healthy && (hasAdapter || !program.getClass().getName().startsWith("io.minos."))) {
            trials.undeclared(accepted, place).ifPresent(this::report);
        }
    }

    private static boolean isEmpty(Supplier<Stream<String>> log) {
        try (Stream<String> lines = log.get()) {
            return lines.findAny().isEmpty();
        }
    }

    /** Returns the general workloads, and those that are the scenario's own. */
    private List<WorkloadDefinition> workloads() {
        Map<String, WorkloadDefinition> byKind = new LinkedHashMap<>();
        ScenarioFile.workloads().stream()
                .filter(workload -> !(workload instanceof CustomWorkload))
                .forEach(workload -> byKind.put(workload.kind(), workload));
        scenario.workloads().forEach(workload -> byKind.putIfAbsent(workload.kind(), workload));
        return List.copyOf(byKind.values());
    }

    private Diagnosis version() {
        try {
            String version = program.version();
            return version.isEmpty()
                    ? Diagnosis.skipped("version", "reports will name none; " + remedies.version())
                    : Diagnosis.ok("version", version);
        } catch (ScenarioException e) {
            return Diagnosis.failed("version", e.getMessage(), "Correct the command, or install the store.");
        }
    }

    /** Returns why the cluster has not started; empty if it has. */
    private static Optional<String> start(ManagedCluster cluster, Recorder history, ProcessIds ids) {
        try {
            cluster.start(history, ids);
            return Optional.empty();
        } catch (IOException | HarnessFailure e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private Diagnosis adapter(Duration start) {
        return Diagnosis.ok(
                "adapter",
                "it takes " + start.toMillis() + " ms to start and to answer init"
                        + (start.compareTo(SLOW_ADAPTER) < 0
                                ? ""
                                : "; each client starts one, and another after every"
                                        + " timeout, so a faster start would let a run send more requests during faults"));
    }

    private Diagnosis leader(ManagedCluster cluster) throws InterruptedException {
        if (!program.tellsLeader()) {
            return Diagnosis.skipped("leader", "faults for the leader hit any node; " + remedies.addLeader());
        }
        return Clients.retry(
                        LEADER_WITHIN,
                        () -> Optional.of(cluster.leadingNodes()).filter(all -> !all.isEmpty()),
                        Optional::isPresent)
                .map(all -> Diagnosis.ok("leader", String.join(", ", all) + (all.size() == 1 ? " leads" : " lead")))
                .orElse(Diagnosis.failed(
                        "leader",
                        "no node named a leader within " + LEADER_WITHIN.toSeconds() + " s",
                        remedies.leader()));
    }

    /** Returns whether the trial did not fail. An adapter that breaks the protocol fails it. */
    private boolean attempt(String subject, Trial trial) throws InterruptedException {
        try {
            return report(trial.perform());
        } catch (HarnessFailure e) {
            return report(Diagnosis.failed(subject, String.valueOf(e.getMessage()), remedies.manual()));
        }
    }

    private boolean report(Diagnosis diagnosis) {
        findings.accept(withOutput.apply(diagnosis));
        boolean works = diagnosis.status() != Diagnosis.Status.FAILED;
        healthy &= works;
        return works;
    }
}
