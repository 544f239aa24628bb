package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.node.HeldNodes;
import io.minos.scenarios.run.hold.HeldLogs;
import io.minos.scenarios.run.hold.Hold;
import io.minos.scenarios.run.hold.HoldNotice;
import io.minos.scenarios.run.liveness.HangMonitor;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.run.schedule.Faults;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Ends the history and stops the cluster, after a hold if one was asked for. */
final class TeardownPhase {
    private TeardownPhase() {}

    /** Notes that no client records anything any more. */
    static void endRequests(RunContext run) {
        if (run.isSealed()) return;
        run.stopProbe();
        run.cluster.requestCounter().ifPresent(requests -> requests.recordIn(run.recorder));
        run.phases.enter(Phase.DONE);
    }

    /** Does the rest, after {@link #endRequests}. */
    static void stop(RunContext run) throws IOException {
        if (!run.isSealed()) {
            run.progress.because("stopping the nodes");
            run.phases.hangs().ifPresent(HangMonitor::beforeStop);
            run.stopCluster();
            for (ObjectNode log : run.cluster.raftLogs()) {
                run.recorder.record(Event.RUNNER, null, Event.Type.INFO, F.RAFT_LOG, log, null, null);
            }
        }
        run.progress.nodesStopped();
    }

    /** The points of a run at which a violation is held, each before a step that could cure it. */
    record Holding(RunContext run, Duration timePerCheck, List<WorkloadDefinition> workloads) {
        void beforeHeal(HealPhase heal, TimedLoad load) throws IOException, InterruptedException {
            if (run.hold().isEmpty()) return;
            heal.freeze();
            atViolation(Optional.of(heal.faults()), load::close);
        }

        void afterRequests() throws IOException, InterruptedException {
            atViolation(Optional.empty(), () -> {});
        }

        /**
         * Holds the cluster if the history has a violation, and then ends its nodes and faults.
         *
         * @param faults empty once they are healed and the final reads are over
         * @param clients closes the clients that are still open
         */
        void atViolation(Optional<Faults> faults, Runnable clients) throws IOException, InterruptedException {
            Optional<Hold> hold = run.hold().filter(any -> run.canRecover());
            if (hold.isEmpty()) return;
            faults.ifPresent(Faults::observe);
            run.recorder.flush();
            Judgement soFar = JudgePhase.soFar(run, run.historySoFar(), timePerCheck, workloads);
            if (!hold.get().claims(soFar)) return;
            HeldNodes nodes = run.cluster.capability(HeldNodes.class).orElseThrow();
            nodes.stopRestarts();
            clients.run();
            faults.ifPresent(Faults::detach);
            if (faults.isPresent()) recordEnd(soFar);
            HeldLogs logs = HeldLogs.of(nodes);
            run.seal();
            try {
                run.progress.phase(Progress.HELD);
                hold.get().await(new HoldNotice(soFar, run.historySoFar(), nodes, report(soFar)));
            } finally {
                release(nodes, faults, logs);
            }
        }

        private void recordEnd(Judgement soFar) {
            soFar.checks().stream()
                    .filter(check -> check.verdict() == Verdict.INVALID)
                    .findFirst()
                    .ifPresent(found -> run.recorder.record(
                            Event.RUNNER,
                            null,
                            Event.Type.INFO,
                            F.FAIL_FAST,
                            FailFast.note(found).put("held", true),
                            null,
                            null));
        }

        /** The person reads it during the hold, and it outlives a Minos that is killed. */
        private Optional<Path> report(Judgement soFar) throws IOException {
            if (run.facts.has(SegmentEnd.SEGMENT)) return Optional.empty(); // A segment has no logs of its own yet.
            ReportPhase.report(run.directory, soFar, run.cluster.logs(), List.of());
            return Optional.of(run.directory.resolve(Reports.HTML));
        }

        /** A node may be stopped in a debugger, so nothing waits for one. */
        private void release(HeldNodes nodes, Optional<Faults> faults, HeldLogs logs) {
            run.progress.phase(Phase.DONE.text());
            faults.ifPresent(Faults::healAtExit);
            nodes.abandonNodes();
            faults.ifPresent(Faults::dismiss);
            try {
                logs.setLaterLinesAside();
            } catch (IOException e) {
                run.progress.notice(ReportPhase.unsaved(e));
            }
        }
    }
}
