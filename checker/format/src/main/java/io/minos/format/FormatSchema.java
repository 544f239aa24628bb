package io.minos.format;

import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Generates the JSON Schema (draft 7) of a format from the declarations of its keys. */
public final class FormatSchema {
    private static final String PARAMETER = "parameter";
    /** YAML reads an unquoted {@code {level}} as a mapping with one name and no value. */
    private static final Map<String, Object> PLACEHOLDER = Map.of(
            "type",
            List.of("string", "object"),
            "pattern",
            "\\{[A-Za-z][\\w-]*\\}",
            "minProperties",
            1,
            "maxProperties",
            1,
            "additionalProperties",
            Map.of("type", "null"));

    private final boolean placeholders;
    private final Map<Section<?>, String> names = new HashMap<>();
    private final Map<String, Object> definitions = new HashMap<>();

    private FormatSchema(boolean placeholders) {
        this.placeholders = placeholders;
    }

    /** @param placeholders whether {@code {name}} may stand in place of any plain value, as in a scenario */
    public static String of(String title, Section<?> top, boolean placeholders) {
        var schemas = new FormatSchema(placeholders);
        if (placeholders) schemas.definitions.put(PARAMETER, PLACEHOLDER);
        Map<String, Object> schema = with(
                schemas.mapping(top),
                Map.of(
                        "title",
                        title,
                        "$schema",
                        "http://json-schema.org/draft-07/schema#",
                        "definitions",
                        schemas.definitions));
        return JsonMapper.builder()
                        .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                        .build()
                        .valueToTree(schema)
                        .toPrettyString()
                + "\n";
    }

    /** Returns a schema with more keywords. Draft 7 ignores keywords beside a reference, so that is wrapped. */
    public static Map<String, Object> with(Map<String, Object> schema, Map<String, Object> keywords) {
        Map<String, Object> both =
                new HashMap<>(schema.containsKey("$ref") ? Map.of("allOf", List.of(schema)) : schema);
        both.putAll(keywords);
        return both;
    }

    /** Returns the schema of a plain value, which also allows a placeholder if the format has them. */
    public Map<String, Object> scalar(Map<String, Object> schema) {
        return placeholders ? Map.of("anyOf", List.of(schema, reference(PARAMETER))) : schema;
    }

    Map<String, Object> reference(Section<?> section) {
        String name = names.get(section);
        if (name == null) {
            name = section.name().replaceAll("[^\\w.-]", "-");
            while (definitions.putIfAbsent(name, Map.of()) != null) name += "_";
            names.put(section, name);
            definitions.put(name, mapping(section));
        }
        return reference(name);
    }

    private static Map<String, Object> reference(String name) {
        return Map.of("$ref", "#/definitions/" + name);
    }

    private Map<String, Object> mapping(Section<?> section) {
        Map<String, Object> properties = new HashMap<>();
        section.keys().forEach(key -> properties.put(key.name, property(key)));
        List<String> required = section.keys().stream()
                .filter(key -> key.required)
                .map(Key::name)
                .toList();
        return with(
                with(
                        Map.of("type", "object", "properties", properties, "additionalProperties", false),
                        required.isEmpty() ? Map.of() : Map.of("required", required)),
                section.rules.apply(this));
    }

    private Map<String, Object> property(Key<?> key) {
        Map<String, Object> schema = with(
                key.type.schema(this),
                Map.of("description", key.meaning.replaceAll("\\[([^\\[\\]]+)]\\([^)]+\\)", "$1")));
        key.writtenDefault()
                .ifPresent(value -> schema.put(
                        "default", YamlTree.read(key.name, YamlOutput.inBraces(value), IllegalStateException::new)));
        return schema;
    }
}
