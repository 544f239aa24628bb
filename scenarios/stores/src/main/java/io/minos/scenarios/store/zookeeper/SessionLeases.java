package io.minos.scenarios.store.zookeeper;

import io.minos.checker.history.Event;
import io.minos.checker.history.LeaseAction;
import io.minos.client.CallError;
import io.minos.client.CallFailedException;
import io.minos.client.operation.Answer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Leases as sessions, whose keys are ephemeral nodes. ZooKeeper's client would renew its session all the time, so a
 * session has a client only during a request. That client takes it over at its own server, which renews it. Thread-safe.
 */
final class SessionLeases {
    /** @param turn is held during a request, since a session has one client at a time */
    private record Lease(Session.Identity session, Semaphore turn) {}

    private final Map<Long, Lease> leases = new ConcurrentHashMap<>();
    private final Map<Long, Long> leaseOfSession = new ConcurrentHashMap<>();

    /** Returns the lease of an ephemeral node's owner. A session that is no lease keeps its own number, and 0 is none. */
    long leaseOf(long sessionId) {
        return leaseOfSession.getOrDefault(sessionId, sessionId);
    }

    /** @throws CallFailedException if there is no response */
    Answer answer(LeaseAction request, InetSocketAddress server, Duration timeout) {
        Lease lease = leases.get(request.lease());
        if (request instanceof LeaseAction.Grant grant && lease == null) {
            return grant(grant, server, timeout);
        } else if (request instanceof LeaseAction.Grant || lease == null) {
            throw new CallFailedException(new CallError(lease == null ? "no-session" : "lease-exists", true, ""));
        }
        long startNanos = System.nanoTime();
        awaitTurn(lease, timeout);
        Session session = new Session(server, lease.session()).within(timeout.minusNanos(System.nanoTime() - startNanos));
        try {
            return request instanceof LeaseAction.Revoke ? new Answer(request, new Event.Facts(session.close().orElseThrow(), 0, null))
                    : new Requests(session, this::leaseOf).answer(request);
        } finally {
            session.leave();
            lease.turn().release();
        }
    }

    private static void awaitTurn(Lease lease, Duration timeout) {
        try {
            if (lease.turn().tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new CallFailedException(new CallError("session-in-use", true, ""));
    }

    private Answer grant(LeaseAction.Grant grant, InetSocketAddress server, Duration timeout) {
        Session session = new Session(server, Session.Identity.ofNew((int) Math.min(Integer.MAX_VALUE, grant.ttl() * 1_000))).within(timeout);
        try {
            Session.Identity granted = session.identity();
            if (granted.timeoutMillis() < 1_000) {
                // A history has whole seconds, and 0 would stand for the time that was requested.
                throw new CallFailedException(new CallError("session-too-short", true, granted.timeoutMillis() + " ms"));
            }
            leaseOfSession.put(granted.id(), grant.lease());
            leases.put(grant.lease(), new Lease(granted, new Semaphore(1)));
            return new Answer(new LeaseAction.Grant(grant.lease(), grant.ttl(), granted.timeoutMillis() / 1_000));
        } finally {
            session.leave();
        }
    }
}
