package io.minos.scenarios.sweep;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RunEnd;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.format.output.Artifacts;
import io.minos.nemesis.disk.crash.DiskJournal;
import io.minos.nemesis.disk.crash.RecordedDisk;
import io.minos.nemesis.disk.crash.RecordedDisks;
import io.minos.nemesis.threads.Deadline;
import io.minos.reports.Reports;
import io.minos.reports.text.CrashFiles;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.logs.assertion.AssertionCollector;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.os.build.BuildObserver;
import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.run.Run;
import io.minos.scenarios.run.RunSpec;
import io.minos.scenarios.run.liveness.HangMonitor;
import io.minos.scenarios.run.recovery.RestartedLoad;
import io.minos.scenarios.scenario.ScenarioCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Starts the cluster of the recorded run on one crash state at a time, and judges what it recovers.
 *
 * @param spec of the recorded run
 */
record RecoveryTrial(ManagedCluster cluster, RunSpec spec) {
    /** A node that has exited so often seems to be in a crash loop. */
    private static final int EXITS_OF_STUCK_NODE = 3;

    /**
     * @param took how long the nodes were waited for
     * @param seemedStuck whether that wait was given up, so that the judgement cannot be a pass
     * @param exits what the nodes logged when they exited by themselves, without numbers
     * @param recovery is present if it was recorded, and can be rebuilt
     */
    record Outcome(
            Judgement judgement, Duration took, boolean seemedStuck, Set<String> exits, Optional<Recording> recovery) {}

    /** Returns the checks that keep a state from passing. */
    static List<CheckResult> objections(Judgement judgement) {
        return judgement.checks().stream()
                .filter(check -> check.verdict() != Verdict.VALID && !SweepCheck.lacksLoad(check))
                .sorted(Comparator.comparing(check -> check.verdict() != Verdict.INVALID))
                .toList();
    }

    /**
     * Leaves the history and the logs in the directory. Only a state that does not pass at once may settle.
     *
     * @param patience how long the nodes may take to serve; without it, they have the whole bound of the check
     */
    Outcome perform(CrashOrder.Turn turn, Path directory, Optional<Duration> patience)
            throws IOException, InterruptedException {
        Outcome prompt = perform(turn, directory, patience, Duration.ZERO);
        List<CheckResult> objections = objections(prompt.judgement());
        Duration settle = spec.scenario().promises().waitBeforeFinalReads();
        boolean isDown = prompt.seemedStuck()
                || objections.stream().anyMatch(check -> check.check().equals(RecoveryCheck.NAME));
        return settle.isZero() || isDown || objections.isEmpty() ? prompt : perform(turn, directory, patience, settle);
    }

    private Outcome perform(CrashOrder.Turn turn, Path directory, Optional<Duration> patience, Duration settle)
            throws IOException, InterruptedException {
        FileTrees.delete(directory);
        Files.createDirectories(directory);
        for (RecordedDisk disk : disks()) {
            turn.crash().disk(disk.node()).write(disk.directory());
            if (turn.recordsRecovery()) disk.beginJournalOfOneLife();
        }
        long crashNanos = turn.crash().nanos() - turn.recording().originNanos();
        var before = new CutHistory(turn.recording().history(), crashNanos);
        RestartedLoad load;
        long originNanos;
        try (HistoryWriter writer = before.write(directory, turn.crash())) {
            originNanos = writer.originNanos();
            ProcessIds ids = before.unusedIds();
            cluster.continueIn(writer, ids);
            load = new RestartedLoad(spec.scenario(), cluster, writer, ids, before.actions(), settle);
            if (turn.recordsRecovery()) load.writeOnceMore();
            recover(load, patience, writer, turn.recording().history(), directory);
            RunEnd.record(writer, false);
        }
        deleteLogs();
        History history = Run.history(directory, Reports.history(directory));
        Judgement judgement = Run.judge(
                directory,
                history,
                RunLogs.in(directory),
                new Judge(Runnable::run, spec.timePerCheck())
                        .withWorkloads(spec.scenario().workloads()));
        Set<String> exits = EventIndex.of(history).exits().stream()
                .filter(exit -> exit.isUnexpected() && exit.nanos() > crashNanos)
                .map(exit -> CrashPoints.withoutNumbers(exit.logged()))
                .collect(Collectors.toSet());
        List<DiskJournal> journals = turn.recordsRecovery() ? endJournals() : List.of();
        Optional<Recording> recovery = journals.size() < disks().size() || !exits.isEmpty()
                ? Optional.empty()
                : Optional.of(Recording.ofRecovery(history, originNanos, journals, turn.crash()));
        return new Outcome(
                judgement,
                load.took(),
                load.hasGivenUp(),
                exits,
                recovery.filter(recorded -> recorded.unseen().isEmpty()));
    }

    private void recover(
            RestartedLoad load, Optional<Duration> patience, HistoryWriter writer, History recorded, Path directory)
            throws IOException, InterruptedException {
        try (var assertions = AssertionCollector.open(spec.directory())) {
            assertions.recordIn(writer);
            try {
                cluster.launchAll();
                BooleanSupplier seemsStuck = patience.map(this::seemsStuck).orElse(() -> false);
                load.giveUpWhen(() -> GracePeriod.hasBegun() || seemsStuck.getAsBoolean());
                load.reasonForStacks(Run.recoverAndRead(writer, load)).ifPresent(reason -> {
                    if (load.hasGivenUp()) return;
                    try (var hangs = new HangMonitor(cluster, writer, directory)) {
                        hangs.dumpAtEnd(reason);
                        hangs.beforeStop();
                    }
                });
            } finally {
                assertions.stopRecording();
                cluster.stopRecording();
                cluster.capability(BuildObserver.class).ifPresent(build -> build.recordIn(writer, recorded.run()));
                copyLogs(directory); // A node may complain when it sees the others die.
                cluster.killAll();
            }
        }
    }

    private BooleanSupplier seemsStuck(Duration patience) {
        Deadline deadline = Deadline.after(patience);
        Map<String, Integer> exitsBefore = cluster.capabilities().names().stream()
                .collect(Collectors.toMap(
                        node -> node, node -> cluster.crashesNanos(node).size()));
        return () -> deadline.hasPassed()
                || exitsBefore.entrySet().stream()
                        .anyMatch(node ->
                                cluster.crashesNanos(node.getKey()).size() - node.getValue() >= EXITS_OF_STUCK_NODE);
    }

    private List<DiskJournal> endJournals() throws IOException {
        List<DiskJournal> journals = new ArrayList<>();
        for (RecordedDisk disk : disks()) {
            disk.endJournalOfOneLife().ifPresent(journals::add);
        }
        return journals;
    }

    List<RecordedDisk> disks() {
        return cluster.capabilities().get(RecordedDisks.class).all();
    }

    /** Returns where the nodes write their logs. */
    Path nodes() {
        return spec.directory().resolve(RunLogs.NODES);
    }

    void copyLogs(Path directory) throws IOException {
        Artifacts.catchUp(nodes());
        Path copies = Files.createDirectories(directory.resolve(RunLogs.NODES));
        for (Path file : files()) {
            Files.copy(file, copies.resolve(file.getFileName()));
        }
    }

    void deleteLogs() throws IOException {
        for (String node : cluster.logs().keySet()) {
            for (Path file : RunLogs.files(nodes(), node)) Files.delete(file);
        }
    }

    private List<Path> files() throws IOException {
        return FileTrees.entries(nodes()).stream().filter(Files::isRegularFile).toList();
    }

    /**
     * Adds the files on which the nodes were started, and the reports.
     *
     * @param exact if false, the directory must not be a run that accuses the store
     */
    void keep(ClusterCrash crash, Judgement judgement, boolean exact, Path directory) throws IOException {
        for (RecordedDisk disk : cluster.capabilities().get(RecordedDisks.class).withoutSecrets()) {
            Path files = CrashFiles.of(directory.resolve(RunLogs.NODES), disk.node());
            crash.disk(disk.node()).write(files);
            Artifacts.maskKept(files);
        }
        if (exact) {
            Run.report(directory, judgement, RunLogs.in(directory));
            if (spec.scenario().sweep().isZero()) { // Otherwise the run that sweeps saves its scenario.
                ScenarioCopy.write(directory, spec.scenario().withSweep(Duration.ofMinutes(1)), spec.seed());
            }
        } else {
            Files.delete(Reports.history(directory));
        }
    }
}
