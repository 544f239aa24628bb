package io.minos.checker.history;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A value as a history of others says it, in EDN or JSON. Its text is that of EDN. */
public sealed interface Datum {
    Datum NIL = new Nil();

    record Nil() implements Datum {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Nil;
        }

        @Override
        public int hashCode() {
            return 0;
        }

        @Override
        public String toString() {
            return "nil";
        }
    }

    /**
     * A text, a number, a boolean or a keyword, as text. Scalars with the same text are equal, as :read and "read" are.
     *
     * @param quoted whether another tool's file has it as a string; {@code ModelSpec} then tells "1" from 1
     */
    record Scalar(String text, boolean quoted) implements Datum {
        public Scalar(String text) {
            this(text, false);
        }

        // Linking a record's own methods takes longer than reading a small history.
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Scalar scalar && Objects.equals(text, scalar.text);
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(text);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** A vector, a list or a set. */
    record Items(List<Datum> items) implements Datum {
        public Items {
            items = List.copyOf(items);
        }

        @Override
        public String toString() {
            StringJoiner text = new StringJoiner(" ", "[", "]");
            for (Datum item : items) text.add(item.toString());
            return text.toString();
        }
    }

    /** A map by the texts of its keys. */
    record Fields(Map<String, Datum> fields) implements Datum {
        public Fields {
            fields = new TreeMap<>(fields);
        }

        @Override
        public Map<String, Datum> fields() {
            return new TreeMap<>(fields);
        }

        @Override
        public String toString() {
            StringBuilder text = new StringBuilder("{");
            fields.forEach((name, value) -> text.append(text.length() == 1 ? "" : ", ").append(name).append(' ').append(value));
            return text.append('}').toString();
        }
    }

    static Datum of(String text) {
        return new Scalar(text);
    }

    static Datum of(Datum... items) {
        return new Items(List.of(items));
    }

    /** @return null: nil @throws IllegalArgumentException if it is not one value */
    default @Nullable String text() {
        if (this instanceof Nil) return null;
        if (this instanceof Scalar scalar) return scalar.text();
        throw new IllegalArgumentException(this + " is not a scalar value");
    }

    /** @throws IllegalArgumentException if it is nil, or not one value */
    default String someText() {
        String text = text();
        if (text == null) throw new IllegalArgumentException("nil where a value is needed");
        return text;
    }

    /** @return {@code unknown} for nil @throws IllegalArgumentException if it is no whole number */
    default long number(long unknown) {
        String text = text();
        if (text == null) return unknown;
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException notOne) {
            throw new IllegalArgumentException(text + (text.matches("[-+]?\\d+") ? " does not fit in 64 bits" : " is not a whole number"));
        }
    }

    /** None of nil. @throws IllegalArgumentException if it is not a vector, a list or a set */
    default List<Datum> itemsOrNone() {
        if (this instanceof Nil) return List.of();
        if (this instanceof Items items) return items.items();
        throw new IllegalArgumentException(this + " is not a sequence of values");
    }

    /** None of nil. @throws IllegalArgumentException if it is not a map */
    default Map<String, Datum> fieldsOrNone() {
        if (this instanceof Nil) return Map.of();
        if (this instanceof Fields fields) return fields.fields();
        throw new IllegalArgumentException(this + " is not a map");
    }

    /** @throws IllegalArgumentException if it is not a sequence of so many values */
    default List<Datum> items(int size) {
        List<Datum> items = itemsOrNone();
        if (items.size() != size) throw new IllegalArgumentException(this + " are not " + size + " values");
        return items;
    }

    /** The value of a field; nil when it is missing. @throws IllegalArgumentException if this is not a map */
    default Datum field(String name) {
        if (this instanceof Fields fields) return fields.fields.getOrDefault(name, NIL);
        throw new IllegalArgumentException(this + " is not a map");
    }
}
