package io.minos.checker.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.model.etcd.Answer;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An operation that is particular to one store, and that the store performs as one request. The history describes it
 * completely, so the history can be read without the workload's classes.
 *
 * @param workload the kind of the workload that has generated it
 * @param key names the object that it acts on, such as {@code ledger/7}
 * @param request one of the workload's records, or its JSON
 * @param result null until the store has responded
 */
public record CustomAction(
        String workload,
        String name,
        String key,
        boolean readOnly,
        Object request,
        @Answer @Nullable JsonNode result) implements Action {
    private static final int VALUE_SHOWN_MAX = 200;

    /** Marks the record of an operation that changes nothing. */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface ReadOnly {}

    /** Returns the request for a record of a workload. */
    public static CustomAction of(String workload, String key, Object request) {
        Class<?> type = request.getClass();
        return new CustomAction(workload, nameOf(type), key, type.isAnnotationPresent(ReadOnly.class), request, null);
    }

    /** Returns a record's {@link Name}, or else its own name in small letters with hyphens. */
    public static String nameOf(Class<?> type) {
        Name name = type.getAnnotation(Name.class);
        return name != null
                ? name.value()[0]
                : type.getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    /** Returns the response, whose result is null or any value that Jackson can write. */
    public CustomAction answered(@Nullable Object value) {
        return new CustomAction(workload, name, key, readOnly, request, CustomJson.of(value));
    }

    /** Returns a request of the same name and key with other arguments. */
    public CustomAction withRequest(Object other) {
        return new CustomAction(workload, name, key, readOnly, other, null);
    }

    /** Returns the request as JSON: null without components, the only component, or else an object of all. */
    public JsonNode value() {
        return CustomJson.ofRequest(request);
    }

    @Override
    public String f() {
        return workload + ":" + name;
    }

    @Override
    public Effects effects() {
        return new Effects(
                Effects.Subject.OBJECTS,
                List.of(key),
                List.of(),
                readOnly ? Effects.Change.READ_ONLY : Effects.Change.POSSIBLE,
                readOnly || (result != null && !result.isNull()),
                List.of(),
                workload.equals(F.TEST_COMMANDS));
    }

    @Override
    public String says() {
        JsonNode value = value();
        return name + " " + key + (value.isNull() ? "" : " " + CustomJson.brief(value, VALUE_SHOWN_MAX))
                + (result == null ? "" : " → " + CustomJson.brief(result, VALUE_SHOWN_MAX));
    }

    JsonNode toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("key", key).put("readOnly", readOnly);
        json.set("request", value());
        return result == null ? json : json.set("result", result);
    }

    /** Returns the action of an event whose f no record has. */
    static Action fromJson(String f, JsonNode json, boolean ok) throws IOException {
        int colon = f.indexOf(':');
        if (colon < 0 || !json.has("readOnly")) return new Other(json);
        for (String field : ok ? List.of("key", "request", "result") : List.of("key", "request")) {
            if (!json.has(field)) throw MalformedEvent.missing(field);
        }
        return new CustomAction(
                f.substring(0, colon),
                f.substring(colon + 1),
                json.get("key").asText(),
                json.get("readOnly").asBoolean(),
                json.get("request"),
                ok ? json.get("result") : null);
    }
}
