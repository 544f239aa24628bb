package io.minos.scenarios.cluster.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.util.HashMap;
import java.util.Map;

/** One copy of a key-value service's data. */
final class KeyValues {
    static final String WRITE = "write";
    private static final String CAS = "cas";

    private final Map<JsonNode, JsonNode> values = new HashMap<>();

    /** Whether a request would change something now. */
    boolean changedBy(ObjectNode request) {
        String type = request.path("type").asText();
        return type.equals(WRITE) || type.equals(CAS) && mayReplace(request);
    }

    private boolean mayReplace(ObjectNode cas) {
        JsonNode value = values.get(cas.path("key"));
        return value == null ? cas.path("create_if_not_exists").asBoolean() : value.equals(cas.path("from"));
    }

    /** Does what is asked; the answer's body. */
    ObjectNode take(ObjectNode request) {
        JsonNode key = request.path("key");
        JsonNode value = values.get(key);
        String type = request.path("type").asText();
        if (changedBy(request)) {
            put(key, request.path(type.equals(CAS) ? "to" : "value"));
            return Message.body(type + "_ok");
        } else if (!type.equals("read") && !type.equals(CAS)) {
            return ErrorCode.NOT_SUPPORTED.answer("this service takes read, write and cas");
        } else if (value == null) {
            return ErrorCode.KEY_DOES_NOT_EXIST.answer("key " + key + " does not exist");
        }
        return type.equals(CAS)
                ? ErrorCode.PRECONDITION_FAILED.answer("the value is " + value + ", not " + request.path("from"))
                : Message.body("read_ok").set("value", value);
    }

    void put(JsonNode key, JsonNode value) {
        values.put(key, value);
    }

    JsonNode get(JsonNode key) {
        return values.get(key);
    }
}
