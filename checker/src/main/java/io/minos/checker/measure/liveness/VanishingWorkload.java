package io.minos.checker.measure.liveness;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.workload.CompanionWorkload;
import io.minos.checker.workload.Meaning;
import java.time.Duration;

/** Makes clients of the other workloads drop their connections in the middle of a request. */
public record VanishingWorkload(
        @Meaning("On average this often, a client disappears in the middle of a request.")
        Duration every,

        @Meaning("After the final reads, the store has this long to release what a vanished client held, such as a row"
                + " lock.")
        Duration releaseWithin)
        implements CompanionWorkload {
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
