package com.example;

import io.minos.checker.history.Action;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Seen;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** One client of one node. */
record MyClient(HttpClient http, InetSocketAddress node, Duration timeout) implements Store {
    static final String SERVER_ERROR = "server-error";

    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        Action asked = operation.asked();
        return http.sendAsync(request(asked), BodyHandlers.ofString())
                .thenApply(response -> outcome(asked, response))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(MyClient::problem);
    }

    private HttpRequest request(Action asked) {
        if (asked instanceof Action.Write write) {
            return to(write.key()).PUT(BodyPublishers.ofString(write.value())).build();
        }
        return to(asked instanceof Action.Range range ? range.prefix() + "*" : ((Action.Read) asked).key()).build();
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + node.getHostString() + ":" + node.getPort() + "/" + path));
    }

    private static Outcome<Answer> outcome(Action asked, HttpResponse<String> response) {
        if (response.statusCode() == 500) {
            return Outcome.of(new CallError(SERVER_ERROR, false, response.body()));
        }
        return Outcome.ok(new Answer(told(asked, response)));
    }

    /** The question, and what the answer adds to it. */
    private static Action told(Action asked, HttpResponse<String> response) {
        if (asked instanceof Action.Read read) {
            return new Action.Read(read.key(), read.serializable(), response.statusCode() == 404 ? Seen.MISSING : new Seen(new Kv(read.key(), response.body())));
        }
        if (asked instanceof Action.Range range) {
            List<Kv> kvs = response.body().lines().map(line -> line.split(" ", 2)).map(words -> new Kv(words[0], words[1])).toList();
            return new Action.Range(range.prefix(), range.serializable(), kvs, kvs.size());
        }
        return asked;
    }

    /** Who was never reached has certainly done nothing. After any other error, a write may have happened, or may happen later. */
    private static Outcome<Answer> problem(Throwable thrown) {
        Throwable error = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        return Outcome.of(new CallError(error.getClass().getSimpleName(), error instanceof ConnectException, String.valueOf(error.getMessage())));
    }
}
