package io.minos.scenarios.runner;

import io.minos.checker.history.Action;
import java.util.List;

/** The clients' part in the phases that follow the heal. A run calls it from one thread. */
public interface LoadDriver {
    /** Sends requests until the nodes serve again or it is too late, and returns whether they serve. */
    boolean awaitRecovery() throws InterruptedException;

    /** Continues the load for a short time. Called on a recovered cluster, and again while evidence is missing. */
    default void resume() throws InterruptedException {}

    /** Adds responses from outside the load, whose objects {@link #readFinalState} must read too. */
    default void alsoReadBack(List<Action> responses) {}

    /** @param recovered what {@link #awaitRecovery} returned */
    void readFinalState(boolean recovered) throws InterruptedException;

    /** Returns whether the nodes' own states still differed when the final reads ended. */
    default boolean sawNodesDiffer() {
        return false;
    }
}
