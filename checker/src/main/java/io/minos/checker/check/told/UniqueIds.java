package io.minos.checker.check.told;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.workload.Promise;
import io.minos.checker.interop.Recorded;
import io.minos.checker.interop.Recording;
import io.minos.checker.interop.internal.Words;
import io.minos.checker.model.named.Datum;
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
        if (operation.ok() && operation.answered().equals(Datum.NIL)) throw new IllegalArgumentException("nil is not an id");
        return operation.ok() ? new Given(operation.index(), operation.answered()) : null;
    }

    @Override
    public String judge(Ruling ruling) {
        Map<Datum, Long> first = new HashMap<>();
        for (Given one : given) {
            Long before = first.putIfAbsent(one.id(), one.operation());
            if (before != null) ruling.anomaly("duplicate", "#" + before + " and #" + one.operation() + " were both given " + one.id() + ".", null, List.of(before, one.operation()), List.of());
        }
        ruling.proved();
        if (given.isEmpty()) ruling.doubt("no id was generated");
        return Quantity.of(given.size(), "id") + ", each unique";
    }
}
