package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.internal.format.FileValue;
import io.minos.checker.internal.format.Typos;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One mapping of a YAML file, read field by field; every complaint names the file and the field. */
public final class Fields {
    private static final Pattern DURATION = Pattern.compile("(\\d+(?:\\.\\d+)?)(ms|s|m|h)");
    private static final Pattern SIZE = Pattern.compile("(\\d+)(KiB|MiB|GiB)?");
    private static final Map<String, Double> MILLIS = Map.of("ms", 1.0, "s", 1_000.0, "m", 60_000.0, "h", 3_600_000.0);
    /** 100,000 hours. Sums of durations must not overflow a count of nanoseconds. */
    private static final double MILLIS_MAX = 3.6e11;
    private static final Map<String, Integer> SHIFT = Map.of("KiB", 10, "MiB", 20, "GiB", 30);

    private final String file;
    private final String path;
    private final JsonNode node;

    private Fields(String file, String path, JsonNode node) {
        this.file = file;
        this.path = path;
        this.node = node;
    }

    /** @param allowed every field there may be; capital letters make no difference */
    public static Fields of(String file, String path, JsonNode node, List<String> allowed) {
        var fields = new Fields(file, path, renamed(node, allowed));
        if (!node.isObject()) {
            throw fields.complaint(path, "must be a mapping with " + String.join(", ", allowed));
        }
        fields.node.fieldNames().forEachRemaining(name -> {
            if (!allowed.contains(name)) {
                throw fields.complaint(fields.pathOf(name), "is not a field; there are " + String.join(", ", allowed) + Typos.hint(name, allowed));
            }
        });
        return fields;
    }

    /** With the names as they are allowed, where only capital letters differ and nothing else has the name. */
    private static JsonNode renamed(JsonNode node, List<String> allowed) {
        if (!node.isObject()) {
            return node;
        }
        ObjectNode renamed = JsonNodeFactory.instance.objectNode();
        node.properties().forEach(field -> {
            String meant = allowed.stream().filter(name -> name.equalsIgnoreCase(field.getKey()) && !node.has(name)).findFirst().orElse(field.getKey());
            renamed.set(renamed.has(meant) ? field.getKey() : meant, field.getValue());
        });
        return renamed;
    }

    /** Returns the same mapping for a declared section to read. */
    public FileValue value() {
        return new FileValue(file, path, node, ScenarioException::new, false);
    }

    /** Returns the same mapping for a reader that is not declared yet. */
    public static Fields of(FileValue value) {
        return new Fields(value.file(), value.path(), value.node());
    }

    /** As complaints name it. */
    String file() {
        return file;
    }

    public boolean has(String name) {
        return node.has(name);
    }

    public Fields mapping(String name, List<String> allowed) {
        return of(file, pathOf(name), node.get(name), allowed);
    }

    /** Returns the names in a mapping whose names the user chooses; none if there is no such field. */
    public List<String> namesIn(String name) {
        if (has(name) && !node.get(name).isObject()) {
            throw complaint(pathOf(name), "must be a mapping of names to values");
        }
        return node.path(name).properties().stream().map(Map.Entry::getKey).toList();
    }

    /** As {@link #mapping}, and one without fields when there is none of this name. */
    public Fields section(String name, List<String> allowed) {
        return has(name) ? mapping(name, allowed) : of(file, pathOf(name), JsonNodeFactory.instance.objectNode(), allowed);
    }

    /** What every element of a list is read as; the element's path is told. */
    public <T> List<T> list(String name, Function<Element, T> read) {
        JsonNode list = node.path(name);
        if (list.isMissingNode()) {
            return List.of();
        }
        if (!list.isArray()) {
            throw complaint(pathOf(name), "must be a list");
        }
        List<T> values = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            values.add(read.apply(new Element(file, pathOf(name) + "[" + i + "]", list.get(i))));
        }
        return values;
    }

    /** One of a list. */
    public record Element(String file, String path, JsonNode node) {
        public String text() {
            if (!node.isValueNode() || node.isNull()) {
                throw new ScenarioException(file, path, "must be a plain value");
            }
            return node.asText();
        }

        public ScenarioException complaint(String what) {
            return new ScenarioException(file, path, what);
        }
    }

    public boolean isList(String name) {
        return node.path(name).isArray();
    }

    /** Or another plain value. */
    public boolean isText(String name) {
        return node.path(name).isValueNode();
    }

    public String text(String name) {
        return optionalText(name).orElseThrow(() -> complaint(pathOf(name), "is missing"));
    }

    public String text(String name, String otherwise) {
        return optionalText(name).orElse(otherwise);
    }

    public Optional<String> optionalText(String name) {
        JsonNode value = node.path(name);
        if (value.isMissingNode() || value.isNull()) {
            return Optional.empty();
        }
        if (!value.isValueNode()) {
            throw complaint(pathOf(name), "must be a plain value");
        }
        return Optional.of(value.asText());
    }

    public int integer(String name, int otherwise) {
        return optionalText(name).map(text -> parse(name, text, "a whole number such as " + otherwise, Integer::valueOf)).orElse(otherwise);
    }

    public double number(String name, double otherwise) {
        return optionalText(name).map(text -> parse(name, text, "a number such as 200", Double::valueOf)).orElse(otherwise);
    }

    /** Reads a {@link Rate}. */
    public double perSecond(String name, double otherwise) {
        return optionalText(name).map(text -> parse(name, text, Rate.FORM, Rate::parse)).orElse(otherwise);
    }

    /** From 0 to 1. */
    public double rate(String name, double otherwise) {
        double rate = number(name, otherwise);
        if (!(rate >= 0 && rate <= 1)) {
            throw complaint(pathOf(name), "must be from 0 to 1, not " + rate);
        }
        return rate;
    }

    public boolean truth(String name, boolean otherwise) {
        return oneOf(name, text(name, Boolean.toString(otherwise)), List.of(true, false), String::valueOf);
    }

    /** Returns the choice that the field's text spells, or complains with the spellings of all. */
    <T> T oneOf(String name, String text, List<T> choices, Function<T, String> spelling) {
        return choices.stream().filter(choice -> spelling.apply(choice).equals(text)).findFirst()
                .orElseThrow(() -> unknown(name, text, choices.stream().map(spelling).toList()));
    }

    /**
     * What {@code parser} makes of a text; empty: there is none.
     *
     * @param wanted what it must be, with an example
     * @param parser throws IllegalArgumentException or DateTimeException when the text is something else
     */
    public <T> Optional<T> optional(String name, String wanted, Function<String, T> parser) {
        return optionalText(name).map(text -> parse(name, text, wanted, parser));
    }

    public Optional<Long> whole(String name) {
        return optionalText(name).map(text -> parse(name, text, "a whole number such as 7", Long::valueOf));
    }

    public Duration duration(String name, Duration otherwise) {
        return optionalText(name).map(text -> parse(name, text, "a duration such as 500ms, 10s or 2m", Fields::parseDuration)).orElse(otherwise);
    }

    public long size(String name, long otherwise) {
        return optionalText(name).map(text -> parse(name, text, "a size such as 192MiB", Fields::parseSize)).orElse(otherwise);
    }

    public Map<String, String> texts(String name) {
        JsonNode mapping = node.path(name);
        if (mapping.isMissingNode()) {
            return Map.of();
        }
        if (!mapping.isObject()) {
            throw complaint(pathOf(name), "must be a mapping of names to values");
        }
        Map<String, String> values = new LinkedHashMap<>();
        mapping.properties().forEach(entry -> {
            if (!entry.getValue().isValueNode()) {
                throw complaint(pathOf(name) + "." + entry.getKey(), "must be a plain value");
            }
            values.put(entry.getKey(), entry.getValue().asText());
        });
        return values;
    }

    /** Runs a constructor that checks its arguments, and puts this place in front of its complaint. */
    public <T> T made(Function<Fields, T> constructor) {
        try {
            return constructor.apply(this);
        } catch (IllegalArgumentException e) {
            throw complaint(path, e.getMessage());
        }
    }

    public ScenarioException unknown(String name, String value, Collection<String> allowed) {
        return complaint(pathOf(name), "cannot be \"" + value + "\"; allowed are " + String.join(", ", new TreeSet<>(allowed)) + Typos.hint(value, allowed));
    }

    public ScenarioException complaint(String where, String what) {
        return new ScenarioException(file, where, what);
    }

    public String pathOf(String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    private <T> T parse(String name, String text, String wanted, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw complaint(pathOf(name), "must be " + wanted + ", not \"" + text + "\"");
        }
    }

    static Duration parseDuration(String text) {
        Matcher matcher = DURATION.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(text);
        }
        double millis = Double.parseDouble(matcher.group(1)) * MILLIS.get(matcher.group(2));
        if (millis > MILLIS_MAX) {
            throw new IllegalArgumentException(text);
        }
        return Duration.ofNanos(Math.round(millis * 1e6));
    }

    static long parseSize(String text) {
        Matcher matcher = SIZE.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(text);
        }
        long factor = matcher.group(2) == null ? 1 : 1L << SHIFT.get(matcher.group(2));
        try {
            return Math.multiplyExact(Long.parseLong(matcher.group(1)), factor);
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(text, e);
        }
    }
}
