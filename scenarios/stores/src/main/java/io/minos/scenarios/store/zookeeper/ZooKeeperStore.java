package io.minos.scenarios.store.zookeeper;

import io.minos.client.CallFailedException;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A client of one server. The caller's thread waits for the answer. */
record ZooKeeperStore(Sessions sessions, InetSocketAddress server, Duration timeout) implements Store {
    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        Session session = sessions.take(server, timeout);
        try {
            return CompletableFuture.completedFuture(Outcome.ok(new Requests(session).answer(operation.asked())));
        } catch (CallFailedException e) {
            return CompletableFuture.completedFuture(Outcome.of(e.error()));
        } finally {
            sessions.giveBack(server, session);
        }
    }
}
