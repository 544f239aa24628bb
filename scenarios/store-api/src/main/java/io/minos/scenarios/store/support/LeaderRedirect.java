package io.minos.scenarios.store.support;

import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Creates the clients of one cluster in which only the leader serves. A client asks its own node first, so that a
 * deposed leader is still asked, and turns to the others after a refusal. A refused request has had no effect, so none
 * is applied twice. Thread-safe.
 */
public final class LeaderRedirect {
    /** The name of the definite error with which a follower of a store in Java refuses a request. */
    public static final String REFUSED = "refused";

    private final String refusal;
    /** All nodes, the most likely leader first. */
    private final List<String> candidates;

    /** @param refusal the name of the definite error with which a follower refuses a request */
    public LeaderRedirect(Collection<String> nodes, String refusal) {
        this.candidates = new ArrayList<>(nodes);
        this.refusal = refusal;
    }

    /** @param connect returns a client that asks only the given node */
    public Store client(String node, Function<String, Store> connect) {
        return new RedirectedClient(node, connect);
    }

    private synchronized List<String> othersThan(String node) {
        return candidates.stream().filter(other -> !other.equals(node)).toList();
    }

    /** A node that has failed is asked last, so that one which hangs does not keep clients from the leader. */
    private synchronized void rank(String node, boolean served) {
        candidates.remove(node);
        candidates.add(served ? 0 : candidates.size(), node);
    }

    private final class RedirectedClient implements Store {
        private final String node;
        private final Store own;
        private final Function<String, Store> connect;
        private final Map<String, Store> others = new ConcurrentHashMap<>();
        private volatile Store asked;

        RedirectedClient(String node, Function<String, Store> connect) {
            this.node = node;
            this.own = connect.apply(node);
            this.connect = connect;
            asked = own;
        }

        @Override
        public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
            asked = own;
            Outcome<Answer> outcome = own.perform(operation).join();
            rank(node, outcome.success().isPresent());
            boolean refused = isRefusal(outcome);
            Iterator<String> next = othersThan(node).iterator();
            // A node that is down must not hide the leader behind it, as long as the request certainly had no effect.
            while (refused
                    && next.hasNext()
                    && outcome.problem().filter(CallError::definite).isPresent()) {
                String other = next.next();
                asked = others.computeIfAbsent(other, connect);
                Outcome<Answer> latest = asked.perform(operation).join().map(answer -> answer.from(other));
                rank(other, latest.success().isPresent());
                // A follower's refusal must not replace the leader's reason, such as a serialization failure.
                outcome = isRefusal(latest) && !isRefusal(outcome) ? outcome : latest;
            }
            return CompletableFuture.completedFuture(outcome);
        }

        private boolean isRefusal(Outcome<Answer> outcome) {
            return outcome.problem()
                    .filter(error -> error.definite() && error.name().equals(refusal))
                    .isPresent();
        }

        /** A watcher whose node refuses goes on to the next node by itself. */
        @Override
        public WatchedStream watch(String watch, WatchSpec spec, WatchSink sink) {
            return own.watch(watch, spec, sink);
        }

        @Override
        public WatchSpec supported(WatchSpec spec) {
            return own.supported(spec);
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
        public boolean abort() {
            return asked.abort();
        }

        @Override
        public void disconnect() {
            own.disconnect();
            others.values().forEach(Store::disconnect);
        }
    }
}
