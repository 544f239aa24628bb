package io.minos.scenarios.runner;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Recorder;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.reports.Reports;
import io.minos.scenarios.assertion.internal.AssertionCollector;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.composer.internal.CommandLauncher;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.liveness.internal.HangMonitor;
import io.minos.scenarios.load.Phase;
import io.minos.scenarios.process.internal.GracePeriod;
import io.minos.scenarios.scenario.Passwords;
import io.minos.scenarios.workload.internal.AnsweredProbes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Takes a cluster through the {@linkplain Phase phases} of a run, and writes the history as things happen. The caller
 * calls {@link #setUp}, supplies the load and its faults, and then calls {@link #heal}, {@link #recoverAndRead} and
 * {@link #judge}. The calls are separate because a JUnit test makes its own requests between the first two.
 */
final class Runner implements Closeable {
    /** Heals every fault that is still in force. */
    interface Healer {
        void healAll() throws InterruptedException;
    }

    private final Path directory;
    private final ClusterLifecycle cluster;
    private final Progress progress;
    private final HistoryWriter recorder;
    private final FaultNotices notices;
    private final AssertionCollector assertions;
    private final boolean ownsAssertions;
    private final ProcessIds ids = new ProcessIds();
    private final AnsweredProbes probes = new AnsweredProbes();
    private @Nullable StatusProbe probe;
    private Optional<HangMonitor> hangs = Optional.empty();
    private List<WorkloadDefinition> workloads = List.of();
    private boolean stopped;

    /**
     * @param cluster not started yet; the caller closes it
     * @param facts the run event
     */
    Runner(Path directory, ClusterLifecycle cluster, ObjectNode facts, Progress progress) throws IOException {
        this(directory, cluster, facts, progress, null);
    }

    /** @param shared the collector of a long run, whose processes outlive this segment; null for any other run */
    Runner(Path directory, ClusterLifecycle cluster, ObjectNode facts, Progress progress,
            @Nullable AssertionCollector shared) throws IOException {
        this.directory = directory;
        this.cluster = cluster;
        this.progress = progress;
        Files.createDirectories(directory);
        recorder = HistoryWriter.create(directory.resolve(Reports.HISTORY), facts);
        notices = new FaultNotices(progress::notice);
        recorder.tell(notices::observe);
        recorder.tell(probes::observe);
        ownsAssertions = shared == null;
        assertions = shared == null ? AssertionCollector.open(directory) : shared;
        assertions.recordIn(recorder);
    }

    /** Names the workloads whose own models and checkers judge the history. */
    void judgeBy(List<WorkloadDefinition> definitions) {
        workloads = definitions;
    }

    FaultNotices notices() {
        return notices;
    }

    HistoryWriter recorder() {
        return recorder;
    }

    /** Is present once the load has begun on nodes that Minos has started. */
    Optional<HangMonitor> hangs() {
        return hangs;
    }

    ProcessIds ids() {
        return ids;
    }

    /** Starts the cluster. The load phase has begun when this returns. */
    void setUp() throws IOException {
        enter(Phase.SETUP);
        cluster.explainSlowStart(progress::because);
        cluster.start(recorder, ids);
        beginLoad();
    }

    /** As {@link #setUp}, for a cluster that an earlier segment has left running. */
    void takeOver(BiConsumer<Recorder, ProcessIds> opening) {
        enter(Phase.SETUP);
        opening.accept(recorder, ids);
        beginLoad();
    }

    private void beginLoad() {
        cluster.requestCounter().ifPresent(requests -> {
            requests.reset();
            recorder.tell(requests::observe);
        });
        if (cluster instanceof ManagedCluster managed) {
            hangs = Optional.of(new HangMonitor(managed, recorder, directory));
        }
        probe = new StatusProbe(cluster, recorder, progress);
        enter(Phase.LOAD);
    }

    /** Notes that the load goes on after its duration. */
    void overtime() {
        enter(Phase.OVERTIME);
        progress.because("the load is longer than planned, so that every fault has its turn");
    }

    void heal(Healer healer) throws InterruptedException {
        heal(Phase.HEAL, healer);
    }

    void heal(Phase phase, Healer healer) throws InterruptedException {
        try {
            enter(phase);
        } finally {
            healer.healAll(); // even if the history can no longer be written
        }
    }

    /**
     * @param resume whether the load runs again after the recovery
     * @return whether every node recovered
     */
    boolean recoverAndRead(LoadDriver load, boolean resume) throws InterruptedException {
        if (notices.needsPerson()) {
            return false; // Nothing can recover before that person has read the verdict.
        } else if (GracePeriod.hasBegun()) {
            return false;
        }
        enter(Phase.RECOVERY);
        boolean recovered = load.awaitRecovery();
        if (resume && recovered) {
            enter(Phase.RESUMED);
            load.resume();
        }
        enter(Phase.FINAL);
        load.alsoReadBack(probes.responses());
        load.readFinalState(recovered);
        if (!recovered || load.sawNodesDiffer()) {
            hangs.ifPresent(monitor ->
                    monitor.dumpAtEnd(recovered ? "the nodes did not converge" : "a node did not recover"));
        }
        return recovered;
    }

    /**
     * Stops the cluster, judges the history and writes the reports. No client may record anything any more.
     *
     * @param keepData whether the nodes' data is kept after a VALID too
     */
    Judgement judge(Duration timePerCheck, boolean keepData) throws IOException {
        finish();
        return judgeRecorded(timePerCheck, keepData);
    }

    /** Ends the history and stops the cluster. */
    void finish() throws IOException {
        endRequests();
        stopAndReadLogs();
        progress.nodesStopped();
    }

    /** Notes that no client records anything any more. */
    void endRequests() {
        stopProbe();
        cluster.requestCounter().ifPresent(requests -> requests.recordIn(recorder));
        enter(Phase.DONE);
    }

    void stopAndReadLogs() throws IOException {
        hangs.ifPresent(HangMonitor::beforeStop);
        stopCluster();
        for (ObjectNode log : cluster.raftLogs()) {
            recorder.record(Event.RUNNER, null, Event.Type.INFO, F.RAFT_LOG, log, null, null);
        }
    }

    /** Makes {@link #close} leave the cluster running, for the next segment. */
    void leaveRunning() {
        stopped = true;
    }

    /**
     * Records a failure of Minos and stops the cluster. Further failures are added to the first.
     *
     * @return whether there is a history to judge, and time for it
     */
    boolean endAfter(Throwable failure) {
        if (probe == null || Thread.currentThread().isInterrupted() || GracePeriod.hasBegun()) {
            return false;
        }
        LoggerFactory.getLogger(Runner.class).info("The run failed: {}", Passwords.maskedTrace(failure));
        String reason = Objects.toString(failure.getMessage(), "").lines().findFirst().orElse(failure.toString());
        try (Closeable stopping = this) {
            recorder.record(Event.RUNNER, null, Event.Type.INFO, F.HARNESS_FAILURE,
                    JsonNodeFactory.instance.objectNode().put("reason", Passwords.masked(reason)), null, null);
        } catch (IOException | RuntimeException further) {
            failure.addSuppressed(further);
        }
        return true;
    }

    /** Judges what has been recorded so far, of a cluster that is stopped. */
    Judgement judgeRecorded(Duration timePerCheck, boolean keepData) throws IOException {
        closeHistory();
        progress.phase("judging");
        Judgement judgement = Run.judge(directory, cluster.logs(), timePerCheck, workloads);
        if (keepData || judgement.verdict() != Verdict.VALID) {
            cluster.keepData();
        } else {
            FileTrees.delete(directory.resolve(CommandLauncher.WORK));
        }
        return judgement;
    }

    void enter(Phase phase) {
        progress.phase(phase.text());
        phase.record(recorder);
    }

    private void stopCluster() throws IOException {
        if (!stopped) {
            stopped = true;
            cluster.stop();
        }
    }

    private void closeHistory() throws IOException {
        hangs.ifPresent(HangMonitor::close);
        try (recorder; var owned = ownsAssertions ? assertions : null) {
            assertions.stopRecording();
        }
    }

    private void stopProbe() {
        if (probe != null) {
            probe.close();
        }
    }

    /** Closes the cluster without stopping it gracefully, since faults may be in force, and closes the history. */
    void abandon() throws IOException {
        stopProbe();
        stopped = true;
        try {
            cluster.close();
        } finally {
            closeHistory();
        }
    }

    /** Stops the cluster, whatever state it is in, and closes the history. May be called again. */
    @Override
    public void close() throws IOException {
        stopProbe();
        try {
            stopCluster();
        } finally {
            closeHistory();
        }
    }
}
