package io.minos.scenarios.cluster.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** The messages of one operation, which share its deadline. */
interface Conversation {
    /**
     * Returns the body of the response.
     *
     * @throws Unanswered if there is none, or an error
     */
    ObjectNode ask(ObjectNode body) throws Unanswered;

    static Conversation with(Adapter adapter, long deadlineNanos) {
        return body -> adapter.ask(body, Duration.ofNanos(deadlineNanos - System.nanoTime()));
    }

    /** Returns the body of the response; empty if it is one of these errors. */
    default Optional<ObjectNode> askUnless(ObjectNode body, ErrorCode... refusals) throws Unanswered {
        try {
            return Optional.of(ask(body));
        } catch (Unanswered e) {
            if (Stream.of(refusals).anyMatch(refusal -> refusal.is(e.error()))) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns the field {@code value} of the response. */
    default JsonNode value(ObjectNode body) throws Unanswered {
        ObjectNode answer = ask(body);
        if (!answer.has("value")) {
            throw Unanswered.malformed("answered " + body + " without a value: " + answer);
        }
        return answer.get("value");
    }

    /** Returns the field {@code value} of the response, which must be an object. */
    default JsonNode valueByKey(ObjectNode body) throws Unanswered {
        JsonNode value = value(body);
        if (!value.isObject()) {
            throw Unanswered.malformed(
                    "answered " + body + " with the value " + value + ", which is not an object of keys and values");
        }
        return value;
    }

    /** Returns the parts of the response to a {@code txn}, after checking that they repeat those of the request. */
    default JsonNode txn(ArrayNode parts) throws Unanswered {
        JsonNode answer = ask(Message.body("txn").set("txn", parts)).path("txn");
        for (int i = 0; i < parts.size(); i++) {
            JsonNode part = answer.path(i);
            if (answer.size() != parts.size()
                    || !part.isArray()
                    || part.size() != 3
                    || !part.get(0).equals(parts.get(i).get(0))
                    || !part.get(1).equals(parts.get(i).get(1))
                    || (part.get(2).isNumber()
                            && parts.get(i).get(2).isNumber()
                            && part.get(2).asLong() != parts.get(i).get(2).asLong())) {
                throw Unanswered.malformed(
                        "was asked for the transaction " + parts + " and answered another one: " + answer);
            }
        }
        return answer;
    }

    /** @param what names the field in the error if it holds no 64-bit integer, as a number or as a text */
    default long integer(JsonNode value, String what) throws Unanswered {
        try {
            return Long.parseLong(Written.text(value));
        } catch (NumberFormatException e) {
            throw Unanswered.malformed("answered " + value + " as " + what + ", which must be a whole number");
        }
    }
}
