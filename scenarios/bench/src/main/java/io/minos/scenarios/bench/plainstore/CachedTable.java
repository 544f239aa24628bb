package io.minos.scenarios.bench.plainstore;

import static io.minos.scenarios.bench.plainstore.PlainJson.decode;
import static io.minos.scenarios.bench.plainstore.PlainJson.encode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** All data of a node: sorted rows of encoded values, behind a direct-mapped cache of decoded ones. */
final class CachedTable {
    private static final int CACHE_SLOTS = 256;
    private static final int PAGE_ROWS = 500;

    private record Cached(String row, Object value) {}

    private final NavigableMap<String, String> rows = new TreeMap<>();
    private final Map<Integer, Cached> cache = new HashMap<>();

    @Nullable
    Object get(String row) {
        Cached cached = cache.get(slot(row));
        if (cached != null && cached.row.equals(row)) return cached.value;
        if (!rows.containsKey(row)) return null;
        Object value = decode(rows.get(row));
        cache.put(slot(row), new Cached(row, value));
        return value;
    }

    void put(String row, @Nullable Object value) {
        if (value == null) {
            rows.remove(row);
            cache.remove(slot(row));
        } else {
            rows.put(row, encode(value));
            cache.put(slot(row), new Cached(row, value));
        }
    }

    List<String> scan(String prefix) {
        List<String> found = new ArrayList<>();
        for (String row : rows.tailMap(prefix).keySet()) {
            if (!row.startsWith(prefix)) break;
            found.add(row);
        }
        return found;
    }

    List<Map<String, String>> pages() {
        List<Map<String, String>> pages = new ArrayList<>();
        Map<String, String> page = new HashMap<>();
        for (var row : rows.entrySet()) {
            if (page.size() == PAGE_ROWS) {
                pages.add(page);
                page = new HashMap<>();
            }
            page.put(row.getKey(), row.getValue());
        }
        pages.add(page);
        return pages;
    }

    void restore(List<Map<String, String>> pages) {
        rows.clear();
        cache.clear();
        for (Map<String, String> page : pages) {
            rows.putAll(page);
        }
    }

    private static Integer slot(String row) {
        return Math.floorMod(row.hashCode(), CACHE_SLOTS);
    }
}
