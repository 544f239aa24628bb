package io.minos.checker.verdict;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Copies of what a record is made of. Files leave out what is empty, and a reader gives null for it. */
final class Parts {
    private Parts() {}

    static <T> List<T> list(@Nullable List<T> list) {
        return list == null ? List.of() : List.copyOf(list);
    }

    static Experiment experiment(@Nullable Experiment experiment) {
        return experiment == null ? Experiment.NONE : experiment;
    }

    /** Keeps the order of insertion, for tables. */
    static <K, V> Map<K, V> map(@Nullable Map<K, V> map) {
        return map == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }
}
