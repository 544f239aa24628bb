package io.minos.nemesis.fault;

import java.time.Duration;
import java.util.Optional;

/** When a fault is injected; kept by the runner. */
public sealed interface Trigger {
    /** It is not due before, counted from the beginning of the load. */
    default Duration first() {
        return Duration.ZERO;
    }

    /** If it comes again and again. */
    default Optional<Every> repetition() {
        return Optional.empty();
    }

    /** What it waits for besides. */
    default Optional<Moment> moment() {
        return Optional.empty();
    }

    /** Returns whether it waits until every node serves writes and reads. */
    default boolean awaitsRecovery() {
        return moment().filter(Moment.Recovered.class::isInstance).isPresent();
    }

    /** Returns the moment if an event begins it. */
    default Optional<Moment.OnEvent> event() {
        return moment().filter(Moment.OnEvent.class::isInstance).map(Moment.OnEvent.class::cast);
    }

    /** This long after the load began. */
    record After(Duration delay) implements Trigger {
        public After {
            if (delay.isNegative()) {
                throw new IllegalArgumentException("a delay cannot be negative: " + delay);
            }
        }

        @Override
        public Duration first() {
            return delay;
        }
    }

    /**
     * Again and again: first so long after the load began, then one a period. One that is due while it is still in force itself waits until it is healed, and puts off those after it.
     *
     * @param overlaps whether it comes while other repeated faults are in force; if not it waits for their end too
     */
    record Every(Duration first, Duration period, boolean overlaps) implements Trigger {
        public Every {
            if (first.isNegative()) {
                throw new IllegalArgumentException("a delay cannot be negative: " + first);
            }
            if (period.isNegative() || period.isZero()) {
                throw new IllegalArgumentException("a period must be positive");
            }
        }

        /** Never while another repeated fault is in force. */
        public Every(Duration first, Duration period) {
            this(first, period, false);
        }

        @Override
        public Optional<Every> repetition() {
            return Optional.of(this);
        }
    }

    /**
     * When it is due and the moment comes.
     *
     * @param due {@link After} or {@link Every}
     */
    record When(Moment awaited, Trigger due) implements Trigger {
        public When {
            if (!(due instanceof After || due instanceof Every)) {
                throw new IllegalArgumentException("a fault with a trigger needs a start time");
            }
        }

        @Override
        public Duration first() {
            return due.first();
        }

        @Override
        public Optional<Every> repetition() {
            return due.repetition();
        }

        @Override
        public Optional<Moment> moment() {
            return Optional.of(awaited);
        }
    }

    /**
     * Whenever a storm draws it. The fault's duration is the longest that is drawn; zero leaves that to the plan.
     *
     * @param weight how often it is drawn, against the storm's other faults
     * @param shortest length that is drawn
     * @param rate how many faults the whole storm injects in a second, if the store keeps up
     * @param round how long the storm lasts between two calms
     * @param calm the length of the long calms
     */
    record Storm(int weight, Duration shortest, double rate, Duration round, Duration calm) implements Trigger {
        public Storm {
            if (weight < 1 || !(rate > 0) || shortest.toNanos() <= 0 || round.toNanos() <= 0 || calm.isNegative()) {
                throw new IllegalArgumentException("a storm's weights, rate and times must be positive");
            }
        }

        @Override
        public Optional<Every> repetition() {
            return Optional.of(new Every(Duration.ZERO, round, true));
        }
    }

    /** Once so many operations were invoked. */
    record Operations(long count) implements Trigger {
        public Operations {
            if (count < 0) {
                throw new IllegalArgumentException("a number of operations cannot be negative: " + count);
            }
        }
    }
}
