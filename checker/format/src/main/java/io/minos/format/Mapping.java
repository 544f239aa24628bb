package io.minos.format;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.Optional;

/** A mapping in a file whose names are known to be declared. Its values can be read only through their keys. */
public final class Mapping {
    private final Section<?> section;
    private final FileValue value;

    Mapping(Section<?> section, FileValue value) {
        this.section = section;
        this.value = value;
    }

    /** Returns the key's value or its default, and complains if there is neither. */
    public <V> V get(Key<V> key) {
        return find(key).or(() -> section.declared(key).byDefault).orElseThrow(() -> wrong(key, "is missing"));
    }

    /** Returns the value that the file gives the key, and never the default. */
    public <V> Optional<V> find(Key<V> key) {
        Key<V> own = section.declared(key);
        FileValue given = at(key);
        if (given.node().isNull() && own.needsValue) throw given.wrong("has no value; give one, or remove the field");
        if (given.node().isMissingNode() || given.node().isNull() && own.type.fits(given.node())) {
            return Optional.empty();
        }
        return Optional.of(
                own.byDefault.isPresent() ? own.type.read(given, own.byDefault.get()) : own.type.read(given));
    }

    /** Returns whether the file has the key, even without a value. */
    public boolean has(Key<?> key) {
        return value.node().has(section.declared(key).name);
    }

    /** Returns the keys that the file has, in the order of their declarations. */
    public List<Key<?>> given() {
        return section.keys().stream().filter(this::has).toList();
    }

    /** Complains about the first of these keys that the file has, because they do not go with its other keys. */
    public void refuse(List<? extends Key<?>> keys, String why) {
        for (Key<?> key : keys) {
            if (has(key)) throw wrong(key, why);
        }
    }

    /** Opens the section that is the key's type, without running its reader. A missing section has no keys. */
    public Mapping open(Key<?> key) {
        return key.type
                .nested()
                .get(0)
                .section()
                .open(has(key) ? at(key) : at(key).with(JsonNodeFactory.instance.objectNode()));
    }

    /** Reads the section that is the key's type. A missing section is read like an empty one. */
    public <V> V section(Key<V> key) {
        return key.type.read(open(key).value);
    }

    /** Returns the key's value unread, with its place. */
    public FileValue at(Key<?> key) {
        return value.entry(section.declared(key).name);
    }

    /** Returns the whole mapping unread, with its place. */
    public FileValue place() {
        return value;
    }

    /** Returns the name of the file, as complaints have it. */
    public String file() {
        return value.file();
    }

    /** @param what continues a sentence that begins with the key's path */
    public RuntimeException wrong(Key<?> key, String what) {
        return at(key).wrong(what);
    }

    /** @param what continues a sentence that begins with the mapping's path */
    public RuntimeException wrong(String what) {
        return value.wrong(what);
    }
}
