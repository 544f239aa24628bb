package io.minos.node.front.gateway;

import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchRequest.RequestUnionCase;
import io.minos.etcd.api.WatchResponse;
import io.minos.node.front.Backend;
import io.minos.node.front.Exchange;
import io.minos.node.front.OpenStreams;
import io.minos.node.front.ReaderWatch;
import io.minos.node.front.ResponseStream;
import io.minos.node.front.RpcException;
import io.minos.node.front.Traffic;
import io.minos.node.front.grpc.Observed;
import io.minos.node.front.http.ClientProbe;
import io.minos.node.outcome.EtcdError.Code;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.server.Request;

/** A watch stream: requests as they come, responses as they come, until the client leaves. */
final class WatchCall implements RequestStream.Listener<WatchRequest>, OpenStreams.Listener, Backend.WatchSink {
    private static final Traffic.Method METHOD = new Traffic.Method("etcdserverpb.Watch", "Watch", "bidi_stream");

    private final Request request;
    private final ResponseStream out;
    private final Observed traffic;
    private final Backend.WatchStream stream;
    /** A watch may be refused, and end, before it is returned. */
    private final CompletableFuture<Backend.WatchStream> opened = new CompletableFuture<>();

    private WatchCall(Gateway gateway, Exchange exchange) {
        this.traffic = gateway.started(METHOD);
        this.request = exchange.request();
        this.out = gateway.openStream(exchange, this);
        this.stream = gateway.backend(request).watch(this);
        opened.complete(stream);
        ReaderWatch.start(request, gateway.limits().connections(), out);
    }

    static void start(Gateway gateway, Exchange exchange) {
        WatchCall call = new WatchCall(gateway, exchange);
        new RequestStream<>(
                        exchange.request(),
                        gateway.limits().jsonBytesMax(),
                        WatchRequest.getDefaultInstance(),
                        call.out,
                        call)
                .run();
    }

    @Override
    public boolean message(WatchRequest message) {
        traffic.received(message.getSerializedSize());
        if (message.getRequestUnionCase() != RequestUnionCase.REQUESTUNION_NOT_SET) {
            stream.request(message);
        }
        return true;
    }

    /** A client that has nothing more to ask still watches. */
    @Override
    public void end() {
        ClientProbe.start(request, () -> !out.isEnded(), out::failed);
    }

    @Override
    public void send(WatchResponse response) {
        traffic.sent(response.getSerializedSize());
        out.send(response);
    }

    @Override
    public boolean isReady() {
        return out.isReady();
    }

    @Override
    public void fail(RpcException error) {
        traffic.ends(error.code());
        out.fail(error);
    }

    @Override
    public void ready() {
        stream.ready();
    }

    @Override
    public void ended(ResponseStream response) {
        traffic.ends(response.isGone() ? Code.CANCELLED : Code.OK);
        traffic.over();
        opened.thenAccept(Backend.WatchStream::close);
    }
}
