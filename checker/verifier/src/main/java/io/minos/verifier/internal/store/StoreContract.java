package io.minos.verifier.internal.store;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the responses of one history are held to, beyond the values of keys.
 *
 * @param revisions whether revisions and versions are replayed
 * @param omitsFields whether the store leaves fields out of some responses, so that a key may lack its lease
 * @param skipsEvents whether the store keeps only the last values of a key, so that a watch may skip older ones
 * @param othersCompact whether the store may be compacted without a request in the history
 * @param behindAdapter whether the store is held to the adapter protocol, in which the keys of a lease may vanish one
 *     by one, and in which the deletion of a missing key may make an event
 * @param isListed whether a read of a prefix must be right about a key
 * @param isWatched whether a watch must be right about a key
 */
public record StoreContract(boolean revisions, boolean omitsFields, boolean skipsEvents, boolean othersCompact,
        boolean behindAdapter, Predicate<String> isListed, Predicate<String> isWatched) {

    /** Returns whether a response shows a key as the store holds it. Null stands for a key that is absent. */
    public boolean agrees(@Nullable KeyEntry shown, @Nullable KeyEntry held) {
        if (shown == null || held == null) return shown == null && held == null;
        // A store that reports a key's create revision also reports that the key has no lease.
        boolean showsLease = shown.lease() != 0 || (shown.create() != 0 && !omitsFields);
        return shown.key().equals(held.key()) && shown.value().equals(held.value())
                && (!showsLease || shown.lease() == held.lease())
                && agrees(shown.create(), held.create()) && agrees(shown.mod(), held.mod())
                && agrees(shown.version(), held.version());
    }

    /** Returns whether a response shows a revision or a version rightly, or not at all. */
    public boolean agrees(long shown, long held) {
        return !revisions || shown == 0 || shown == held;
    }
}
