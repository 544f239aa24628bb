package io.minos.scenarios.hunt;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Says when the runs of a hunt have to end, so that their verdicts are there at its time limit. Thread-safe. */
final class HuntClock {
    /** The most that is kept for the heal, the recovery and the final reads, and all of it until a run has shown them. */
    private static final Duration AFTER_LOAD_MAX = Duration.ofSeconds(15);

    private static final Duration AFTER_LOAD_MIN = Duration.ofSeconds(4);
    /** A run that the time ends has faults in force, which the earlier runs had healed under load. */
    private static final int AFTER_LOAD_FACTOR = 3;

    private static final Duration OVERRUN = Duration.ofSeconds(5);
    /** Runs end early by at most one part in so many of the limit. */
    private static final int PARTS_PER_MARGIN = 4;

    private final LongSupplier nanos;
    private final long originNanos;
    private final Optional<Duration> limit;
    private final AtomicLong judgingNanosMax = new AtomicLong();
    private final AtomicLong afterLoadNanosMax = new AtomicLong();

    /** @param spent before this process */
    HuntClock(LongSupplier nanos, Duration spent, Optional<Duration> limit) {
        this.nanos = nanos;
        this.originNanos = nanos.getAsLong() - spent.toNanos();
        this.limit = limit;
    }

    Duration spent() {
        return Duration.ofNanos(nanos.getAsLong() - originNanos);
    }

    void judged(Duration took) {
        judgingNanosMax.accumulateAndGet(took.toNanos(), Math::max);
    }

    /** Notes how long a run has kept its nodes after its load. Once the time is up, no quick run gives it back. */
    void stopped(Duration afterLoad) {
        if (isTimeUp()) return;
        afterLoadNanosMax.accumulateAndGet(afterLoad.toNanos(), Math::max);
    }

    boolean hasLeft(Duration time) {
        return limit.map(all -> spent().plus(time).compareTo(all) < 0).orElse(true);
    }

    /** Returns whether no run may begin any more, and the loads have to end. */
    boolean isTimeUp() {
        long seenNanos = afterLoadNanosMax.get();
        long keptNanos = Math.clamp(AFTER_LOAD_FACTOR * seenNanos, AFTER_LOAD_MIN.toNanos(), AFTER_LOAD_MAX.toNanos());
        return !hasLeft(margin(seenNanos == 0 ? AFTER_LOAD_MAX : Duration.ofNanos(keptNanos)));
    }

    /** Returns whether a run that still has its nodes has to be cut off. */
    boolean isOverrun() {
        return !hasLeft(margin(Duration.ZERO).minus(OVERRUN));
    }

    private Duration margin(Duration beforeJudging) {
        return Collections.min(List.of(
                beforeJudging.plusNanos(judgingNanosMax.get()),
                limit.orElse(Duration.ZERO).dividedBy(PARTS_PER_MARGIN)));
    }
}
