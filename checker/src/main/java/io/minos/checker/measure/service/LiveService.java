package io.minos.checker.measure.service;

import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Effects;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import java.util.HashSet;
import java.util.Set;

/**
 * The curves of successes and errors while a run goes on, as totals so far. It classifies requests as the measures of
 * the finished history do. Thread-safe.
 */
public final class LiveService {
    /** The processes that wait for a request of the load. */
    private final Set<String> waiting = new HashSet<>();

    private long successes;
    private long errors;

    /** Takes the next event of the history. */
    public synchronized void observe(Event event) {
        if (event.process().equals(Event.RUNNER) || event.process().equals(Event.NEMESIS)) return;
        if (event.type() == Event.Type.INVOKE) {
            if (isOfLoad(event)) waiting.add(event.process());
        } else if (!event.f().equals(F.WATCH_RESPONSE) && waiting.remove(event.process())) {
            Request.Result result = Request.Result.of(event.type(), event.error() == null ? "" : event.error());
            if (result == Request.Result.SUCCESS) {
                successes++;
            } else if (result != Request.Result.REFUSAL) {
                errors++;
            }
        }
    }

    public synchronized long successes() {
        return successes;
    }

    public synchronized long errors() {
        return errors;
    }

    /** Agrees with {@code Operation.ofLoad}. It adds test commands, and Maelstrom's untyped requests. */
    private static boolean isOfLoad(Event invocation) {
        if (!(invocation.said() instanceof Action action)) {
            return !invocation.f().equals(F.WATCH);
        }
        if (action instanceof CustomAction custom && custom.workload().equals(F.TEST_COMMANDS)) return true;
        Effects effects = action.effects();
        return !invocation.f().equals(F.FINAL_READ)
                && effects.subject() != Effects.Subject.CLUSTER
                && !effects.blocks();
    }
}
