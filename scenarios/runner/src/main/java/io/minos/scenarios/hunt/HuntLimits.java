package io.minos.scenarios.hunt;

import io.minos.scenarios.campaign.Suite;
import java.time.Duration;
import java.util.Optional;

/**
 * When a hunt ends, and what it keeps. Time and runs are totals, across resumptions.
 *
 * @param time the hunt ends within seconds of it
 * @param runs at most {@link Suite#RUNS_MAX}
 * @param shrink the most that one finding is shrunk for; zero turns shrinking off
 * @param failFast whether the first new finding ends the hunt
 * @param keepHistories whether every run keeps its history, timeline and logs
 */
public record HuntLimits(Optional<Duration> time, int runs, Duration shrink, boolean failFast, boolean keepHistories) {
    /** Shrinking takes at most one part in so many of the time limit. */
    private static final int PARTS_PER_SHRINKING = 3;
    /** Less than this may not repeat a run even once. */
    private static final Duration SHRINK_MIN = Duration.ofMinutes(1);

    public HuntLimits(Optional<Duration> time, int runs, Duration shrink, boolean failFast) {
        this(time, runs, shrink, failFast, false);
    }

    public HuntLimits withKeepHistories(boolean keep) {
        return new HuntLimits(time, runs, shrink, failFast, keep);
    }

    HuntLimits longerBy(Duration more) {
        return new HuntLimits(time.map(more::plus), runs, shrink, failFast, keepHistories);
    }

    /** Returns how long the next finding may be shrunk; empty if too little is left. */
    Optional<Duration> shrinkBudget(HuntState hunt) {
        Duration left = time.map(limit -> shorter(
                        limit.minus(hunt.spent()),
                        limit.dividedBy(PARTS_PER_SHRINKING).minus(hunt.spentShrinking())))
                .orElse(shrink);
        return shrink.isZero() || left.compareTo(shorter(shrink, SHRINK_MIN)) < 0
                ? Optional.empty()
                : Optional.of(shorter(shrink, left));
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }
}
