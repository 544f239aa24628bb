package com.example;

import io.minos.checker.history.Action;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.scenarios.store.StoreNodes;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The nodes of one cluster, and where each listens to clients. */
record MyNodes(HttpClient http, Map<String, InetSocketAddress> listening) implements StoreNodes {
    MyNodes(Map<String, InetSocketAddress> listening) {
        this(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(), listening);
    }

    @Override
    public Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
        return new MyClient(http, entrances.get(node), timeout);
    }

    @Override
    public boolean serves(String node) {
        return ask(node, Operation.request(new Action.Read("ready")), Duration.ofSeconds(1)) instanceof Outcome.Ok;
    }

    /** An error is an answer too. */
    @Override
    public boolean answers(String node, Duration within) {
        return ask(node, Operation.request(new Action.Read("ready")), within).problem().filter(error -> !error.name().equals(MyClient.SERVER_ERROR)).isEmpty();
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        return ask(node, Operation.request(new Action.Write(key, "x".repeat(value.length))), Duration.ofSeconds(3)).problem().map(CallError::toString);
    }

    private Outcome<Answer> ask(String node, Operation operation, Duration within) {
        return connect(node, listening, within).perform(operation).join();
    }

    @Override
    public void close() {
        // connections end with the nodes
    }
}
