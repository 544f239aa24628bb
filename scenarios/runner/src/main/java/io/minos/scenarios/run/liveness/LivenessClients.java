package io.minos.scenarios.run.liveness;

import java.time.Duration;
import java.util.List;

/** The capability of a load to take part in the majority heal and in the rounds that look for leaks. */
public interface LivenessClients {
    /** Writes and reads at each of the nodes until all have served, and returns false if the time ran out. */
    boolean awaitService(List<String> nodes, Duration within) throws InterruptedException;

    /** Ends a round whose faults are healed, and returns whether another one is needed. */
    boolean endRound(LeakRounds rounds) throws InterruptedException;
}
