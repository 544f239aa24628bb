package io.minos.checker.history.index;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Recorder;
import java.util.List;
import java.util.Optional;

/**
 * The closing record of a history, which follows the last step that can change the verdict. A history that lacks it
 * can be INVALID, and never VALID.
 */
public final class RunEnd {
    /** The field of the first line that is {@code true} if the history passes only with a closing record. */
    public static final String AWAITED = "awaitsEnd";
    /** The fact of a judgement that says why its run did not finish. */
    public static final String UNFINISHED = "unfinished";

    private static final String INTERRUPTED = "interrupted";

    private RunEnd() {}

    /** @param interrupted whether a signal or a time limit has ended the run before its last phase */
    public static void record(Recorder recorder, boolean interrupted) {
        recorder.record(
                Event.RUNNER,
                null,
                Event.Type.INFO,
                F.RUN_END,
                JsonNodeFactory.instance.objectNode().put(INTERRUPTED, interrupted),
                null,
                null);
    }

    /** Returns a sentence if the history is that of a run which did not come to its end. */
    public static Optional<String> whyUnfinished(History history) {
        List<Event> ends = history.notes(F.RUN_END);
        if (ends.stream()
                .map(Event::value)
                .anyMatch(end -> end != null && end.path(INTERRUPTED).asBoolean())) {
            return Optional.of("The run was interrupted.");
        }
        boolean lacksEnd =
                ends.isEmpty() && (history.run().path(AWAITED).asBoolean() || OlderHistories.isUnfinished(history));
        return lacksEnd
                ? Optional.of("The run did not finish, so its history has no closing record.")
                : Optional.empty();
    }

    /**
     * Returns the history without the final reads that its run did not get to repeat. A run reads the nodes' own copies
     * until they agree, so an unfinished one may show a difference that does not last.
     */
    public static History withoutProvisionalReads(History history) {
        if (history.phaseIndex("done").isPresent() || whyUnfinished(history).isEmpty()) return history;
        List<Event> certain = history.events().stream()
                .filter(event -> !(event.f().equals(F.FINAL_READ)
                        && event.said() instanceof Action.Range range
                        && range.serializable()))
                .toList();
        return certain.size() == history.events().size() ? history : History.of(certain);
    }
}
