package io.minos.verifier.internal.store;

import org.jspecify.annotations.Nullable;

/**
 * One change of a key.
 *
 * @param entry null for a deletion
 * @param previous what the key held before
 * @param position the number of the certificate's step that made the change, from 1
 * @param operation the operation that made the change; {@link #NO_OPERATION} for the end of a lease
 */
public record KeyVersion(String key, @Nullable KeyEntry entry, @Nullable KeyEntry previous, long revision,
        int position, long operation) {
    public static final long NO_OPERATION = -1;

    @Override
    public String toString() {
        return entry == null ? "the deletion of " + key : "the put of " + entry + " into " + key;
    }
}
