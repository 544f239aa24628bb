package io.minos.scenarios.runner.internal.schedule;

/** What injects faults beside the load, as the thread of the load sees it. */
public interface RunningFaults {
    /** Returns whether a fault is being injected, is in force or is being healed. */
    boolean hasFault();

    /** Returns whether the next fault waits until every node serves. */
    boolean awaitsRecovery();

    /** Heals everything now, whatever is under way, and injects nothing more. */
    void abort();
}
