package io.minos.verifier.action;

import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.SequentialStore.LiveLease;
import java.util.Arrays;
import java.util.Comparator;

/** The instructions that grant, renew and end leases. */
public final class LeaseInstructions {
    public static final String LEASE_NOT_FOUND = "lease-not-found";
    public static final String LEASE_EXISTS = "lease-exists";

    /** The store's clock may be 1% faster than the history's. */
    private static final double NANOS_PER_LEASE_SECOND = 0.99e9;
    /** The order of code points is the order of the bytes in UTF-8. */
    private static final Comparator<String> BYTE_ORDER =
            Comparator.comparing(key -> key.codePoints().toArray(), Arrays::compare);

    private LeaseInstructions() {}

    static void refuseIfEnded(Execution execution, long lease) {
        execution.refuseIf(execution.lease(lease) == null, LEASE_NOT_FOUND, new Cell.OfLease(lease));
    }

    /** The store cannot begin to count a time to live before the request was sent. */
    private static long livesUntil(long sentNanos, long ttlSeconds) {
        return (long) (sentNanos + ttlSeconds * NANOS_PER_LEASE_SECOND);
    }

    /** @param granted the seconds that the response states, which may be more than {@code requested}; 0 if none */
    public record Grant(long lease, long requested, long granted, long sentNanos) implements Instruction {
        @Override
        public void perform(Execution execution) {
            var cell = new Cell.OfLease(lease);
            execution.refuseIf(execution.lease(lease) != null, LEASE_EXISTS, cell);
            execution.require(
                    granted == 0 || granted >= requested,
                    cell,
                    () -> "it grants " + granted + " s, which is less than the " + requested + " s requested");
            execution.setLease(lease, new LiveLease(granted, livesUntil(sentNanos, Math.max(requested, granted))));
        }

        @Override
        public Instruction request() {
            return new Grant(lease, requested, 0, sentNanos);
        }

        @Override
        public boolean writes() {
            return true;
        }
    }

    /** Renews a lease for the seconds that the response states, or claims that the lease has ended if they are 0. */
    public record Renew(long lease, long ttlSeconds, long sentNanos) implements Instruction {
        @Override
        public void perform(Execution execution) {
            var cell = new Cell.OfLease(lease);
            LiveLease old = execution.lease(lease);
            execution.require(
                    (old != null) == writes(),
                    cell,
                    () -> writes()
                            ? "it renews " + cell + ", which does not exist"
                            : "it finds no " + cell + ", which exists");
            if (old == null || !writes()) return;
            execution.require(
                    old.ttlSeconds() == 0 || old.ttlSeconds() == ttlSeconds,
                    cell,
                    () -> "it renews " + cell + " for " + ttlSeconds + " s, and not for " + old.ttlSeconds() + " s");
            execution.setLease(
                    lease,
                    new LiveLease(
                            old.ttlSeconds(), Math.max(old.livesUntilNanos(), livesUntil(sentNanos, ttlSeconds))));
        }

        @Override
        public boolean writes() {
            return ttlSeconds > 0;
        }

        /** A renewal can only make a lease last longer, which a lease may do anyway. */
        @Override
        public Instruction request() {
            return NOTHING;
        }
    }

    /**
     * Ends a lease, and deletes its keys at one revision.
     *
     * @param mustExist false for a store that may answer the revocation of an ended lease with a success
     */
    public record Revoke(long lease, boolean mustExist) implements Instruction {
        @Override
        public void perform(Execution execution) {
            if (mustExist) refuseIfEnded(execution, lease);
            execution.setLease(lease, null);
            execution.store().keysOf(lease).stream().sorted(BYTE_ORDER).forEach(execution::delete);
        }

        @Override
        public boolean writes() {
            return true;
        }
    }
}
