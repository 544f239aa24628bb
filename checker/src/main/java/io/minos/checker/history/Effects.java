package io.minos.checker.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an {@link Action} does to the store if it takes effect, as far as its request and its response say. Checks ask
 * these facts and not the action's class. {@link Operation} combines them with the operation's outcome.
 *
 * @param keys the keys that the request names; a range names none
 * @param writes the writes that the request asks for, in order, also if the response refuses them
 * @param change whether a key changes
 * @param reads whether the request asks for the state of keys
 * @param shown every key-value pair that the response shows
 * @param blocks whether the call waits for other clients, so that its duration says nothing about the store
 */
public record Effects(
        Subject subject,
        List<String> keys,
        List<Write> writes,
        Change change,
        boolean reads,
        List<Kv> shown,
        boolean blocks) {
    /** The effects of an operation that this version does not know. */
    public static final Effects UNKNOWN = onNoKey(Subject.UNKNOWN, false);

    /** What an action is about. */
    public enum Subject {
        /** Plain keys. The action's writes and shown pairs are complete, so every check can use them. */
        KEYS,
        /** Keys whose values the store computes, such as counters and lists. Only the workload's check judges them. */
        OBJECTS,
        /** Keys that no other kind of action touches, and that a model of their own judges. They use up revisions. */
        KEY_SPACE,
        /** A lease itself. */
        LEASE,
        /** The store's old revisions, which a compaction discards. */
        REVISIONS,
        /** A stream of events. */
        STREAM,
        /** Users and their permissions. */
        USERS,
        /** The cluster, as an operator sees it. */
        CLUSTER,
        UNKNOWN
    }

    /** Whether an action changes a key. */
    public enum Change {
        /** The request changes nothing at all, so any error means that nothing happened. */
        READ_ONLY,
        /** No key changes: the response refuses the write, or the request changes something else. */
        NONE,
        /** Only a response can tell, and there is none, or the response does not say. */
        POSSIBLE,
        CERTAIN;

        /** Returns the change of a conditional write, given whether it succeeded; null if that is not known. */
        public static Change of(@Nullable Boolean succeeded) {
            return succeeded == null ? POSSIBLE : succeeded ? CERTAIN : NONE;
        }

        static Change ofDeletion(@Nullable Long deleted) {
            return deleted == null ? POSSIBLE : of(deleted > 0);
        }
    }

    /**
     * A write of one key, or an append of one element to an object.
     *
     * @param value null if the key is deleted
     * @param lease the lease that the key is attached to; null if the request has no place for one
     */
    public record Write(
            String key, @Nullable String value, @Nullable Long lease) {
        public Write(String key, @Nullable String value) {
            this(key, value, null);
        }
    }

    public Effects {
        keys = List.copyOf(keys);
        writes = List.copyOf(writes);
        shown = List.copyOf(shown);
    }

    /** Returns the effects of a read of one key; {@code seen} is null without a response. */
    public static Effects read(String key, @Nullable Seen seen) {
        return new Effects(Subject.KEYS, List.of(key), List.of(), Change.READ_ONLY, true, shown(seen), false);
    }

    /** Returns the effects of a write of one key, whose response may show what was there before. */
    public static Effects write(Write write, Change change, @Nullable Seen before) {
        return new Effects(Subject.KEYS, List.of(write.key()), List.of(write), change, false, shown(before), false);
    }

    /** Returns the effects of an action that either reads or updates objects. */
    public static Effects onObjects(List<String> keys, Change change) {
        return new Effects(Subject.OBJECTS, keys, List.of(), change, change == Change.READ_ONLY, List.of(), false);
    }

    static Effects onKeySpace(Change change, boolean blocks) {
        return new Effects(
                Subject.KEY_SPACE, List.of(), List.of(), change, change == Change.READ_ONLY, List.of(), blocks);
    }

    static Effects onNoKey(Subject subject, boolean readOnly) {
        return new Effects(
                subject,
                List.of(),
                List.of(),
                readOnly ? Change.READ_ONLY : Change.NONE,
                false,
                List.of(),
                subject == Subject.STREAM);
    }

    static List<Kv> shown(@Nullable Seen seen) {
        Kv kv = seen == null ? null : seen.kv();
        return kv == null ? List.of() : List.of(kv);
    }

    /** Returns whether a key may change. */
    public boolean mayChange() {
        return change == Change.POSSIBLE || change == Change.CERTAIN;
    }

    /** Returns whether the action is a write: it is about keys or objects, and nothing says that it changed none. */
    public boolean isWrite() {
        return mayChange() && (isOfKeys() || subject == Subject.OBJECTS);
    }

    /** Returns whether the action reads or changes keys, so that the revision in its response is the store's. */
    public boolean isOfKeys() {
        return subject == Subject.KEYS || subject == Subject.KEY_SPACE;
    }
}
