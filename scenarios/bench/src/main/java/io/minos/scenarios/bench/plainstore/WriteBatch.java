package io.minos.scenarios.bench.plainstore;

import static io.minos.scenarios.bench.plainstore.PlainJson.number;
import static io.minos.scenarios.bench.plainstore.RequestRefused.MISSING;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The changes of one request, which sees its own writes. A row's first letter says what it holds. */
final class WriteBatch {
    static final String KEY = "k";
    static final String ELEMENT = "e";
    static final String ITEM = "i";
    static final String HEAD = "h";
    static final String TAIL = "t";
    static final String LEASE = "l";
    static final String OWNER = "o";
    static final String LOCK = "x";
    private static final String LAST_ID = "n";

    /** Pairs of a row and its new value, which is null for a deletion. */
    final List<List<Object>> changes = new ArrayList<>();

    final CachedTable committed;
    private final Map<String, Object> written = new HashMap<>();

    WriteBatch(CachedTable committed) {
        this.committed = committed;
    }

    @Nullable
    Object get(String row) {
        return written.containsKey(row) ? written.get(row) : committed.get(row);
    }

    Object require(String row) throws RequestRefused {
        Object value = get(row);
        if (value == null) throw new RequestRefused(MISSING);
        return value;
    }

    void put(String row, @Nullable Object value) {
        if (value == null && get(row) == null) return;
        written.put(row, value);
        changes.add(Arrays.asList(row, value));
    }

    /** Sets or deletes a row, and detaches it from its lease. */
    void replace(String row, @Nullable Object value) {
        put(row, value);
        put(OWNER + row, null);
    }

    void add(String row, long delta) {
        put(row, number(get(row)) + delta);
    }

    Object nextId() {
        add(LAST_ID, 1);
        return get(LAST_ID);
    }
}
