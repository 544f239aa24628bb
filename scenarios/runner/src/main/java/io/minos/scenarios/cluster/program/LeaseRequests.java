package io.minos.scenarios.cluster.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.history.Action;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.Seen;
import io.minos.client.CallError;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.util.Comparator;
import java.util.List;

/** The messages for leases, the keys that are attached to them, and the locks that are held under them. */
record LeaseRequests(Conversation adapter, Written written) {
    private static final String LEASE = "lease";

    Action told(Action request) throws Unanswered {
        if (request instanceof LeaseAction.Grant grant) {
            return grant(grant);
        } else if (request instanceof LeaseAction.KeepAlive renewal) {
            long ttl = granted(renewal.lease()).ttlSeconds();
            boolean alive = adapter.askUnless(
                            body("lease_renew", renewal.lease()).put("ttl", ttl), ErrorCode.KEY_DOES_NOT_EXIST)
                    .isPresent();
            return new LeaseAction.KeepAlive(renewal.lease(), alive ? ttl : 0);
        } else if (request instanceof LeaseAction.Revoke revoke) {
            ask(body("lease_revoke", revoke.lease()));
            return revoke;
        } else if (request instanceof LeaseAction.Put put) {
            written.by(Programs.LEASE, put.key());
            written.attach(put.key() + "=" + put.value(), put.lease());
            ask(body("lease_put", put.lease())
                    .put("key", put.key())
                    .set("value", written.sent(put.key(), put.value())));
            return put;
        } else if (request instanceof LockAction.Try attempt) {
            return lock(attempt);
        } else if (request instanceof LockAction.Release release) {
            String lock = release.key().substring(0, release.key().lastIndexOf('/') + 1);
            boolean held = adapter.askUnless(
                            body("unlock", written.leaseOf(release.key())).put("lock", name(lock)),
                            ErrorCode.KEY_DOES_NOT_EXIST,
                            ErrorCode.PRECONDITION_FAILED)
                    .isPresent();
            return new LockAction.Release(release.key(), held ? 1L : 0L);
        }
        throw new IllegalArgumentException("adapters have no message for this: " + request.says());
    }

    /** The store may use the id that Minos proposes, or answer with one of its own; and it may grant more time. */
    private Action grant(LeaseAction.Grant grant) throws Unanswered {
        ObjectNode body = Message.body("lease_grant").put(LEASE, grant.lease()).put("ttl", grant.ttl());
        ObjectNode answer = adapter.ask(body);
        long ttl = answer.hasNonNull("ttl") ? adapter.integer(answer.get("ttl"), "the ttl of a lease") : grant.ttl();
        if (ttl < 1) {
            throw Unanswered.malformed("answered " + ttl + " as the ttl of a lease, which must be positive");
        }
        written.granted(grant.lease(), new Written.Lease((answer.hasNonNull(LEASE) ? answer : body).get(LEASE), ttl));
        return new LeaseAction.Grant(grant.lease(), grant.ttl(), ttl);
    }

    /** The store does not say who holds a lock that it refuses. A fencing token stands in for the create revision. */
    private Action lock(LockAction.Try attempt) throws Unanswered {
        written.by(Programs.LOCK, attempt.key());
        written.attach(attempt.key(), attempt.lease());
        try {
            JsonNode token = ask(body("lock", attempt.lease()).put("lock", name(attempt.lock())))
                    .path("token");
            Long given = token.isMissingNode() || token.isNull() ? null : adapter.integer(token, "a fencing token");
            return new LockAction.Try(
                    attempt.lock(),
                    attempt.key(),
                    attempt.lease(),
                    true,
                    given == null ? 0 : given,
                    new Seen(new Kv(attempt.key(), "")),
                    given);
        } catch (Unanswered e) {
            if (ErrorCode.PRECONDITION_FAILED.is(e.error())) {
                return new LockAction.Try(attempt.lock(), attempt.key(), attempt.lease(), false, 0, Seen.MISSING);
            }
            throw e;
        }
    }

    /** The history names a lock by a prefix, which ends in a slash. */
    private static String name(String lock) {
        return lock.substring(0, lock.length() - 1);
    }

    /** Returns the keys below a prefix, each with the lease with which Minos wrote its value. */
    List<Kv> list(String prefix) throws Unanswered {
        return adapter.valueByKey(Message.body("list").put("prefix", prefix)).properties().stream()
                .filter(key -> !key.getValue().isNull())
                .map(key -> written.told(key.getKey(), key.getValue()))
                .map(kv -> new Kv(kv.key(), kv.value(), 0, 0, 0, written.leaseOf(kv.key() + "=" + kv.value())))
                .sorted(Comparator.comparing(Kv::key))
                .toList();
    }

    private ObjectNode body(String type, long lease) {
        return Message.body(type).set(LEASE, granted(lease).id());
    }

    private Written.Lease granted(long lease) {
        return written.lease(lease)
                .orElseThrow(() -> new IllegalArgumentException("lease " + lease + " was never granted"));
    }

    private ObjectNode ask(ObjectNode body) throws Unanswered {
        return adapter.askUnless(body, ErrorCode.KEY_DOES_NOT_EXIST)
                .orElseThrow(() -> new Unanswered(new CallError(Leases.NO_LEASE, true, "")));
    }
}
