package io.minos.node.front.v2;

import com.google.protobuf.Message;
import io.minos.node.front.Bytes;
import io.minos.node.front.Exchange;
import io.minos.node.front.OpenStreams;
import io.minos.node.front.ReadProof;
import io.minos.node.front.ReaderWatch;
import io.minos.node.front.ResponseStream;
import io.minos.node.front.RpcException;
import io.minos.node.front.StreamForm;
import io.minos.node.front.V2Backend;
import io.minos.node.front.http.ClientProbe;
import io.minos.node.v2.V2Error;
import io.minos.node.v2.V2Event;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;

/**
 * A long poll: headers at once, then one event, or with {@code stream} all of them, until the client leaves. What waits to be
 * written is bounded: a client that does not read is cut off, as etcd does it.
 */
final class V2WatchCall implements V2Backend.WatchSink, OpenStreams.Listener, StreamForm {
    /** etcd's. */
    private static final int WAITING_MAX = 100;

    private static final byte[] BLANKS = " ".repeat(ReadProof.PROOF_BYTES).getBytes(StandardCharsets.US_ASCII);

    private final V2Routes routes;
    private final Request request;
    private final ResponseStream out;
    private final CompletableFuture<V2Backend.Watch> watch = new CompletableFuture<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private volatile long etcdIndex;

    private V2WatchCall(V2Routes routes, Exchange exchange) {
        this.routes = routes;
        this.request = exchange.request();
        this.out = routes.watches().open(exchange, this, routes.executor(), this, ResponseStream::end);
    }

    /** The request has been read to its end. */
    static void start(V2Routes routes, String path, V2Form form, Exchange exchange) {
        V2WatchCall call = new V2WatchCall(routes, exchange);
        call.watch.complete(routes.backend().watch(path, form.recursive, form.stream, form.waitIndex, call));
        ClientProbe.start(call.request, () -> !call.out.isEnded(), call.out::failed);
    }

    // ------------------------------------------------------------------ what the watcher says

    @Override
    public void waits(long index) {
        etcdIndex = index;
        out.begin();
        ReaderWatch.start(request, routes.limits().connections(), out);
    }

    @Override
    public void refused(V2Error error) {
        out.replace((response, callback) -> V2Keys.error(response, error, callback));
    }

    @Override
    public void happened(V2Event event, boolean last) {
        if (waiting.getAndIncrement() >= WAITING_MAX) {
            out.failed(new EofException("the client does not read what it watches"));
            return;
        }
        out.send(event);
        if (last) {
            out.end();
        }
    }

    @Override
    public void ended() {
        out.end();
    }

    // ------------------------------------------------------------------ how it is written

    @Override
    public void begin(Response response) {
        response.setStatus(200);
        response.getHeaders().add(HttpHeader.CONTENT_TYPE, "application/json");
        V2Keys.indexes(routes, response, etcdIndex);
    }

    @Override
    public void encode(Message event, Bytes bytes) {
        waiting.decrementAndGet();
        byte[] json = V2Json.event((V2Event) event, true).getBytes(StandardCharsets.UTF_8);
        bytes.write(json, 0, json.length);
    }

    @Override
    public void ask(Bytes bytes) {
        bytes.write(BLANKS, 0, BLANKS.length);
    }

    @Override
    public boolean gathers() {
        return false;
    }

    @Override
    public void end(Optional<RpcException> none, Bytes bytes) {}

    @Override
    public void endEmpty(Response response, Optional<RpcException> none, Callback written) {
        response.write(true, BufferUtil.EMPTY_BUFFER, written);
    }

    /** Events are counted, see {@link #happened}. */
    @Override
    public void ready() {}

    @Override
    public void ended(ResponseStream stream) {
        watch.thenAccept(V2Backend.Watch::close);
    }
}
