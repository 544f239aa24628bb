package io.minos.scenarios.store.zookeeper;

import io.minos.checker.history.Action;
import io.minos.checker.history.LeaseAction;
import io.minos.client.CallFailedException;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchOptions;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import io.minos.scenarios.store.PrefixWatch;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** A client of one server. The caller's thread waits for the answer. */
record ZooKeeperStore(
        Sessions sessions, SessionLeases leases, InetSocketAddress server, Duration timeout, Queue<Session> inUse)
        implements Store {
    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        try {
            Action request = operation.asked();
            return CompletableFuture.completedFuture(Outcome.ok(
                    request instanceof LeaseAction ofLease
                            ? leases.answer(ofLease, server, timeout)
                            : answer(request)));
        } catch (CallFailedException e) {
            return CompletableFuture.completedFuture(Outcome.of(e.error()));
        }
    }

    private Answer answer(Action request) {
        Session session = sessions.take(server, timeout);
        inUse.add(session);
        try {
            return new Requests(session, leases::leaseOf).answer(request);
        } finally {
            if (inUse.remove(session)) {
                sessions.giveBack(server, session);
            }
        }
    }

    /** The server is left with a session that has no client, until that expires. */
    @Override
    public boolean abort() {
        Session session = inUse.poll();
        if (session != null) {
            session.leave();
        }
        return session != null;
    }

    /** A notification has no value, and before 3.9 no zxid, so a deletion cannot be placed among the other events. */
    @Override
    public WatchSpec supported(WatchSpec spec) {
        return new WatchSpec(
                spec.prefix(),
                spec.startRevision(),
                false,
                false,
                new WatchOptions("", "", false, false, true, false, true, 0));
    }

    @Override
    public WatchedStream watch(String name, WatchSpec spec, WatchSink sink) {
        return PrefixWatch.open(name, sink, stream -> {
            Session session = new Session(server).within(timeout);
            new TreeWatch(session, new Requests(session, leases::leaseOf), spec.prefix(), stream)
                    .follow(spec.startRevision());
        });
    }
}
