package io.minos.checker.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes the events' values as {@link F} describes them, field by field in its order; {@link Values} reads them. */
final class ValueJson {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private ValueJson() {}

    static JsonNode of(String f, Value value) {
        if (value instanceof Value.Json json) return json.node();
        if (value instanceof WatchStream.Message message) return message(message);
        if (value instanceof CustomAction custom) return custom.toJson();
        return value instanceof Action.Other other ? other.value() : record(f, value);
    }

    private static JsonNode record(String f, Object record) {
        ObjectNode json = JSON.objectNode();
        Form form = Form.of(record.getClass());
        Object[] values = form.values(record);
        for (int i = 0; i < values.length; i++) {
            Form.Part part = form.parts()[i];
            // A final read always says which of the two it is.
            boolean said = part.answer() ? values[i] != null : !part.flag() || !Objects.equals(values[i], part.nothing()) || f.equals(F.FINAL_READ);
            if (said) json.set(part.field(), node(values[i]));
        }
        return json;
    }

    private static JsonNode node(@Nullable Object value) {
        if (value instanceof JsonNode message) return message;
        if (value instanceof String text) return JSON.textNode(text);
        if (value instanceof Long number) return JSON.numberNode(number.longValue());
        if (value instanceof Boolean truth) return JSON.booleanNode(truth);
        if (value instanceof Seen seen) return node(seen.kv());
        if (value instanceof Kv kv) return kv(kv);
        if (value instanceof Action.Micro micro) return micro(micro);
        if (!(value instanceof List<?> list)) return value == null ? JSON.nullNode() : record("", value);
        ArrayNode array = JSON.arrayNode(list.size());
        for (Object one : list) array.add(node(one));
        return array;
    }

    private static ArrayNode micro(Action.Micro micro) {
        if (micro instanceof Action.Micro.Write write) return JSON.arrayNode().add("w").add(write.key()).add(write.value());
        if (micro instanceof Action.Micro.Delete delete) return JSON.arrayNode().add("d").add(delete.key()).addNull();
        Seen seen = ((Action.Micro.Read) micro).seen();
        ArrayNode words = JSON.arrayNode().add("r").add(micro.key());
        return seen == null || seen.missing() ? words.addNull() : words.add(seen.value()).add(seen.mod());
    }

    private static ObjectNode kv(Kv kv) {
        ObjectNode json = JSON.objectNode().put("key", kv.key()).put("value", kv.value()).put("create", kv.create()).put("mod", kv.mod()).put("version", kv.version());
        return kv.lease() == 0 ? json : json.put("lease", kv.lease());
    }

    private static ObjectNode message(WatchStream.Message message) {
        ObjectNode json = JSON.objectNode().put("revision", message.revision());
        if (message.created()) json.put("created", true);
        if (message.canceled()) json.put("canceled", true);
        if (message.compactRevision() != 0) json.put("compactRevision", message.compactRevision());
        if (!message.cancelReason().isEmpty()) json.put("cancelReason", message.cancelReason());
        if (message.progress()) json.put("progress", true);
        if (message.watchId() != null) json.put("watchId", message.watchId().longValue());
        if (message.fragment()) json.put("fragment", true);
        ArrayNode events = json.putArray("events");
        for (WatchStream.WatchEvent event : message.events()) {
            ObjectNode one = events.addObject().put("type", event.delete() ? "delete" : "put");
            one.set("kv", kv(event.kv()));
            if (event.prev() != null) one.set("prev", kv(event.prev()));
        }
        return json.put("watch", message.watch());
    }
}
