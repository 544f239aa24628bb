package io.minos.scenarios.scenario.maelstrom;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * A line between two of a cluster's programs or clients.
 *
 * @param src who sends it
 * @param dest whom it is for
 * @param body anything between nodes; what asks or answers has its {@code type}, and {@code msg_id} or {@code in_reply_to}
 * @param id which the network gives it, unique within a run; {@link #NO_ID} until then
 */
public record Message(String src, String dest, ObjectNode body, long id) {
    public static final long NO_ID = -1;
    private static final int DEPTH_MAX = 500;
    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(DEPTH_MAX)
                            .build())
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final String TYPE = "type";
    private static final String MSG_ID = "msg_id";
    private static final String IN_REPLY_TO = "in_reply_to";

    public Message(String src, String dest, ObjectNode body) {
        this(src, dest, body, NO_ID);
    }

    /** A body of this type, for more fields. */
    public static ObjectNode body(String type) {
        return JSON.createObjectNode().put(TYPE, type);
    }

    /** @throws IllegalArgumentException it is none */
    public static Message parse(String line) {
        try {
            JsonNode message = JSON.readTree(line);
            if (message.path("body") instanceof ObjectNode body
                    && message.path("src").isTextual()
                    && message.path("dest").isTextual()) {
                return new Message(
                        message.path("src").asText(), message.path("dest").asText(), body);
            }
        } catch (StreamConstraintsException e) {
            throw new IllegalArgumentException(
                    "is nested deeper than " + DEPTH_MAX + ", or has a number of more than 1,000 digits", e);
        } catch (JsonProcessingException e) {
            // the complaint below serves both
        }
        throw new IllegalArgumentException("is not a message with src, dest and body");
    }

    /** The same as a request, which an answer names. */
    public Message asking(long id) {
        return new Message(src, dest, body.objectNode().<ObjectNode>setAll(body).put(MSG_ID, id));
    }

    /** The same as the network delivers it. */
    public Message numbered(long number) {
        return new Message(src, dest, body, number);
    }

    /** What the other end says to this request. */
    public Message answer(ObjectNode with) {
        return new Message(dest, src, with.set(IN_REPLY_TO, body.path(MSG_ID)));
    }

    public String type() {
        return body.path(TYPE).asText();
    }

    /** Whether it answers the request with this id. */
    public boolean answers(long id) {
        return body.path(IN_REPLY_TO).isIntegralNumber()
                && body.path(IN_REPLY_TO).asLong() == id;
    }

    /** One line of JSON, without its end. */
    public String line() {
        ObjectNode message = JSON.createObjectNode();
        if (id != NO_ID) {
            message.put("id", id);
        }
        return message.put("src", src).put("dest", dest).set("body", body).toString();
    }
}
