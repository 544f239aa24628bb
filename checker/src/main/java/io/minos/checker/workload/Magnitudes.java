package io.minos.checker.workload;

import java.util.random.RandomGenerator;

/** Draws numbers of which each order of magnitude is as likely as the others. */
public final class Magnitudes {
    /** The workloads keep their ids apart by the bits below this one. */
    private static final int ID_BITS = 42;

    private Magnitudes() {}

    /** Returns a number from 1 to {@code max}. Half of them lie at a power of two or just below one. */
    public static long upTo(long max, RandomGenerator random) {
        long low = 1L << random.nextInt(Long.SIZE - Long.numberOfLeadingZeros(max));
        long high = Math.min(max, low + (low - 1));
        return switch (random.nextInt(4)) {
            case 0 -> low;
            case 1 -> high;
            default -> low + random.nextLong(high - low + 1);
        };
    }

    /** Returns the id, or half of the time a greater one that no other id below 2^42 can become. */
    public static long spread(long id, RandomGenerator random) {
        return random.nextBoolean() ? id : id + (upTo(Long.MAX_VALUE >> ID_BITS, random) << ID_BITS);
    }
}
