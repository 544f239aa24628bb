package io.minos.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A mapping with declared keys, which is read as a {@code T}. The keys are declared while the class that holds the
 * section is initialised, and they are written and documented in that order.
 */
public final class Section<T> extends ValueType<T> {
    private final String name;
    private final Function<Mapping, T> reader;
    private final Map<String, Declaration<?>> keys = new LinkedHashMap<>();
    Function<FormatSchema, Map<String, Object>> rules = schemas -> Map.of();

    /**
     * @param name names the section in the schema
     * @param reader its IllegalArgumentException becomes a complaint about the section
     */
    public Section(String name, Function<Mapping, T> reader) {
        this.name = name;
        this.reader = reader;
    }

    /** Returns a section whose value is the mapping itself, for a reader that needs more than the mapping. */
    public static Section<Mapping> of(String name) {
        return new Section<>(name, Function.identity());
    }

    /** @param meaning one plain sentence, or two, in Markdown */
    public <V> Declaration<V> key(String keyName, ValueType<V> type, String meaning) {
        var key = new Declaration<>(keyName, type, meaning);
        if (keys.putIfAbsent(keyName, key) != null) {
            throw new IllegalStateException(name + " has " + keyName + " twice");
        }
        return key;
    }

    /** Declares a key of another section in this one too. Either of the two then reads a mapping of either section. */
    public <V> Declaration<V> key(Key<V> shared) {
        Declaration<V> key = key(shared.name, shared.type, shared.meaning);
        key.byDefault = shared.byDefault;
        key.defaultInWords = shared.defaultInWords;
        key.required = shared.required;
        key.needsValue = shared.needsValue;
        return key;
    }

    /** Declares all keys of another section here. They are written from the part of a value that a function returns. */
    public <P> Section<T> include(Section<P> other, Function<T, P> part) {
        other.keys.values().forEach(key -> adopt(key, part));
        return this;
    }

    /** Declares all keys of another section here, for reading only. */
    public Section<T> include(Section<?> other) {
        other.keys().forEach(this::key);
        return this;
    }

    private <P, V> void adopt(Section<P>.Declaration<V> theirs, Function<T, P> part) {
        Declaration<V> ours = key(theirs);
        ours.accessor = part.andThen(theirs.accessor);
        ours.inBrief = theirs.inBrief;
        ours.inFull = theirs.inFull;
    }

    /** Adds keywords to the schema, for a rule between keys that the reader enforces. */
    public Section<T> rules(Function<FormatSchema, Map<String, Object>> keywords) {
        rules = keywords;
        return this;
    }

    /** Returns the one variant whose first key a mapping has. */
    public static <V> Section<? extends V> byFirstKey(FileValue value, List<Section<? extends V>> variants) {
        Section<Mapping> any = of("any");
        variants.forEach(variant -> variant.keys().stream()
                .filter(key -> !any.keys.containsKey(key.name))
                .forEach(any::key));
        JsonNode given = any.open(value).place().node();
        List<Section<? extends V>> fitting = variants.stream()
                .filter(one -> given.has(one.keys().get(0).name))
                .toList();
        if (fitting.size() == 1) return fitting.get(0);
        throw value.wrong("must have exactly one of "
                + variants.stream().map(one -> one.keys().get(0).name).collect(Collectors.joining(", ")));
    }

    public String name() {
        return name;
    }

    public List<Key<?>> keys() {
        return List.copyOf(keys.values());
    }

    /** Returns this section's declaration of a key, so that no reader can accept a key that is not documented. */
    @SuppressWarnings("unchecked") // The two keys have the same type.
    <V> Key<V> declared(Key<V> key) {
        Key<?> own = keys.get(key.name);
        if (own == null || !own.type.equals(key.type)) throw new IllegalStateException(name + " lacks " + key.name);
        return (Key<V>) own;
    }

    /** Checks the names of a mapping, and reads no value yet. Capital letters make no difference in a name. */
    public Mapping open(FileValue value) {
        return open(value, value.lenient());
    }

    /** As {@link #open(FileValue)}, but ignores the keys that only a section which includes this one declares. */
    public Mapping openPart(FileValue value) {
        return open(value, true);
    }

    private Mapping open(FileValue value, boolean ignoresOthers) {
        if (!fits(value.node())) throw value.wrong("must be a mapping with " + String.join(", ", keys.keySet()));
        ObjectNode renamed = JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> entry : value.node().properties()) {
            String given = entry.getKey();
            String meant = keys.containsKey(given)
                    ? given
                    : keys.keySet().stream()
                            .filter(key ->
                                    key.equalsIgnoreCase(given) && !value.node().has(key) && !renamed.has(key))
                            .findFirst()
                            .orElse(given);
            if (!keys.containsKey(meant) && !ignoresOthers) {
                throw value.entry(given)
                        .wrong("is not a field; there are " + String.join(", ", keys.keySet())
                                + Typos.hint(given, keys.keySet()));
            }
            renamed.set(meant, entry.getValue());
        }
        return new Mapping(this, value.with(renamed));
    }

    @Override
    public T read(FileValue value) {
        Mapping mapping = open(value);
        return value.checked(() -> reader.apply(mapping));
    }

    @Override
    public Map<String, Object> write(T value, boolean brief) {
        Map<String, Object> written = new LinkedHashMap<>();
        keys.forEach((keyName, key) -> key.written(value, brief).ifPresent(each -> written.put(keyName, each)));
        return written;
    }

    @Override
    public String description() {
        return "mapping";
    }

    @Override
    public Map<String, Object> schema(FormatSchema schemas) {
        return schemas.reference(this);
    }

    @Override
    public boolean fits(JsonNode node) {
        return node.isObject();
    }

    @Override
    public List<NestedSection> nested() {
        return List.of(new NestedSection("", this));
    }

    /** A key while it is declared. A key is written only if it has an accessor, and differs from its default. */
    public final class Declaration<V> extends Key<V> {
        private Function<T, Optional<V>> accessor = value -> Optional.empty();
        private boolean inFull;
        private boolean inBrief;

        private Declaration(String name, ValueType<V> type, String meaning) {
            super(name, type, meaning);
        }

        public Declaration<V> orElse(V value) {
            return orElse(value, "");
        }

        /** @param inWords what the reference says in place of the value, such as "never" */
        public Declaration<V> orElse(V value, String inWords) {
            byDefault = Optional.of(value);
            defaultInWords = inWords;
            required = false;
            return this;
        }

        /** Describes a default that the reader works out. The reader uses {@link Mapping#find}. */
        public Declaration<V> byDefault(String inWords) {
            byDefault = Optional.empty();
            defaultInWords = inWords;
            return this;
        }

        public Declaration<V> required() {
            required = true;
            return this;
        }

        /** Refuses the key if it stands without a value. Otherwise such a key of a plain type counts as missing. */
        public Declaration<V> needsValue() {
            needsValue = true;
            return this;
        }

        /** Replaces the sentence of a shared key. */
        public Declaration<V> meaning(String sentence) {
            meaning = sentence;
            return this;
        }

        public Declaration<V> from(Function<T, V> value) {
            return fromOptional(whole -> Optional.of(value.apply(whole)));
        }

        /** The key is omitted if the accessor returns nothing. */
        public Declaration<V> fromOptional(Function<T, Optional<V>> value) {
            accessor = value;
            return this;
        }

        /** The key is written at its default too. */
        public Declaration<V> always() {
            inBrief = true;
            return inFull();
        }

        /** The key is written at its default too, except in the brief form of a file. */
        public Declaration<V> inFull() {
            inFull = true;
            return this;
        }

        private Optional<Object> written(T whole, boolean brief) {
            return accessor.apply(whole)
                    .filter(value -> (brief ? inBrief : inFull) || !byDefault.equals(Optional.of(value)))
                    .map(value -> type.write(value, brief));
        }
    }
}
