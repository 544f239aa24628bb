package io.minos.verifier.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.verifier.store.KeyEntry;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the fields of lines. Most of what a response shows was shown before, and an instance keeps that only once. */
final class Fields {
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, KeyEntry> lastShown = new HashMap<>();

    /**
     * Reads an integer, which may be written as a string, as protobuf prints one of 64 bits.
     *
     * @throws Rejection if the field is missing, or no integer
     */
    static long number(JsonNode object, String name) {
        JsonNode value = object.path(name);
        try {
            return value.canConvertToExactIntegral() && value.canConvertToLong()
                    ? value.asLong()
                    : Long.parseLong(value.asText().strip());
        } catch (NumberFormatException e) {
            throw new Rejection("\"" + name + "\" must be an integer");
        }
    }

    /** @throws Rejection if the value is missing, null, a list or an object */
    static String text(JsonNode value, String name) {
        if (!value.isValueNode() || value.isNull()) throw new Rejection("\"" + name + "\" must be a string");
        return value.asText();
    }

    static @Nullable Boolean flag(JsonNode object, String name) {
        return object.hasNonNull(name) ? object.path(name).asBoolean() : null;
    }

    String name(String name) {
        return names.computeIfAbsent(name, first -> first);
    }

    String key(JsonNode object, String name) {
        return name(text(object.path(name), name));
    }

    /** Reads a kv of the history, which is null for a key that is absent. */
    @Nullable
    KeyEntry entryOrNull(JsonNode kv) {
        return kv.isNull() || kv.isMissingNode() ? null : entry(kv);
    }

    KeyEntry entry(JsonNode kv) {
        return shared(new KeyEntry(
                key(kv, "key"),
                kv.path("value").asText(""),
                kv.path("create").asLong(),
                kv.path("mod").asLong(),
                kv.path("version").asLong(),
                kv.path("lease").asLong()));
    }

    KeyEntry shared(KeyEntry entry) {
        return lastShown.merge(entry.key(), entry, (last, next) -> last.equals(next) ? last : next);
    }
}
