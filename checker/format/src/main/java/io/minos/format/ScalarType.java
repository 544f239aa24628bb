package io.minos.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** A type whose values are plain, and are parsed from their text. */
public final class ScalarType<V> extends ValueType<V> {
    private final String description;
    private final String wanted;
    private final Map<String, Object> schema;
    private final Function<String, V> parser;
    private final Function<V, String> printer;
    private final Predicate<V> inRange;
    private final String range;

    private ScalarType(
            String description,
            String wanted,
            Map<String, Object> schema,
            Function<String, V> parser,
            Function<V, String> printer,
            Predicate<V> inRange,
            String range) {
        this.description = description;
        this.wanted = wanted;
        this.schema = schema;
        this.parser = parser;
        this.printer = printer;
        this.inRange = inRange;
        this.range = range;
    }

    ScalarType(
            String description,
            String wanted,
            Map<String, Object> schema,
            Function<String, V> parser,
            Function<V, String> printer) {
        this(description, wanted, schema, parser, printer, value -> true, "");
    }

    /** @param range such as "from 1 to 9", for the reference and for complaints */
    public ScalarType<V> within(String range, Predicate<V> inRange) {
        return new ScalarType<>(description + ", " + range, wanted, schema, parser, printer, inRange, range);
    }

    /** Returns a type that states its range, and leaves the refusal to the record that takes the value. */
    public ScalarType<V> checkedLater() {
        return new ScalarType<>(description, wanted, schema, parser, printer);
    }

    /** Returns a type whose every complaint says that the value must be this, as in "a day such as 2026-12-31". */
    public ScalarType<V> wanted(String other) {
        return new ScalarType<>(description, other, schema, parser, printer, inRange, "");
    }

    /** Returns a type whose schema demands that the whole of a text matches this regular expression. */
    public ScalarType<V> pattern(String regex) {
        return keywords(Map.of("pattern", "^(" + regex + ")$"));
    }

    /** Returns a type with more keywords in its schema. */
    public ScalarType<V> keywords(Map<String, Object> more) {
        return new ScalarType<>(description, wanted, FormatSchema.with(schema, more), parser, printer, inRange, range);
    }

    @Override
    public V read(FileValue value) {
        return parsed(value, "7");
    }

    @Override
    V read(FileValue value, V byDefault) {
        return parsed(value, byDefault);
    }

    private V parsed(FileValue value, Object example) {
        if (!value.node().isValueNode() || value.node().isNull()) throw value.wrong("must be a plain value");
        String text = value.node().asText();
        V parsed;
        try {
            parsed = parser.apply(text);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw unreadable(value, example);
        }
        if (inRange.test(parsed)) return parsed;
        throw range.isEmpty() ? unreadable(value, example) : value.wrong("must be " + range + ", not " + text);
    }

    private RuntimeException unreadable(FileValue value, Object example) {
        return value.wrong("must be " + wanted.replace(Types.EXAMPLE, String.valueOf(example)) + ", not \""
                + value.node().asText() + "\"");
    }

    @Override
    public String write(V value, boolean brief) {
        return printer.apply(value);
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public Map<String, Object> schema(FormatSchema schemas) {
        return schemas.scalar(schema);
    }

    @Override
    public boolean fits(JsonNode node) {
        return node.isValueNode();
    }
}
