package io.minos.scenarios.run.maelstrom.workload;

import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The keys that a workload uses at present. A key that has had its share of writes is replaced by a new one.
 * Thread-safe.
 */
final class ActiveKeys {
    private final int[] keys;
    private final int[] writes;
    private final int writesPerKeyMax;
    private int unused;

    ActiveKeys(int count, int writesPerKeyMax) {
        keys = IntStream.range(0, count).toArray();
        writes = new int[count];
        this.writesPerKeyMax = writesPerKeyMax;
        unused = count;
    }

    synchronized int toRead(SplittableRandom random) {
        return keys[random.nextInt(keys.length)];
    }

    synchronized int toWrite(SplittableRandom random) {
        int slot = random.nextInt(keys.length);
        int key = keys[slot];
        if (++writes[slot] == writesPerKeyMax) {
            keys[slot] = unused++;
            writes[slot] = 0;
        }
        return key;
    }

    /** Returns one of the keys that are active or were not long ago. */
    synchronized int recent(SplittableRandom random) {
        return random.nextInt(Math.max(0, unused - 2 * keys.length), unused);
    }
}
