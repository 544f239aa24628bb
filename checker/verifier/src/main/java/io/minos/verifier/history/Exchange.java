package io.minos.verifier.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.minos.verifier.history.RecordedOperation.Moment;

/**
 * The two lines of an operation. The request is always read from the invocation, and never from its echo.
 *
 * @param completion a missing node if the history has none
 */
record Exchange(JsonNode invocation, JsonNode completion) {
    static Moment moment(JsonNode line) {
        return new Moment(Fields.number(line, "index"), Fields.number(line, "time"));
    }

    String f() {
        return invocation.path("f").asText();
    }

    Moment invoked() {
        return moment(invocation);
    }

    JsonNode request() {
        return invocation.path("value");
    }

    boolean isOk() {
        return completion.path("type").asText().equals("ok");
    }

    boolean hasFailed() {
        return completion.path("type").asText().equals("fail");
    }

    /** Returns a missing node unless the operation has succeeded. */
    JsonNode response() {
        return isOk() ? completion.path("value") : MissingNode.getInstance();
    }

    /** Returns 0 for a renewal, which goes through no consensus, so that its revision is that of some member. */
    long revision() {
        return isOk() && !f().equals("lease-keep-alive")
                ? completion.path("facts").path("revision").asLong()
                : 0;
    }

    String error() {
        return completion.path("error").asText();
    }
}
