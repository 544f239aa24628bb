package io.minos.checker.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides when a node that exits whenever it is started is dead for good. A node that runs may only be slow, and has
 * all of {@link RecoveryCheck#BOUND}. The runner and the check share this rule, so a run never stops waiting before
 * the check can decide.
 */
public final class CrashLoop {
    /** How long a node must have gone on exiting. A port or a lock that is still taken is free again sooner. */
    public static final Duration BOUND = Duration.ofSeconds(15);
    private static final int EXITS_MIN = 3;

    private CrashLoop() {}

    /** @param exitsNanos when a node has exited by itself since it last served, in order */
    public static boolean isShownBy(List<Long> exitsNanos) {
        int exits = exitsNanos.size();
        return exits >= EXITS_MIN && exitsNanos.get(exits - 1) - exitsNanos.get(0) >= BOUND.toNanos();
    }

    /** Returns when the node has exited by itself, from this time on. */
    static List<Long> exitsNanos(History history, String node, long sinceNanos) {
        List<Long> exits = new ArrayList<>();
        for (Event note : history.notes(F.NODE_STATE)) {
            JsonNode value = note.value();
            if (value != null && note.timeNanos() >= sinceNanos && value.path("node").asText().equals(node)
                    && value.path("detail").asText().startsWith("unexpected")) {
                exits.add(note.timeNanos());
            }
        }
        return exits;
    }
}
