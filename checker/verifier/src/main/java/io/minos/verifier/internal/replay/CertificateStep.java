package io.minos.verifier.internal.replay;

import org.jspecify.annotations.Nullable;

/** One step of a certificate. Steps are numbered from 1. */
public sealed interface CertificateStep {
    /** An operation takes effect, exactly as it was recorded. */
    record Perform(long operation) implements CertificateStep {}

    /**
     * A lease expires.
     *
     * @param key behind an adapter, one key of the lease that vanishes by itself
     */
    record Expire(long lease, @Nullable String key) implements CertificateStep {}

    /** Writes that the history does not have bring the store to a revision. */
    record Advance(long revision) implements CertificateStep {}

    /**
     * An operation falls short of the sequential store.
     *
     * @param fault the index of the line that records the fault in whose window that happens
     * @param step the step that is undone, or before which an earlier state is read; 0 for the other deviations
     */
    record Deviate(Deviation deviation, long operation, long fault, int step) implements CertificateStep {}
}
