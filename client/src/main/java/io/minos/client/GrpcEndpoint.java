package io.minos.client;

import com.google.protobuf.Message;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Status;
import io.minos.etcd.api.LeaseKeepAliveRequest;
import io.minos.etcd.api.LeaseKeepAliveResponse;
import io.minos.etcd.api.RangeStreamResponse;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchProgressRequest;
import io.minos.etcd.api.WatchRequest;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC client of one endpoint, over a connection of its own. It sends each request once, and every call ends as an
 * {@link Outcome}, at the latest at its timeout. Lease renewals share one long stream. Futures complete on a thread of
 * the transport, which must not be blocked. Thread-safe.
 */
public final class GrpcEndpoint implements Endpoint, Streams {
    /** Fixed, because measuring the best size costs a ping for almost every response. */
    private static final int WINDOW_BYTES = 1 << 20;

    private final GrpcTransport transport;
    private final URI endpoint;
    private final long timeoutNanos;
    private final GrpcConnection connection;
    /** Those of the streams that have a window of their own. */
    private final Set<GrpcConnection> streamConnections = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;
    /** Belongs to the connection's event loop. */
    private @Nullable KeepAliveStream keepAlives;

    /**
     * @param endpoint such as {@code http://127.0.0.1:2379}; {@code https} means TLS
     * @param timeout for each call; streams have none
     */
    public GrpcEndpoint(GrpcTransport transport, String endpoint, Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("timeout must be positive: " + timeout);
        }
        this.endpoint = URI.create(endpoint);
        if (this.endpoint.getHost() == null) {
            throw new IllegalArgumentException("the endpoint must be a URL with a host: " + endpoint);
        }
        this.transport = transport;
        this.timeoutNanos = timeout.toNanos();
        this.connection = new GrpcConnection(transport, this.endpoint, WINDOW_BYTES);
    }

    private GrpcEndpoint(GrpcEndpoint shared, Supplier<String> token) {
        this.endpoint = shared.endpoint;
        this.transport = shared.transport.withToken(token);
        this.timeoutNanos = shared.timeoutNanos;
        this.connection = shared.connection;
    }

    @Override
    public GrpcEndpoint withToken(Supplier<String> token) {
        return new GrpcEndpoint(this, token);
    }

    /** Of a method that streams responses, this returns the first one, except of {@link Rpc#RANGE_STREAM}. */
    @Override
    public <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request) {
        var outcome = new CompletableFuture<Outcome<R>>();
        Deadline deadline = Deadline.after(timeoutNanos, TimeUnit.NANOSECONDS);
        String token = transport.token();
        boolean accepted = connection.execute(() -> {
            try {
                start(rpc, request, deadline, token, outcome);
            } catch (RuntimeException bug) {
                outcome.completeExceptionally(bug);
            }
        });
        if (!accepted) {
            outcome.complete(rpc.failed(request, GrpcConnection.CLOSED));
        }
        return outcome;
    }

    @SuppressWarnings("unchecked") // R is the keep-alive's response if Q is its request
    private <Q extends Message, R extends Message> void start(
            Rpc<Q, R> rpc, Q request, Deadline deadline, String token, CompletableFuture<Outcome<R>> outcome) {
        if (connection.isClosed()) {
            outcome.complete(rpc.failed(request, GrpcConnection.CLOSED));
        } else if (request instanceof LeaseKeepAliveRequest renewal) {
            keepAlives(token).renew(renewal, deadline, (CompletableFuture<Outcome<LeaseKeepAliveResponse>>)
                    (CompletableFuture<?>) outcome);
        } else {
            new SingleCall<>(rpc, request, outcome).send(deadline, token);
        }
    }

    private KeepAliveStream keepAlives(String token) {
        if (keepAlives == null || !keepAlives.accepts(token)) {
            if (keepAlives != null) {
                keepAlives.finish();
            }
            keepAlives = new KeepAliveStream(connection, token, transport.nextRequiresLeader());
        }
        return keepAlives;
    }

    @Override
    public boolean mayBlock() {
        return false;
    }

    @Override
    public Optional<Streams> streams() {
        return Optional.of(this);
    }

    @Override
    public <Q extends Message, R extends Message> Sender<Q> open(Rpc<Q, R> rpc, Options options, Listener<R> listener) {
        boolean withLeader = options.requiresLeader() || transport.nextRequiresLeader();
        if (options.windowBytes() == 0) {
            return GrpcStream.open(connection, rpc, transport.token(), withLeader, listener);
        }
        var own = new GrpcConnection(transport, endpoint, options.windowBytes());
        streamConnections.add(own);
        if (closed) {
            own.close();
        }
        return GrpcStream.open(own, rpc, transport.token(), withLeader, Listener.of(listener::onResponse, end -> {
            streamConnections.remove(own);
            own.close();
            listener.onEnd(end);
        }));
    }

    @Override
    public OpenWatch watch(WatchCreateRequest request, WatchListener listener) {
        return watch(request, false, listener);
    }

    @Override
    public OpenWatch watch(WatchCreateRequest request, boolean asksProgress, WatchListener listener) {
        Sender<WatchRequest> stream =
                open(Rpc.WATCH, Options.DEFAULT, Listener.of(listener::onResponse, listener::onEnd));
        stream.request(Integer.MAX_VALUE);
        stream.send(WatchRequest.newBuilder().setCreateRequest(request).build());
        if (asksProgress) {
            stream.send(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build());
        }
        return stream;
    }

    @Override
    public void close() {
        closed = true;
        connection.close();
        streamConnections.forEach(GrpcConnection::close);
    }

    /** One request and its response, which counts only if the status that follows it is OK. */
    private final class SingleCall<Q extends Message, R extends Message> extends GrpcConnection.Exchange<R> {
        private final Rpc<Q, R> rpc;
        private final Q request;
        private final CompletableFuture<Outcome<R>> outcome;
        private final boolean requiresLeader = transport.nextRequiresLeader();
        private @Nullable ClientCall<Message, R> call;
        private @Nullable R response;

        SingleCall(Rpc<Q, R> rpc, Q request, CompletableFuture<Outcome<R>> outcome) {
            connection.super();
            this.rpc = rpc;
            this.request = request;
            this.outcome = outcome;
        }

        void send(Deadline deadline, String token) {
            call = start(rpc, deadline, token, requiresLeader);
            call.request(2); // a second response must not keep the status from arriving
            call.sendMessage(request);
            call.halfClose();
        }

        @Override
        @SuppressWarnings("unchecked") // The builder of a message builds that type of message.
        public void onMessage(R message) {
            if (message instanceof RangeStreamResponse && call != null) {
                response = response == null
                        ? message
                        : (R) response.toBuilder().mergeFrom(message).build();
                call.request(1);
                return;
            }
            response = message;
            if (rpc.streamed() && outcome.complete(Outcome.ok(message)) && call != null) {
                call.cancel("the first response is enough", null);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (!outcome.isDone()) {
                outcome.complete(
                        status.isOk() && response != null
                                ? Outcome.ok(response)
                                : rpc.failed(request, failure(status), requiresLeader));
            }
        }
    }
}
