package io.minos.checker.history.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the requests and results of users' workloads to JSON and back, and compares results. */
public final class CustomJson {
    private static final ObjectMapper JSON = new ObjectMapper().disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .registerModule(new SimpleModule().addSerializer(Set.class, new SortedSets())
                    .addSerializer(Duration.class, ToStringSerializer.instance)
                    .addDeserializer(Duration.class, new Durations()));

    private CustomJson() {}

    /** Equal sets must have the same JSON. */
    private static final class SortedSets extends JsonSerializer<Object> {
        @Override
        public void serialize(Object set, JsonGenerator json, SerializerProvider provider) throws IOException {
            provider.defaultSerializeValue(sorted(((Set<?>) set).stream().map(CustomJson::of)), json);
        }
    }

    private static final class Durations extends JsonDeserializer<Duration> {
        @Override
        public Duration deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return Duration.parse(json.getText());
        }
    }

    private static ArrayNode sorted(Stream<JsonNode> elements) {
        return JSON.createArrayNode().addAll(elements.sorted(Comparator.comparing(JsonNode::toString)).toList());
    }

    public static JsonNode of(@Nullable Object value) {
        if (value instanceof Optional<?> optional) return of(optional.orElse(null));
        if (value instanceof JsonNode json) return json.isMissingNode() ? NullNode.getInstance() : json;
        return value == null ? NullNode.getInstance() : JSON.valueToTree(value);
    }

    /** Reverses {@link #of}, or throws an {@link IllegalArgumentException}. */
    public static <T> T to(JsonNode json, Class<T> type) {
        return JSON.convertValue(json, type);
    }

    /** Returns a request's value as Jepsen would have it: a single argument stands by itself. */
    public static JsonNode ofRequest(Object request) {
        if (request instanceof ArgumentDraw) return NullNode.getInstance();
        JsonNode json = of(request);
        if (!(request instanceof Record) || !json.isObject()) return json;
        RecordComponent[] components = request.getClass().getRecordComponents();
        return components.length > 1 ? json : of(components.length == 0 ? null : json.elements().next());
    }

    /**
     * Reverses {@link #ofRequest}. A list gives several components in their order.
     *
     * @throws IllegalArgumentException if the value does not fit the record
     */
    public static Object toRequest(JsonNode value, Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        boolean byPosition = value.isArray() && value.size() == components.length;
        if (components.length > 1 && !byPosition && !value.isNull()) return JSON.convertValue(value, type);
        ObjectNode fields = JSON.createObjectNode();
        for (int i = 0; i < components.length; i++) {
            fields.set(components[i].getName(), components.length == 1 ? value : value.get(i));
        }
        return JSON.convertValue(fields, type);
    }

    /** Returns whether a result is the expected one. As in the built-in models, 1 equals "1". */
    public static boolean matches(@Nullable Object expected, JsonNode result) {
        JsonNode actual = expected instanceof Set && result.isArray() ? sorted(result.valueStream()) : result;
        return of(expected).equals((one, other) -> isSameScalar(one, other) ? 0 : 1, actual);
    }

    private static boolean isSameScalar(JsonNode one, JsonNode other) {
        if (one.isNull() != other.isNull() || one.isBoolean() != other.isBoolean() || other.isContainerNode()) return false;
        return one.asText().equals(other.asText()) || (one.isNumber() && other.isNumber()
                && one.isIntegralNumber() != other.isIntegralNumber() && one.doubleValue() == other.doubleValue());
    }

    /** Returns a value as one line of about this length at most. */
    public static String brief(Object value, int lengthMax) {
        String text = value.toString();
        return (text.length() <= lengthMax ? text
                : text.substring(0, lengthMax / 2) + " … " + text.substring(text.length() - lengthMax / 2))
                .replaceAll("[\\p{Cntrl}\\p{Cs}]+", " ");
    }
}
