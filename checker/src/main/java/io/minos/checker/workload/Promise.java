package io.minos.checker.workload;

import io.minos.checker.check.Ruling;

/** A promise, with all that was told of one object. */
@FunctionalInterface
public interface Promise {
    /**
     * Tells the ruling what breaks it, and what keeps it from being judged.
     *
     * @return what was judged, for a verdict of VALID
     */
    String judge(Ruling ruling);

    /** Returns whether the promise holds only because no read of this object shows a write. */
    default boolean isVacuous() {
        return false;
    }
}
