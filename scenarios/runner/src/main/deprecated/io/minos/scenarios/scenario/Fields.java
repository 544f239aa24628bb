package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.internal.format.FileValue;
import io.minos.checker.internal.format.Mapping;
import io.minos.checker.internal.format.Section;
import io.minos.checker.internal.format.Types;
import io.minos.checker.internal.format.ValueType;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** @deprecated read whole files with {@link ScenarioFile#read(java.nio.file.Path)}; Minos declares its own keys */
@Deprecated
public final class Fields {
    private final FileValue value;

    Fields(FileValue value) {
        this.value = value;
    }

    /** @param allowed every field there may be; capital letters make no difference */
    public static Fields of(String file, String path, JsonNode node, List<String> allowed) {
        Section<Mapping> section = Section.of(path);
        allowed.stream().distinct().forEach(name -> section.key(name, Types.TEXT, ""));
        return new Fields(section.open(new FileValue(file, path, node, ScenarioException::new, false)).place());
    }

    FileValue value() {
        return value;
    }

    public boolean has(String name) {
        return value.node().has(name);
    }

    public Fields mapping(String name, List<String> allowed) {
        return of(value.file(), pathOf(name), value.node().path(name), allowed);
    }

    public List<String> namesIn(String name) {
        if (has(name) && !value.node().get(name).isObject()) {
            throw complaint(pathOf(name), "must be a mapping of names to values");
        }
        return value.node().path(name).properties().stream().map(Map.Entry::getKey).toList();
    }

    public Fields section(String name, List<String> allowed) {
        return has(name) ? mapping(name, allowed)
                : new Fields(value.entry(name).with(JsonNodeFactory.instance.objectNode()));
    }

    public <T> List<T> list(String name, Function<Element, T> read) {
        if (has(name) && !isList(name)) throw complaint(pathOf(name), "must be a list");
        return IntStream.range(0, value.node().path(name).size()).mapToObj(value.entry(name)::element)
                .map(one -> read.apply(new Element(one.file(), one.path(), one.node()))).toList();
    }

    public record Element(String file, String path, JsonNode node) {
        public String text() {
            return Types.TEXT.read(new FileValue(file, path, node, ScenarioException::new, false));
        }

        public ScenarioException complaint(String what) {
            return new ScenarioException(file, path, what);
        }
    }

    public boolean isList(String name) {
        return value.node().path(name).isArray();
    }

    public boolean isText(String name) {
        return value.node().path(name).isValueNode();
    }

    private <T> Optional<T> find(String name, ValueType<T> type) {
        return value.node().hasNonNull(name) ? Optional.ofNullable(type.read(value.entry(name))) : Optional.empty();
    }

    public String text(String name) {
        return optionalText(name).orElseThrow(() -> complaint(pathOf(name), "is missing"));
    }

    public String text(String name, String otherwise) {
        return optionalText(name).orElse(otherwise);
    }

    public Optional<String> optionalText(String name) {
        return find(name, Types.TEXT);
    }

    public int integer(String name, int otherwise) {
        return find(name, Types.INTEGER.wanted("a whole number such as " + otherwise)).orElse(otherwise);
    }

    public double number(String name, double otherwise) {
        return find(name, Types.NUMBER).orElse(otherwise);
    }

    public double perSecond(String name, double otherwise) {
        return find(name, Rate.TYPE).orElse(otherwise);
    }

    public double rate(String name, double otherwise) {
        return find(name, Types.number(0, 1)).orElse(otherwise);
    }

    public boolean truth(String name, boolean otherwise) {
        return find(name, Types.BOOLEAN).orElse(otherwise);
    }

    public <T> Optional<T> optional(String name, String wanted, Function<String, T> parser) {
        return find(name, Types.parsed("", wanted, parser, String::valueOf));
    }

    public Optional<Long> whole(String name) {
        return find(name, Types.LONG);
    }

    public Duration duration(String name, Duration otherwise) {
        return find(name, Types.DURATION).orElse(otherwise);
    }

    public long size(String name, long otherwise) {
        return find(name, Types.SIZE).orElse(otherwise);
    }

    public Map<String, String> texts(String name) {
        return has(name) ? new LinkedHashMap<>(Types.TEXTS.read(value.entry(name))) : Map.of();
    }

    public <T> T made(Function<Fields, T> constructor) {
        return value.checked(() -> constructor.apply(this));
    }

    public ScenarioException unknown(String name, String word, Collection<String> allowed) {
        return (ScenarioException) value.entry(name).unknown(word, allowed);
    }

    public ScenarioException complaint(String where, String what) {
        return new ScenarioException(value.file(), where, what);
    }

    public String pathOf(String name) {
        return value.entry(name).path();
    }
}
