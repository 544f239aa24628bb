package io.minos.scenarios.scenario.section;

import java.time.Duration;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;

/**
 * How clients retry a request that ended with an error.
 *
 * @param attempts the most attempts of one request, including the first
 * @param backoff the longest wait before the first retry, which doubles with each further one; zero retries at once
 * @param maxBackoff where the doubling ends
 * @param budgetPercent how many retries all clients together may make for 100 requests; empty for no bound
 */
public record RetryPolicy(int attempts, Duration backoff, Duration maxBackoff, OptionalInt budgetPercent) {
    public static final String FIELD = "retry";
    private static final int ATTEMPTS_MAX = 100;
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(10);
    public static final RetryPolicy NONE = new RetryPolicy(1, Duration.ZERO, MAX_BACKOFF, OptionalInt.empty());

    public RetryPolicy {
        if (attempts < 1 || attempts > ATTEMPTS_MAX) {
            throw new IllegalArgumentException("attempts must be 1 to " + ATTEMPTS_MAX + ", not " + attempts);
        }
        if (backoff.isNegative() || maxBackoff.compareTo(backoff) < 0) {
            throw new IllegalArgumentException(
                    "backoff must lie between 0s and maxBackoff, which is " + maxBackoff.toMillis() + "ms");
        }
    }

    /** Draws the wait after the attempt with this number, evenly between zero and the back-off ("full jitter"). */
    public long waitNanos(int attempt, RandomGenerator random) {
        double ceiling = Math.min(maxBackoff.toNanos(), Math.scalb((double) backoff.toNanos(), attempt - 1));
        return (long) (random.nextDouble() * ceiling);
    }
}
