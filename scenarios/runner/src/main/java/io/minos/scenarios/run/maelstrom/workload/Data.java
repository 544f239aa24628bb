package io.minos.scenarios.run.maelstrom.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Datum;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** JSON as the models take it, and the fields that Maelstrom's schemas require of a response. */
final class Data {
    private static final Pattern NO_TEXT = Pattern.compile("-?\\d[\\d.eE+-]*|true|false|\".*", Pattern.DOTALL);

    private Data() {}

    static Datum of(JsonNode json) {
        if (json.isArray()) {
            List<Datum> items = new ArrayList<>();
            json.forEach(item -> items.add(of(item)));
            return new Datum.Items(items);
        } else if (json.isObject()) {
            Map<String, Datum> fields = new TreeMap<>();
            json.properties().forEach(field -> fields.put(field.getKey(), of(field.getValue())));
            return new Datum.Fields(fields);
        }
        // Models compare texts, and "5" is not 5.
        boolean ambiguous = json.isTextual() && NO_TEXT.matcher(json.asText()).matches();
        return json.isNull() || json.isMissingNode()
                ? Datum.NIL
                : Datum.of(ambiguous ? json.toString() : json.asText());
    }

    /** @throws IllegalArgumentException if the response has no such field */
    static JsonNode field(JsonNode response, String name) {
        if (!response.has(name)) {
            throw new IllegalArgumentException("it has no field " + name);
        }
        return response.get(name);
    }

    /** Null is an empty list, as Go writes one and as Maelstrom accepts it. @throws IllegalArgumentException if it is no list */
    static Datum list(JsonNode json, String what) {
        if (!json.isArray() && !json.isNull()) {
            throw new IllegalArgumentException(what + " is " + json + ", not a list");
        }
        return json.isNull() ? new Datum.Items(List.of()) : of(json);
    }

    /** @throws IllegalArgumentException if it is no integer */
    static Datum integer(JsonNode json, String what) {
        if (!json.isIntegralNumber() || !json.canConvertToLong()) {
            throw new IllegalArgumentException(what + " is " + json + ", not an integer");
        }
        return of(json);
    }

    /** Converts each value of a map, given its key. @throws IllegalArgumentException if it is no map */
    static Datum map(JsonNode json, String what, BiFunction<JsonNode, String, Datum> value) {
        if (!json.isObject()) {
            throw new IllegalArgumentException(what + " is " + json + ", not a map");
        }
        Map<String, Datum> fields = new TreeMap<>();
        json.properties()
                .forEach(field ->
                        fields.put(field.getKey(), value.apply(field.getValue(), what + "." + field.getKey())));
        return new Datum.Fields(fields);
    }
}
