package io.minos.checker.internal.txn;

import io.minos.checker.check.Ruling;
import io.minos.checker.interop.Accesses;
import io.minos.checker.interop.Format;
import io.minos.checker.interop.Recorded;
import io.minos.checker.interop.Recording;
import io.minos.checker.model.named.Datum;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads of transactions that no consistency model allows. The analysis of dependencies files them under phenomena that
 * weak models permit, such as {@code internal}; but even read uncommitted returns only values that somebody has
 * written.
 */
public final class ImpossibleReads {
    private final Recording recording;
    private final Ruling ruling;
    private final boolean forbidsAbortedReads;
    private final boolean inRealTime;
    /** The first transaction that did not fail, else the first, to write each {@code object/key=value}. */
    private final Map<String, Recorded> writers = new HashMap<>();
    private final Set<String> deletedKeys = new HashSet<>();

    public ImpossibleReads(Recording recording, boolean forbidsAbortedReads, Ruling ruling) {
        this.recording = recording;
        this.ruling = ruling;
        this.forbidsAbortedReads = forbidsAbortedReads;
        // The order of a history that was written by hand, or merged from several logs, may mean nothing.
        this.inRealTime = !recording.nodes().isEmpty() || recording.format() == Format.MINOS;
    }

    public void judge() {
        for (Recorded txn : recording.operations()) {
            for (List<Datum> micro : Accesses.micros(txn.argument())) {
                if (Accesses.isMicroRead(micro)) continue;
                if (!Accesses.isMicroWrite(micro) || micro.get(2).equals(Datum.NIL)) deletedKeys.add(key(txn, micro));
                else writers.merge(key(txn, micro) + "=" + micro.get(2), txn, (first, next) -> first.failed() ? next : first);
            }
        }
        recording.operations().stream().filter(Recorded::ok).forEach(this::judge);
    }

    private static String key(Recorded txn, List<Datum> micro) {
        return (txn.key() == null ? "" : txn.key() + "/") + micro.get(1);
    }

    private void judge(Recorded txn) {
        Map<String, List<Datum>> own = new HashMap<>();
        for (List<Datum> micro : Accesses.micros(txn.answer())) {
            String key = key(txn, micro);
            List<Datum> written = own.computeIfAbsent(key, absent -> new ArrayList<>());
            Datum value = micro.get(2);
            if (!Accesses.isMicroRead(micro)) {
                written.add(value);
                continue;
            }
            List<Datum> seen = value instanceof Datum.Items list ? list.items() : value.equals(Datum.NIL) ? List.of()
                    : List.of(value);
            String reads = "#" + txn.index() + " read " + key + " as " + value;
            if (!written.isEmpty() && !deletedKeys.contains(key) && missesOwnWrite(value, written)) {
                anomaly("internal", reads + " after it had written " + written.get(written.size() - 1)
                        + " to it itself.", key, txn, txn);
            }
            for (Datum element : seen) if (!written.contains(element)) judge(txn, key, element, reads);
        }
    }

    /**
     * Without isolation a register may show another transaction's write, but never the state before the reader's own.
     */
    private static boolean missesOwnWrite(Datum value, List<Datum> written) {
        if (value instanceof Datum.Items list) return !list.items().containsAll(written);
        return value.equals(Datum.NIL) || written.contains(value) && !value.equals(written.get(written.size() - 1));
    }

    private void judge(Recorded txn, String key, Datum element, String reads) {
        Recorded writer = writers.get(key + "=" + element);
        if (writer == null) {
            anomaly("garbage-read", reads + ", but no operation wrote " + element + ".", key, txn, txn);
        } else if (writer.failed() && forbidsAbortedReads) {
            anomaly("G1a", reads + ", but #" + writer.index() + ", which wrote " + element + ", had failed.", key, txn,
                    writer);
        } else if (inRealTime && (writer.index() == txn.index() || writer.invoked() > txn.returned())) {
            anomaly("future-read", reads + " before #" + writer.index() + " wrote " + element + ".", key, txn, writer);
        }
    }

    private void anomaly(String kind, String summary, String key, Recorded reader, Recorded writer) {
        ruling.anomaly(new Anomaly(kind, summary, key,
                Stream.of(writer.index(), reader.index()).distinct().sorted().toList(), List.of())
                .with(new Impossible(reader.index(), null, null)));
    }
}
