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
import java.util.function.LongSupplier;

/**
 * Leases as sessions, whose keys are ephemeral nodes. ZooKeeper's client would renew its session all the time, so a
 * session has a client only during a request. That client takes it over at its own server, which renews it. Thread-safe.
 */
final class SessionLeases {
    private final class Lease {
        final Session.Identity session;
        /** Is held during a request, since a session has one client at a time. It guards the fields below. */
        final Semaphore turn = new Semaphore(1);

        long renewedNanos = nanoTime.getAsLong();
        boolean expired;

        Lease(Session.Identity session) {
            this.session = session;
        }

        boolean isOverdue() {
            return nanoTime.getAsLong() - renewedNanos > TimeUnit.MILLISECONDS.toNanos(session.timeoutMillis());
        }
    }

    private final Map<Long, Lease> leases = new ConcurrentHashMap<>();
    private final Map<Long, Long> leaseOfSession = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    SessionLeases(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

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
        long startNanos = nanoTime.getAsLong();
        awaitTurn(lease, timeout);
        try {
            return takeOver(lease, request, server, timeout.minusNanos(nanoTime.getAsLong() - startNanos));
        } finally {
            lease.turn.release();
        }
    }

    /**
     * A keep-alive reports an expiry, so that the workload goes on with a new lease. As for any client of ZooKeeper,
     * that is final. An early one is only an error, since a deposed leader may claim it; reads show if keys are lost.
     */
    private Answer takeOver(Lease lease, LeaseAction request, InetSocketAddress server, Duration timeout) {
        if (lease.expired) {
            throw new CallFailedException(new CallError("no-session", true, ""));
        }
        Session session = new Session(server, lease.session).within(timeout);
        try {
            if (request instanceof LeaseAction.Revoke) {
                return new Answer(request, new Event.Facts(session.close().orElseThrow(), 0, null));
            } else if (request instanceof LeaseAction.KeepAlive && session.wasExpired() && lease.isOverdue()) {
                lease.expired = true;
                return new Answer(new LeaseAction.KeepAlive(request.lease(), 0L));
            }
            Answer answer = new Requests(session, this::leaseOf).answer(request);
            lease.renewedNanos = nanoTime.getAsLong();
            return answer;
        } finally {
            session.leave();
        }
    }

    private static void awaitTurn(Lease lease, Duration timeout) {
        try {
            if (lease.turn.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new CallFailedException(new CallError("session-in-use", true, ""));
    }

    private Answer grant(LeaseAction.Grant grant, InetSocketAddress server, Duration timeout) {
        Session session = new Session(
                        server, Session.Identity.ofNew((int) Math.min(Integer.MAX_VALUE, grant.ttl() * 1_000)))
                .within(timeout);
        try {
            Session.Identity granted = session.identity();
            if (granted.timeoutMillis() < 1_000) {
                // A history has whole seconds, and 0 would stand for the time that was requested.
                throw new CallFailedException(
                        new CallError("session-too-short", true, granted.timeoutMillis() + " ms"));
            }
            leaseOfSession.put(granted.id(), grant.lease());
            leases.put(grant.lease(), new Lease(granted));
            return new Answer(new LeaseAction.Grant(grant.lease(), grant.ttl(), granted.timeoutMillis() / 1_000));
        } finally {
            session.leave();
        }
    }
}
