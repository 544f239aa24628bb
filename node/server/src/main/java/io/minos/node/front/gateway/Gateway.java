package io.minos.node.front.gateway;

import com.google.protobuf.Message;
import io.minos.node.front.Backend;
import io.minos.node.front.Bytes;
import io.minos.node.front.Exchange;
import io.minos.node.front.Limits;
import io.minos.node.front.OpenStreams;
import io.minos.node.front.RequestCaller;
import io.minos.node.front.ResponseStream;
import io.minos.node.front.Traffic;
import io.minos.node.front.UnsentBytes;
import io.minos.node.front.grpc.Observed;
import io.minos.node.front.grpc.Services;
import io.minos.node.front.http.Answers;
import io.minos.node.front.http.RequestBody;
import io.minos.node.front.json.BadJsonException;
import io.minos.node.front.json.JsonCodec;
import io.minos.node.front.v2.V2Routes;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The client port: etcd's JSON gateway under {@code /v3/} and {@code /v3beta/}, and the pages every port has. */
public final class Gateway extends Handler.Abstract.NonBlocking {
    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

    private final Backend backend;
    private final Limits limits;
    private final Executor executor;
    /** By what follows {@code /v3/} in their paths. */
    private final Map<String, Consumer<Exchange>> calls = new HashMap<>();

    private final Services services = new Services();
    private final Pages pages;
    private final Optional<V2Routes> v2;
    private final OpenStreams streams;
    private final List<String> corsOrigins;

    /** @param corsOrigins the allowed origins; an empty list allows all */
    public Gateway(
            Backend backend,
            Optional<V2Routes> v2,
            Limits limits,
            Executor executor,
            OpenStreams streams,
            List<String> corsOrigins) {
        this.corsOrigins = List.copyOf(corsOrigins);
        this.backend = backend;
        this.limits = limits;
        this.executor = executor;
        this.streams = streams;
        this.pages = new Pages(backend, executor);
        this.v2 = v2;
        calls.put("watch", exchange -> WatchCall.start(this, exchange));
        calls.put("lease/keepalive", exchange -> KeepAliveCall.start(this, exchange));
        calls.put("election/observe", exchange -> ObserveCall.start(this, exchange));
    }

    /** As far as this request's caller may use it. */
    Backend backend(Request request) {
        return backend.as(RequestCaller.ofJson(request));
    }

    UnsentBytes unsent() {
        return streams.unsent();
    }

    Limits limits() {
        return limits;
    }

    /** Where answers are encoded and written, so that the backend's thread is not held up by clients. */
    Executor executor() {
        return executor;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "[{}] {} remote:{}",
                    request.getMethod(),
                    request.getHttpURI().getPath(),
                    request.getConnectionMetaData().getRemoteSocketAddress());
        }
        Answers.allowOrigins(corsOrigins, request, response);
        if (HttpMethod.OPTIONS.is(request.getMethod())) {
            response.setStatus(HttpStatus.OK_200);
            response.write(true, ByteBuffer.allocate(0), callback);
            return true;
        }
        if (v2.isPresent() && V2Routes.covers(request)) {
            v2.get().handle(request, response, callback);
            return true;
        }
        String path = Request.getPathInContext(request);
        if (path.startsWith("/v3/") || path.startsWith("/v3beta/")) {
            call(path.substring(path.indexOf('/', 1) + 1), new Exchange(request, response, callback));
        } else if (path.equals("/version")) {
            Pages.version(request, response, callback);
        } else {
            pages.handle(request, response, callback);
        }
        return true;
    }

    private void call(String path, Exchange exchange) {
        Consumer<Exchange> call = calls.get(path);
        if (call == null) {
            call = services.ofGateway(path)
                    .<Consumer<Exchange>>map(unary -> request -> UnaryCall.start(this, unary, request))
                    .orElse(null);
        }
        if (call == null) {
            Answers.textError(exchange.response(), HttpStatus.NOT_FOUND_404, "Not Found", exchange.callback());
        } else if (!HttpMethod.POST.is(exchange.request().getMethod())) {
            Answers.textError(
                    exchange.response(), HttpStatus.METHOD_NOT_ALLOWED_405, "Method Not Allowed", exchange.callback());
        } else {
            call.accept(exchange);
        }
    }

    /** Reads the one message of a request, unless it is none: then its client is told. */
    <Q extends Message> void read(Exchange exchange, Q prototype, Consumer<Q> reader) {
        RequestBody.collect(exchange.request(), limits.jsonBytesMax(), new RequestBody.Collector() {
            @Override
            public void whole(Bytes body) {
                Q message;
                try {
                    message = JsonCodec.read(body.array(), body.size(), prototype);
                } catch (BadJsonException e) {
                    Answers.badRequest(exchange.response(), String.valueOf(e.getMessage()), exchange.callback());
                    return;
                }
                reader.accept(message);
            }

            @Override
            public void tooLarge(long bytes) {
                // three bytes of a message make four of base64
                Answers.error(exchange.response(), limits.messageTooLarge(bytes / 4 * 3), exchange.callback());
            }

            @Override
            public void broken(Throwable failure) {
                exchange.callback().failed(failure);
            }
        });
    }

    /** Its method is counted as the gRPC one that it is in etcd. */
    Observed started(Traffic.Method method) {
        return new Observed(backend.traffic().started(method, ""));
    }

    /** A stream of JSON lines, ended in peace when the node stops. */
    ResponseStream openStream(Exchange exchange, OpenStreams.Listener listener) {
        return streams.open(exchange, JsonLines.FORM, executor, listener, ResponseStream::end);
    }
}
