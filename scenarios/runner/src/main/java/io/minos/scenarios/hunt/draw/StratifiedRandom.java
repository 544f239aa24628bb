package io.minos.scenarios.hunt.draw;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Random numbers that neighbouring seeds share out among them, as in Latin hypercube sampling. Seeds form blocks of
 * four, and the n-th numbers of a block's seeds lie in four different quarters of the range. For one seed the numbers
 * are uniform and independent. So a short hunt meets each choice about as often as its chance says, and does not miss
 * one by bad luck.
 */
final class StratifiedRandom implements RandomGenerator {
    static final int BLOCK = 4;
    private static final List<Long> STRATA = LongStream.range(0, BLOCK).boxed().toList();

    private final int place;
    /** It is the same for all seeds of the block. */
    private final RandomGenerator shared;

    private final RandomGenerator own;

    /** The first block begins with the seed 0. */
    StratifiedRandom(long seed, String aspect) {
        place = Math.floorMod(seed, BLOCK);
        shared = generator(Math.floorDiv(seed, BLOCK), "block " + aspect);
        own = generator(seed, aspect);
    }

    private static RandomGenerator generator(long seed, String aspect) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() ^ aspect.hashCode()).split();
    }

    @Override
    public long nextLong() {
        List<Long> strata = new Dice(shared).shuffled(STRATA);
        return strata.get(place) * Long.divideUnsigned(-1L, BLOCK) + Long.divideUnsigned(own.nextLong(), BLOCK);
    }

    /** The inherited method would use the low bits, which are not shared out. */
    @Override
    public int nextInt(int bound) {
        return (int) (nextDouble() * bound);
    }
}
