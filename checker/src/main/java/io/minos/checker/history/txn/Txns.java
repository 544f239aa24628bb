package io.minos.checker.history.txn;

/**
 * Transactions, in order of invocation, as columns: a million of them take some tens of megabytes. Each is a row of micro
 * operations, which are numbered through the whole history. Keys, values and processes are small numbers; {@link Names}
 * has their names. Made by a {@link TxnsBuilder}. Immutable.
 */
public final class Txns {
    /** The value of a key that is missing. */
    public static final int NIL = -1;
    public static final long NEVER = Long.MAX_VALUE;

    public enum Outcome {
        OK,
        /** Certainly did not happen. */
        FAIL,
        /** May have happened, at any time since its invocation. */
        INFO
    }

    public enum Kind {
        APPEND, READ_LIST, WRITE, READ;

        public boolean writes() {
            return this == APPEND || this == WRITE;
        }

        public boolean ofList() {
            return this == APPEND || this == READ_LIST;
        }
    }

    private static final Outcome[] OUTCOMES = Outcome.values();
    private static final Kind[] KINDS = Kind.values();

    private final Names names;
    private final Lists lists;
    private final int keyCount;
    private final long[] ids;
    private final int[] processes;
    private final long[] invoked;
    private final long[] returned;
    private final byte[] outcomes;
    private final long[] revisions;
    private final int[] first;
    private final byte[] kinds;
    private final int[] keys;
    private final int[] values;
    private final int[] listOf;
    private final long[] mods;
    private final int[] owners;

    Txns(TxnsBuilder builder, Names names) {
        this.names = names;
        this.lists = builder.lists;
        this.keyCount = builder.keyCount;
        this.ids = builder.ids.toArray();
        this.processes = builder.processes.toArray();
        this.invoked = builder.invoked.toArray();
        this.returned = builder.returned.toArray();
        this.outcomes = builder.outcomes.toArray();
        this.revisions = builder.revisions.toArray();
        this.kinds = builder.kinds.toArray();
        this.keys = builder.keys.toArray();
        this.values = builder.values.toArray();
        this.listOf = builder.listOf.toArray();
        this.mods = builder.mods.toArray();
        this.owners = builder.owners.toArray();
        builder.first.add(kinds.length);
        this.first = builder.first.toArray();
    }

    public int size() {
        return ids.length;
    }

    /** Returns what a person calls the keys, values and processes. */
    public Names names() {
        return names;
    }

    /** Hands all transactions to a check of Minos. Other programs need not call it. */
    public void copyTo(TxnSink sink) {
        if (listOf.length == 0) sink.share(size(), keys, values, owners);
        int[][] versions = new int[lists.count()][];
        for (int list = 0; list < versions.length; list++) {
            versions[list] = new int[lists.list(list).size() + 1];
            for (int i = 1; i < versions[list].length; i++) {
                versions[list][i] = sink.version(lists.key(list), versions[list][i - 1], lists.list(list).get(i - 1));
            }
        }
        for (int txn = 0; txn < size(); txn++) {
            sink.begin(ids[txn], processes[txn], invoked[txn], returned[txn], ok(txn), outcome(txn) == Outcome.FAIL);
            for (int micro = first[txn]; micro < first[txn + 1]; micro++) {
                switch (kind(micro)) {
                    case APPEND -> sink.append(keys[micro], values[micro]);
                    case READ_LIST -> sink.readList(keys[micro], versions[listOf[micro]][values[micro]]);
                    case WRITE -> sink.write(keys[micro], values[micro]);
                    case READ -> sink.read(keys[micro], values[micro]);
                }
            }
        }
    }

    public int micros() {
        return kinds.length;
    }

    public int keyCount() {
        return keyCount;
    }

    public Lists lists() {
        return lists;
    }

    public long id(int txn) {
        return ids[txn];
    }

    public int process(int txn) {
        return processes[txn];
    }

    public long invoked(int txn) {
        return invoked[txn];
    }

    public long returned(int txn) {
        return returned[txn];
    }

    public Outcome outcome(int txn) {
        return OUTCOMES[outcomes[txn]];
    }

    public boolean ok(int txn) {
        return outcomes[txn] == Outcome.OK.ordinal();
    }

    /** Of the answer; 0 if not known. */
    public long revision(int txn) {
        return txn < revisions.length ? revisions[txn] : 0;
    }

    /** The first micro operation of a transaction; of {@code size()}, the number of all. */
    public int first(int txn) {
        return first[txn];
    }

    public Kind kind(int micro) {
        return KINDS[kinds[micro]];
    }

    public int key(int micro) {
        return keys[micro];
    }

    /** What is appended, written or read; the length of a list that is read. */
    public int value(int micro) {
        return values[micro];
    }

    /** The list that a list's reading is the beginning of. */
    public int list(int micro) {
        return micro < listOf.length ? listOf[micro] : Lists.NONE;
    }

    /** The revision that last changed what was read; 0 if not known. */
    public long mod(int micro) {
        return micro < mods.length ? mods[micro] : 0;
    }

    /** The transaction of a micro operation. */
    public int owner(int micro) {
        return owners[micro];
    }
}
