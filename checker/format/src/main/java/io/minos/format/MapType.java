package io.minos.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A mapping whose names the user chooses, and whose values have one type. */
final class MapType<V> extends ValueType<Map<String, V>> {
    private final ValueType<V> values;
    private final Optional<V> withoutValue;

    /** @param withoutValue what a name without a value stands for; empty if the values' type decides */
    MapType(ValueType<V> values, Optional<V> withoutValue) {
        this.values = values;
        this.withoutValue = withoutValue;
    }

    @Override
    public Map<String, V> read(FileValue value) {
        if (!fits(value.node())) throw value.wrong("must be a mapping of names to values");
        Map<String, V> map = new LinkedHashMap<>();
        value.node()
                .properties()
                .forEach(entry -> map.put(
                        entry.getKey(),
                        withoutValue
                                .filter(any -> entry.getValue().isNull())
                                .orElseGet(() -> values.read(value.entry(entry.getKey())))));
        return Collections.unmodifiableMap(map);
    }

    @Override
    public Object write(Map<String, V> value, boolean brief) {
        Map<String, Object> written = new LinkedHashMap<>();
        value.forEach((name, each) -> written.put(name, values.write(each, brief)));
        return written;
    }

    @Override
    public String description() {
        return "mapping of names to " + ListType.plural(values.description());
    }

    @Override
    public Map<String, Object> schema(FormatSchema schemas) {
        return Map.of(
                "type",
                "object",
                "additionalProperties",
                withoutValue.isEmpty()
                        ? values.schema(schemas)
                        : Map.of("anyOf", List.of(values.schema(schemas), Map.of("type", "null"))));
    }

    @Override
    public boolean fits(JsonNode node) {
        return node.isObject();
    }

    @Override
    public List<NestedSection> nested() {
        return values.nested().stream()
                .map(one -> new NestedSection(".NAME" + one.path(), one.section()))
                .toList();
    }
}
