package io.minos.checker.history;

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
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Converts the requests and results of users' workloads to JSON and back, and compares results. */
public final class CustomJson {
    private static final ObjectMapper JSON = new ObjectMapper()
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .registerModule(new SimpleModule()
                    .addSerializer(BigDecimal.class, new Decimals())
                    .addSerializer(TemporalAccessor.class, ToStringSerializer.instance)
                    .addSerializer(Duration.class, ToStringSerializer.instance)
                    .addDeserializer(Duration.class, new Durations()));
    private static final ObjectMapper EXPECTATIONS =
            JSON.copy().registerModule(new SimpleModule("sets").addSerializer(Set.class, new MarkedSets()));
    /** The only field of an object that stands for a set in an expected result. */
    private static final String ANY_ORDER = "\0any order";

    private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?");

    private CustomJson() {}

    private static final class MarkedSets extends JsonSerializer<Object> {
        @Override
        public void serialize(Object set, JsonGenerator json, SerializerProvider provider) throws IOException {
            provider.defaultSerializeValue(Map.of(ANY_ORDER, new ArrayList<>((Set<?>) set)), json);
        }
    }

    /** A history is read with doubles, so only a text keeps all digits. */
    private static final class Decimals extends JsonSerializer<BigDecimal> {
        @Override
        public void serialize(BigDecimal number, JsonGenerator json, SerializerProvider provider) throws IOException {
            json.writeString(number.stripTrailingZeros().toPlainString());
        }
    }

    private static final class Durations extends JsonDeserializer<Duration> {
        @Override
        public Duration deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return Duration.parse(json.getText());
        }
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
        return components.length > 1
                ? json
                : of(components.length == 0 ? null : json.elements().next());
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

    /** Returns whether a result is the expected one. An expected set matches its elements in any order. */
    public static boolean matches(@Nullable Object expected, JsonNode result) {
        if (expected instanceof Optional<?> optional) return matches(optional.orElse(null), result);
        boolean isJson = expected == null || expected instanceof JsonNode;
        return isSame(isJson ? of(expected) : EXPECTATIONS.valueToTree(expected), result);
    }

    private static boolean isSame(JsonNode expected, JsonNode actual) {
        if (expected.has(ANY_ORDER)) return actual.isArray() && isSameInAnyOrder(expected.get(ANY_ORDER), actual);
        if (!expected.isContainerNode()) return actual.isValueNode() && isSameScalar(expected, actual);
        if (expected.getNodeType() != actual.getNodeType() || expected.size() != actual.size()) return false;
        return expected.isArray()
                ? IntStream.range(0, expected.size()).allMatch(i -> isSame(expected.get(i), actual.get(i)))
                : expected.propertyStream().allMatch(field -> isSame(field.getValue(), actual.path(field.getKey())));
    }

    /** Sorting only makes it likely that each element meets its partner first. */
    private static boolean isSameInAnyOrder(JsonNode expected, JsonNode actual) {
        Comparator<JsonNode> byText = Comparator.comparing(JsonNode::asText);
        Deque<JsonNode> unmatched =
                new ArrayDeque<>(actual.valueStream().sorted(byText).toList());
        return expected.size() == actual.size()
                && expected.valueStream()
                        .sorted(byText)
                        .allMatch(element -> unmatched.stream()
                                .filter(other -> isSame(element, other))
                                .findFirst()
                                .map(unmatched::remove)
                                .orElse(false));
    }

    /** As in the built-in models, 1 equals "1". */
    private static boolean isSameScalar(JsonNode one, JsonNode other) {
        if (one.isNull() != other.isNull() || one.isBoolean() != other.isBoolean()) return false;
        return one.asText().equals(other.asText())
                || ((one.isFloatingPointNumber() || other.isFloatingPointNumber())
                        && isNumeric(one)
                        && isNumeric(other)
                        && Double.parseDouble(one.asText()) == Double.parseDouble(other.asText()));
    }

    private static boolean isNumeric(JsonNode value) {
        return value.isNumber() || DECIMAL.matcher(value.asText()).matches();
    }

    /** Returns a value as one line of about this length at most. */
    public static String brief(Object value, int lengthMax) {
        String text = value.toString();
        return (text.length() <= lengthMax
                        ? text
                        : text.substring(0, lengthMax / 2) + " … " + text.substring(text.length() - lengthMax / 2))
                .replaceAll("[\\p{Cntrl}\\p{Cs}]+", " ");
    }
}
