package io.minos.checker.txn.isolation;

/** Finds the last write of a value to a key. A slot holds only the write's number, since the table has the rest. */
final class WritesByValue {
    private final TxnTable table;
    /** The bits above {@link #numbers} repeat the hash, so that a collision rarely costs a look at the table. */
    private final int[] slots;

    private final int numbers;

    WritesByValue(TxnTable table) {
        this.table = table;
        slots = new int[2 * table.writeCount() + 1];
        numbers = 2 * Integer.highestOneBit(table.micros() + 1) - 1;
    }

    /** Returns -1 if there is none. */
    int get(int key, int value) {
        return (slots[slot(key, value)] & numbers) - 1;
    }

    /** Returns the write that it replaces, or -1. */
    int put(int key, int value, int write) {
        int slot = slot(key, value);
        int before = (slots[slot] & numbers) - 1;
        slots[slot] = ((int) hash(key, value) & ~numbers) | (write + 1);
        return before;
    }

    private int slot(int key, int value) {
        long hash = hash(key, value);
        int slot = (int) (((hash >>> Integer.SIZE) * slots.length) >>> Integer.SIZE);
        for (; slots[slot] != 0; slot = slot + 1 == slots.length ? 0 : slot + 1) {
            int write = (slots[slot] & numbers) - 1;
            boolean alike = ((slots[slot] ^ (int) hash) & ~numbers) == 0;
            if (alike && table.key(write) == key && table.value(write) == value) break;
        }
        return slot;
    }

    private static long hash(int key, int value) {
        return key * 0xC2B2AE3D27D4EB4FL + value * 0x9E3779B97F4A7C15L;
    }
}
