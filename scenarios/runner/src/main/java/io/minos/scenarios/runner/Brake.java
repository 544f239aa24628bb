package io.minos.scenarios.runner;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.scenarios.load.AbortWatch;
import io.minos.scenarios.scenario.Abort;
import java.util.Optional;

/** Ends an experiment that has gone too far: heals at once, whatever the load still waits for, and says so. For the thread of the load, which begins now. */
final class Brake {
    private final Progress progress;
    private final Recorder recorder;
    private final FaultSchedule schedule;
    private final AbortWatch watch;
    private boolean pulled;

    Brake(Abort condition, Progress progress, Recorder recorder, FaultSchedule schedule) {
        this.progress = progress;
        this.recorder = recorder;
        this.schedule = schedule;
        this.watch = new AbortWatch(condition, System.nanoTime());
    }

    /** Whether the load has to end; to be asked many times a second. */
    boolean isPulled() {
        Optional<String> reason = pulled ? Optional.empty() : progress.tooFar(watch);
        reason.ifPresent(this::pull);
        return pulled;
    }

    private void pull(String reason) {
        pulled = true;
        schedule.abort();
        recorder.record(Event.RUNNER, null, Event.Type.INFO, F.ABORT, JsonNodeFactory.instance.objectNode().put("reason", reason), null, null);
        progress.remark("aborted: " + reason);
    }
}
