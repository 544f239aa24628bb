package io.minos.checker.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes lists, counters and balances as the values of keys. The checks need every value of a key to be unique, so a
 * number carries a tag that no other write has: {@code 12#345} is 12.
 */
public final class StoredValues {
    private static final char TAG = '#';

    private StoredValues() {}

    public static String ofNumber(long number, long tag) {
        return Long.toString(number) + TAG + tag;
    }

    /**
     * Returns the number in a value, with or without a tag; 0 for a missing key.
     *
     * @throws NumberFormatException if it holds none
     */
    public static long number(@Nullable String value) {
        if (value == null) return 0;
        int tag = value.indexOf(TAG);
        return Long.parseLong(tag < 0 ? value : value.substring(0, tag));
    }

    public static String ofList(List<String> elements) {
        return String.join(" ", elements);
    }

    /** Returns the elements in a value; none for a missing key. */
    public static List<String> list(@Nullable String value) {
        return value == null || value.isEmpty() ? List.of() : List.of(value.split(" ", -1));
    }
}
