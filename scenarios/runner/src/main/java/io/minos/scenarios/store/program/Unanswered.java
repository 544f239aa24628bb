package io.minos.scenarios.store.program;

import io.minos.client.CallError;

/** A request had no answer, or an error for one. */
final class Unanswered extends Exception {
    private static final long serialVersionUID = 1;

    private final transient CallError error;

    Unanswered(CallError error) {
        super(error.toString());
        this.error = error;
    }

    CallError error() {
        return error;
    }
}
