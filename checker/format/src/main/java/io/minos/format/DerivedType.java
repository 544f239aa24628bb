package io.minos.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** A type that has the spelling of another type, and converts its values. */
class DerivedType<V, W> extends ValueType<W> {
    private final Supplier<? extends ValueType<V>> base;
    private final BiFunction<V, FileValue, W> reader;
    private final Function<W, V> writer;

    DerivedType(Supplier<? extends ValueType<V>> base, BiFunction<V, FileValue, W> reader, Function<W, V> writer) {
        this.base = base;
        this.reader = reader;
        this.writer = writer;
    }

    @Override
    public W read(FileValue value) {
        return reader.apply(base.get().read(value), value);
    }

    @Override
    public Object write(W value, boolean brief) {
        return base.get().write(writer.apply(value), brief);
    }

    @Override
    public String description() {
        return base.get().description();
    }

    @Override
    public Map<String, Object> schema(FormatSchema schemas) {
        return base.get().schema(schemas);
    }

    @Override
    public boolean fits(JsonNode node) {
        return base.get().fits(node);
    }

    @Override
    public List<NestedSection> nested() {
        return base.get().nested();
    }
}
