package io.minos.client;

import com.google.protobuf.Message;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A stream on a {@link GrpcConnection}. Each method hands its work to the connection's event loop. */
final class GrpcStream<Q extends Message, R extends Message> implements Streams.Sender<Q> {
    private final GrpcConnection connection;
    private final Streams.Listener<R> listener;
    private volatile boolean cancelled;
    /** Null before the start and after the end. */
    private @Nullable ClientCall<Message, R> call;

    private boolean halfClosed;
    private boolean ended;

    private GrpcStream(GrpcConnection connection, Streams.Listener<R> listener) {
        this.connection = connection;
        this.listener = listener;
    }

    static <Q extends Message, R extends Message> GrpcStream<Q, R> open(
            GrpcConnection connection,
            Rpc<Q, R> rpc,
            String token,
            boolean requiresLeader,
            Streams.Listener<R> listener) {
        var stream = new GrpcStream<Q, R>(connection, listener);
        if (!connection.execute(() -> stream.start(rpc, token, requiresLeader))) {
            stream.end(new WatchEnd.Broken(ErrorTable.classify(GrpcConnection.CLOSED)));
        }
        return stream;
    }

    private void start(Rpc<Q, R> rpc, String token, boolean requiresLeader) {
        if (connection.isClosed()) {
            end(new WatchEnd.Broken(ErrorTable.classify(GrpcConnection.CLOSED)));
            return;
        }
        ClientCall<Message, R> started = connection.new Exchange<R>() {
            @Override
            public void onMessage(R response) {
                if (!cancelled) {
                    listener.onResponse(response);
                }
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                if (cancelled) {
                    end(new WatchEnd.Closed());
                } else {
                    end(
                            status.isOk()
                                    ? new WatchEnd.Finished()
                                    : new WatchEnd.Broken(ErrorTable.classify(failure(status))));
                }
            }
        }.start(rpc, null, token, requiresLeader);
        call = ended ? null : started;
    }

    private void end(WatchEnd end) {
        ended = true;
        call = null;
        listener.onEnd(end);
    }

    @Override
    public void send(Q request) {
        whileOpen(open -> {
            if (!halfClosed) {
                open.sendMessage(request);
            }
        });
    }

    @Override
    public void request(int responses) {
        whileOpen(open -> open.request(responses));
    }

    @Override
    public void halfClose() {
        whileOpen(open -> {
            if (!halfClosed) {
                halfClosed = true;
                open.halfClose();
            }
        });
    }

    @Override
    public void close() {
        cancelled = true;
        whileOpen(open -> {
            call = null;
            // On a connection that is gone, the cancellation is lost, and gRPC ends the call only when all is read.
            open.request(Integer.MAX_VALUE);
            open.cancel("closed by the client", null);
        });
    }

    private void whileOpen(Consumer<ClientCall<Message, R>> action) {
        connection.execute(() -> {
            if (call != null) {
                action.accept(call);
            }
        });
    }
}
