package io.minos.verifier.history;

import java.util.List;

/**
 * A fault, a change of the leader or the exit of a node.
 *
 * @param line the index of the line that records its beginning
 * @param kinds of a fault: its own kind, and those that it amounts to; otherwise empty
 * @param endNanos {@link Long#MAX_VALUE} if the fault was not healed for certain
 * @param damagesData whether a member may have lost data that it had acknowledged
 */
public record Disturbance(long line, List<String> kinds, long beginNanos, long endNanos, boolean damagesData) {
    Disturbance endingAt(long nanos) {
        return new Disturbance(line, kinds, beginNanos, nanos, damagesData);
    }
}
