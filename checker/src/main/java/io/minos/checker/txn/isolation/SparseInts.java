package io.minos.checker.txn.isolation;

import io.minos.checker.history.txn.PairMap;

/** An array of ints of which most are -1. Those take one bit each. */
final class SparseInts {
    private final long[] present;
    private final PairMap values = new PairMap(0);

    SparseInts(int length) {
        present = new long[length / Long.SIZE + 1];
    }

    int get(int index) {
        return (present[index >> 6] & (1L << index)) == 0 ? -1 : values.get(0, index);
    }

    /** Sets an element that is still -1. */
    void set(int index, int value) {
        if (value < 0) return;
        present[index >> 6] |= 1L << index;
        values.put(0, index, value);
    }
}
