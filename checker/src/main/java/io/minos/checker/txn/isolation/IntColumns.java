package io.minos.checker.txn.isolation;

import com.carrotsearch.hppc.IntArrayList;
import java.util.Arrays;

/** The tables of this package are columns of ints, in which an index names a row and -1 stands for none. */
final class IntColumns {
    private IntColumns() {}

    static int[] none(int length) {
        int[] column = new int[length];
        Arrays.fill(column, -1);
        return column;
    }

    /** Adds a value, and returns its row. */
    static int append(IntArrayList column, int value) {
        column.add(value);
        return column.size() - 1;
    }

    static int last(IntArrayList column) {
        return column.get(column.size() - 1);
    }
}
