package io.minos.checker.history;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a client asked or was told, from its JSON, as the action's {@link Form} has it. For one thread. */
final class ActionParser {
    private static final int ELEMENTS_MAX = 1_000_000;
    private static final String OPS = "ops";
    private static final String EVENT_KV = "events.kv";

    /** As last read, by key. Most of what answers show was shown before: it is kept once, and its strings are hashed once. */
    private final Map<String, Kv> newest = new HashMap<>();
    private final RecentValues recent;

    ActionParser(RecentValues recent) {
        this.recent = recent;
    }

    /**
     * @param json at the value's beginning; at its end afterwards, if it could be read
     * @param ok whether it is of an answer
     * @return null: it is no action, or an answer that does not repeat what was asked
     */
    @Nullable Action parse(JsonParser json, String f, boolean ok) throws IOException {
        Form form = Form.named(f);
        return form == null ? null : (Action) record(json, form, ok, false);
    }

    /** @throws MalformedEvent if a field is missing or of the wrong type */
    Action parse(JsonNode whole, String f, boolean ok) throws IOException {
        Form form = Form.named(f);
        if (form == null) return CustomAction.fromJson(f, whole, ok);
        try (JsonParser json = (whole.isMissingNode() ? JsonNodeFactory.instance.objectNode() : whole).traverse()) {
            json.nextToken();
            FieldTypes.requireObject(json, "value");
            return (Action) record(json, form, ok, true);
        }
    }

    /** @param whole whether what is not there is nowhere else */
    private @Nullable Object record(JsonParser json, Form form, boolean ok, boolean whole) throws IOException {
        Form.Part[] parts = form.parts();
        Object[] values = new Object[parts.length];
        int present = 0;
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            int place = form.place(field);
            json.nextToken();
            if (place >= 0 && (ok || !parts[place].answer())) values[place] = value(json, parts[place], ok);
            if (place >= 0) present |= 1 << place;
            json.skipChildren();
        }
        for (int i = 0; i < parts.length; i++) {
            if (values[i] != null) continue;
            boolean repeated = parts[i].answer() || parts[i].flag() || (present & 1 << i) != 0;
            if (!whole && !repeated) return null;
            values[i] = unsaid(parts[i], ok);
        }
        return form.make(values);
    }

    private static @Nullable Object unsaid(Form.Part part, boolean ok) throws IOException {
        if (part.asked() || ok && part.requiredAnswer()) throw MalformedEvent.missing(part.field());
        return part.nothing();
    }

    private @Nullable Object value(JsonParser json, Form.Part part, boolean ok) throws IOException {
        Class<?> type = part.type();
        String field = part.field();
        if (json.currentToken() == JsonToken.VALUE_NULL) return type == Seen.class ? Seen.MISSING : null;
        if (type == Seen.class) return new Seen(kv(json, field));
        if (type == JsonNode.class) {
            FieldTypes.requireObject(json, field);
            return HistoryFormat.MAPPER.readTree(json);
        }
        if (type.isRecord()) return element(json, field, type, ok);
        if (type == String.class) return recent.string(json, field);
        if (type == long.class || type == Long.class) return FieldTypes.integer(json, field);
        return type == List.class ? list(json, field, part.element(), ok) : (Object) FieldTypes.bool(json, field);
    }

    private List<Object> list(JsonParser json, String field, Class<?> element, boolean ok) throws IOException {
        FieldTypes.requireList(json, field);
        List<Object> all = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (all.size() == ELEMENTS_MAX) throw new MalformedEvent("\"" + field + "\" has more than a million elements");
            all.add(element(json, field, element, ok));
        }
        return all;
    }

    private Object element(JsonParser json, String field, Class<?> type, boolean ok) throws IOException {
        if (type == Kv.class) return kv(json, field);
        if (type == Action.Micro.class) return micro(json, ok);
        if (type == WatchStream.WatchEvent.class) return watchEvent(json);
        if (type == String.class) return recent.string(json, field);
        FieldTypes.requireObject(json, field);
        return record(json, Form.of(type), ok, true);
    }

    /** By hand: most of a history is this. */
    private Kv kv(JsonParser json, String name) throws IOException {
        FieldTypes.requireObject(json, name);
        String key = null;
        String value = null;
        long create = 0;
        long mod = 0;
        long version = 0;
        long lease = 0;
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            json.nextToken();
            switch (field) {
                case "key" -> key = recent.string(json, field);
                case "value" -> value = recent.stringOrNull(json, field);
                case "create" -> create = FieldTypes.integerOrZero(json, field);
                case "mod" -> mod = FieldTypes.integerOrZero(json, field);
                case "version" -> version = FieldTypes.integerOrZero(json, field);
                case "lease" -> lease = FieldTypes.integerOrZero(json, field);
                default -> json.skipChildren();
            }
        }
        // The kv of a delete event has no value.
        if (key == null || value == null && !name.equals(EVENT_KV)) throw new MalformedEvent("\"" + name + "\" has no \"" + (key == null ? "key" : "value") + "\"");
        Kv before = newest.get(key);
        Kv kv = new Kv(before == null ? key : before.key(), value == null ? "" : value, create, mod, version, lease);
        if (kv.equals(before)) return before;
        kv = recent.shared(kv);
        newest.put(key, kv);
        return kv;
    }

    /** {@code ["r",key,value,mod]}, the last of which may be left out, {@code ["w",key,value]}, {@code ["d",key,null]}. */
    private Action.Micro micro(JsonParser json, boolean ok) throws IOException {
        FieldTypes.requireList(json, OPS);
        String[] words = new String[3];
        long mod = 0;
        int length = 0;
        for (; json.nextToken() != JsonToken.END_ARRAY; length++) {
            if (length < words.length) words[length] = recent.stringOrNull(json, OPS);
            else if (length == words.length) mod = FieldTypes.integerOrZero(json, "mod");
            else json.skipChildren();
        }
        String key = words[1];
        String value = words[2];
        if (key != null && "d".equals(words[0])) return new Action.Micro.Delete(key);
        if (key != null && "w".equals(words[0]) && value != null) return new Action.Micro.Write(key, value);
        if (key != null && "r".equals(words[0]) && (!ok || length >= words.length)) {
            return new Action.Micro.Read(key, !ok ? null : value == null ? Seen.MISSING : new Seen(recent.shared(new Kv(key, value, 0, mod, 0, 0))));
        }
        throw new MalformedEvent("each of \"ops\" must be [\"r\",key,value or null], [\"w\",key,value] or [\"d\",key,null]");
    }

    /** Returns a watch's response, or null if only its tree can show whether a field is missing. */
    WatchStream.@Nullable Message message(JsonParser json) throws IOException {
        var message = (WatchStream.Message) record(json, Form.of(WatchStream.Message.class), true, true);
        return message.revision() != 0 && (message.progress() || !message.events().isEmpty()) ? message : null;
    }

    /** Returns the action of a user's workload if that holds all of the tree, and else the tree. */
    Value custom(JsonNode tree, String f, boolean ok) throws IOException {
        boolean usual = tree.size() == (ok ? 4 : 3) && tree.path("key").isTextual() && tree.path("readOnly").isBoolean()
                && tree.has("request") && tree.has("result") == ok && Form.named(f) == null;
        return usual && CustomAction.fromJson(f, tree, ok) instanceof CustomAction action
                ? new CustomAction(recent.shared(action.workload()), recent.shared(action.name()),
                        recent.shared(action.key()), action.readOnly(), action.request(), action.result())
                : new Value.Json(tree);
    }

    /** @throws MalformedEvent if a field is missing or of the wrong type */
    WatchStream.Message message(JsonNode value) throws IOException {
        WatchStream.Message message;
        try (JsonParser json = value.traverse()) {
            json.nextToken();
            message = (WatchStream.Message) record(json, Form.of(WatchStream.Message.class), true, true);
        }
        boolean needsEvents = !message.created() && !message.canceled() && !message.progress();
        if (needsEvents && !value.hasNonNull("events")) throw MalformedEvent.missing("events");
        if (!value.hasNonNull("revision") && !message.canceled()) throw MalformedEvent.missing("revision");
        return message;
    }

    private WatchStream.WatchEvent watchEvent(JsonParser json) throws IOException {
        FieldTypes.requireObject(json, "events");
        String type = null;
        Kv kv = null;
        Kv prev = null;
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            if (json.nextToken() == JsonToken.VALUE_NULL) continue;
            switch (field) {
                case "type" -> {
                    type = json.getText();
                    if (!type.equals("put") && !type.equals("delete")) throw FieldTypes.mismatch(json, field, "put or delete");
                }
                case "kv" -> kv = kv(json, EVENT_KV);
                case "prev" -> prev = kv(json, field);
                default -> json.skipChildren();
            }
        }
        if (type == null || kv == null) throw MalformedEvent.missing(type == null ? "type" : "kv");
        return new WatchStream.WatchEvent(type.equals("delete"), kv, prev);
    }
}
