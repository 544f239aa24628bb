package io.minos.verifier.store;

import java.util.NavigableMap;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys from one key up to, and without, another.
 *
 * @param end null if the span has no end
 */
public record KeySpan(String first, @Nullable String end) {
    private static final String ZERO = "\0";

    public static KeySpan of(String key) {
        return new KeySpan(key, key + ZERO);
    }

    public static KeySpan ofPrefix(String prefix) {
        return new KeySpan(prefix, prefix + Character.MAX_VALUE);
    }

    /** Reads etcd's {@code range_end}, which is empty for a single key, and a zero byte for a span without an end. */
    public static KeySpan ofRange(String key, String rangeEnd) {
        return rangeEnd.isEmpty() ? of(key) : new KeySpan(key, rangeEnd.equals(ZERO) ? null : rangeEnd);
    }

    public boolean isSingleKey() {
        return end != null && end.length() == first.length() + 1 && end.startsWith(first) && end.endsWith(ZERO);
    }

    public boolean contains(String key) {
        return key.compareTo(first) >= 0 && (end == null || key.compareTo(end) < 0);
    }

    /** Returns a view of the part of a map that lies in the span. */
    public <V> SortedMap<String, V> within(NavigableMap<String, V> map) {
        return end == null ? map.tailMap(first) : map.subMap(first, end.compareTo(first) < 0 ? first : end);
    }
}
