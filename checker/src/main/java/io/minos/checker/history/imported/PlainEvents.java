package io.minos.checker.history.imported;

import static io.minos.checker.history.imported.ByteTokens.require;

import io.minos.checker.history.txn.PairMap;
import io.minos.checker.history.txn.Txns;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Pairs the events of a file into transactions, and hands them on in the order of their invocations. It throws
 * {@link ByteTokens.NotPlain} wherever the general reader would refuse the file, remark on it or find it malformed.
 */
final class PlainEvents {
    /** The words that mean something, in the order of their codes. */
    enum Word {
        TYPE,
        F,
        VALUE,
        PROCESS,
        INDEX,
        TIME,
        NODE,
        KEY,
        FINAL,
        INVOKE,
        OK,
        FAIL,
        INFO,
        TXN,
        NEMESIS,
        R,
        W,
        APPEND,
        TRUE;

        final int code = ByteTokens.FIRST_WORD + ordinal();
    }

    private static final Word[] WORDS = Word.values();
    private static final int FINAL_WITH_MARK = ByteTokens.FIRST_WORD + WORDS.length;

    /** A transaction, with its scalars as the codes of {@link ByteTokens}. */
    static final class PlainTxn {
        long invoked;
        long returned = Txns.NEVER;
        long invokedNanos;
        long returnedNanos;
        int process;
        int node;
        boolean isFinal;
        boolean isOpen = true;
        Txns.Outcome outcome = Txns.Outcome.INFO;
        /** A function, a key and a value for each. The read of a list has its length, and then its elements. */
        int[] micros = {};
    }

    final ByteTokens tokens;
    /** Whether there were keys without quotes, and with them. */
    private final boolean[] keySpellings = new boolean[2];

    private final boolean[] valueSpellings = new boolean[2];
    private final boolean lists;
    private final PairMap processes = new PairMap(0);
    private final List<PlainTxn> lastOfProcess = new ArrayList<>();
    private final Deque<PlainTxn> waiting = new ArrayDeque<>();
    private long index = -1;
    private long nanos;

    // The event that was read last.
    private final int[] fields = new int[Word.FINAL.ordinal() + 1];
    private long eventIndex;
    private long eventNanos;
    private int[] micros = new int[64];
    /** Is negative if the value is not a transaction. */
    private int length;

    PlainEvents(InputStream in, boolean json, boolean lists) {
        List<String> known = new ArrayList<>();
        for (Word word : WORDS) known.add(word.name().toLowerCase(Locale.ROOT));
        known.add("final?");
        tokens = new ByteTokens(in, json, known);
        this.lists = lists;
    }

    void read(Consumer<PlainTxn> into) throws IOException {
        tokens.refill();
        int close = tokens.opens();
        while (tokens.peek() != close) {
            readEvent();
            if (field(Word.PROCESS) != Word.NEMESIS.code) pair();
            while (!waiting.isEmpty() && !waiting.getFirst().isOpen) into.accept(waiting.removeFirst());
            tokens.refill();
        }
        require((close == ByteTokens.END || tokens.takes(close)) && tokens.isAtEnd());
        waiting.forEach(into);
    }

    private int field(Word name) {
        return fields[name.ordinal()];
    }

    private void readEvent() {
        tokens.skipTag();
        require(tokens.takes('{'));
        Arrays.fill(fields, ByteTokens.NIL);
        eventIndex = index + 1;
        eventNanos = 0;
        length = -1;
        int seen = 0;
        while (!tokens.takes('}')) {
            int name = tokens.scalar();
            int field = name == FINAL_WITH_MARK ? Word.FINAL.ordinal() : name - ByteTokens.FIRST_WORD;
            if (field < 0 || field >= fields.length) {
                tokens.skip(0);
                continue;
            }
            require((seen & (1 << field)) == 0);
            seen |= 1 << field;
            if (name == Word.VALUE.code) readValue();
            else if (name == Word.INDEX.code) eventIndex = tokens.whole();
            else if (name == Word.TIME.code) eventNanos = tokens.whole();
            else fields[field] = tokens.scalar();
        }
    }

    /** The value may precede the process, and that of the nemesis may be anything. */
    private void readValue() {
        int start = tokens.position();
        try {
            length = 0;
            int close = tokens.opens();
            require(close != ByteTokens.END);
            while (!tokens.takes(close)) readMicro();
        } catch (ByteTokens.NotPlain e) {
            length = -1;
            tokens.reset(start);
            tokens.skip(0);
        }
    }

    /** Only the general reader tells "1" from 1, so it gets a file with both kinds of keys, or of values. */
    private int scalar(boolean[] spellings) {
        int spelling = tokens.peek() == '"' ? 1 : 0;
        int code = tokens.scalar();
        if (code != ByteTokens.NIL) spellings[spelling] = true;
        require(!(spellings[0] && spellings[1]));
        return code;
    }

    private void readMicro() {
        require(tokens.takes('['));
        int f = tokens.scalar();
        int key = scalar(keySpellings);
        require(key != ByteTokens.NIL && (f == Word.R.code || f == (lists ? Word.APPEND : Word.W).code));
        add(f);
        add(key);
        if (lists && f == Word.R.code) {
            int count = length;
            add(0);
            int close = tokens.opens();
            require(close != ByteTokens.END || tokens.scalar() == ByteTokens.NIL);
            while (close != ByteTokens.END && !tokens.takes(close)) {
                require(add(scalar(valueSpellings)) != ByteTokens.NIL);
            }
            micros[count] = length - count - 1;
        } else {
            require(add(scalar(valueSpellings)) != ByteTokens.NIL || !lists);
        }
        require(tokens.takes(']'));
    }

    private int add(int code) {
        if (length == micros.length) micros = Arrays.copyOf(micros, 2 * length);
        micros[length++] = code;
        return code;
    }

    private void pair() {
        int process = field(Word.PROCESS);
        require(eventIndex > index
                && process != ByteTokens.NIL
                && field(Word.KEY) == ByteTokens.NIL
                && (field(Word.F) == Word.TXN.code || (field(Word.F) == ByteTokens.NIL && length >= 0)));
        index = eventIndex;
        nanos = Math.max(nanos, eventNanos);
        int number = processes.get(process, 0);
        if (field(Word.TYPE) != Word.INVOKE.code) {
            require(number >= 0);
            complete(lastOfProcess.get(number));
            return;
        }
        require(length >= 0);
        var txn = new PlainTxn();
        txn.invoked = index;
        txn.invokedNanos = nanos;
        txn.process = process;
        txn.node = field(Word.NODE);
        txn.isFinal = field(Word.FINAL) == Word.TRUE.code;
        txn.micros = Arrays.copyOf(micros, length);
        waiting.addLast(txn);
        if (number < 0) {
            processes.put(process, 0, lastOfProcess.size());
            lastOfProcess.add(txn);
        } else {
            require(lastOfProcess.set(number, txn).outcome != Txns.Outcome.INFO);
        }
    }

    private void complete(PlainTxn txn) {
        int type = field(Word.TYPE);
        require(txn.isOpen);
        txn.isOpen = false;
        txn.returnedNanos = nanos;
        txn.isFinal |= field(Word.FINAL) == Word.TRUE.code;
        if (txn.node == ByteTokens.NIL) txn.node = field(Word.NODE);
        if (type == Word.INFO.code) return;
        require((type == Word.OK.code || type == Word.FAIL.code)
                && (eventNanos == 0 || eventNanos >= txn.invokedNanos));
        txn.returned = index;
        txn.outcome = type == Word.OK.code ? Txns.Outcome.OK : Txns.Outcome.FAIL;
        if (type == Word.FAIL.code) return;
        int at = 0;
        for (int asked = 0; asked < txn.micros.length; asked = next(txn.micros, asked)) {
            require(at < length
                    && micros[at] == txn.micros[asked]
                    && micros[at + 1] == txn.micros[asked + 1]
                    && (micros[at] == Word.R.code || micros[at + 2] == txn.micros[asked + 2]));
            at = next(micros, at);
        }
        require(at == length);
        if (length != txn.micros.length) txn.micros = new int[length];
        System.arraycopy(micros, 0, txn.micros, 0, length);
    }

    /** Returns where the micro-operation after this one begins. */
    int next(int[] all, int at) {
        return at + 3 + (lists && all[at] == Word.R.code ? all[at + 2] : 0);
    }
}
