package io.minos.scenarios.run.recovery;

import io.minos.checker.history.Action;
import java.util.List;
import java.util.Optional;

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

    /** Returns why the nodes' stacks are needed after the final reads, if they are. */
    default Optional<String> reasonForStacks(boolean recovered) {
        if (!recovered) return Optional.of("a node did not recover");
        return sawNodesDiffer() ? Optional.of("the nodes did not converge") : Optional.empty();
    }
}
