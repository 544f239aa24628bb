package io.minos.checker.rule.longfork;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Accesses;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.workload.Promise;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Of two reads of the same keys one has seen all that the other has. If not, each saw a write that the other missed, and no order of the
 * writes explains both: snapshot isolation forbids that, and parallel snapshot isolation does not.
 */
public final class LongFork implements Promise {
    /** @param seen those of {@code keys} that had been written */
    private record Read(
            long operation, long returned, SortedSet<String> keys, SortedSet<String> seen, List<String> values) {}

    private final List<Read> reads;
    /** The first write of each {@code key=value} that did not fail. */
    private final Map<String, Recorded> values = new HashMap<>();

    private final Set<String> written = new HashSet<>();
    private final Set<String> writtenAgain = new TreeSet<>();

    public LongFork(Recording recording) {
        reads = recording.each(this::told);
    }

    private @Nullable Read told(Recorded operation) {
        List<Datum> parts = (operation.ok() ? operation.answer() : operation.asked()).itemsOrNone();
        if (parts.stream()
                .map(part -> part.items(3).get(0).toString())
                .allMatch(f -> f.equals("r") || f.equals("read"))) {
            return operation.ok() ? read(operation, parts) : null;
        }
        if (parts.size() != 1) throw new IllegalArgumentException("a transaction writes one key, or reads several");
        String key = parts.get(0).items(3).get(1).toString();
        if (operation.failed()) return null;
        Accesses.written(operation).forEach(value -> values.putIfAbsent(value, operation));
        if (!written.add(key)) writtenAgain.add(key);
        return null;
    }

    private static Read read(Recorded operation, List<Datum> parts) {
        SortedSet<String> keys = new TreeSet<>();
        SortedSet<String> seen = new TreeSet<>();
        for (Datum part : parts) {
            String key = part.items(3).get(1).toString();
            keys.add(key);
            if (!part.items(3).get(2).equals(Datum.NIL)) seen.add(key);
        }
        return new Read(operation.index(), operation.returned(), keys, seen, Accesses.observed(operation));
    }

    @Override
    public String judge(Ruling ruling) {
        if (!writtenAgain.isEmpty()) {
            ruling.doubt("a key was written twice: " + writtenAgain.iterator().next());
        }
        Map<String, List<Read>> groups = reads.stream()
                .collect(Collectors.groupingBy(read -> read.keys().toString(), TreeMap::new, Collectors.toList()));
        groups.values().forEach(group -> compare(group, ruling));
        for (Read read : reads) {
            for (String value : read.values()) {
                Recorded write = values.get(value);
                if (write == null) {
                    ruling.anomaly(
                            "phantom",
                            "#" + read.operation() + " read " + value + ", which no operation wrote.",
                            value,
                            List.of(read.operation()),
                            List.of());
                } else if (write.invoked() > read.returned()) {
                    ruling.anomaly(
                            "future-read",
                            "#" + read.operation() + " read " + value + " before #" + write.index()
                                    + " asked to write it.",
                            value,
                            List.of(read.operation(), write.index()),
                            List.of());
                }
            }
        }
        if (reads.isEmpty()) ruling.doubt("no read was answered");
        return Quantity.of(reads.size(), "read") + " of " + Quantity.of(groups.size(), "group")
                + " of keys, each in one order";
    }

    /** Returns whether no key is read in two different groups, whose reads {@link #judge} would not compare. */
    boolean comparesAllReads() {
        List<String> keys =
                reads.stream().map(Read::keys).distinct().flatMap(Set::stream).toList();
        return keys.size() == Set.copyOf(keys).size();
    }

    /** If each has seen what the next smaller one has, all are in order. */
    private static void compare(List<Read> group, Ruling ruling) {
        List<Read> sorted = group.stream()
                .sorted(Comparator.comparingInt(read -> read.seen().size()))
                .toList();
        for (int i = 1; i < sorted.size(); i++) {
            Read less = sorted.get(i - 1);
            Read more = sorted.get(i);
            if (more.seen().containsAll(less.seen())) continue;
            String one = missing(less, more);
            String other = missing(more, less);
            ruling.anomaly(
                    "long-fork",
                    "#" + less.operation() + " saw the write of " + one + " and not that of " + other + ", #"
                            + more.operation() + " the other way round.",
                    null,
                    List.of(less.operation(), more.operation()),
                    List.of());
        }
    }

    /** A key that {@code read} saw and {@code other} did not. */
    private static String missing(Read read, Read other) {
        return read.seen().stream()
                .filter(key -> !other.seen().contains(key))
                .findFirst()
                .orElseThrow();
    }
}
