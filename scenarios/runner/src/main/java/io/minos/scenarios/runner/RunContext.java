package io.minos.scenarios.runner;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.internal.service.LiveService;
import io.minos.reports.Reports;
import io.minos.scenarios.assertion.internal.AssertionCollector;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.internal.HeldNodes;
import io.minos.scenarios.identity.internal.BuildObserver;
import io.minos.scenarios.liveness.internal.HangMonitor;
import io.minos.scenarios.load.AbortWatch;
import io.minos.scenarios.process.internal.GracePeriod;
import io.minos.scenarios.runner.internal.ageing.Ageing;
import io.minos.scenarios.runner.internal.hold.Hold;
import io.minos.scenarios.runner.internal.steady.FaultGate;
import io.minos.scenarios.runner.internal.steady.MemberMonitor;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the phases of one run share: its directory, its cluster and its open history. */
final class RunContext implements Closeable {
    final Path directory;
    final ClusterLifecycle cluster;
    final ObjectNode facts;
    final Progress progress;
    final HistoryWriter recorder;
    final FaultNotices notices;
    final PhaseLog phases;
    final ProcessIds ids = new ProcessIds();
    /** Is present from the setup on, if that has aged the store. */
    Optional<Ageing> ageing = Optional.empty();
    private final LiveService service = new LiveService();
    private final AssertionCollector assertions;
    private final boolean ownsAssertions;
    private @Nullable StatusProbe probe;
    private @Nullable MemberMonitor members;
    private boolean stopped;
    private boolean recording = true;
    private volatile boolean sealed;

    /**
     * @param cluster not started yet; the caller closes it
     * @param facts the run event
     */
    RunContext(Path directory, ClusterLifecycle cluster, ObjectNode facts, Progress progress) throws IOException {
        this(directory, cluster, facts, progress, null);
    }

    /** @param shared the collector of a long run, whose processes outlive this segment; null for any other run */
    RunContext(Path directory, ClusterLifecycle cluster, ObjectNode facts, Progress progress,
            @Nullable AssertionCollector shared) throws IOException {
        this.directory = directory;
        this.cluster = cluster;
        this.facts = facts;
        this.progress = progress;
        Files.createDirectories(directory);
        recorder = HistoryWriter.create(directory.resolve(Reports.HISTORY), facts);
        notices = new FaultNotices(progress::notice);
        recorder.tell(notices::observe);
        recorder.tell(service::observe);
        phases = new PhaseLog(recorder, progress);
        ownsAssertions = shared == null;
        assertions = shared == null ? AssertionCollector.open(directory) : shared;
        assertions.recordIn(recorder);
    }

    void startProbe() {
        probe = new StatusProbe(cluster, recorder, progress);
    }

    /** Probes the members until {@link #stopProbe}, and lets only a steady cluster have faults. */
    void monitorMembers(MemberMonitor.Subject subject) {
        members = new MemberMonitor(subject, recorder, progress::notice);
    }

    FaultGate gate() {
        return members == null ? FaultGate.OPEN : members.gate();
    }

    /** Returns why the service so far meets an abort condition. */
    Optional<String> tooFar(AbortWatch watch) {
        return watch.met(System.nanoTime(), service.successes(), service.errors());
    }

    boolean hasBegunLoad() {
        return probe != null;
    }

    History historySoFar() {
        return HistoryReader.read(directory.resolve(Reports.HISTORY));
    }

    boolean isRecording() {
        return recording;
    }

    /** Returns whether a hold has ended the history. Its release also ends the nodes. */
    boolean wasHeld() {
        return sealed;
    }

    /** Returns false after a hold, during a shutdown, or if nothing can recover before a person has healed a fault. */
    boolean canRecover() {
        return !sealed && !notices.needsPerson() && !GracePeriod.hasBegun();
    }

    /** Makes {@link #close} leave the cluster running, for the next segment. */
    void leaveRunning() {
        stopped = true;
    }

    void stopCluster() throws IOException {
        if (!stopped) {
            stopped = true;
            cluster.stop();
        }
    }

    /** Returns the hold that a violation in this run would lead to. */
    Optional<Hold> hold() {
        return progress.hold().filter(Hold::isOpen).filter(any -> cluster.capability(HeldNodes.class).isPresent());
    }

    /** Stops watching the nodes, and ends the history's file, so that nothing counts that a person does to them. */
    void seal() {
        stopProbe();
        phases.stopMeter();
        phases.hangs().ifPresent(HangMonitor::close);
        recordBuild();
        recorder.seal();
        sealed = true;
        stopped = true;
    }

    private void recordBuild() {
        cluster.capability(BuildObserver.class).flatMap(build -> build.recordIn(recorder, facts))
                .ifPresent(doubt -> progress.notice("A gate will not count this run. " + doubt));
    }

    void closeHistory() throws IOException {
        if (recording && !sealed) recordBuild();
        recording = false;
        phases.stopMeter();
        phases.hangs().ifPresent(HangMonitor::close);
        try (recorder; var owned = ownsAssertions ? assertions : null) {
            assertions.stopRecording();
        }
    }

    void stopProbe() {
        if (probe != null) {
            probe.close();
        }
        if (members != null) {
            members.close();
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
