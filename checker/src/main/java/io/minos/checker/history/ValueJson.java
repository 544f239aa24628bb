package io.minos.checker.history;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes the events' values as {@link F} describes them, field by field in its order; {@link Values} reads them. */
final class ValueJson {
    private ValueJson() {}

    /** Returns the tree of what {@link #write} writes. */
    static JsonNode of(String f, Value value) {
        JsonNode tree = ownTree(value);
        if (tree != null) return tree;
        try (var tokens = new TokenBuffer(null, false)) {
            write(tokens, f, value);
            return HistoryFormat.MAPPER.readTree(tokens.asParser());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void write(JsonGenerator json, String f, Value value) throws IOException {
        JsonNode tree = ownTree(value);
        if (tree != null) json.writeTree(tree);
        else if (value instanceof WatchStream.Message message) message(json, message);
        else record(json, f, value);
    }

    private static @Nullable JsonNode ownTree(Value value) {
        if (value instanceof Value.Json json) return json.node();
        if (value instanceof CustomAction custom) return custom.toJson();
        return value instanceof Action.Other other ? other.value() : null;
    }

    private static void record(JsonGenerator json, String f, Object record) throws IOException {
        json.writeStartObject();
        Form form = Form.of(record.getClass());
        Object[] values = form.values(record);
        for (int i = 0; i < values.length; i++) {
            Form.Part part = form.parts()[i];
            // A final read always says which of the two it is.
            boolean said = part.answer() ? values[i] != null : !part.flag() || !Objects.equals(values[i], part.nothing()) || f.equals(F.FINAL_READ);
            if (said) field(json, part.field(), values[i]);
        }
        json.writeEndObject();
    }

    private static void field(JsonGenerator json, String name, @Nullable Object value) throws IOException {
        json.writeFieldName(name);
        part(json, value);
    }

    private static void part(JsonGenerator json, @Nullable Object value) throws IOException {
        if (value == null) json.writeNull();
        else if (value instanceof Kv kv) kv(json, kv);
        else if (value instanceof String text) json.writeString(text);
        else if (value instanceof Long number) json.writeNumber(number);
        else if (value instanceof Boolean truth) json.writeBoolean(truth);
        else if (value instanceof Seen seen) part(json, seen.kv());
        else if (value instanceof JsonNode message) json.writeTree(message);
        else if (value instanceof WatchStream.WatchEvent event) watchEvent(json, event);
        else if (value instanceof Action.Micro micro) list(json, words(micro));
        else if (value instanceof List<?> list) list(json, list);
        else record(json, "", value);
    }

    private static void list(JsonGenerator json, List<?> list) throws IOException {
        json.writeStartArray();
        for (Object one : list) part(json, one);
        json.writeEndArray();
    }

    private static List<?> words(Action.Micro micro) {
        if (micro instanceof Action.Micro.Write write) return Arrays.asList("w", write.key(), write.value());
        if (micro instanceof Action.Micro.Delete) return Arrays.asList("d", micro.key(), null);
        Seen seen = ((Action.Micro.Read) micro).seen();
        return seen == null || seen.missing() ? Arrays.asList("r", micro.key(), null)
                : Arrays.<Object>asList("r", micro.key(), seen.value(), seen.mod());
    }

    private static void kv(JsonGenerator json, Kv kv) throws IOException {
        json.writeStartObject();
        json.writeStringField("key", kv.key());
        json.writeStringField("value", kv.value());
        json.writeNumberField("create", kv.create());
        json.writeNumberField("mod", kv.mod());
        json.writeNumberField("version", kv.version());
        if (kv.lease() != 0) json.writeNumberField("lease", kv.lease());
        json.writeEndObject();
    }

    private static void message(JsonGenerator json, WatchStream.Message message) throws IOException {
        json.writeStartObject();
        json.writeNumberField("revision", message.revision());
        if (message.created()) field(json, "created", true);
        if (message.canceled()) field(json, "canceled", true);
        if (message.compactRevision() != 0) field(json, "compactRevision", message.compactRevision());
        if (!message.cancelReason().isEmpty()) field(json, "cancelReason", message.cancelReason());
        if (message.progress()) field(json, "progress", true);
        if (message.watchId() != null) field(json, "watchId", message.watchId());
        if (message.fragment()) field(json, "fragment", true);
        field(json, "events", message.events());
        field(json, "watch", message.watch());
        json.writeEndObject();
    }

    private static void watchEvent(JsonGenerator json, WatchStream.WatchEvent event) throws IOException {
        json.writeStartObject();
        field(json, "type", event.delete() ? "delete" : "put");
        field(json, "kv", event.kv());
        if (event.prev() != null) field(json, "prev", event.prev());
        json.writeEndObject();
    }
}
