package io.minos.format;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** A declared key of a file. {@link Section#key} declares it, and {@link Mapping#get} reads its value. */
public abstract class Key<V> {
    final String name;
    final ValueType<V> type;
    String meaning;
    Optional<V> byDefault = Optional.empty();
    /** Describes a default that is no plain value, in Markdown. */
    String defaultInWords = "";

    boolean required;
    boolean needsValue;

    Key(String name, ValueType<V> type, String meaning) {
        this.name = name;
        this.type = type;
        this.meaning = meaning;
    }

    public String name() {
        return name;
    }

    public ValueType<V> type() {
        return type;
    }

    /** Returns the sentence about the key, in Markdown. */
    public String meaning() {
        return meaning;
    }

    /** Returns the default as a file would have it; empty if there is none, or if it is empty or stated in words. */
    Optional<Object> writtenDefault() {
        return byDefault
                .filter(value -> defaultInWords.isEmpty() && !isEmpty(value))
                .map(value -> type.write(value, true));
    }

    private static boolean isEmpty(Object value) {
        return value.equals("")
                || value instanceof Collection<?> list && list.isEmpty()
                || value instanceof Map<?, ?> map && map.isEmpty();
    }
}
