package io.minos.node.front.gateway;

import com.google.protobuf.Message;
import io.minos.etcd.api.DeleteRangeResponse;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.ResponseOp;
import io.minos.etcd.api.TxnResponse;
import io.minos.node.front.Backend;
import io.minos.node.front.Bytes;
import io.minos.node.front.Exchange;
import io.minos.node.front.Limits;
import io.minos.node.front.LongTasks;
import io.minos.node.front.RpcException;
import io.minos.node.front.grpc.Observed;
import io.minos.node.front.grpc.Services.Manner;
import io.minos.node.front.grpc.Services.Unary;
import io.minos.node.front.http.Answers;
import io.minos.node.front.http.ClientProbe;
import io.minos.node.front.json.JsonCodec;
import io.minos.node.outcome.EtcdError.Code;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** One request, one answer. */
final class UnaryCall<Q extends Message, A extends Message> {
    private static final RpcException TOO_LARGE =
            new RpcException(Code.INVALID_ARGUMENT, "etcdserver: request is too large");

    /** The names and numbers of one key in JSON take about this much. */
    private static final long KEY_BYTES = 128;

    private final Gateway gateway;
    private final Unary<Q, A> method;
    private final Exchange exchange;
    private final LongTasks longTasks;

    private UnaryCall(Gateway gateway, Unary<Q, A> method, Exchange exchange) {
        this.gateway = gateway;
        this.method = method;
        this.exchange = exchange;
        this.longTasks = LongTasks.of(exchange.request().getConnectionMetaData());
    }

    static <Q extends Message, A extends Message> void start(Gateway gateway, Unary<Q, A> method, Exchange exchange) {
        gateway.read(exchange, method.prototype(), new UnaryCall<>(gateway, method, exchange)::call);
    }

    private void call(Q message) {
        Limits limits = gateway.limits();
        int bytes = message.getSerializedSize();
        if (bytes > limits.messageBytesMax()) {
            Answers.error(exchange.response(), limits.messageTooLarge(bytes), exchange.callback());
            return;
        }
        Observed traffic = gateway.started(method.traffic());
        traffic.received(bytes);
        if (method.manner() == Manner.COMMAND && bytes > limits.commandBytesMax()) {
            refuse(traffic, TOO_LARGE);
        } else {
            Backend backend = longTasks.confine(
                    gateway.backend(exchange.request()), method.traffic().service(), exchange.request());
            answerWith(traffic, method.call().apply(backend, message));
        }
    }

    private void answerWith(Observed traffic, CompletableFuture<A> answer) {
        if (answer.isDone()) {
            answer.whenComplete((given, failure) -> answer(traffic, given, failure));
        } else if (method.manner() == Manner.WAIT) {
            answerPatiently(traffic, answer);
        } else {
            answer.whenCompleteAsync((given, failure) -> answer(traffic, given, failure), gateway.executor());
        }
    }

    /** Whoever leaves while it waits wants nothing any more: not the lock, nor to lead. */
    private void answerPatiently(Observed traffic, CompletableFuture<A> answer) {
        exchange.request().addIdleTimeoutListener(timeout -> false);
        exchange.request().addFailureListener(left -> answer.cancel(false));
        ClientProbe probe = ClientProbe.start(exchange.request(), () -> !answer.isDone(), left -> answer.cancel(false));
        answer.whenCompleteAsync(
                (message, failure) -> {
                    probe.stop(); // what the client sends after its answer is its next request
                    if (answer.isCancelled()) {
                        traffic.ends(Code.CANCELLED);
                        traffic.over();
                        exchange.callback().failed(new EofException("the client left"));
                    } else {
                        answer(traffic, message, failure);
                    }
                },
                gateway.executor());
    }

    private void answer(Observed traffic, @Nullable A answer, @Nullable Throwable failure) {
        if (answer == null) {
            refuse(traffic, RpcException.of(failure));
        } else if (answer.getSerializedSize() <= LongTasks.SMALL_BYTES_MAX) {
            write(traffic, answer);
        } else {
            longTasks.encode(() -> write(traffic, answer), answer.getSerializedSize());
        }
    }

    private void write(Observed traffic, A answer) {
        // A buffer that had to grow would take three times the room for a moment.
        long bytes = answer.getSerializedSize() * 4L / 3 + KEY_BYTES * (2 + keys(answer));
        Runnable release;
        try {
            release = gateway.unsent().reserve(bytes, exchange.request());
        } catch (RpcException tooMuch) {
            refuse(traffic, tooMuch);
            return;
        }
        traffic.sent(answer.getSerializedSize());
        traffic.over();
        var json = new Bytes((int) Math.min(bytes, Integer.MAX_VALUE / 2));
        JsonCodec.write(answer, json);
        Answers.json(exchange.response(), json.asBuffer(), Callback.from(exchange.callback(), release));
    }

    private static long keys(Message answer) {
        if (answer instanceof RangeResponse range) return range.getKvsCount();
        if (answer instanceof DeleteRangeResponse deletion) return deletion.getPrevKvsCount();
        long keys = 0;
        for (ResponseOp part : answer instanceof TxnResponse txn ? txn.getResponsesList() : List.<ResponseOp>of()) {
            keys += 2
                    + keys(part.getResponseRange())
                    + keys(part.getResponseDeleteRange())
                    + keys(part.getResponseTxn());
        }
        return keys;
    }

    private void refuse(Observed traffic, RpcException why) {
        traffic.ends(why.code());
        traffic.over();
        Answers.error(exchange.response(), why, exchange.callback());
    }
}
