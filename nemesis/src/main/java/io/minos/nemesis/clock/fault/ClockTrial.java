package io.minos.nemesis.clock.fault;

import io.minos.nemesis.clock.Lie;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.WallClocks;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.threads.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;

/** Whether a node's clock tells a lie: it shows what no right one could, and what the lie would be. Nodes show whole seconds, so it is asked again and again. */
final class ClockTrial {
    private static final Duration BEFORE = Duration.ofSeconds(3);
    private static final int SILENT_LOOKS_MAX = 2;
    private static final Duration SEEN_WITHIN = Duration.ofSeconds(10);

    private final Capabilities cluster;
    private final String node;
    private Ahead ifRight = Ahead.UNKNOWN;
    private Ahead ifLying = Ahead.UNKNOWN;
    private String shown = "";

    ClockTrial(Capabilities cluster, String node) {
        this.cluster = cluster;
        this.node = node;
    }

    static long now() {
        return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
    }

    /** Measures the clock's offset to this precision before the skew. Returns false if the node reports no clock. */
    boolean begin(Duration exactly) {
        for (int silent = 0; ifRight.equals(Ahead.UNKNOWN); silent++) {
            if (silent == SILENT_LOOKS_MAX) return false;
            look(nanos -> nanos);
        }
        Deadline.await(BEFORE, () -> {
            look(nanos -> nanos);
            return ifRight.width() <= exactly.toNanos();
        });
        ifLying = ifRight;
        return true;
    }

    private void look(LongUnaryOperator lie) {
        long asked = now();
        OptionalLong second = cluster.find(WallClocks.class)
                .map(clocks -> clocks.wallClock(node))
                .orElse(OptionalLong.empty());
        long answered = now();
        if (second.isPresent()) {
            ifRight = ifRight.and(Ahead.of(second.getAsLong(), asked, answered, nanos -> nanos));
            ifLying = ifLying.and(Ahead.of(second.getAsLong(), asked, answered, lie));
            shown = node + ": its clock shows " + Instant.ofEpochSecond(second.getAsLong()) + " at "
                    + Instant.ofEpochSecond(0, answered).truncatedTo(ChronoUnit.MILLIS);
        }
    }

    Evidence judge(Lie lie) {
        Deadline.await(SEEN_WITHIN, () -> {
            look(lie::told);
            return !ifRight.isPossible() || !ifLying.isPossible();
        });
        if (ifRight.isPossible()) {
            return Evidence.against("clock", shown + ", as a correct clock does");
        }
        return ifLying.isPossible()
                ? Evidence.proof("clock", shown)
                : Evidence.against("clock", shown + ", which is not the intended skew");
    }
}
