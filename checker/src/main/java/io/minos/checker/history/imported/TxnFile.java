package io.minos.checker.history.imported;

import io.minos.checker.history.Datum;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.SavedText;
import io.minos.checker.history.imported.PlainEvents.PlainTxn;
import io.minos.checker.history.txn.Names;
import io.minos.checker.history.txn.PairMap;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.history.txn.TxnsBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * A file of plain transactions as columns, which take a twentieth of the memory of a {@link Recording}. It gives no
 * errors and no remarks: a file that needs any is left to the general reader.
 */
public final class TxnFile {
    private final Path file;
    private final Format format;
    private final boolean lists;
    private final Set<Long> finalReads = new HashSet<>();
    private final Txns txns;
    private boolean namesNodes;
    private boolean showsValues;
    private boolean hasWrites;

    private TxnFile(Path file, Format format, boolean lists) throws IOException {
        this.file = file;
        this.format = format;
        this.lists = lists;
        try (InputStream in = SavedText.open(file)) {
            var events = new PlainEvents(in, format == Format.JSON, lists);
            var names = new CodeNames(events.tokens, new DenseCodes(), new DenseCodes());
            var builder = new TxnsBuilder();
            events.read(txn -> add(txn, events, names, builder));
            ByteTokens.require(showsValues && hasWrites);
            txns = builder.build(names);
        }
    }

    /** Returns empty if the file is for the general reader. */
    public static Optional<TxnFile> read(Path file, Format format, boolean lists) {
        try {
            return format == Format.EDN || format == Format.JSON
                    ? Optional.of(new TxnFile(file, format, lists))
                    : Optional.empty();
        } catch (ByteTokens.NotPlain | IOException e) {
            return Optional.empty();
        }
    }

    private void add(PlainTxn txn, PlainEvents events, CodeNames names, TxnsBuilder builder) {
        builder.begin(txn.invoked, names.processes().of(txn.process), txn.invoked, txn.returned, txn.outcome, 0);
        if (txn.isFinal) finalReads.add(txn.invoked);
        namesNodes |= txn.node != ByteTokens.NIL;
        boolean ok = txn.outcome == Txns.Outcome.OK;
        int[] micros = txn.micros;
        for (int at = 0; at < micros.length; at = events.next(micros, at)) {
            int key = names.keys().of(micros[at + 1]);
            int value = micros[at + 2];
            if (micros[at] == PlainEvents.Word.R.code) {
                showsValues |= ok && value != (lists ? 0 : Txns.NIL);
                if (lists) builder.readList(key, Arrays.copyOfRange(micros, at + 3, at + 3 + value), value, 0);
                else builder.read(key, value, 0);
            } else {
                hasWrites |= ok;
                if (lists) builder.append(key, value);
                else if (value == Txns.NIL) builder.delete(key);
                else builder.write(key, value);
            }
        }
    }

    public Txns txns() {
        return txns;
    }

    /** Returns the indices of the transactions that are marked as final reads. */
    public Set<Long> finalReads() {
        return finalReads;
    }

    public boolean namesNodes() {
        return namesNodes;
    }

    /** Reads the transactions with these indices once more. Returns empty if the file is no longer plain. */
    public Optional<History> excerpt(Set<Long> shown) throws IOException {
        List<Recorded> operations = new ArrayList<>();
        try (InputStream in = SavedText.open(file)) {
            var events = new PlainEvents(in, format == Format.JSON, lists);
            events.read(txn -> {
                if (shown.contains(txn.invoked)) operations.add(recorded(txn, events));
            });
        } catch (ByteTokens.NotPlain changedMeanwhile) {
            return Optional.empty();
        }
        return Optional.of(new Recording(file.toString(), format, operations).history());
    }

    private Recorded recorded(PlainTxn txn, PlainEvents events) {
        IntFunction<Datum> datum = code -> code == ByteTokens.NIL ? Datum.NIL : Datum.of(events.tokens.text(code));
        List<Datum> asked = new ArrayList<>();
        List<Datum> answered = new ArrayList<>();
        for (int at = 0; at < txn.micros.length; at = events.next(txn.micros, at)) {
            List<Datum> all = Arrays.stream(txn.micros, at, events.next(txn.micros, at))
                    .mapToObj(datum)
                    .toList();
            boolean reads = txn.micros[at] == PlainEvents.Word.R.code;
            asked.add(Datum.of(all.get(0), all.get(1), reads ? Datum.NIL : all.get(2)));
            answered.add(Datum.of(
                    all.get(0), all.get(1), reads && lists ? new Datum.Items(all.subList(3, all.size())) : all.get(2)));
        }
        return new Recorded(
                txn.invoked,
                0,
                events.tokens.text(txn.process),
                "txn",
                null,
                new Datum.Items(asked),
                new Datum.Items(answered),
                Event.Type.valueOf(txn.outcome.name()),
                Datum.NIL,
                txn.invoked,
                txn.returned,
                txn.invokedNanos,
                txn.returnedNanos,
                datum.apply(txn.node).text(),
                txn.isFinal,
                null);
    }

    /** Numbers codes from 0 on, because keys and processes are indices of arrays. */
    private static final class DenseCodes {
        private final PairMap numbers = new PairMap(0);
        private final List<Integer> codes = new ArrayList<>();

        int of(int code) {
            int number = numbers.get(0, code);
            if (number >= 0) return number;
            numbers.put(0, code, codes.size());
            codes.add(code);
            return codes.size() - 1;
        }
    }

    private record CodeNames(ByteTokens tokens, DenseCodes keys, DenseCodes processes) implements Names {
        @Override
        public String key(int key) {
            return tokens.text(keys.codes.get(key));
        }

        @Override
        public String value(int value) {
            return tokens.text(value);
        }

        @Override
        public String process(int process) {
            return tokens.text(processes.codes.get(process));
        }
    }
}
