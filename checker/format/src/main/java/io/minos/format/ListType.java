package io.minos.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A list whose elements have one type. */
final class ListType<V> extends ValueType<List<V>> {
    private final ValueType<V> elements;

    ListType(ValueType<V> elements) {
        this.elements = elements;
    }

    @Override
    public List<V> read(FileValue value) {
        if (!fits(value.node())) throw value.wrong("must be a list");
        return IntStream.range(0, value.node().size())
                .mapToObj(value::element)
                .map(elements::read)
                .toList();
    }

    @Override
    public Object write(List<V> value, boolean brief) {
        return value.stream().map(element -> elements.write(element, brief)).toList();
    }

    @Override
    public String description() {
        return "list of " + plural(elements.description());
    }

    /** Turns "integer, at least 1" into "integers, at least 1". */
    static String plural(String description) {
        return description.replaceAll(
                "(^| or )(text|integer|number|duration|size|mapping|list|command|path|pattern)\\b", "$1$2s");
    }

    @Override
    public Map<String, Object> schema(FormatSchema schemas) {
        return Map.of("type", "array", "items", elements.schema(schemas));
    }

    @Override
    public boolean fits(JsonNode node) {
        return node.isArray();
    }

    @Override
    public List<NestedSection> nested() {
        return elements.nested().stream()
                .map(one -> new NestedSection("[]" + one.path(), one.section()))
                .toList();
    }
}
