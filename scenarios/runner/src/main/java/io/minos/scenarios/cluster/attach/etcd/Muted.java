package io.minos.scenarios.cluster.attach.etcd;

import com.google.protobuf.Message;
import io.minos.client.Endpoint;
import io.minos.client.OpenWatch;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.WatchEnd;
import io.minos.client.WatchListener;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * An endpoint that neither sends nor responds once it is muted: whoever waits for a response waits on.
 *
 * @param sending is given each request before it is sent
 */
record Muted(Endpoint endpoint, BooleanSupplier muted, Consumer<Message> sending) implements Endpoint {
    @Override
    public <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request) {
        var heard = new CompletableFuture<Outcome<R>>();
        unlessMuted(() -> {
            sending.accept(request);
            endpoint.call(rpc, request).thenAccept(outcome -> unlessMuted(() -> heard.complete(outcome)));
        });
        return heard;
    }

    @Override
    public OpenWatch watch(WatchCreateRequest request, WatchListener listener) {
        return watch(request, false, listener);
    }

    @Override
    public OpenWatch watch(WatchCreateRequest request, boolean asksProgress, WatchListener listener) {
        return endpoint.watch(request, asksProgress, new WatchListener() {
            @Override
            public void onResponse(WatchResponse response) {
                unlessMuted(() -> listener.onResponse(response));
            }

            @Override
            public void onEnd(WatchEnd end) {
                unlessMuted(() -> listener.onEnd(end));
            }
        });
    }

    @Override
    public void close() {
        endpoint.close();
    }

    private void unlessMuted(Runnable telling) {
        if (!muted.getAsBoolean()) {
            telling.run();
        }
    }
}
