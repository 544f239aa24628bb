package io.minos.client;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One client's connection to one endpoint, made anew whenever a call needs one. gRPC's own reconnection backs off for
 * up to two minutes and fails all calls meanwhile, which would count as the store's downtime; so a channel that has
 * failed is replaced. So is one on which a call timed out, since it may lead nowhere, unless it has only just
 * begun to connect: on a busy machine, clients with a short timeout would otherwise never finish a handshake.
 *
 * <p>All state belongs to one event loop. Only {@link #execute} and {@link #close} may be called by other threads.
 */
final class GrpcConnection {
    static final Failure CLOSED =
            new Failure.Broken(Failure.Stage.NOT_SENT, Failure.Cause.BROKEN, "the client is closed");

    /** The keys of etcd's {@code rpctypes/metadatafields.go} and {@code rpctypes/md.go}. */
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private static final Metadata.Key<String> REQUIRE_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private static final long HANDSHAKE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GrpcTransport transport;
    private final URI endpoint;
    private final int windowBytes;
    private final EventLoop loop;
    /** Channels that take no new calls, and may still carry streams. */
    private final List<ManagedChannel> draining = new ArrayList<>();

    private @Nullable ManagedChannel channel;
    private long openedNanos;
    private boolean closed;

    GrpcConnection(GrpcTransport transport, URI endpoint, int windowBytes) {
        this.transport = transport;
        this.endpoint = endpoint;
        this.windowBytes = windowBytes;
        this.loop = transport.nextLoop();
        transport.connections().add(this);
    }

    /** Runs a task on the event loop, after those given before. Returns false if the transport has been closed. */
    boolean execute(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException transportClosed) {
            return false;
        }
    }

    Future<?> schedule(Runnable task, Deadline deadline) {
        return loop.schedule(task, deadline.timeRemaining(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS);
    }

    boolean isClosed() {
        return closed || loop.isShuttingDown();
    }

    /** A call on this connection, which its owner must have checked to be open. */
    abstract class Exchange<R extends Message> extends ClientCall.Listener<R> {
        private final GrpcProgress progress = new GrpcProgress();
        private @Nullable ManagedChannel used;

        final ClientCall<Message, R> start(
                Rpc<?, R> rpc, @Nullable Deadline deadline, String token, boolean requiresLeader) {
            var headers = new Metadata();
            if (!token.isEmpty()) {
                headers.put(TOKEN, token);
            }
            if (requiresLeader) {
                headers.put(REQUIRE_LEADER, "true");
            }
            used = usableChannel();
            ClientCall<Message, R> call = used.newCall(
                    GrpcMethods.of(rpc),
                    CallOptions.DEFAULT.withDeadline(deadline).withStreamTracerFactory(progress));
            call.start(this, headers);
            return call;
        }

        /** Returns what was observed, and gives up the channel unless the server itself has answered on it. */
        final Failure failure(Status status) {
            Failure failure = progress.failure(status);
            if (failure instanceof Failure.Broken && used == channel && !mayStillConnect()) {
                retireChannel();
            }
            return failure;
        }
    }

    private boolean mayStillConnect() {
        return channel != null
                && channel.getState(false) == ConnectivityState.CONNECTING
                && System.nanoTime() - openedNanos < HANDSHAKE_NANOS;
    }

    private ManagedChannel usableChannel() {
        if (channel != null && channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            retireChannel();
        }
        if (channel == null) {
            channel = transport.channel(endpoint, loop, windowBytes);
            openedNanos = System.nanoTime();
        }
        return channel;
    }

    private void retireChannel() {
        ManagedChannel retired = channel;
        channel = null;
        if (retired != null) {
            draining.removeIf(ManagedChannel::isTerminated);
            draining.add(retired);
            retired.shutdown();
        }
    }

    /** Ends the calls under way and the connection. The next call connects again. */
    void hangUp() {
        execute(this::dropChannels);
    }

    private void dropChannels() {
        retireChannel();
        List.copyOf(draining).forEach(ManagedChannel::shutdownNow);
        draining.clear();
    }

    /** Ends the calls under way and refuses later ones. */
    void close() {
        execute(() -> {
            closed = true;
            dropChannels();
            transport.connections().remove(this);
        });
    }
}
