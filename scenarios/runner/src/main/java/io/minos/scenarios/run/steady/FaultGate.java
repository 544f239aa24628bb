package io.minos.scenarios.run.steady;

import io.minos.nemesis.fault.FaultSpec;
import java.util.Optional;

/** Decides whether the cluster is well enough for a fault. No call blocks. The defaults admit every fault. */
public interface FaultGate {
    FaultGate OPEN = new FaultGate() {};

    /** Returns whether this fault, which is due and has a target, may be injected now. If not, it begins to wait. */
    default boolean admits(FaultSpec spec) {
        return true;
    }

    /** Notes that a fault is due and has no target, which may be because a member is down. */
    default void lacksTarget(FaultSpec spec) {}

    /** Returns whether a fault waits for the steady state. */
    default boolean holdsBack() {
        return false;
    }

    /** Returns for how long faults have waited so far, without the brief waits for a fresh response. */
    default long waitedNanos() {
        return 0;
    }

    /** Returns why the experiment must end at once. */
    default Optional<String> abortReason() {
        return Optional.empty();
    }
}
