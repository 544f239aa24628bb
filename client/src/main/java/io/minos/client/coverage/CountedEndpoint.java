package io.minos.client.coverage;

import com.google.protobuf.Message;
import io.minos.checker.history.Credentials;
import io.minos.client.Endpoint;
import io.minos.client.ErrorTable;
import io.minos.client.OpenWatch;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.Streams;
import io.minos.client.WatchEnd;
import io.minos.client.WatchListener;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.TxnResponse;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchProgressRequest;
import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Counts what goes through an endpoint, and changes nothing. It overrides every method of {@link Endpoint}, the
 * default ones too, so that the transport's own are called.
 */
record CountedEndpoint(Endpoint transport, RequestCounter counter) implements Endpoint {
    private static final WatchRequest PROGRESS_REQUEST = WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build();

    @Override
    public <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request) {
        RequestCounter.Request counted = counter.sent(ApiSchema.ETCD.rowsOf(request, rpc.streamed()));
        return transport.call(rpc, request).thenApply(outcome -> {
            if (outcome instanceof Outcome.Ok<R> ok) {
                if (request instanceof TxnRequest txn && ok.value() instanceof TxnResponse response) {
                    counted.answered(ApiSchema.ETCD.executedRowsOf(txn, response));
                } else {
                    counted.answered();
                }
            } else if (outcome.problem().filter(ErrorTable::provesNotSent).isPresent()) {
                counted.neverLeft();
            }
            return outcome;
        });
    }

    @Override
    public OpenWatch watch(WatchCreateRequest request, WatchListener listener) {
        return watch(request, false, listener);
    }

    @Override
    public OpenWatch watch(WatchCreateRequest request, boolean asksProgress, WatchListener listener) {
        CountedStream stream = new CountedStream(counter);
        stream.sending(WatchRequest.newBuilder().setCreateRequest(request).build());
        if (asksProgress) {
            stream.sending(PROGRESS_REQUEST);
        }
        return transport.watch(request, asksProgress, new WatchListener() {
            @Override
            public void onResponse(WatchResponse response) {
                stream.received(response);
                listener.onResponse(response);
            }

            @Override
            public void onEnd(WatchEnd end) {
                stream.ended(end);
                listener.onEnd(end);
            }
        });
    }

    @Override
    public Endpoint withToken(Supplier<String> token) {
        return new CountedEndpoint(transport.withToken(token), counter);
    }

    @Override
    public Endpoint as(Credentials user) {
        return new CountedEndpoint(transport.as(user), counter);
    }

    @Override
    public void whenOverdue(Runnable task) {
        transport.whenOverdue(task);
    }

    @Override
    public Optional<Streams> streams() {
        return transport.streams().map(streams -> new CountedStreams(streams, counter));
    }

    @Override
    public boolean mayBlock() {
        return transport.mayBlock();
    }

    @Override
    public void close() {
        transport.close();
    }
}
