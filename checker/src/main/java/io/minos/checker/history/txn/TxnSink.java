package io.minos.checker.history.txn;

/** Takes transactions one by one: a call that begins the transaction, and then its micro-operations in order. */
public interface TxnSink {
    /**
     * Offers the columns of the micro-operations that will follow, if none reads a list. A sink may keep them in
     * place of a copy, and must not change them.
     */
    default void share(int txns, int[] keys, int[] values, int[] owners) {}

    /** The version of a list that has no elements. */
    int EMPTY = 0;

    /**
     * @param completed meaningless unless the transaction is ok
     * @param ok whether the transaction was acknowledged
     * @param failed whether it certainly did not commit; it is indeterminate if it is neither ok nor failed
     */
    void begin(long id, int process, long invoked, long completed, boolean ok, boolean failed);

    void read(int key, int value);

    void write(int key, int value);

    void append(int key, int element);

    /** Returns the version of the list that has one more element than this version. */
    int version(int key, int version, int element);

    void readList(int key, int version);
}
