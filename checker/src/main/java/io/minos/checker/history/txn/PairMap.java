package io.minos.checker.history.txn;

import com.carrotsearch.hppc.LongIntHashMap;

/** From pairs of ints to an int that is not negative, without an object for each entry. */
public final class PairMap {
    public static final int NONE = -1;

    /** Holds each value plus one, because the library answers 0 for a missing key. */
    private final LongIntHashMap values;

    public PairMap(int expected) {
        values = new LongIntHashMap(expected);
    }

    /** {@link #NONE}: nothing was put there. */
    public int get(int left, int right) {
        return values.get(pair(left, right)) - 1;
    }

    /** @return what was there before, or {@link #NONE} */
    public int put(int left, int right, int value) {
        return values.put(pair(left, right), value + 1) - 1;
    }

    private static long pair(int left, int right) {
        return (long) left << 32 | right & 0xFFFFFFFFL;
    }
}
