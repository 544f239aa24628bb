package io.minos.checker.check;

import io.minos.checker.history.index.NodeExit;
import java.time.Duration;
import java.util.List;

/**
 * Decides when a node that exits whenever it is started is dead for good. A node that runs may only be slow, and has
 * all of its time to recover. The runner and the check share this rule, so a run never stops waiting before
 * the check can decide.
 */
public final class CrashLoop {
    /** How long a node must have gone on exiting. A port or a lock that is still taken is free again sooner. */
    public static final Duration BOUND = Duration.ofSeconds(15);
    /** The field of an unexpected exit that quotes the last error in the node's log. */
    public static final String LOGGED = NodeExit.LOGGED;

    private static final int EXITS_MIN = 3;

    private CrashLoop() {}

    /** @param exitsNanos when a node has exited by itself since it last served, in order */
    public static boolean isShownBy(List<Long> exitsNanos) {
        int exits = exitsNanos.size();
        return exits >= EXITS_MIN && exitsNanos.get(exits - 1) - exitsNanos.get(0) >= BOUND.toNanos();
    }
}
