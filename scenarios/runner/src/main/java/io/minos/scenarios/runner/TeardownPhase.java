package io.minos.scenarios.runner;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.scenarios.identity.internal.BuildObserver;
import io.minos.scenarios.liveness.internal.HangMonitor;
import io.minos.scenarios.load.Phase;
import io.minos.scenarios.process.internal.GracePeriod;
import io.minos.scenarios.scenario.Passwords;
import java.io.IOException;
import java.util.Objects;
import org.slf4j.LoggerFactory;

/** Ends the history and stops the cluster. */
final class TeardownPhase {
    private TeardownPhase() {}

    /** Notes that no client records anything any more. */
    static void endRequests(RunContext run) {
        run.stopProbe();
        run.cluster.capability(BuildObserver.class).ifPresent(BuildObserver::look);
        run.cluster.requestCounter().ifPresent(requests -> requests.recordIn(run.recorder));
        run.phases.enter(Phase.DONE);
    }

    /** Does the rest, after {@link #endRequests}. */
    static void stop(RunContext run) throws IOException {
        stopAndReadLogs(run);
        run.progress.nodesStopped();
    }

    static void stopAndReadLogs(RunContext run) throws IOException {
        run.progress.because("stopping the nodes");
        run.phases.hangs().ifPresent(HangMonitor::beforeStop);
        run.stopCluster();
        for (ObjectNode log : run.cluster.raftLogs()) {
            run.recorder.record(Event.RUNNER, null, Event.Type.INFO, F.RAFT_LOG, log, null, null);
        }
    }

    /**
     * Records a failure of Minos and stops the cluster. Further failures are added to the first.
     *
     * @return whether there is a history to judge, and time for it
     */
    static boolean afterFailure(RunContext run, Throwable failure) {
        if (!run.hasBegunLoad() || Thread.currentThread().isInterrupted() || GracePeriod.hasBegun()) {
            return false;
        }
        LoggerFactory.getLogger(Run.class).info("The run failed: {}", Passwords.maskedTrace(failure));
        String reason = Objects.toString(failure.getMessage(), "").lines().findFirst().orElse(failure.toString());
        try (run) {
            run.recorder.record(Event.RUNNER, null, Event.Type.INFO, F.HARNESS_FAILURE,
                    JsonNodeFactory.instance.objectNode().put("reason", Passwords.masked(reason)), null, null);
        } catch (IOException | RuntimeException further) {
            failure.addSuppressed(further);
        }
        return true;
    }
}
