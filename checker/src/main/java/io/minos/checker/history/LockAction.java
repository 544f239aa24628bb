package io.minos.checker.history;

import io.minos.checker.history.Effects.Change;
import io.minos.checker.history.Effects.Subject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is done with a lock in etcd's recipe: whoever contends has a key of his own under the lock's prefix, with his lease on it;
 * the key with the smallest create revision owns the lock.
 */
public sealed interface LockAction extends Action {
    /** Returns the contender's key, or the key that the lock guards. */
    String key();

    /**
     * One transaction that creates the contender's key if it is missing, and looks whose key is the oldest.
     *
     * A store without revisions has no queue: it either grants the lock, with its fencing token or 0 as {@code create},
     * or refuses it without naming the owner.
     *
     * @param entered whether this created the key
     * @param create the create revision of the contender's key, which is his fence; 0 until it is answered
     * @param owner the oldest key under the lock's prefix; null until it is answered
     * @param token the fencing token of a store without revisions, which may be 0; null if it gave none
     */
    @Name(F.LOCK_TRY)
    record Try(String lock, String key, long lease, @Answer(required = true) boolean entered, @Answer(required = true) long create,
            @Answer(required = true) @Nullable Seen owner, @Answer @Nullable Long token) implements LockAction {
        public Try(String lock, String key, long lease, boolean entered, long create, @Nullable Seen owner) {
            this(lock, key, lease, entered, create, owner, null);
        }
        public Try(String lock, String key, long lease) {
            this(lock, key, lease, false, 0, null);
        }

        /** Whether the answer makes the contender the lock's owner. */
        public boolean owns() {
            return owner != null && owner.kv() != null && owner.kv().key().equals(key);
        }

        @Override
        public Effects effects() {
            Change change = entered || owner != null ? Change.of(entered) : Change.POSSIBLE;
            return new Effects(Subject.KEYS, List.of(key), List.of(new Effects.Write(key, "", lease)), change, true,
                    Effects.shown(owner), false);
        }

        @Override
        public String says() {
            String outcome = owner == null ? "" : owns() ? " → owner" + (create == 0 && token == null ? "" : ", fence " + create)
                    : owner.missing() && !entered ? " → held by another" : " → in the queue";
            return "try lock " + lock + " as " + key + outcome;
        }
    }

    /** Deletes the contender's key. */
    @Name(F.LOCK_RELEASE)
    record Release(String key, @Answer(required = true) @Nullable Long deleted) implements LockAction {
        public Release(String key) {
            this(key, null);
        }

        @Override
        public Effects effects() {
            return Effects.write(new Effects.Write(key, null), Change.ofDeletion(deleted), null);
        }

        @Override
        public String says() {
            return "release " + key + (deleted == null ? "" : " → " + deleted + " deleted");
        }
    }

    /**
     * Of a key that the lock guards, by its owner.
     *
     * @param holder the owner's key
     */
    @Name(F.GUARDED_READ)
    record GuardedRead(String key, String holder, @Answer(required = true) @Name("kv") @Nullable Seen seen) implements LockAction {
        public GuardedRead(String key, String holder) {
            this(key, holder, null);
        }

        @Override
        public Effects effects() {
            return Effects.read(key, seen);
        }

        @Override
        public String says() {
            return "read " + key + " as " + holder + (seen == null ? "" : " → " + seen);
        }
    }

    /**
     * By the lock's owner.
     *
     * @param holder the owner's key
     * @param create its create revision, as told when he became the owner
     * @param fenced whether the write is to happen only if the owner's key still has that create revision
     * @param succeeded null until it is answered; false: the fence refused it
     * @param prev what was there before, when it succeeded
     */
    @Name(F.GUARDED_WRITE)
    record GuardedWrite(String key, String value, String holder, long create, boolean fenced, @Answer(required = true) @Nullable Boolean succeeded,
            @Answer @Nullable Seen prev) implements LockAction {
        public GuardedWrite(String key, String value, String holder, long create, boolean fenced) {
            this(key, value, holder, create, fenced, null, null);
        }

        @Override
        public Effects effects() {
            return Effects.write(new Effects.Write(key, value), Change.of(succeeded), prev);
        }

        @Override
        public String says() {
            String words = "write " + key + "=" + value + " as " + holder + (fenced ? ", fenced by " + create : ", unfenced");
            return Boolean.FALSE.equals(succeeded) ? words + " → refused" : words;
        }
    }
}
