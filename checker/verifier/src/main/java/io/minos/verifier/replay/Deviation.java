package io.minos.verifier.replay;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The ways in which a step may fall short of the sequential store. Certificates and baselines store their names. */
public enum Deviation {
    /** A request that changes nothing sees an earlier state. A final read never may. */
    STALE_READ,
    /** A write compares with an earlier state, and changes the present one. */
    LOST_UPDATE,
    /** A conditional write is refused although its condition holds. */
    WRONG_REFUSAL,
    /** A write takes effect once more. */
    DUPLICATE_WRITE,
    /** A write takes effect although it has failed or was refused. */
    FAILED_WRITE_APPLIED,
    /** All changes of one write are undone. */
    LOST_WRITE,
    /** A response of a watch delivers events again. */
    REPEATED_EVENT,
    /** A member answers from a state of its own, on keys that were written by the end of the window and not since. */
    DIVERGENCE,
    /** A write that was never acknowledged takes effect, and is undone. */
    DIRTY_READ;

    /** Returns whether the step undoes an earlier one. */
    public boolean undoes() {
        return this == LOST_WRITE || this == DIRTY_READ;
    }

    public static Optional<Deviation> named(String name) {
        return Stream.of(values())
                .filter(deviation -> deviation.toString().equals(name))
                .findFirst();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
