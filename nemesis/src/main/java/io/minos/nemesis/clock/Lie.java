package io.minos.nemesis.clock;

import java.math.BigInteger;
import java.time.Duration;

/**
 * What a wrong clock tells: the right time, and so much more.
 *
 * @param by so much from the beginning on
 * @param gainedPpm and of each second since then so many millionths
 * @param sinceNanos when it began, by a right clock, since 1970
 */
public record Lie(Duration by, long gainedPpm, long sinceNanos) {
    static final long MILLION = 1_000_000;

    /** What it tells at this time, both since 1970. */
    public long told(long nanos) {
        BigInteger gained = BigInteger.valueOf(nanos - sinceNanos)
                .multiply(BigInteger.valueOf(gainedPpm))
                .divide(BigInteger.valueOf(MILLION));
        return nanos + by.toNanos() + gained.longValueExact();
    }
}
