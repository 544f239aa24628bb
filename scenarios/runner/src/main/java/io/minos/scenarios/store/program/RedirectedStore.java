package io.minos.scenarios.store.program;

import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import io.minos.scenarios.maelstrom.ErrorCode;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A client of a store in which only the leader serves. It asks its own node first, so that a deposed leader is still
 * asked, and turns to the others after a refusal. A refused request has had no effect, so none is applied twice.
 *
 * @param candidates all nodes, the most likely leader first
 */
record RedirectedStore(String node, Store own, Supplier<List<String>> candidates, Function<String, Store> connect)
        implements Store {
    static boolean isRefusal(CallError error) {
        return ErrorCode.TEMPORARILY_UNAVAILABLE.is(error);
    }

    @Override
    public void keepSession() {
        own.keepSession();
    }

    @Override
    public boolean lostSession() {
        return own.lostSession();
    }

    @Override
    public void disconnect() {
        own.disconnect();
    }

    /** A watcher whose node refuses goes on to the next node by itself. */
    @Override
    public WatchedStream watch(String watch, WatchSpec spec, WatchSink sink) {
        return own.watch(watch, spec, sink);
    }

    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        Outcome<Answer> outcome = own.perform(operation).join();
        Iterator<String> others = candidates.get().stream().filter(other -> !other.equals(node)).iterator();
        boolean refused = outcome.problem().filter(RedirectedStore::isRefusal).isPresent();
        // A node that is down must not hide the leader behind it, as long as the request certainly had no effect.
        while (refused && others.hasNext() && outcome.problem().filter(CallError::definite).isPresent()) {
            String other = others.next();
            outcome = connect.apply(other).perform(operation).join().map(answer -> answer.from(other));
        }
        return CompletableFuture.completedFuture(outcome);
    }
}
