package io.minos.checker.txn.isolation;

import com.carrotsearch.hppc.IntArrayList;
import io.minos.checker.history.txn.PairMap;
import io.minos.checker.history.txn.TxnSink;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.txn.isolation.TxnTable.Micro;
import java.util.BitSet;

/**
 * Which writes each read may have observed. A transaction's last write of a key stands for all its writes of that key,
 * and is called an install. The installs that lists show form a tree of sequences, with {@link #EMPTY} as its root.
 */
final class ReadSources {
    /** The source of a register's read that no write can explain but the initial state does. */
    static final int INITIAL = -1;

    static final int AMBIGUOUS = -2;
    static final int EMPTY = 0;

    /** No order can explain this read. */
    static final class ImpossibleRead extends RuntimeException {
        private static final long serialVersionUID = 1;

        enum Flaw {
            GARBAGE,
            ABORTED,
            INTERMEDIATE,
            FUTURE,
            INTERNAL,
            DUPLICATE,
            TORN
        }

        final Flaw flaw;
        final int read;
        /** The write that shows the flaw or, for {@link Flaw#GARBAGE}, the value that was never written. */
        final int about;

        ImpossibleRead(Flaw flaw, int read, int about) {
            super(flaw.name(), null, false, false);
            this.flaw = flaw;
            this.read = read;
            this.about = about;
        }
    }

    /** The values do not tell what a read observed, and the search has no way to try the possibilities. */
    static final class Undecidable extends RuntimeException {
        private static final long serialVersionUID = 1;

        Undecidable(String reason) {
            super(reason, null, false, false);
        }
    }

    private final TxnTable table;
    private final boolean allowsDirtyReads;
    private final boolean trustsTimes;
    private final StepMeter meter;
    private final int[] owners;
    /** By write: another write of its value. */
    private final SparseInts sameValues;
    /** By micro-operation: its transaction's first write of the key after it, and the last before it. */
    private final SparseInts nextWrites;

    private final SparseInts ownWrites;
    private final WritesByValue writesByValue;
    private final int[] firstInstalls;
    private final int[] nextInstalls;
    private final int[] sources;
    private final IntArrayList scratch = new IntArrayList();
    private final BitSet external = new BitSet();
    private final BitSet replacing = new BitSet();
    private final BitSet possible = new BitSet();
    private final BitSet committed = new BitSet();
    private final PairMap witnesses = new PairMap(0);
    private final IntArrayList sequenceParents = new IntArrayList();
    private final IntArrayList sequenceInstalls = new IntArrayList();
    private final IntArrayList sequenceLengths = new IntArrayList();
    private final IntArrayList sequenceReads = new IntArrayList();
    private final PairMap sequences = new PairMap(0);
    /** By twice the version, plus 1 for a dirty read: its sequence, and its write that was invoked last. */
    private final int[] resolved;

    private final int[] latestWrites;

    /** @throws ImpossibleRead for the first read that is wrong by itself */
    ReadSources(TxnTable table, IsolationRules rules, StepMeter meter) {
        this.table = table;
        allowsDirtyReads = rules.reads() == IsolationRules.Reads.DIRTY;
        trustsTimes = table.isTimed() || rules.order() == IsolationRules.Order.REAL_TIME;
        this.meter = meter;
        owners = table.owners();
        nextWrites = new SparseInts(table.micros());
        sameValues = new SparseInts(table.micros());
        ownWrites = new SparseInts(table.micros());
        sources = new int[table.micros()];
        // Reads and writes never share a number, so they can share this array.
        nextInstalls = sources;
        firstInstalls = IntColumns.none(table.keyCount());
        writesByValue = new WritesByValue(table);
        resolved = IntColumns.none(2 * table.versions());
        latestWrites = IntColumns.none(2 * table.versions());
        addSequence(-1, -1, -1);
        indexWrites();
        for (int micro = 0; micro < table.micros(); micro++) {
            meter.steps(1);
            if (!table.kind(micro).writes() && !table.failed(owners[micro])) resolve(micro);
        }
        findCommitted();
    }

    private void indexWrites() {
        int[] lastWrites = IntColumns.none(table.keyCount());
        int[] laterWrites = IntColumns.none(table.keyCount());
        var lists = new BitSet();
        var registers = new BitSet();
        for (int txn = 0; txn < table.size(); txn++) {
            meter.steps(4);
            for (int micro = table.firstMicro(txn); micro < table.endMicro(txn); micro++) {
                int key = table.key(micro);
                Micro kind = table.kind(micro);
                (kind == Micro.APPEND || kind == Micro.READ_LIST ? lists : registers).set(key);
                if (lastWrites[key] >= table.firstMicro(txn)) ownWrites.set(micro, lastWrites[key]);
                if (!kind.writes()) continue;
                lastWrites[key] = micro;
                sameValues.set(micro, writesByValue.put(key, table.value(micro), micro));
            }
            for (int micro = table.endMicro(txn) - 1; micro >= table.firstMicro(txn); micro--) {
                if (laterWrites[table.key(micro)] > micro) nextWrites.set(micro, laterWrites[table.key(micro)]);
                if (!table.kind(micro).writes()) continue;
                laterWrites[table.key(micro)] = micro;
                if (!isInstall(micro)) continue;
                nextInstalls[micro] = firstInstalls[table.key(micro)];
                firstInstalls[table.key(micro)] = micro;
            }
        }
        lists.and(registers);
        if (!lists.isEmpty()) {
            throw new Undecidable(table.names().key(lists.nextSetBit(0)) + " is both a list and a register");
        }
    }

    private void resolve(int read) {
        int reader = owners[read];
        if (table.kind(read) == Micro.READ_LIST) {
            sources[read] = isDirty(read) ? resolveDirtyList(read) : resolveList(read, withoutOwnAppends(read));
            external.set(read);
        } else if (isDirty(read)) {
            if (table.ok(reader) && table.kind(read) == Micro.READ) resolveDirtyRegister(read);
        } else if (ownWrites.get(read) >= 0) {
            if (table.ok(reader) && !matches(read, table.value(ownWrites.get(read)))) {
                int other = writesByValue.get(table.key(read), table.value(read));
                throw other >= 0 && table.failed(owners[other]) && sameValues.get(other) < 0
                        ? unexplained(read)
                        : internal(read);
            }
        } else {
            external.set(read);
            IntArrayList candidates = candidates(read, scratch);
            for (int i = 0; i < candidates.size(); i++) possible.set(owners[candidates.get(i)]);
            boolean initial = matches(read, Txns.NIL);
            if (candidates.isEmpty() && !initial && table.ok(reader)) throw unexplained(read);
            sources[read] =
                    candidates.size() + (initial ? 1 : 0) != 1 ? AMBIGUOUS : initial ? INITIAL : candidates.get(0);
        }
    }

    private ImpossibleRead internal(int read) {
        return new ImpossibleRead(ImpossibleRead.Flaw.INTERNAL, read, ownWrites.get(read));
    }

    private ImpossibleRead unexplained(int read) {
        int write = table.kind(read) == Micro.READ ? writesByValue.get(table.key(read), table.value(read)) : -1;
        if (write < 0) return new ImpossibleRead(ImpossibleRead.Flaw.GARBAGE, read, table.value(read));
        while (isFuture(write, read) && sameValues.get(write) >= 0) write = sameValues.get(write);
        return new ImpossibleRead(
                isFuture(write, read)
                        ? ImpossibleRead.Flaw.FUTURE
                        : table.failed(owners[write]) ? ImpossibleRead.Flaw.ABORTED : ImpossibleRead.Flaw.INTERMEDIATE,
                read,
                write);
    }

    private void resolveDirtyRegister(int read) {
        judgeDirtyRegister(read);
        int write = table.value(read) == Txns.NIL ? -1 : writesByValue.get(table.key(read), table.value(read));
        if (write >= 0
                && sameValues.get(write) < 0
                && table.ok(owners[write])
                && ownWrites.get(read) < 0
                && isOverwritten(read)) {
            sources[read] = write;
            replacing.set(read);
        }
    }

    /** Without isolation a register may show another transaction's write, but not the state before the reader's own. */
    private void judgeDirtyRegister(int read) {
        if (table.value(read) == (ownWrites.get(read) < 0 ? Txns.NIL : table.value(ownWrites.get(read)))) return;
        boolean ownOlder = table.value(read) == Txns.NIL;
        for (int write = writesByValue.get(table.key(read), table.value(read));
                write >= 0;
                write = sameValues.get(write)) {
            if (!isFuture(write, read)) return;
            ownOlder |= owners[write] == owners[read] && write < read;
        }
        throw ownOlder ? internal(read) : unexplained(read);
    }

    private int withoutOwnAppends(int read) {
        int version = table.value(read);
        for (int own = ownWrites.get(read); own >= 0; own = ownWrites.get(own)) {
            if (version == TxnSink.EMPTY || table.lastElement(version) != table.value(own)) throw internal(read);
            version = table.parent(version);
        }
        return version;
    }

    private int resolveDirtyList(int read) {
        if (ownWrites.get(read) >= 0 && !table.elements(table.value(read)).contains(table.value(ownWrites.get(read)))) {
            throw internal(read);
        }
        return resolveList(read, table.value(read));
    }

    private int resolveList(int read, int version) {
        int slot = 2 * version + (isDirty(read) ? 1 : 0);
        if (resolved[slot] < 0) resolved[slot] = sequenceOf(read, version, slot);
        int latest = latestWrites[slot];
        if (latest >= 0 && isTooLate(latest, read)) throw new ImpossibleRead(ImpossibleRead.Flaw.FUTURE, read, latest);
        for (int later = nextWrites.get(read); later >= 0 && version != TxnSink.EMPTY; later = nextWrites.get(later)) {
            meter.steps(sequenceLengths.get(resolved[slot]));
            if (table.elements(version).contains(table.value(later))) {
                throw new ImpossibleRead(ImpossibleRead.Flaw.FUTURE, read, later);
            }
        }
        return resolved[slot];
    }

    /** A dirty read says nothing about the transactions that may have aborted, and may end within a transaction. */
    private int sequenceOf(int read, int version, int slot) {
        var met = new PairMap(0);
        int sequence = EMPTY;
        int last = -1;
        for (int element : table.elements(version)) {
            meter.steps(2);
            int append = appendOf(read, element);
            if (met.put(append, 0, 0) >= 0) throw new ImpossibleRead(ImpossibleRead.Flaw.DUPLICATE, read, append);
            int latest = latestWrites[slot];
            if (latest < 0 || table.invoked(owners[append]) > table.invoked(owners[latest])) {
                latestWrites[slot] = append;
            }
            if (isDirty(read) && !table.ok(owners[append])) continue;
            if (table.failed(owners[append])) throw new ImpossibleRead(ImpossibleRead.Flaw.ABORTED, read, append);
            int expected = last < 0 ? -1 : nextWrites.get(last);
            if (expected >= 0 ? append != expected : ownWrites.get(append) >= 0) {
                throw new ImpossibleRead(ImpossibleRead.Flaw.TORN, read, expected >= 0 ? last : append);
            }
            if (expected < 0) sequence = extend(sequence, installOf(append), read);
            last = append;
        }
        if (last >= 0 && nextWrites.get(last) >= 0 && !isDirty(read)) {
            throw new ImpossibleRead(ImpossibleRead.Flaw.INTERMEDIATE, read, last);
        }
        return sequence;
    }

    /** Returns the one append of the element that did not fail, or else one that failed. */
    private int appendOf(int read, int element) {
        int found = writesByValue.get(table.key(read), element);
        if (found < 0) throw new ImpossibleRead(ImpossibleRead.Flaw.GARBAGE, read, element);
        for (int other = sameValues.get(found); other >= 0; other = sameValues.get(other)) {
            if (table.failed(owners[other])) continue;
            if (!table.failed(owners[found])) {
                throw new Undecidable(table.names().value(element) + " was written to "
                        + table.names().key(table.key(read)) + " twice, so its reads are ambiguous");
            }
            found = other;
        }
        return found;
    }

    private int installOf(int write) {
        int last = write;
        while (nextWrites.get(last) >= 0) last = nextWrites.get(last);
        return last;
    }

    private int extend(int sequence, int install, int read) {
        int child = sequences.get(sequence, install);
        if (child >= 0) return child;
        committed.set(owners[install]);
        sequences.put(sequence, install, sequenceParents.size());
        return addSequence(sequence, install, read);
    }

    private int addSequence(int parent, int install, int read) {
        sequenceLengths.add(parent < 0 ? 0 : sequenceLengths.get(parent) + 1);
        sequenceInstalls.add(install);
        sequenceReads.add(read);
        return IntColumns.append(sequenceParents, parent);
    }

    /** An indeterminate transaction has committed if a committed one can have read from no other. */
    private void findCommitted() {
        for (int txn = 0; txn < table.size(); txn++) if (table.ok(txn)) committed.set(txn);
        var open = new IntArrayList();
        possible.andNot(committed);
        if (!possible.isEmpty()) committed.stream().forEach(open::add);
        while (!open.isEmpty()) {
            int txn = open.removeLast();
            for (int read = table.firstMicro(txn); read < table.endMicro(txn); read++) {
                if (!external.get(read) || table.kind(read) == Micro.READ_LIST || sources[read] < 0) continue;
                if (committed.get(owners[sources[read]])) continue;
                open.add(owners[sources[read]]);
                witnesses.put(owners[sources[read]], 0, read);
                committed.set(owners[sources[read]]);
            }
        }
        possible.or(committed);
    }

    /** Returns the installs that can explain the read of a register. */
    IntArrayList candidates(int read) {
        return candidates(read, new IntArrayList());
    }

    private IntArrayList candidates(int read, IntArrayList candidates) {
        candidates.clear();
        boolean byValue = table.kind(read) == Micro.READ;
        int write = byValue ? writesByValue.get(table.key(read), table.value(read)) : firstInstalls[table.key(read)];
        for (; write >= 0; write = byValue ? sameValues.get(write) : nextInstalls[write]) {
            meter.steps(1);
            if (isInstall(write) && explains(write, read)) candidates.add(write);
        }
        return candidates;
    }

    /** Returns whether the read of a register fits the install, or {@link #INITIAL}. */
    boolean explains(int install, int read) {
        return install == INITIAL
                ? matches(read, Txns.NIL)
                : matches(read, table.value(install)) && !isFuture(install, read);
    }

    private boolean matches(int read, int value) {
        return (value == table.value(read)) == (table.kind(read) == Micro.READ);
    }

    private boolean isFuture(int write, int read) {
        return owners[write] == owners[read] || isTooLate(write, read);
    }

    private boolean isTooLate(int write, int read) {
        return trustsTimes && table.invoked(owners[write]) > table.completed(owners[read]);
    }

    boolean isDirty(int read) {
        return allowsDirtyReads && !table.isFinalRead(owners[read]);
    }

    int owner(int micro) {
        return owners[micro];
    }

    boolean isInstall(int micro) {
        return table.kind(micro).writes() && nextWrites.get(micro) < 0 && !table.failed(owners[micro]);
    }

    /** Returns the last write of the key by the micro-operation's transaction before it, or -1. */
    int ownWrite(int micro) {
        return ownWrites.get(micro);
    }

    /** Returns the first of the key's installs in no particular order, or -1. */
    int firstInstall(int key) {
        return firstInstalls[key];
    }

    int nextInstall(int install) {
        return nextInstalls[install];
    }

    /** Returns whether the micro-operation is a read that needs a point in the order. */
    boolean isExternal(int micro) {
        return external.get(micro);
    }

    /** Returns whether the read's transaction writes the key afterwards. */
    boolean isOverwritten(int read) {
        return nextWrites.get(read) >= 0;
    }

    /** Returns whether a dirty read shows that its transaction overwrites its {@link #source}, which is acknowledged. */
    boolean isReplacing(int micro) {
        return replacing.get(micro);
    }

    /** Returns an install, {@link #INITIAL} or {@link #AMBIGUOUS} for a register, and a sequence for a list. */
    int source(int read) {
        return sources[read];
    }

    /** Returns the last install that the read certainly observed, or a negative number. */
    int lastObserved(int read) {
        return table.kind(read) == Micro.READ_LIST ? sequenceInstalls.get(sources[read]) : sources[read];
    }

    /** Returns whether the transaction matters. An indeterminate one that no read can have observed does not. */
    boolean mayCommit(int txn) {
        return possible.get(txn);
    }

    boolean hasCommitted(int txn) {
        return committed.get(txn);
    }

    /** Returns the read of a register that shows that an indeterminate transaction has committed, or -1. */
    int witness(int txn) {
        return witnesses.get(txn, 0);
    }

    int sequences() {
        return sequenceParents.size();
    }

    int parent(int sequence) {
        return sequenceParents.get(sequence);
    }

    int lastInstall(int sequence) {
        return sequenceInstalls.get(sequence);
    }

    int length(int sequence) {
        return sequenceLengths.get(sequence);
    }

    /** Returns a read that shows the sequence, perhaps followed by more. */
    int readOf(int sequence) {
        return sequenceReads.get(sequence);
    }
}
