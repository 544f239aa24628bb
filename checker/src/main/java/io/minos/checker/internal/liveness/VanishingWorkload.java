package io.minos.checker.internal.liveness;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.internal.workload.CompanionWorkload;
import java.time.Duration;

/**
 * Makes clients of the other workloads drop their connections in the middle of a request.
 *
 * @param every the mean time from one such request to the next
 * @param releaseWithin how long a key may stay blocked after the final reads
 */
public record VanishingWorkload(Duration every, Duration releaseWithin) implements CompanionWorkload {
    public static final String KIND = "vanishing";
    /** The error of a request whose client has vanished. */
    public static final String ERROR = "client-vanished";

    public VanishingWorkload {
        if (every.toMillis() < 1 || releaseWithin.toMillis() < 1) {
            throw new IllegalArgumentException("every and releaseWithin must be at least 1ms");
        }
    }

    /** The bound allows for a store that gives up a transaction after a minute, and notices that late. */
    public VanishingWorkload() {
        this(Duration.ofSeconds(1), Duration.ofSeconds(100));
    }

    @Override
    public void describeIn(ObjectNode run) {
        run.put(StuckKeys.BOUND, releaseWithin.toMillis());
    }

    @Override
    public Draw huntDraw() {
        return new Draw(0.4, dice -> new VanishingWorkload(Duration.ofMillis(dice.scaled(200, 1_000)), releaseWithin));
    }
}
