package io.minos.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A type whose values take one of several forms. */
final class Alternatives<V> extends ValueType<V> {
    private final Supplier<List<? extends ValueType<? extends V>>> all;
    private final Function<FileValue, ValueType<? extends V>> reader;
    private final Function<V, ValueType<? extends V>> writer;

    Alternatives(
            Supplier<List<? extends ValueType<? extends V>>> all,
            Function<FileValue, ValueType<? extends V>> reader,
            Function<V, ValueType<? extends V>> writer) {
        this.all = all;
        this.reader = reader;
        this.writer = writer;
    }

    @Override
    public V read(FileValue value) {
        return reader.apply(value).read(value);
    }

    @Override
    @SuppressWarnings("unchecked") // The variant is chosen by the value, so it is the variant of the value's class.
    public Object write(V value, boolean brief) {
        return ((ValueType<V>) writer.apply(value)).write(value, brief);
    }

    @Override
    public String description() {
        return all.get().stream().map(ValueType::description).distinct().collect(Collectors.joining(" or "));
    }

    @Override
    public Map<String, Object> schema(FormatSchema schemas) {
        return Map.of(
                "anyOf",
                all.get().stream().map(variant -> variant.schema(schemas)).toList());
    }

    @Override
    public boolean fits(JsonNode node) {
        return all.get().stream().anyMatch(variant -> variant.fits(node));
    }

    @Override
    public List<NestedSection> nested() {
        return all.get().stream().flatMap(variant -> variant.nested().stream()).toList();
    }
}
