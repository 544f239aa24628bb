package io.minos.checker.txn.isolation;

import com.carrotsearch.hppc.IntArrayList;
import io.minos.checker.history.txn.Names;
import io.minos.checker.history.txn.PairMap;
import io.minos.checker.history.txn.TxnSink;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.history.txn.Txns.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The transactions that the search explains, as columns. Micro-operations are numbered through the whole table. The
 * lists that were read form a tree of versions, each of which is its parent with one more element.
 */
public final class TxnTable {
    enum Micro {
        READ,
        READ_OTHER_THAN,
        READ_LIST,
        WRITE,
        APPEND;

        boolean writes() {
            return this == WRITE || this == APPEND;
        }
    }

    private static final Micro[] MICROS = Micro.values();

    private final Names names;
    private long[] ids = new long[8];
    private long[] invoked = new long[8];
    private long[] completed = new long[8];
    private final IntArrayList processes = new IntArrayList();
    private final IntArrayList firstMicros = new IntArrayList();
    private final BitSet ok = new BitSet();
    private final BitSet failed = new BitSet();
    private final BitSet besides = new BitSet();
    private final BitSet loners = new BitSet();
    private final IntArrayList predecessors = new IntArrayList();
    private final IntArrayList siblings = new IntArrayList();
    private final BitSet finalReads = new BitSet();
    private final BitSet finalStates = new BitSet();
    private byte[] kinds = new byte[8];
    private int[] keys = new int[8];
    private int[] values = new int[8];
    private int[] owners = new int[8];
    private int micros;
    private int writeCount;
    private final IntArrayList parents = new IntArrayList();
    private final IntArrayList elements = new IntArrayList();
    private final IntArrayList versionKeys = new IntArrayList();
    private final PairMap children = new PairMap(0);
    private int keyCount;
    private int processCount;
    private boolean timed = true;

    private TxnTable(Names names) {
        this.names = names;
        parents.add(-1);
        elements.add(-1);
        versionKeys.add(-1);
    }

    /** Takes each process's transactions in their order. A builder serves one thread, once. */
    public static final class Builder implements TxnSink {
        private final TxnTable table;
        private @Nullable ObjLongConsumer<Builder> conditions;
        private boolean shared;

        public Builder(Names names) {
            table = new TxnTable(names);
        }

        /**
         * Returns a builder that has these transactions already. One that is marked is a final read if it only reads,
         * and began after the last acknowledged write.
         */
        public static Builder of(Txns txns, LongPredicate isMarkedFinal) {
            return of(txns, isMarkedFinal, null);
        }

        /** @param conditions adds the comparisons of the indeterminate transaction with an id, as reads */
        public static Builder of(
                Txns txns, LongPredicate isMarkedFinal, @Nullable ObjLongConsumer<Builder> conditions) {
            var builder = new Builder(txns.names());
            builder.conditions = conditions;
            txns.copyTo(builder);
            TxnTable table = builder.table;
            long lastWrite = IntStream.range(0, table.size())
                    .filter(txn -> table.ok(txn) && table.writes(txn))
                    .mapToLong(table::completed)
                    .max()
                    .orElse(Long.MIN_VALUE);
            for (int txn = 0; txn < table.size(); txn++) {
                table.finalReads.set(
                        txn, table.invoked(txn) > lastWrite && table.ok(txn) && isMarkedFinal.test(table.id(txn)));
            }
            return builder;
        }

        /**
         * @param id the name of the operation in the history, which may be split into several transactions
         * @param invoked the index of an event, as is {@code completed}, which counts only if the outcome is ok
         */
        public void begin(long id, int process, long invoked, long completed, Outcome outcome) {
            begin(id, process, invoked, completed, outcome == Outcome.OK, outcome == Outcome.FAIL);
        }

        @Override
        public void begin(long id, int process, long invoked, long completed, boolean ok, boolean failed) {
            int txn = IntColumns.append(table.processes, process);
            if (txn == table.ids.length) {
                table.ids = Arrays.copyOf(table.ids, 2 * txn);
                table.invoked = Arrays.copyOf(table.invoked, 2 * txn);
                table.completed = Arrays.copyOf(table.completed, 2 * txn);
            }
            table.ids[txn] = id;
            table.invoked[txn] = invoked;
            table.completed[txn] = ok ? completed : Txns.NEVER;
            table.ok.set(txn, ok);
            table.failed.set(txn, failed);
            table.firstMicros.add(table.micros);
            table.processCount = Math.max(table.processCount, process + 1);
            if (!ok && !failed && conditions != null) conditions.accept(this, id);
        }

        @Override
        public void share(int txns, int[] keys, int[] values, int[] owners) {
            if (conditions != null || table.size() > 0) return;
            shared = true;
            table.kinds = new byte[keys.length];
            table.keys = keys;
            table.values = values;
            table.owners = owners;
            table.ids = new long[txns + 1];
            table.invoked = new long[txns + 1];
            table.completed = new long[txns + 1];
            for (IntArrayList column :
                    List.of(table.processes, table.firstMicros, table.predecessors, table.siblings)) {
                column.ensureCapacity(column.size() + txns);
            }
        }

        /** In an indeterminate transaction, a read is a condition: it holds if the transaction commits. */
        @Override
        public void read(int key, int value) {
            add(Micro.READ, key, value);
        }

        /** Adds a comparison that failed, and did not show the value. */
        public void readOtherThan(int key, int value) {
            add(Micro.READ_OTHER_THAN, key, value);
        }

        /** Writing {@link Txns#NIL} deletes the key. */
        @Override
        public void write(int key, int value) {
            add(Micro.WRITE, key, value);
        }

        @Override
        public void append(int key, int element) {
            add(Micro.APPEND, key, element);
        }

        @Override
        public int version(int key, int version, int element) {
            int child = table.child(key, version, element);
            if (child >= 0) return child;
            table.elements.add(element);
            table.versionKeys.add(key);
            table.children.put(version == EMPTY ? ~key : version, element, table.parents.size());
            return IntColumns.append(table.parents, version);
        }

        @Override
        public void readList(int key, int version) {
            add(Micro.READ_LIST, key, version);
        }

        /**
         * States that the transaction and its process's previous one are unordered, like the keys of a range that is
         * not atomic. Both follow what came before them, and the next transaction follows both.
         */
        public void beside() {
            table.besides.set(table.size() - 1);
        }

        /** States that the transaction has no place in its process's order. */
        public void outsideSession() {
            table.loners.set(table.size() - 1);
        }

        /** States that the transaction only reads, and follows every acknowledged write and every loss. */
        public void finalRead() {
            table.finalReads.set(table.size() - 1);
        }

        /** States that all reads of the transaction have one point, whatever the level. */
        void finalState() {
            table.finalStates.set(table.size() - 1);
        }

        /** States that the order of different processes' events may mean nothing, so a read may precede its write. */
        public void untimed() {
            table.timed = false;
        }

        void add(Micro kind, int key, int value) {
            int micro = table.micros++;
            if (micro == table.kinds.length) {
                int room = micro + micro / 2 + 8;
                table.kinds = Arrays.copyOf(table.kinds, room);
                table.keys = Arrays.copyOf(table.keys, room);
                table.values = Arrays.copyOf(table.values, room);
                table.owners = Arrays.copyOf(table.owners, room);
                shared = false;
            }
            table.kinds[micro] = (byte) kind.ordinal();
            if (kind.writes()) table.writeCount++;
            if (!shared) {
                table.keys[micro] = key;
                table.values[micro] = value;
                table.owners[micro] = table.size() - 1;
            }
            table.keyCount = Math.max(table.keyCount, key + 1);
        }

        public TxnTable build() {
            int[] last = IntColumns.none(table.processCount);
            int[] beforeGroup = IntColumns.none(table.processCount);
            for (int txn = 0; txn < table.size(); txn++) {
                int process = table.process(txn);
                if (!table.besides.get(txn) && !table.loners.get(txn)) beforeGroup[process] = last[process];
                table.predecessors.add(table.loners.get(txn) ? -1 : beforeGroup[process]);
                table.siblings.add(last[process] == beforeGroup[process] ? -1 : last[process]);
                if (table.ok(txn) && !table.loners.get(txn)) last[process] = txn;
            }
            return table;
        }
    }

    Names names() {
        return names;
    }

    int size() {
        return processes.size();
    }

    int micros() {
        return micros;
    }

    int writeCount() {
        return writeCount;
    }

    /** Returns the number of acknowledged transactions. */
    public int acknowledged() {
        return ok.cardinality();
    }

    /** Returns whether an acknowledged transaction begins with a read, which therefore shows what others did. */
    public boolean beginsWithRead() {
        return ok.stream()
                .anyMatch(txn -> firstMicro(txn) < endMicro(txn)
                        && !kind(firstMicro(txn)).writes());
    }

    int keyCount() {
        return keyCount;
    }

    int processCount() {
        return processCount;
    }

    boolean isTimed() {
        return timed;
    }

    long id(int txn) {
        return ids[txn];
    }

    int process(int txn) {
        return processes.get(txn);
    }

    long invoked(int txn) {
        return invoked[txn];
    }

    /** Returns {@link Txns#NEVER} unless the transaction is ok. */
    long completed(int txn) {
        return completed[txn];
    }

    boolean ok(int txn) {
        return ok.get(txn);
    }

    boolean failed(int txn) {
        return failed.get(txn);
    }

    boolean isOutsideSession(int txn) {
        return loners.get(txn);
    }

    /** Returns the last of the transactions that directly precede this one in its session, or -1. */
    int predecessor(int txn) {
        return predecessors.get(txn);
    }

    /** Returns the next of the transactions that precede another together with this one, or -1. */
    int sibling(int predecessor) {
        return siblings.get(predecessor);
    }

    boolean writes(int txn) {
        for (int micro = firstMicro(txn); micro < endMicro(txn); micro++) {
            if (kind(micro).writes()) return true;
        }
        return false;
    }

    boolean isFinalRead(int txn) {
        return finalReads.get(txn);
    }

    /** States that the final reads with these ids each show one state, whatever the level. Returns this table. */
    public TxnTable markFinalStates(Set<Long> reads) {
        finalReads.stream().filter(txn -> reads.contains(id(txn))).forEach(finalStates::set);
        return this;
    }

    boolean isFinalState(int txn) {
        return finalStates.get(txn);
    }

    int firstMicro(int txn) {
        return firstMicros.get(txn);
    }

    int endMicro(int txn) {
        return txn + 1 < size() ? firstMicros.get(txn + 1) : micros();
    }

    /** Returns the transaction of a micro-operation. */
    int owner(int micro) {
        return owners[micro];
    }

    /** Returns the same for all micro-operations, in an array that must not be changed. */
    int[] owners() {
        return owners;
    }

    Micro kind(int micro) {
        return MICROS[kinds[micro]];
    }

    int key(int micro) {
        return keys[micro];
    }

    /** Returns what was written, appended, read or compared. A read of a list has a version. */
    int value(int micro) {
        return values[micro];
    }

    int versions() {
        return parents.size();
    }

    int parent(int version) {
        return parents.get(version);
    }

    int lastElement(int version) {
        return elements.get(version);
    }

    /** Returns the version with one more element, or -1 if no read shows it. */
    int child(int key, int version, int element) {
        return children.get(version == TxnSink.EMPTY ? ~key : version, element);
    }

    List<Integer> elements(int version) {
        List<Integer> list = new ArrayList<>();
        for (int at = version; at != TxnSink.EMPTY; at = parent(at)) list.add(lastElement(at));
        Collections.reverse(list);
        return list;
    }
}
