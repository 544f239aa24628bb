package io.minos.checker.history;

import io.minos.checker.history.Effects.Change;
import io.minos.checker.history.Effects.Subject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A call of etcd's lock service ({@code v3lockpb}) or its election service ({@code v3electionpb}). Both keep a queue
 * of keys under a name, one for each lease; the oldest key holds the lock, or leads. No other kind of operation touches
 * these keys.
 */
public sealed interface ElectionAction extends Action {
    String LOCK = "service-lock";
    String UNLOCK = "service-unlock";
    String CAMPAIGN = "election-campaign";
    String PROCLAIM = "election-proclaim";
    String LEADER = "election-leader";
    String OBSERVE = "election-observe";
    String RESIGN = "election-resign";

    /** The names of these calls in the history. */
    List<String> NAMES = List.of(LOCK, UNLOCK, CAMPAIGN, PROCLAIM, LEADER, OBSERVE, RESIGN);

    /** Returns the name of the lock or election. */
    String name();

    @Override
    default String firstKey() {
        return name();
    }

    /** Returns whether this call writes without waiting for other clients, so that it shows that writes work. */
    default boolean writes() {
        return effects().isWrite() && !effects().blocks();
    }

    /** Returns the key that the services make for a lease. */
    static String keyOf(String name, long lease) {
        return name + "/" + Long.toHexString(lease);
    }

    /** A call that creates its key, and then blocks until all older keys are gone. If it gives up, it deletes the key. */
    sealed interface Acquire extends ElectionAction {
        long lease();

        @Nullable
        String key();
    }

    @Name(LOCK)
    record Lock(
            String name,
            long lease,
            @Answer(required = true) @Nullable String key) implements Acquire {
        @Override
        public Effects effects() {
            return Effects.onKeySpace(Change.POSSIBLE, true);
        }

        @Override
        public String says() {
            return "lock " + name + " with lease " + lease + (key == null ? "" : " → " + key);
        }
    }

    @Name(UNLOCK)
    record Unlock(String name, String key) implements ElectionAction {
        @Override
        public Effects effects() {
            return Effects.onKeySpace(Change.POSSIBLE, false);
        }

        @Override
        public String says() {
            return "unlock " + key;
        }
    }

    /** @param rev the create revision of the key */
    @Name(CAMPAIGN)
    record Campaign(
            String name,
            long lease,
            String value,
            @Answer(required = true) @Nullable String key,
            @Answer(required = true) long rev)
            implements Acquire {
        @Override
        public Effects effects() {
            return Effects.onKeySpace(Change.CERTAIN, true);
        }

        @Override
        public String says() {
            return "campaign in " + name + " with lease " + lease + " and value " + value
                    + (key == null ? "" : " → " + key + ", created at " + rev);
        }
    }

    /** Changes the value of the key, if it has this create revision. */
    @Name(PROCLAIM)
    record Proclaim(String name, String key, long rev, long lease, String value) implements ElectionAction {
        @Override
        public Effects effects() {
            return Effects.onKeySpace(Change.CERTAIN, false);
        }

        @Override
        public String says() {
            return "proclaim " + value + " as " + key + ", created at " + rev;
        }
    }

    /** Reads the oldest key. Without any, it fails with {@code election-no-leader}. */
    @Name(LEADER)
    record Leader(
            String name,
            @Answer(required = true) @Name("kv") @Nullable Seen seen) implements ElectionAction {
        @Override
        public Effects effects() {
            return Effects.onKeySpace(Change.READ_ONLY, false);
        }

        @Override
        public String says() {
            return "read the leader of " + name + (seen == null ? "" : " → " + (seen.kv() == null ? seen : seen.kv()));
        }
    }

    /** Follows the leaders and their values on a stream, which the client closes after a short while. */
    @Name(OBSERVE)
    record Observe(
            String name, @Answer(required = true) @Nullable List<Observed> responses) implements ElectionAction {
        public Observe {
            responses = responses == null ? null : List.copyOf(responses);
        }

        @Override
        public Effects effects() {
            return Effects.onNoKey(Subject.STREAM, true);
        }

        @Override
        public String says() {
            return "observe " + name + (responses == null ? "" : " → " + responses);
        }
    }

    /** @param revision of the response's header */
    record Observed(long revision, @Name("kv") Seen seen) {
        @Override
        public String toString() {
            return (seen.kv() == null ? seen : seen.kv()) + " at revision " + revision;
        }
    }

    /** Deletes the key, if it has this create revision, and succeeds in either case. */
    @Name(RESIGN)
    record Resign(String name, String key, long rev, long lease) implements ElectionAction {
        @Override
        public Effects effects() {
            return Effects.onKeySpace(Change.POSSIBLE, false);
        }

        @Override
        public String says() {
            return "resign as " + key + ", created at " + rev;
        }
    }
}
