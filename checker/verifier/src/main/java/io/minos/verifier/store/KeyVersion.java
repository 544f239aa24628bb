package io.minos.verifier.store;

import org.jspecify.annotations.Nullable;

/**
 * One change of a key.
 *
 * @param entry null for a deletion
 * @param previous what the key held before
 * @param position the number of the certificate's step that made the change, from 1
 * @param operation the operation that made the change; for the expiry of a lease, the one that granted the lease
 */
public record KeyVersion(
        String key,
        @Nullable KeyEntry entry,
        @Nullable KeyEntry previous,
        long revision,
        int position,
        long operation) {
    @Override
    public String toString() {
        return entry == null ? "the deletion of " + key : "the put of " + entry + " into " + key;
    }
}
