package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.index.RunEnd;
import io.minos.checker.measure.service.LiveService;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.node.HeldNodes;
import io.minos.scenarios.logs.assertion.AssertionCollector;
import io.minos.scenarios.os.build.BuildObserver;
import io.minos.scenarios.run.ageing.Ageing;
import io.minos.scenarios.run.hold.HeldLogs;
import io.minos.scenarios.run.hold.Hold;
import io.minos.scenarios.run.liveness.HangMonitor;
import io.minos.scenarios.run.load.AbortWatch;
import io.minos.scenarios.run.steady.FaultGate;
import io.minos.scenarios.run.steady.MemberMonitor;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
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
    private volatile @Nullable StatusProbe probe;
    private volatile @Nullable MemberMonitor members;
    private boolean hasStoppedAssertions;
    private volatile boolean stopped;
    private volatile boolean sealed;
    private volatile boolean held;
    private volatile boolean aborted;
    private volatile boolean healsInOrder;

    /**
     * @param cluster not started yet; the caller closes it
     * @param facts the run event
     */
    RunContext(Path directory, ClusterLifecycle cluster, ObjectNode facts, Progress progress) throws IOException {
        this(directory, cluster, facts, progress, null);
    }

    /** @param shared the collector of a long run, whose processes outlive this segment; null for any other run */
    RunContext(
            Path directory,
            ClusterLifecycle cluster,
            ObjectNode facts,
            Progress progress,
            @Nullable AssertionCollector shared)
            throws IOException {
        this.directory = directory;
        this.cluster = cluster;
        this.facts = facts;
        this.progress = progress;
        Files.createDirectories(directory);
        recorder = HistoryWriter.create(directory.resolve(Reports.HISTORY), facts.put(RunEnd.AWAITED, true));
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

    /** Returns whether the history has ended. A hold or an interrupt ends it early, and then ends the nodes too. */
    boolean isSealed() {
        return sealed;
    }

    boolean wasHeld() {
        return held;
    }

    /** Returns false after a hold or an interrupt, or if nothing can recover before a person has healed a fault. */
    boolean canRecover() {
        return !sealed && !aborted && !notices.needsPerson();
    }

    /** Says whether faults that would outlast the nodes may be in force, so that even an interrupt waits for the heal. */
    void healInOrder(boolean isNeeded) {
        healsInOrder = isNeeded;
    }

    /** Asks the load to end, and returns whether the caller has to wait for the heal. */
    boolean abort() {
        aborted = true;
        return healsInOrder && !sealed;
    }

    boolean isAborted() {
        return aborted;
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
        return progress.hold()
                .filter(Hold::isOpen)
                .filter(any -> cluster.capability(HeldNodes.class).isPresent());
    }

    /** Ends the history for a hold, so that nothing counts that a person does to the nodes. */
    void seal() {
        held = true;
        stopped = true;
        sealWith(lines -> {});
    }

    /** Writes the closing record, after the last step that can change the verdict. */
    void endHistory() throws IOException {
        if (!sealed) stopAssertions();
        sealWith(lines -> RunEnd.record(lines, aborted));
    }

    /** Ends the history where it is, and then kills the nodes. Any thread may call it. */
    void cutOff() {
        aborted = true;
        if (sealed) return;
        Optional<HeldNodes> nodes = cluster.capability(HeldNodes.class);
        // The logs come first, so that the history has the fault behind each of their lines.
        Optional<HeldLogs> logs = nodes.map(HeldLogs::of);
        try {
            sealWith(lines -> RunEnd.record(lines, true));
        } catch (HarnessFailure unwritable) {
            progress.notice(unwritable.getMessage());
        }
        try {
            if (nodes.isEmpty()) {
                stopCluster();
                return;
            }
            stopped = true;
            nodes.get().stopRestarts();
            nodes.get().abandonNodes();
            logs.get().setLaterLinesAside();
        } catch (IOException e) {
            progress.notice(ReportPhase.unsaved(e));
        }
    }

    /** Only the first call has an effect. The build comes before the last lines. */
    private synchronized void sealWith(Consumer<Recorder> lastLines) {
        if (sealed) return;
        if (!aborted) stopWatching(); // These may have notes left. After an interrupt, the history cannot wait.
        sealed = true;
        recorder.sealWith(lines -> {
            cluster.capability(BuildObserver.class)
                    .flatMap(build -> build.recordIn(lines, facts))
                    .ifPresent(doubt -> progress.notice("A gate will not count this run. " + doubt));
            lastLines.accept(lines);
        });
        stopWatching();
    }

    private void stopWatching() {
        stopProbe();
        phases.stopMeter();
        phases.hangs().ifPresent(HangMonitor::close);
    }

    private synchronized void stopAssertions() throws IOException {
        if (hasStoppedAssertions) return;
        hasStoppedAssertions = true;
        try (var owned = ownsAssertions ? assertions : null) {
            assertions.stopRecording();
        }
    }

    /** Leaves the history without a closing record, unless it has ended before. */
    private void closeHistory() throws IOException {
        try (recorder) {
            try {
                stopAssertions();
            } finally {
                stopWatching();
                sealWith(lines -> {});
            }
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
