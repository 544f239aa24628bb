package io.minos.checker.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides when a node that exits whenever it is started is dead for good. A node that runs may only be slow, and has
 * all of {@link RecoveryCheck#BOUND}. The runner and the check share this rule, so a run never stops waiting before
 * the check can decide.
 */
public final class CrashLoop {
    /** How long a node must have gone on exiting. A port or a lock that is still taken is free again sooner. */
    public static final Duration BOUND = Duration.ofSeconds(15);
    /** The field of an unexpected exit that quotes the last error in the node's log. */
    public static final String LOGGED = "logged";
    private static final int EXITS_MIN = 3;

    private CrashLoop() {}

    /** @param exitsNanos when a node has exited by itself since it last served, in order */
    public static boolean isShownBy(List<Long> exitsNanos) {
        int exits = exitsNanos.size();
        return exits >= EXITS_MIN && exitsNanos.get(exits - 1) - exitsNanos.get(0) >= BOUND.toNanos();
    }

    /** Returns a sentence that quotes why the node last exited by itself; empty if the history does not say. */
    public static Optional<String> lastCause(History history, String node) {
        return history.notes(F.NODE_STATE).stream().map(Event::value).filter(Objects::nonNull)
                .filter(value -> value.path("node").asText().equals(node) && value.hasNonNull(LOGGED))
                .reduce((earlier, later) -> later).map(value -> node + " logged: " + value.path(LOGGED).asText())
                .map(sentence -> sentence.endsWith(".") ? sentence : sentence + ".");
    }

    /** Returns when the node has exited by itself, from this time on. */
    public static List<Long> exitsNanos(History history, String node, long sinceNanos) {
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
