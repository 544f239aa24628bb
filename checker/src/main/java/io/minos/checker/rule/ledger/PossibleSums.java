package io.minos.checker.rule.ledger;

import java.util.Arrays;

/** The sums of a fixed amount and any of some optional amounts. Dense sums take little room, because they form runs. */
final class PossibleSums {
    /** The first and the last sum of each run of consecutive sums, in ascending order. */
    private long[] runs = {0, 0};

    private long fixed;

    void require(long amount) {
        fixed += amount;
    }

    void allow(long amount) {
        long[] merged = new long[2 * runs.length];
        int length = 0;
        int without = 0;
        int with = 0;
        while (without < runs.length || with < runs.length) {
            boolean adds = without == runs.length || (with < runs.length && runs[with] + amount < runs[without]);
            long first = adds ? runs[with++] + amount : runs[without++];
            long last = adds ? runs[with++] + amount : runs[without++];
            if (length > 0 && first - 1 <= merged[length - 1]) {
                merged[length - 1] = Math.max(last, merged[length - 1]);
            } else {
                merged[length++] = first;
                merged[length++] = last;
            }
        }
        runs = Arrays.copyOf(merged, length);
    }

    int runCount() {
        return runs.length / 2;
    }

    boolean hasOneWithin(long least, long most) {
        for (int i = 0; i < runs.length; i += 2) {
            if (fixed + runs[i] <= most && least <= fixed + runs[i + 1]) return true;
        }
        return false;
    }
}
