package io.minos.checker.model;

import org.jspecify.annotations.Nullable;

/**
 * What is under one key, or what an answer says is.
 *
 * @param value null: the key is missing
 */
public record Cell(@Nullable String value) {
    public static final Cell MISSING = new Cell(null);

    public boolean missing() {
        return value == null;
    }

    @Override
    public String toString() {
        return value == null ? "missing" : value.isEmpty() ? "\"\"" : value;
    }
}
