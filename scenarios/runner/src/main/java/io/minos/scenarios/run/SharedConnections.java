package io.minos.scenarios.run;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Lets the many clients of a large load share a few connections to each node, as the goroutines of a program share
 * etcd's client. Requests on one connection travel in batches, which saves system calls in the client, the relay and
 * the store. A few clients keep a connection each, and so do those of a store that {@linkplain Store#mayBlock blocks}.
 */
final class SharedConnections implements AutoCloseable {
    private static final int UNSHARED_CLIENTS_MAX = 32;
    private static final int CONNECTIONS_PER_NODE = 2;

    private record Slot(String node, int number) {}

    private final boolean shares;
    private final Function<String, Store> connect;
    private final Map<Slot, Store> shared = new ConcurrentHashMap<>();

    /** @param clients how many the load has, on all nodes together */
    SharedConnections(int clients, Function<String, Store> connect) {
        this.shares = clients > UNSHARED_CLIENTS_MAX;
        this.connect = connect;
    }

    /** Returns the connection for the node's client of this number. Disconnecting it leaves the others connected. */
    Store connect(String node, int client) {
        var slot = new Slot(node, client % CONNECTIONS_PER_NODE);
        Store known = shared.get(slot);
        Store store = known == null ? connect.apply(node) : known;
        if (!shares || store.mayBlock()) {
            return store;
        }
        shared.put(slot, store);
        return new Store() {
            @Override
            public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
                return store.perform(operation);
            }

            @Override
            public boolean mayBlock() {
                return false;
            }
        };
    }

    @Override
    public void close() {
        shared.values().forEach(Store::disconnect);
        shared.clear();
    }
}
