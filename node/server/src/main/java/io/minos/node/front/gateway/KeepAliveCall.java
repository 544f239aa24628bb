package io.minos.node.front.gateway;

import io.minos.etcd.api.LeaseKeepAliveRequest;
import io.minos.etcd.api.LeaseKeepAliveResponse;
import io.minos.node.front.Backend;
import io.minos.node.front.Exchange;
import io.minos.node.front.OpenStreams;
import io.minos.node.front.ResponseStream;
import io.minos.node.front.RpcException;
import io.minos.node.front.Traffic;
import io.minos.node.front.grpc.Observed;
import io.minos.node.outcome.EtcdError.Code;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A keep-alive stream: one answer for each request, in turn; it ends when the client has asked for the last. */
final class KeepAliveCall implements RequestStream.Listener<LeaseKeepAliveRequest>, OpenStreams.Listener {
    private static final Traffic.Method METHOD =
            new Traffic.Method("etcdserverpb.Lease", "LeaseKeepAlive", "bidi_stream");

    private final Gateway gateway;
    private final Backend backend;
    private final ResponseStream out;
    private final Observed traffic;
    private final RequestStream<LeaseKeepAliveRequest> in;

    private KeepAliveCall(Gateway gateway, Exchange exchange) {
        this.traffic = gateway.started(METHOD);
        this.gateway = gateway;
        this.backend = gateway.backend(exchange.request());
        this.out = gateway.openStream(exchange, this);
        this.in = new RequestStream<>(
                exchange.request(),
                gateway.limits().jsonBytesMax(),
                LeaseKeepAliveRequest.getDefaultInstance(),
                out,
                this);
    }

    static void start(Gateway gateway, Exchange exchange) {
        new KeepAliveCall(gateway, exchange).in.run();
    }

    @Override
    public boolean message(LeaseKeepAliveRequest message) {
        traffic.received(message.getSerializedSize());
        CompletableFuture<LeaseKeepAliveResponse> answer = backend.leaseKeepAlive(message);
        answer.whenCompleteAsync(this::answer, gateway.executor());
        return false;
    }

    private void answer(@Nullable LeaseKeepAliveResponse answer, @Nullable Throwable failure) {
        if (answer == null) {
            RpcException error = RpcException.of(failure);
            traffic.ends(error.code());
            out.fail(error);
            return;
        }
        traffic.sent(answer.getSerializedSize());
        out.send(answer);
        if (!out.isEnded()) {
            in.run();
        }
    }

    @Override
    public void end() {
        out.end();
    }

    /** Answers are few: one for each request, and the next is read when it is given. */
    @Override
    public void ready() {}

    @Override
    public void ended(ResponseStream stream) {
        traffic.ends(stream.isGone() ? Code.CANCELLED : Code.OK);
        traffic.over();
    }
}
