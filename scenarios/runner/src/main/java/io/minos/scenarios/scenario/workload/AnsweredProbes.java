package io.minos.scenarios.scenario.workload;

import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Event;
import io.minos.checker.verdict.Anomaly;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Collects the responses to {@link WorkloadProbes}, whose objects need final operations too. Thread-safe. */
public final class AnsweredProbes {
    private final Queue<Action> responses = new ConcurrentLinkedQueue<>();

    /** Takes the next event of the history. */
    public void observe(Event event) {
        if (event.type() == Event.Type.OK
                && event.said() instanceof CustomAction response
                && response.key().startsWith(Anomaly.PROBE_PREFIX)) {
            responses.add(response);
        }
    }

    public List<Action> responses() {
        return List.copyOf(responses);
    }
}
