package io.minos.scenarios.sweep.internal;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Recorder;
import io.minos.checker.internal.liveness.RecoveryCheck;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultJournal;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.internal.crash.RecordedDisk;
import io.minos.nemesis.internal.crash.RecordedDisks;
import io.minos.reports.Reports;
import io.minos.reports.internal.CrashFiles;
import io.minos.scenarios.assertion.internal.AssertionCollector;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.identity.internal.BuildObserver;
import io.minos.scenarios.liveness.internal.HangMonitor;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.runner.Options;
import io.minos.scenarios.runner.Run;
import io.minos.scenarios.runner.internal.ScenarioCopy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Starts the cluster of the recorded run on one crash state at a time, and judges what it recovers.
 *
 * @param originNanos when the recorded history began, by {@link System#nanoTime}
 * @param nodes where the nodes write their logs
 */
record RecoveryTrial(ManagedCluster cluster, Options options, History recorded, long originNanos, Path nodes) {
    /** Returns the checks that keep a state from passing. */
    static List<CheckResult> objections(Judgement judgement) {
        return judgement.checks().stream()
                .filter(check -> check.verdict() != Verdict.VALID && !SweepCheck.lacksLoad(check))
                .sorted(Comparator.comparing(check -> check.verdict() != Verdict.INVALID)).toList();
    }

    /** Leaves the history and the logs in the directory. Only a state that does not pass at once may settle. */
    Judgement perform(ClusterCrash crash, Path directory) throws IOException, InterruptedException {
        Judgement prompt = perform(crash, directory, Duration.ZERO);
        Duration settle = options.scenario().promises().waitBeforeFinalReads();
        boolean isDown = objections(prompt).stream().anyMatch(check -> check.check().equals(RecoveryCheck.NAME));
        return settle.isZero() || isDown || objections(prompt).isEmpty() ? prompt : perform(crash, directory, settle);
    }

    private Judgement perform(ClusterCrash crash, Path directory, Duration settle)
            throws IOException, InterruptedException {
        FileTrees.delete(directory);
        Files.createDirectories(directory);
        for (String node : crash.disks().keySet()) {
            crash.disk(node).write(cluster.capabilities().get(RecordedDisks.class).of(node).directory());
        }
        var before = new CutHistory(recorded, crash.nanos() - originNanos);
        try (HistoryWriter writer = before.write(directory, crash);
                var assertions = AssertionCollector.open(options.directory())) {
            ProcessIds ids = before.unusedIds();
            assertions.recordIn(writer);
            cluster.continueIn(writer, ids);
            try {
                cluster.launchAll();
                Optional<Runnable> again = crash.isPartial() ? Optional.of(() -> restart(writer)) : Optional.empty();
                if (!Run.recoverAndRead(options.scenario(), cluster, writer, ids, before.actions(), settle, again)) {
                    try (var hangs = new HangMonitor(cluster, writer, directory)) {
                        hangs.dumpAtEnd("a node did not recover");
                        hangs.beforeStop();
                    }
                }
            } finally {
                assertions.stopRecording();
                cluster.stopRecording();
                cluster.capability(BuildObserver.class).ifPresent(build -> build.recordIn(writer, recorded.run()));
                copyLogs(directory); // A node may complain when it sees the others die.
                cluster.killAll();
            }
        }
        deleteLogs();
        return Run.judge(directory, Reports.history(directory), RunLogs.in(directory),
                new Judge(Runnable::run, options.timePerCheck()).withWorkloads(options.scenario().definitions()));
    }

    /** A wrong repair, such as appending behind a torn record, shows only at the next start. */
    private void restart(Recorder recorder) {
        var journal = new FaultJournal(recorder);
        String id = "restart";
        journal.injecting(id, FaultSpec.of(FaultKind.KILL, new Target.All()), cluster.capabilities().names());
        try {
            cluster.killAll();
            journal.active(id, List.of(Evidence.proof("process", "all nodes were killed after their recovery")));
            journal.healing(id);
            cluster.launchAll();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        journal.healed(id, List.of(), true);
    }

    void copyLogs(Path directory) throws IOException {
        Path copies = Files.createDirectories(directory.resolve(RunLogs.NODES));
        for (Path file : files()) {
            Files.copy(file, copies.resolve(file.getFileName()));
        }
    }

    void deleteLogs() throws IOException {
        for (String node : cluster.logs().keySet()) {
            for (Path file : RunLogs.files(nodes, node)) Files.delete(file);
        }
    }

    private List<Path> files() throws IOException {
        return FileTrees.entries(nodes).stream().filter(Files::isRegularFile).toList();
    }

    /**
     * Adds the files on which the nodes were started, and the reports.
     *
     * @param exact if false, the directory must not be a run that accuses the store
     */
    void keep(ClusterCrash crash, Judgement judgement, boolean exact, Path directory) throws IOException {
        for (RecordedDisk disk : cluster.capabilities().get(RecordedDisks.class).withoutSecrets()) {
            crash.disk(disk.node()).write(CrashFiles.of(directory.resolve(RunLogs.NODES), disk.node()));
        }
        if (exact) {
            Run.report(directory, judgement, RunLogs.in(directory));
            if (options.scenario().sweep().isZero()) { // Otherwise the run that sweeps saves its scenario.
                ScenarioCopy.write(directory, options.scenario().withSweep(Duration.ofMinutes(1)), options.seed());
            }
        } else {
            Files.delete(Reports.history(directory));
        }
    }
}
