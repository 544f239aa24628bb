package io.minos.checker.history;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The harness itself went wrong: a history that breaks its own rules, a file that is no history, a disk that took no more
 * events. Never a verdict on the store. The message is one line, fit to be shown to a person.
 */
public final class HarnessFailure extends RuntimeException {
    private @Nullable Long eventIndex;

    public HarnessFailure(String message) {
        super(message);
    }

    public HarnessFailure(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns a failure that one event is to blame for, so that whoever read it from a file can name its line. */
    static HarnessFailure at(Event event, String message) {
        HarnessFailure failure = new HarnessFailure(message);
        failure.eventIndex = event.index();
        return failure;
    }

    Optional<Long> eventIndex() {
        return Optional.ofNullable(eventIndex);
    }
}
