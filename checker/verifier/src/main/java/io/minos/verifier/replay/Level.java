package io.minos.verifier.replay;

import java.util.Optional;

/**
 * A guarantee that is weaker than linearizability; see docs/reference/guarantees.md. Each level demands one order of
 * the commits, in which every read returns a state that its key has had (Crooks et al., "Seeing is believing", 2017).
 *
 * @param writersConflict whether an operation must have seen the last write of each key that it writes. With
 *     {@link Sight#COMMITTED}, that applies only to a key that it has read.
 */
public record Level(Sight sight, boolean writersConflict, Order order) {
    /** The states that the reads of an operation may see. */
    public enum Sight {
        /** Each read sees any state before the commit. */
        COMMITTED,
        /** Each read sees a state after its own client's earlier writes of that key. */
        OWN_WRITES,
        /** All reads see one state, which follows the operations that the order puts first. */
        SNAPSHOT,
        /** All reads see the state just before the commit. */
        SERIAL
    }

    /** The pairs of operations that must commit in their real order, if one completes before the other begins. */
    public enum Order {
        NONE,
        SESSION_PER_KEY,
        SESSION,
        REAL_TIME
    }

    /** Returns the definition of a value of {@code reads}; empty if there is none here. */
    static Optional<Level> ofReads(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "sequential" -> new Level(Sight.SERIAL, false, Order.SESSION);
                    case "read-your-writes" -> new Level(Sight.OWN_WRITES, false, Order.SESSION_PER_KEY);
                    case "eventual" -> new Level(Sight.COMMITTED, false, Order.SESSION_PER_KEY);
                    default -> null;
                });
    }

    /** Returns the definition of a value of {@code isolation}; empty if there is none here. */
    static Optional<Level> ofIsolation(String name) {
        Order order = name.startsWith("strong-session-")
                ? Order.SESSION
                : name.matches("(strong|strict)-.*") ? Order.REAL_TIME : Order.NONE;
        return Optional.ofNullable(
                switch (name.replaceFirst("^(strong-session|strong|strict)-", "")) {
                    case "read-committed" -> new Level(Sight.COMMITTED, false, order);
                    case "cursor-stability" -> new Level(Sight.COMMITTED, true, order);
                    case "prefix" -> new Level(Sight.SNAPSHOT, false, order);
                    case "snapshot-isolation" -> new Level(Sight.SNAPSHOT, true, order);
                    case "repeatable-read", "serializable" -> new Level(Sight.SERIAL, false, order);
                    default -> null;
                });
    }
}
