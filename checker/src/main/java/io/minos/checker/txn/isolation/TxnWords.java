package io.minos.checker.txn.isolation;

import io.minos.checker.history.txn.Txns;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Puts micro-operations into words, and calls the operations T1, T2 and so on in the order in which they come up. */
final class TxnWords {
    private static final int ELEMENTS_SHOWN_MAX = 12;
    private static final int MICROS_SHOWN_MAX = 12;

    private final TxnTable table;
    /** The transactions of each operation that has a name. A range may be one transaction for each key. */
    private final Map<Long, SortedSet<Integer>> named = new LinkedHashMap<>();

    private final Map<Long, String> names = new LinkedHashMap<>();

    TxnWords(TxnTable table) {
        this.table = table;
    }

    String nameOf(int micro) {
        int txn = table.owner(micro);
        named.computeIfAbsent(table.id(txn), absent -> new TreeSet<>()).add(txn);
        return names.computeIfAbsent(table.id(txn), absent -> "T" + named.size());
    }

    String key(int micro) {
        return table.names().key(table.key(micro));
    }

    String value(int value) {
        return value == Txns.NIL ? "missing" : table.names().value(value);
    }

    /** Returns a clause such as {@code T1 read x as [1 2]}. */
    String did(int micro) {
        return nameOf(micro) + " " + deed(micro);
    }

    /** Returns a write as it follows "had". */
    String perfect(int write) {
        return deed(write).replaceFirst("^wrote", "written");
    }

    private String deed(int micro) {
        int value = table.value(micro);
        return switch (table.kind(micro)) {
            case READ ->
                table.ok(table.owner(micro))
                        ? table.names().read(table.key(micro), value)
                        : "expected " + key(micro) + " as " + value(value);
            case READ_OTHER_THAN -> "found that " + key(micro) + " was not " + value(value);
            case READ_LIST -> "read " + key(micro) + " as " + list(table.elements(value));
            case WRITE -> table.names().write(table.key(micro), value);
            case APPEND -> "appended " + value(value) + " to " + key(micro);
        };
    }

    private String list(List<Integer> elements) {
        int hidden = Math.max(0, elements.size() - ELEMENTS_SHOWN_MAX);
        return elements.stream()
                .skip(hidden)
                .map(this::value)
                .collect(Collectors.joining(" ", hidden > 0 ? "[… " : "[", "]"));
    }

    List<Long> ids() {
        return named.keySet().stream().sorted().toList();
    }

    /** Returns a sentence for each named operation, with those of its micro-operations that matter. */
    List<String> cast(IntPredicate matters) {
        List<String> lines = new ArrayList<>();
        named.forEach((id, txns) -> {
            int[] micros = txns.stream()
                    .flatMapToInt(txn -> IntStream.range(table.firstMicro(txn), table.endMicro(txn)))
                    .toArray();
            List<String> deeds = IntStream.of(micros)
                    .filter(matters)
                    .limit(MICROS_SHOWN_MAX)
                    .mapToObj(this::deed)
                    .toList();
            int txn = txns.first();
            lines.add(names.get(id) + " is #" + id + " of process "
                    + table.names().process(table.process(txn)) + ": "
                    + table.names()
                            .transaction(id)
                            .orElse(String.join(", ", deeds) + (deeds.size() < micros.length ? ", and more" : ""))
                    + (table.ok(txn) ? "." : table.failed(txn) ? ", and failed." : ", indeterminate."));
        });
        return lines;
    }
}
