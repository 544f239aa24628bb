package io.minos.scenarios.draw;

import java.util.ArrayList;
import java.util.Collections;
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
    private static final int STRATUM_BITS = 3;
    static final int BLOCK = 1 << STRATUM_BITS;

    private final int place;
    /** It is the same for all seeds of the block. */
    private final RandomGenerator shared;
    private final RandomGenerator own;

    /** The first block has the seeds 1 to {@link #BLOCK}. */
    StratifiedRandom(long seed, String aspect) {
        place = Math.floorMod(seed - 1, BLOCK);
        shared = generator(Math.floorDiv(seed - 1, BLOCK), "block " + aspect);
        own = generator(seed, aspect);
    }

    private static RandomGenerator generator(long seed, String aspect) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() ^ aspect.hashCode()).split();
    }

    @Override
    public long nextLong() {
        List<Long> strata = new ArrayList<>(LongStream.range(0, BLOCK).boxed().toList());
        for (int left = BLOCK; left > 1; left--) {
            Collections.swap(strata, left - 1, shared.nextInt(left));
        }
        return strata.get(place) << (Long.SIZE - STRATUM_BITS) | own.nextLong() >>> STRATUM_BITS;
    }

    /** The inherited method would use the low bits, which are not shared out. */
    @Override
    public int nextInt(int bound) {
        return (int) (nextDouble() * bound);
    }
}
