package io.minos.scenarios.cluster.program;

import io.minos.checker.rule.response.Responses;
import io.minos.client.CallError;

/** A request had no answer, or an error for one. */
final class Unanswered extends Exception {
    private static final long serialVersionUID = 1;

    private final transient CallError error;

    Unanswered(CallError error) {
        super(error.toString());
        this.error = error;
    }

    /** Returns the error for a response that does not fit its request, which may still have taken effect. */
    static Unanswered malformed(String did) {
        return new Unanswered(new CallError(Responses.MALFORMED, false, did));
    }

    CallError error() {
        return error;
    }
}
