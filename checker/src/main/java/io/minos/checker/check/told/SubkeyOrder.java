package io.minos.checker.check.told;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.workload.Promise;
import io.minos.checker.internal.workload.Words;
import io.minos.checker.interop.Recording;
import io.minos.checker.model.named.Datum;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import java.util.List;

/** Jepsen's sequential test: one client inserts the subkeys of a key in order, and others read them newest first. */
final class SubkeyOrder implements Promise {
    private static final AnomalyKind TRAILING_NIL = new AnomalyKind("trailing-nil", "Sequential consistency violation",
            "a client sees a later insert, and then misses an earlier one",
            "A client that has seen an insert must see the earlier inserts of the same writer.");

    /** @param subkeys from the first one that was found */
    private record Read(long index, String key, List<Datum> subkeys) {}

    private final List<Read> reads;

    SubkeyOrder(Recording recording) {
        reads = recording.each(one -> {
            if (one.f().equals("add") || one.f().equals("write")) return null;
            Words.only(one, "read");
            if (!one.ok()) return null;
            List<Datum> pair = one.answered().items(2);
            return new Read(one.index(), pair.get(0).someText(),
                    pair.get(1).itemsOrNone().stream().dropWhile(Datum.NIL::equals).toList());
        });
    }

    @Override
    public String judge(Ruling ruling) {
        for (Read read : reads) {
            if (!read.subkeys().contains(Datum.NIL)) continue;
            ruling.anomaly(new Anomaly(TRAILING_NIL, "#" + read.index() + " read " + read.subkeys().get(0)
                    + ", and then missed an earlier subkey of " + read.key() + ".", read.key(), List.of(read.index()),
                    List.of()));
        }
        ruling.noAnomalyFound();
        if (reads.stream().allMatch(read -> read.subkeys().isEmpty())) ruling.doubt("no read found a subkey");
        return Quantity.of(reads.size(), "read") + ", each with a prefix of its key's inserts";
    }
}
