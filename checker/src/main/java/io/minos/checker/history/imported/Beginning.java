package io.minos.checker.history.imported;

import io.minos.checker.history.Datum;
import io.minos.checker.history.Event;
import io.minos.checker.history.HarnessFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What objects held at first, as operations that came before all others. Their indices are negative: the file has none for them. */
final class Beginning {
    private static final String PROCESS = "initially";
    private static final String TXN = "txn";
    private static final String WRITE = "write";

    private Beginning() {}

    /** @param text in EDN, of each object; a sequence is put in one after the other, except by a write; for transactions also a map with a value for each key */
    static List<Recorded> of(List<Recorded> operations, String text, String f) {
        Datum value = value(text);
        if (value instanceof Datum.Fields && !f.equals(TXN) && !(f.equals(WRITE) && writesMaps(operations))) {
            throw new HarnessFailure(
                    "An initial value for each key is for models with transactions, not " + text + ".");
        }
        Map<@Nullable String, List<Datum>> values =
                f.equals(TXN) ? writes(operations, value) : puts(operations, f.equals(WRITE) ? Datum.of(value) : value);
        List<Recorded> beginning = new ArrayList<>();
        long[] place = {-2 * values.values().stream().mapToLong(List::size).sum()};
        values.forEach((object, each) -> each.forEach(one -> {
            beginning.add(new Recorded(
                    place[0],
                    0,
                    PROCESS,
                    f,
                    object,
                    one,
                    Datum.NIL,
                    Event.Type.OK,
                    Datum.NIL,
                    place[0],
                    place[0] + 1,
                    0,
                    0));
            place[0] += 2;
        }));
        return beginning;
    }

    private static boolean writesMaps(List<Recorded> operations) {
        return operations.stream()
                .anyMatch(operation -> operation.answer().toString().contains("{"));
    }

    static Datum value(String text) {
        try {
            List<Datum> values = Edn.all(text);
            if (values.size() == 1) return values.get(0);
        } catch (IOException | Edn.Broken e) {
            // it is told below
        }
        throw new HarnessFailure("The initial value must be one value, such as 0 or [1 2], not \"" + text + "\".");
    }

    private static Map<@Nullable String, List<Datum>> puts(List<Recorded> operations, Datum value) {
        Map<@Nullable String, List<Datum>> puts = new LinkedHashMap<>();
        for (Recorded operation : operations) {
            puts.putIfAbsent(operation.key(), value instanceof Datum.Items several ? several.items() : List.of(value));
        }
        return puts;
    }

    /** One transaction for each object, which writes to all its keys. */
    private static Map<@Nullable String, List<Datum>> writes(List<Recorded> operations, Datum value) {
        Map<@Nullable String, Set<Datum>> writes = new LinkedHashMap<>();
        for (Recorded operation : operations) {
            if (!operation.f().equals(TXN)) continue;
            Set<Datum> ofObject = writes.computeIfAbsent(operation.key(), absent -> new LinkedHashSet<>());
            for (Datum part : operation.argument().itemsOrNone()) {
                Datum key = part.items(3).get(1);
                Datum held = value instanceof Datum.Fields each
                        ? each.fields().getOrDefault(key.toString(), Datum.NIL)
                        : value;
                if (held != Datum.NIL) ofObject.add(Datum.of(Datum.of("w"), key, held));
            }
        }
        Map<@Nullable String, List<Datum>> transactions = new LinkedHashMap<>();
        writes.forEach((object, all) -> transactions.put(object, List.of(new Datum.Items(List.copyOf(all)))));
        return transactions;
    }
}
