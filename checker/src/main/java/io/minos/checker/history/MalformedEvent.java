package io.minos.checker.history;

import java.io.IOException;

/** A line of a history is not the event that the format describes. The message is a clause for a person. */
final class MalformedEvent extends IOException {
    private static final long serialVersionUID = 1;

    MalformedEvent(String message) {
        super(message);
    }

    static MalformedEvent missing(String field) {
        return new MalformedEvent("\"" + field + "\" is missing");
    }
}
