package io.minos.scenarios.run.storm;

import java.time.Duration;

/** What a storm's sequence of draws is waiting for. Waiting faults and a burst go on beside every phase. */
sealed interface StormPhase permits RoundPhase, DrawPhase, LeaderSeries.Phase {
    Duration POLL = Duration.ofMillis(10);
    /** The interval while a fault has to follow its sign closely. */
    Duration SIGN_POLL = Duration.ofMillis(2);
    /** The longest wait for the nemesis to finish an injection or to find its evidence. */
    Duration STALL_MAX = Duration.ofMinutes(1);

    /** Returns the next phase, or this one if neither its sign nor its deadline has come. */
    StormPhase advance(StormTurn turn);

    /** Returns how long to wait for new signs if the phase goes on. */
    default Duration rest(StormTurn turn) {
        return restUntil(turn, turn.state().pace().endNanos());
    }

    default Duration poll(StormState state) {
        return !state.waiting().isEmpty()
                        || state.burst().flatMap(WriteBurst::ofLeader).isPresent()
                ? SIGN_POLL
                : POLL;
    }

    default Duration restUntil(StormTurn turn, long deadlineNanos) {
        long pollNanos = poll(turn.state()).toNanos();
        long leftNanos = deadlineNanos - turn.nanos();
        return Duration.ofNanos(leftNanos > 0 ? Math.min(leftNanos, pollNanos) : pollNanos);
    }
}
