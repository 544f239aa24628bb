package io.minos.checker.history;

import io.minos.checker.history.Effects.Change;
import io.minos.checker.history.Effects.Subject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What is done with a lease. Ids are the client's choice as a rule, so that a grant of unknown outcome has a name all the same. */
public sealed interface LeaseAction extends Action {
    @Override
    default Effects effects() {
        return Effects.onNoKey(Subject.LEASE, this instanceof TimeToLive);
    }

    /** 0 in a grant that leaves the choice to the server, until it is answered. */
    long lease();

    /**
     * @param ttl seconds asked for
     * @param granted seconds given, which may be more; 0 until it is answered
     */
    @Name(F.LEASE_GRANT)
    record Grant(long lease, long ttl, @Answer long granted) implements LeaseAction {
        public Grant(long lease, long ttl) {
            this(lease, ttl, 0);
        }

        @Override
        public String says() {
            return "grant lease " + lease + " for " + ttl + " s" + (granted == 0 ? "" : " → " + granted + " s");
        }
    }

    /** @param ttl seconds the lease lives on; 0: it is gone; null until it is answered */
    @Name(F.LEASE_KEEP_ALIVE)
    record KeepAlive(long lease, @Answer(required = true) @Nullable Long ttl) implements LeaseAction {
        public KeepAlive(long lease) {
            this(lease, null);
        }

        @Override
        public String says() {
            return "keep lease " + lease + " alive" + (ttl == null ? "" : ttl == 0 ? " → it is gone" : " → " + ttl + " s");
        }
    }

    /**
     * @param withKeys whether the attached keys are requested
     * @param ttl whole seconds that remain, which may be negative; -1 if there is no such lease
     * @param granted seconds that the lease was granted for; 0 if there is no such lease
     */
    @Name(F.LEASE_TIME_TO_LIVE)
    record TimeToLive(long lease, boolean withKeys, @Answer(required = true) long ttl, @Answer(required = true) long granted,
            @Answer(required = true) @Nullable List<String> keys) implements LeaseAction {
        public TimeToLive {
            keys = keys == null ? null : List.copyOf(keys);
        }

        public TimeToLive(long lease, boolean withKeys) {
            this(lease, withKeys, 0, 0, null);
        }

        @Override
        public String says() {
            return "time to live of lease " + lease + (keys == null ? "" : granted == 0 ? " → it is gone"
                    : " → " + ttl + " of " + granted + " s" + (withKeys || !keys.isEmpty() ? ", keys " + keys : ""));
        }
    }

    @Name(F.LEASE_REVOKE)
    record Revoke(long lease) implements LeaseAction {
        @Override
        public String says() {
            return "revoke lease " + lease;
        }
    }

    /** The key hangs on the lease, and goes with it: such keys are judged by the checks {@code lease} and {@code lock} alone. */
    @Name(F.LEASE_PUT)
    record Put(long lease, String key, String value) implements LeaseAction {
        @Override
        public Effects effects() {
            return Effects.write(new Effects.Write(key, value, lease), Change.CERTAIN, null);
        }

        @Override
        public String says() {
            return "put " + key + "=" + value + " on lease " + lease;
        }
    }
}
