package io.minos.scenarios.draw;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Random numbers that neighbouring seeds share out among them, as in Latin hypercube sampling. Seeds form blocks of
 * eight, and the n-th numbers of a block's seeds lie in eight different eighths of the range. For one seed the numbers
 * are uniform and independent. So a short hunt meets each choice about as often as its chance says, and does not miss
 * one by bad luck.
 */
final class StratifiedRandom implements RandomGenerator {
    static final int BLOCK = 8;

    private final int place;
    private final int places;
    /** It is the same for all seeds of the block. */
    private final RandomGenerator shared;
    private final RandomGenerator own;

    /** The first block has the seeds 1 to {@link #BLOCK}. */
    StratifiedRandom(long seed, String aspect) {
        this(seed, aspect, Math.floorMod(seed - 1, BLOCK), BLOCK);
    }

    /** Divides the range among only some seeds of the block, which have the places 0 to {@code places - 1}. */
    StratifiedRandom(long seed, String aspect, int place, int places) {
        this.place = place;
        this.places = places;
        shared = generator(Math.floorDiv(seed - 1, BLOCK), "block " + aspect);
        own = generator(seed, aspect);
    }

    private static RandomGenerator generator(long seed, String aspect) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() ^ aspect.hashCode()).split();
    }

    @Override
    public long nextLong() {
        List<Long> strata = new Dice(shared).shuffled(LongStream.range(0, places).boxed().toList());
        return strata.get(place) * Long.divideUnsigned(-1L, places) + Long.divideUnsigned(own.nextLong(), places);
    }

    /** The inherited method would use the low bits, which are not shared out. */
    @Override
    public int nextInt(int bound) {
        return (int) (nextDouble() * bound);
    }
}
