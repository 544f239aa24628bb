package io.minos.checker.rule.invariant;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Words;
import io.minos.checker.workload.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** No two calls are answered with the same id. */
final class UniqueIds implements Promise {
    private record Given(long operation, Datum id) {}

    private final List<Given> given;

    UniqueIds(Recording recording) {
        given = recording.each(UniqueIds::given);
    }

    private static @Nullable Given given(Recorded operation) {
        Words.only(operation, "generate");
        if (operation.ok() && operation.answered().equals(Datum.NIL)) {
            throw new IllegalArgumentException("nil is not an id");
        }
        return operation.ok() ? new Given(operation.index(), operation.answered()) : null;
    }

    @Override
    public String judge(Ruling ruling) {
        Map<Datum, Long> first = new HashMap<>();
        for (Given one : given) {
            Long before = first.putIfAbsent(one.id(), one.operation());
            if (before != null) {
                ruling.anomaly(
                        "duplicate",
                        "#" + before + " and #" + one.operation() + " were both given " + one.id() + ".",
                        null,
                        List.of(before, one.operation()),
                        List.of());
            }
        }
        ruling.proved();
        if (given.isEmpty()) ruling.doubt("no id was generated");
        return Quantity.of(given.size(), "id") + ", each unique";
    }
}
