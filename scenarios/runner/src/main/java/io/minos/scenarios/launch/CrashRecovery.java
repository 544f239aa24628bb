package io.minos.scenarios.launch;

import io.minos.checker.history.Event;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.format.Quantities;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.disk.crash.CrashedDisk;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.network.PortLedger;
import io.minos.nemesis.process.InetSocket;
import io.minos.nemesis.threads.Deadline;
import io.minos.reports.Caveats;
import io.minos.reports.Reports;
import io.minos.reports.text.CrashFiles;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.launch.console.Interruption;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Starts a run's cluster on copies of the files that a crash has left, without a load, and says who recovers. */
public record CrashRecovery(RunEnvironment environment, Path run, PrintWriter terminal) {
    private static final Duration RECOVERED_WITHIN = Duration.ofSeconds(30);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(1);
    /** A node may answer before it has read all of its files. */
    private static final long SETTLE_MILLIS = 2_000;

    /** Returns the run's scenario, or refuses a run whose cluster cannot be started on a crash's files. */
    public Scenario scenario() {
        if (!CrashFiles.areIn(run)) {
            throw new ScenarioException(run + " has no files of a crash; give a directory in a sweep's states, or an"
                    + " INVALID run with a power cut");
        }
        return ScenarioFile.read(run.resolve(ScenarioCopy.FILE));
    }

    private Judgement judgement() {
        return JudgementFile.read(run.resolve(Reports.RESULT));
    }

    /**
     * Returns whether every node answered.
     *
     * @param directory gets the logs and the copies
     * @param time how long the nodes are left running afterwards
     */
    public boolean perform(Scenario scenario, Path directory, Duration time) throws IOException {
        environment.logInto(directory);
        Path nodes = directory.resolve(RunLogs.NODES);
        List<Integer> ports = ports();
        try (var interruption = new Interruption(terminal, () -> "the nodes' logs are in " + nodes);
                var ledger = new PortLedger(ports);
                var cluster = new ManagedCluster(spec(scenario, nodes))) {
            if (!ledger.given().containsAll(ports)) {
                throw new ScenarioException("another process has one of the ports in "
                        + run.resolve(RunLogs.NODES).resolve(CrashFiles.PORTS) + ", which the files may name; try"
                        + " again when it has ended");
            }
            List<String> names = cluster.capabilities().names();
            for (String node : names) {
                copyFiles(node, cluster.capabilities().get(NodeDisks.class).dataDirFromHere(node));
            }
            cluster.continueIn(
                    (process, node, type, f, value, error, facts) ->
                            new Event(0, 0, process, node, type, f, value, error, facts),
                    new ProcessIds());
            cluster.launchAll();
            boolean recovered = awaitRecovery(cluster, names, nodes);
            if (!time.isZero() && !cluster.runningNodes().isEmpty()) {
                terminal.println("The nodes run for " + Quantities.duration(time) + ", or until you press Ctrl-C.");
                Deadline.await(time, () -> cluster.runningNodes().isEmpty());
            }
            cluster.killAll();
            return recovered;
        }
    }

    private List<Integer> ports() throws IOException {
        Path file = run.resolve(RunLogs.NODES).resolve(CrashFiles.PORTS);
        return !Files.exists(file)
                ? List.of()
                : Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                        .filter(line -> line.matches("\\d{1,5}"))
                        .map(Integer::valueOf)
                        .toList();
    }

    /** The nodes run without the recorder, so that a debugger can attach to them. */
    private ClusterSpec spec(Scenario scenario, Path nodes) {
        var asRun = new ClusterSpec(
                environment.program(scenario.cluster().target()),
                scenario,
                nodes,
                Optional.empty(),
                new SplittableRandom(0));
        var spec = new ClusterSpec(
                asRun.program(),
                asRun.cluster(),
                nodes,
                asRun.toxiproxy(),
                asRun.random(),
                asRun.faults().stream()
                        .filter(kind -> !kind.definition().uses(Mechanism.RECORDER))
                        .collect(Collectors.toSet()),
                asRun.fillsQuota(),
                asRun.bypass(),
                asRun.imposedFlags(),
                asRun.workloads());
        return judgement().run().get(Caveats.BYPASS) instanceof String traffic ? spec.afterBypass(traffic) : spec;
    }

    /** A node that never lost power has its files from the end of the run. */
    private void copyFiles(String node, Path data) throws IOException {
        Path crashed = CrashFiles.of(run.resolve(RunLogs.NODES), node);
        Path kept = Files.isDirectory(crashed) ? crashed : crashed.resolveSibling(node + ".data");
        if (!Files.isDirectory(kept)) {
            throw new ScenarioException(crashed + " is missing; repeat the run that made it");
        }
        terminal.println(PlainText.line(node + " starts on a copy of " + kept));
        CrashedDisk.copy(kept, data);
    }

    private boolean awaitRecovery(ManagedCluster cluster, List<String> names, Path nodes) {
        Capabilities all = cluster.capabilities();
        Predicate<String> answers =
                node -> all.pid(node).isPresent() && all.nodes().answers(node, ANSWER_WITHIN);
        Deadline.await(
                RECOVERED_WITHIN,
                () -> names.stream().allMatch(answers.or(node -> all.pid(node).isEmpty())));
        Deadline.pause(SETTLE_MILLIS);
        List<String> well = names.stream().filter(answers).toList();
        for (String node : names) {
            String state = all.pid(node).stream()
                    .mapToObj(pid -> (well.contains(node) ? "answers" : "does not answer") + " at "
                            + InetSocket.text(cluster.address(node)) + ", pid " + pid)
                    .findFirst()
                    .orElse("has exited");
            terminal.println(PlainText.line(node + " " + state + "; log " + nodes.resolve(node + RunLogs.SUFFIX)));
        }
        return well.equals(names);
    }
}
