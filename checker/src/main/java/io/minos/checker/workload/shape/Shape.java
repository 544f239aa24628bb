package io.minos.checker.workload.shape;

import java.util.List;
import java.util.Locale;

/** A part of an argument's domain that a store gets only if it declares so; see docs/reference/workloads.md. */
public enum Shape {
    NUMBERS("0", "-1", "2147483647", "-2147483648"),
    WIDE_NUMBERS(
            "2147483648",
            "-2147483649",
            "4294967296",
            "9007199254740993",
            "-9007199254740993",
            "9223372036854775807",
            "-9223372036854775808"),
    EMPTY("\"\""),
    TEXT(
            "blanks",
            "lines",
            "quotes",
            "punctuation",
            "\"null\"",
            "\"NULL\"",
            "\"null \"",
            "\"0012345678901\"",
            "\"1e10\"",
            "\" \""),
    UNICODE("latin", "astral"),
    CONTROL("control"),
    BYTES("bytes"),
    SIMILAR_KEYS("a", "A", "b", "bb", "c_", "c-"),
    TEXT_KEYS("d", "d ", "e.", "e:", "f%41", "fA", "g+", "g ", "h?", "h#", "i\"*", "i\\,="),
    UNICODE_KEYS("é", "e\u0301", "世", "界"),
    REPEATED_VALUES,
    REPEATED_KEYS,
    DECREMENTS,
    LEASE_MOVES,
    LOCK_MOVES,
    ENDED_LEASES,
    LONG_LEASES,
    PREFIXES;

    public static final List<Shape> OF_VALUES = List.of(NUMBERS, WIDE_NUMBERS, EMPTY, TEXT, UNICODE, CONTROL, BYTES);
    public static final List<Shape> OF_KEYS = List.of(SIMILAR_KEYS, TEXT_KEYS, UNICODE_KEYS);

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> forms;

    Shape(String... forms) {
        this.forms = List.of(forms);
    }

    /** Returns the forms of values in {@link ValueEncoding}, or pairs of endings of keys that are easy to confuse. */
    public List<String> forms() {
        return forms;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
