package io.minos.verifier.store;

import java.util.Objects;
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
    /** A search with lost writes looks versions up all the time, and hashing both entries would take half of it. */
    @Override
    public int hashCode() {
        return 31 * position + key.hashCode();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeyVersion that
                && position == that.position
                && revision == that.revision
                && operation == that.operation
                && key.equals(that.key)
                && Objects.equals(entry, that.entry)
                && Objects.equals(previous, that.previous);
    }

    @Override
    public String toString() {
        return entry == null ? "the deletion of " + key : "the put of " + entry + " into " + key;
    }
}
