package io.minos.scenarios.doctor;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Recorder;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.Workload;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Starts the store of a scenario and tries once each thing that a run needs of it. It gives no verdict. */
public final class Doctor {
    private static final Duration LEADER_WITHIN = Duration.ofSeconds(10);
    private static final String PROTOCOL = "docs/adapters.md has the messages.";

    private interface Trial {
        Diagnosis perform() throws InterruptedException;
    }

    private final Scenario scenario;
    private final StoreProgram program;
    private final Consumer<Diagnosis> findings;
    private boolean healthy = true;

    /** @param findings gets each diagnosis as soon as it is made */
    public Doctor(Scenario scenario, StoreProgram program, Consumer<Diagnosis> findings) {
        this.scenario = scenario;
        this.program = program;
        this.findings = findings;
    }

    /**
     * Returns whether everything worked. No process is left afterwards.
     *
     * @param directory gets the logs, and the history of what was tried
     */
    public boolean examine(Path directory) throws IOException, InterruptedException {
        report(version());
        var spec = new ClusterSpec(program, scenario, directory.resolve("nodes"), Optional.empty(),
                new SplittableRandom(1));
        var facts = JsonNodeFactory.instance.objectNode().put("scenario", scenario.name());
        try (var history = HistoryWriter.create(directory.resolve(Reports.HISTORY), facts);
                var cluster = new ManagedCluster(spec)) {
            var ids = new ProcessIds();
            if (report(start(cluster, history, ids))) {
                examineRunning(cluster, history, new Clients(cluster, history, ids, scenario.timeout()));
            } else {
                report(Diagnosis.skipped("the rest", "it can be tried only after the start works"));
            }
        }
        return healthy;
    }

    private void examineRunning(ManagedCluster cluster, Recorder history, Clients clients) throws InterruptedException {
        var messages = new MessageTrials(cluster, clients);
        boolean writes = attempt("write", messages::write);
        attempt("read", messages::read);
        attempt("cas", messages::cas);
        for (Workload workload : ScenarioFile.workloads()) {
            if (workload instanceof Workload.Operating operating && workload.missing(cluster::answers).isEmpty()) {
                attempt(workload.kind(), () -> messages.workload(operating));
            }
        }
        if (cluster.answers(F.WATCH)) {
            attempt(F.WATCH, messages::watch);
        }
        attempt("leader", () -> leader(cluster));
        var faults = new FaultTrials(cluster, cluster.nemesis(history, new SplittableRandom(1)), clients);
        if (!writes) {
            report(Diagnosis.skipped("the rest", "faults need clients that can write"));
        } else if (attempt("kill", faults::kill)) {
            attempt("partition", faults::partition);
        } else {
            report(Diagnosis.skipped("partition", "it needs all nodes"));
        }
    }

    private Diagnosis version() {
        try {
            String version = program.version();
            return version.isEmpty() ? Diagnosis.skipped("version", "reports name none; add a command version")
                    : Diagnosis.ok("version", version);
        } catch (ScenarioException e) {
            return Diagnosis.failed("version", e.getMessage(), "Correct the command, or install the store.");
        }
    }

    private static Diagnosis start(ManagedCluster cluster, Recorder history, ProcessIds ids) {
        try {
            cluster.start(history, ids);
            return Diagnosis.ok("start", String.join(", ", cluster.nodes()) + " serve");
        } catch (IOException e) {
            return Diagnosis.failed("start", String.valueOf(e.getMessage()),
                    "The command start must run the store in the foreground, listening at {host} and {port}.");
        } catch (HarnessFailure e) {
            return Diagnosis.failed("start", String.valueOf(e.getMessage()), "Correct that command or program.");
        }
    }

    private Diagnosis leader(ManagedCluster cluster) throws InterruptedException {
        if (!program.tellsLeader()) {
            return Diagnosis.skipped("leader", "faults for the leader hit any node; add a command leader");
        }
        return Clients.retry(LEADER_WITHIN, cluster::leadership, Optional::isPresent)
                .map(leader -> Diagnosis.ok("leader", leader.node() + " leads"))
                .orElse(Diagnosis.failed("leader", "no node named a leader within " + LEADER_WITHIN.toSeconds() + " s",
                        "The command leader must print the leader's name or address in its last line."));
    }

    /** Returns whether the trial did not fail. An adapter that breaks the protocol fails it. */
    private boolean attempt(String subject, Trial trial) throws InterruptedException {
        try {
            return report(trial.perform());
        } catch (HarnessFailure e) {
            return report(Diagnosis.failed(subject, String.valueOf(e.getMessage()), PROTOCOL));
        }
    }

    private boolean report(Diagnosis diagnosis) {
        findings.accept(diagnosis);
        boolean works = diagnosis.status() != Diagnosis.Status.FAILED;
        healthy &= works;
        return works;
    }
}
