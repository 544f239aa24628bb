package io.minos.checker.rule.invariant;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Words;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.workload.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Jepsen's comments test: a read that has a write also has every write that had completed before that one began. */
final class CommentOrder implements Promise {
    private static final AnomalyKind REVERSED = new AnomalyKind(
            "causal-reverse",
            "Causal reverse",
            "a read has a later write without an earlier one",
            "A read that has a write must have every write that completed before it began.");

    private record Read(Recorded operation, List<Datum> ids) {}

    /** The first write of each id that did not fail. */
    private final Map<Datum, Recorded> writes = new HashMap<>();

    private final List<Recorded> acknowledged = new ArrayList<>();
    private final List<Read> reads;

    CommentOrder(Recording recording) {
        reads = recording.each(one -> {
            if (one.f().equals("read")) return one.ok() ? new Read(one, ids(one.answered())) : null;
            Words.only(one, "write");
            if (!one.failed()) writes.putIfAbsent(Datum.of(one.argument().someText()), one);
            if (one.ok()) acknowledged.add(one);
            return null;
        });
        acknowledged.sort(Comparator.comparingLong(Recorded::returned));
    }

    private static List<Datum> ids(Datum response) {
        return response.itemsOrNone().stream()
                .map(id -> Datum.of(id.someText()))
                .toList();
    }

    @Override
    public String judge(Ruling ruling) {
        reads.forEach(read -> judge(read.operation(), new LinkedHashSet<>(read.ids()), ruling));
        ruling.proved();
        return Quantity.of(reads.size(), "read") + ", none with a write and without an earlier one";
    }

    @Override
    public boolean isVacuous() {
        return reads.stream().allMatch(read -> read.ids().isEmpty());
    }

    private void judge(Recorded read, Set<Datum> ids, Ruling ruling) {
        Recorded missed = acknowledged.stream()
                .filter(one -> !ids.contains(one.argument()))
                .findFirst()
                .orElse(null);
        for (Datum id : ids) {
            Recorded write = writes.get(id);
            if (write == null || write.invoked() > read.returned()) {
                ruling.anomaly(
                        "phantom",
                        "#" + read.index() + " read " + id + ", which no operation had written.",
                        id.toString(),
                        List.of(read.index()),
                        List.of());
            } else if (missed != null && missed.returned() < write.invoked()) {
                ruling.anomaly(new Anomaly(
                                REVERSED,
                                "#" + read.index() + " read " + id + " without "
                                        + missed.argument() + ", although #" + missed.index() + " had written "
                                        + missed.argument()
                                        + " before #" + write.index() + " began to write " + id + ".",
                                read.key(),
                                Stream.of(read, missed, write)
                                        .map(Recorded::index)
                                        .sorted()
                                        .toList(),
                                List.of())
                        .with(new Impossible(read.index(), null, null)));
                return;
            }
        }
    }
}
