package io.minos.verifier.store;

import java.util.function.Predicate;
import java.util.function.ToLongFunction;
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
 * @param isLosable whether a step may undo a change of a key, so that a watch may have seen another history of that key
 * @param acknowledgedMod the revision with which the store acknowledged the write of a value; 0 if it is unknown
 */
public record StoreContract(
        boolean revisions,
        boolean omitsFields,
        boolean skipsEvents,
        boolean othersCompact,
        boolean behindAdapter,
        Predicate<String> isListed,
        Predicate<String> isWatched,
        Predicate<String> isLosable,
        ToLongFunction<KeyEntry> acknowledgedMod) {

    /** Returns whether a response shows a key as the store holds it. Null stands for a key that is absent. */
    public boolean agrees(@Nullable KeyEntry shown, @Nullable KeyEntry held) {
        return difference(shown, held) == null;
    }

    /** Returns the first field in which they differ; null if they agree. */
    public Mismatch.@Nullable Field difference(@Nullable KeyEntry shown, @Nullable KeyEntry held) {
        if (shown == null || held == null) return shown == null && held == null ? null : Mismatch.Field.PRESENCE;
        if (!shown.key().equals(held.key())) return Mismatch.Field.PRESENCE;
        if (!shown.value().equals(held.value())) return Mismatch.Field.VALUE;
        long mod = mod(held);
        if (shown.mod() != 0 && mod != 0 && shown.mod() != mod) return Mismatch.Field.MOD;
        if (!agrees(shown.create(), held.create())) return Mismatch.Field.CREATE;
        if (!agrees(shown.version(), held.version())) return Mismatch.Field.VERSION;
        // A store that reports a key's create revision also reports that the key has no lease.
        boolean showsLease = shown.lease() != 0 || (shown.create() != 0 && !omitsFields);
        return showsLease && shown.lease() != held.lease() ? Mismatch.Field.LEASE : null;
    }

    /** Returns the revision of a key's last change; 0 if it is unknown. */
    long mod(KeyEntry held) {
        return revisions || held.mod() == 0 ? held.mod() : acknowledgedMod.applyAsLong(held);
    }

    /** Returns whether a response shows a revision or a version rightly, or not at all. */
    public boolean agrees(long shown, long held) {
        return !revisions || shown == 0 || shown == held;
    }
}
