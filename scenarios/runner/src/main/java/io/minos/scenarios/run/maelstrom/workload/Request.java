package io.minos.scenarios.run.maelstrom.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Datum;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a client asks, for the node and for the judge.
 *
 * @param body for the node
 * @param f the operation in the words of the model
 * @param key of the object that it is about; null: there is one
 * @param asked its value
 * @param answered the completion's value, from the answer's body; throws an IllegalArgumentException if that is malformed
 * @param refusals the errors that are an answer: there was something else
 */
public record Request(
        ObjectNode body,
        String f,
        @Nullable String key,
        Datum asked,
        Function<ObjectNode, Datum> answered,
        Set<String> refusals) {
    Request(ObjectNode body, String f, Datum asked, Function<ObjectNode, Datum> answered) {
        this(body, f, null, asked, answered, Set.of());
    }

    /** Returns whether the response is the error that a read's key does not exist, which is as good as reading nil. */
    public boolean findsNothing(JsonNode response) {
        return f.equals("read")
                && response.path("type").asText().equals("error")
                && refusals.contains(ErrorCode.of(response).name());
    }

    /**
     * Returns the value of a successful completion.
     *
     * @throws IllegalArgumentException if the response is not one to this request; the message says why
     */
    public Datum completion(JsonNode response) {
        String type = body.path("type").asText() + "_ok";
        if (findsNothing(response)) {
            return Datum.NIL;
        } else if (response instanceof ObjectNode fields
                && type.equals(response.path("type").textValue())) {
            return answered.apply(fields);
        }
        throw new IllegalArgumentException(
                (response.has("type") ? "its type is " + response.get("type") : "it has no type") + ", not " + type
                        + " or error");
    }
}
