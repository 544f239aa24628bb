package io.minos.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.etcd.api.MemberListRequest;
import io.minos.etcd.api.MemberListResponse;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.PutResponse;
import io.minos.etcd.api.StatusRequest;
import io.minos.etcd.api.StatusResponse;
import io.minos.etcd.api.WatchCreateRequest;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.CompletableResponseListener;
import org.eclipse.jetty.client.ContentResponse;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.client.Result;
import org.eclipse.jetty.http.HttpMethod;
import org.jspecify.annotations.Nullable;

/**
 * A client of one endpoint of etcd, over connections of its own. Sends each request once; never retries, never
 * changes the endpoint. Every call ends, at the latest at its timeout, as an {@link Outcome}. Thread-safe.
 *
 * <p>Calls go through the JSON gateway, or by gRPC if an {@link EtcdConnector} made the client so. Pages such as
 * {@code /metrics} and {@link #watch} always use HTTP; a watch by gRPC is one of the {@link #streams}.
 */
public final class EtcdClient implements Endpoint {
    private static final String JSON = "application/json";
    /** What a call may outlast its timeout by before the client itself is judged broken. */
    private static final Duration GRACE = Duration.ofSeconds(10);
    /** How long after its timeout a request that Jetty has not ended counts as lost. */
    private static final Duration LOST_AFTER = Duration.ofSeconds(2);

    private final Supplier<HttpTransport> http;
    private final @Nullable GrpcEndpoint grpc;
    private final String endpoint;
    private final Duration timeout;
    /** Stands for the connections to the gateway, and says whether there may be any. */
    private final AtomicBoolean owner;
    /** Set while {@code /debug/vars} stands in for a refused {@code Status}, so that polls need one request. */
    private volatile @Nullable Outcome<StatusResponse> statusRefusal;

    /**
     * @param endpoint such as {@code http://127.0.0.1:2379}, without a path
     * @param timeout for each call, from hand-over to the last byte of the answer; watches have none
     */
    public EtcdClient(HttpTransport http, String endpoint, Duration timeout) {
        this(() -> http, endpoint, timeout, null);
    }

    EtcdClient(Supplier<HttpTransport> http, String endpoint, Duration timeout, @Nullable GrpcEndpoint grpc) {
        this(http, endpoint, timeout, grpc, new AtomicBoolean());
    }

    private EtcdClient(Supplier<HttpTransport> http, String endpoint, Duration timeout, @Nullable GrpcEndpoint grpc,
            AtomicBoolean owner) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("timeout must be positive: " + timeout);
        }
        this.http = http;
        this.grpc = grpc;
        this.endpoint = endpoint;
        this.timeout = timeout;
        this.owner = owner;
    }

    @Override
    public EtcdClient withToken(Supplier<String> token) {
        return new EtcdClient(() -> http.get().withAuthorization(token), endpoint, timeout,
                grpc == null ? null : grpc.withToken(token), owner);
    }

    /** The future completes on a thread of the transport: do not block there. */
    @Override
    public <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request) {
        if (grpc != null) {
            return grpc.call(rpc, request);
        }
        owner.set(true);
        var exchange = new Exchange<>(rpc, request);
        Request sent = post(rpc.path(), ProtoJson.write(request), owner)
                .timeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .onRequestBegin(exchange.call)
                .onResponseBegin(exchange.call)
                .onResponseContent(exchange::onContent);
        sent.send(exchange::onComplete);
        return withDeadline(sent, exchange.outcome).exceptionally(lost ->
                rpc.failed(request, new Failure.Broken(Failure.Stage.SENT, Failure.Cause.TIMEOUT, "no response in time")));
    }

    /** Jetty can lose a request together with its timeout if the connection closes just as the request is sent. */
    private <T> CompletableFuture<T> withDeadline(Request request, CompletableFuture<T> result) {
        return result.orTimeout(timeout.plus(LOST_AFTER).toNanos(), TimeUnit.NANOSECONDS).whenComplete((value, failure) -> {
            if (failure != null) {
                request.abort(failure);
            }
        });
    }

    @Override
    public boolean mayBlock() {
        return false;
    }

    @Override
    public Optional<Streams> streams() {
        return Optional.ofNullable(grpc);
    }

    /** The connection for pages such as {@code /metrics} ends by itself when it has been idle for some time. */
    @Override
    public void close() {
        if (owner.getAndSet(false)) {
            http.get().hangUp(owner);
        }
        if (grpc != null) {
            grpc.close();
        }
    }

    /** As {@link #call}, waiting for the outcome. */
    public <Q extends Message, R extends Message> Outcome<R> await(Rpc<Q, R> rpc, Q request) {
        try {
            return call(rpc, request).get(timeout.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Outcome.of(ErrorTable.classify(new Failure.Broken(Failure.Stage.SENT, Failure.Cause.BROKEN, "interrupted")));
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the client lost track of a call to " + endpoint + rpc.path(), e);
        }
    }

    public Outcome<PutResponse> put(String key, String value) {
        return await(Rpc.PUT, PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFromUtf8(value)).build());
    }

    public Outcome<MemberListResponse> memberList() {
        return await(Rpc.MEMBER_LIST, MemberListRequest.getDefaultInstance());
    }

    public Outcome<StatusResponse> status() {
        return await(Rpc.STATUS, StatusRequest.getDefaultInstance());
    }

    /**
     * Asks for the member's id, its leader, term and log indexes. Where {@code Status} needs the root role (etcd 3.5.28
     * to 3.5.31 and 3.6.0 to 3.6.11) and is refused, they come from {@code /debug/vars}. Then all other fields are
     * empty, and the applied index includes entries that are still being applied.
     */
    public CompletableFuture<Outcome<StatusResponse>> raftStatus() {
        Outcome<StatusResponse> refusal = statusRefusal;
        if (refusal != null) {
            return debugVarsOr(refusal);
        }
        return call(Rpc.STATUS, StatusRequest.getDefaultInstance()).thenCompose(answer ->
                answer.problem().filter(error -> error.name().equals("permission-denied")).isPresent()
                        ? debugVarsOr(answer) : CompletableFuture.completedFuture(answer));
    }

    private CompletableFuture<Outcome<StatusResponse>> debugVarsOr(Outcome<StatusResponse> refusal) {
        return page("/debug/vars").thenApply(page -> {
            Optional<StatusResponse> status = PublicPages.raftStatus(page);
            statusRefusal = status.isPresent() ? refusal : null;
            return status.map(Outcome::ok).orElse(refusal);
        });
    }

    /** Asks for the member's version, which needs no login; empty if it does not answer within the timeout. */
    public CompletableFuture<Optional<String>> version() {
        return page("/version").thenApply(PublicPages::version);
    }

    @Override
    public WatchStream watch(WatchCreateRequest request, WatchListener listener) {
        return watch(request, false, listener);
    }

    @Override
    public WatchStream watch(WatchCreateRequest request, boolean asksProgress, WatchListener listener) {
        return WatchStream.open(this, request, asksProgress, listener);
    }

    /** The member's {@code /metrics}, in Prometheus' text format; empty if it does not tell them within the timeout. */
    CompletableFuture<String> metrics() {
        return page("/metrics");
    }

    /** Returns a page such as {@code /version}; empty if the member does not send it within the timeout. */
    public CompletableFuture<String> page(String path) {
        Request request = http.get().post(endpoint + path, this).method(HttpMethod.GET).timeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
        return withDeadline(request, new CompletableResponseListener(request).send())
                .thenApply(ContentResponse::getContentAsString).exceptionally(failure -> "");
    }

    Request post(String path, byte[] body, Object connectionOwner) {
        return http.get().post(endpoint + path, connectionOwner).body(new BytesRequestContent(JSON, body));
    }

    /** Gathers one answer. */
    private static final class Exchange<Q extends Message, R extends Message> {
        private final CompletableFuture<Outcome<R>> outcome = new CompletableFuture<>();
        private final Call call = new Call();
        private final Body body = new Body();
        private final Rpc<Q, R> rpc;
        private final Q request;

        Exchange(Rpc<Q, R> rpc, Q request) {
            this.rpc = rpc;
            this.request = request;
        }

        void onContent(Response response, ByteBuffer content) {
            body.append(content);
        }

        void onComplete(Result result) {
            if (result.isFailed()) {
                outcome.complete(rpc.failed(request, call.failure(result)));
                return;
            }
            var answer = Answers.read(result.getResponse().getStatus(), body.bytes(), body.size(), rpc.answer(), rpc.streamed());
            outcome.complete(answer instanceof Answers.Answer.Message<R> message
                    ? Outcome.ok(message.message())
                    : rpc.failed(request, ((Answers.Answer.Failed<R>) answer).failure()));
        }
    }

    /** A byte array that grows, whose inside can be read without copying. */
    private static final class Body extends ByteArrayOutputStream {
        void append(ByteBuffer content) {
            int length = content.remaining();
            if (content.hasArray()) {
                write(content.array(), content.arrayOffset() + content.position(), length);
            } else {
                byte[] copy = new byte[length];
                content.duplicate().get(copy);
                write(copy, 0, length);
            }
        }

        byte[] bytes() {
            return buf;
        }
    }
}
