package io.minos.verifier.replay;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** One step of a certificate. Steps are numbered from 1. */
public sealed interface CertificateStep {
    /** An operation takes effect, exactly as it was recorded. */
    record Perform(long operation) implements CertificateStep {}

    /** The steps from here on belong to a part with a weaker level, and are numbered from 1 again. */
    record BeginPart(WeakScope.Part part) implements CertificateStep {}

    /**
     * The steps from here on replay a period exactly, and are numbered from 1 again. Each period but the first begins
     * after the window of a fault that has disturbed the store's revisions, and the one before it ends at that fault.
     *
     * @param fault the index of the line that records the fault; {@link Allowances.Window#NO_FAULT} for the first period
     */
    record BeginPeriod(long fault) implements CertificateStep {}

    /**
     * Under a weaker level, an operation takes effect after it has read earlier states.
     *
     * @param snapshot the step before which it sees the keys that {@code reads} does not name
     * @param reads in the order of the operation's reads; the last one of a key also serves its further reads
     */
    record Commit(long operation, int snapshot, List<Read> reads) implements CertificateStep {
        /** A read sees the state that its key had just before a step. */
        public record Read(String key, int step) {}
    }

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
