package io.minos.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** The type of a key's value. It reads and writes the value, and describes it for the reference and the schema. */
public abstract class ValueType<V> {
    /** @param path what leads from a key to the section, such as {@code []} for the elements of a list */
    public record NestedSection(String path, Section<?> section) {}

    public abstract V read(FileValue value);

    /** As {@link #read(FileValue)}, for a key whose default may serve as the example in a complaint. */
    V read(FileValue value, V byDefault) {
        return read(value);
    }

    /**
     * Returns a text, a list or a map for {@link YamlOutput}.
     *
     * @param brief whether keys are omitted that only the full form of a file has at their defaults
     */
    public abstract Object write(V value, boolean brief);

    /** Returns the type's name in the reference, with its range, in Markdown. */
    public abstract String description();

    public abstract Map<String, Object> schema(FormatSchema schemas);

    /** Returns whether a node has the shape of this type: a plain value, a list or a mapping. */
    public abstract boolean fits(JsonNode node);

    /** Returns the sections that a value of this type may contain directly. */
    public List<NestedSection> nested() {
        return List.of();
    }

    /** Returns a type that is never written. An IllegalArgumentException of the function becomes a complaint. */
    public <W> ValueType<W> map(Function<V, W> reader) {
        return map(reader, value -> {
            throw new UnsupportedOperationException(description() + " cannot be written");
        });
    }

    /** Returns a type with the same spelling. An IllegalArgumentException of the reader becomes a complaint. */
    public <W> ValueType<W> map(Function<V, W> reader, Function<W, V> writer) {
        return mapAt((value, place) -> place.checked(() -> reader.apply(value)), writer);
    }

    /** As {@link #map(Function, Function)}, for a reader that needs the file's name or makes its own complaints. */
    public <W> ValueType<W> mapAt(BiFunction<V, FileValue, W> reader, Function<W, V> writer) {
        return new DerivedType<>(() -> this, reader, writer);
    }

    /** Returns a type that refuses the values for which a condition does not hold. */
    public ValueType<V> check(Predicate<V> holds, String otherwise) {
        return mapAt(
                (value, place) -> {
                    if (!holds.test(value)) throw place.wrong(otherwise);
                    return value;
                },
                Function.identity());
    }

    /** Returns a type whose list or mapping is written with a line for each entry. */
    public ValueType<V> inLines() {
        return new DerivedType<V, V>(() -> this, (value, place) -> value, Function.identity()) {
            @Override
            public Object write(V value, boolean brief) {
                return new YamlOutput.InLines(super.write(value, brief));
            }
        };
    }

    /** Returns a type with another name in the reference, and with more keywords in its schema. */
    public ValueType<V> described(String description, Map<String, Object> keywords) {
        return new DerivedType<V, V>(() -> this, (value, place) -> value, Function.identity()) {
            @Override
            public String description() {
                return description;
            }

            @Override
            public Map<String, Object> schema(FormatSchema schemas) {
                return FormatSchema.with(super.schema(schemas), keywords);
            }
        };
    }
}
