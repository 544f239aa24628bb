package io.minos.client;

import com.google.protobuf.Message;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Status;
import io.minos.etcd.api.LeaseKeepAliveRequest;
import io.minos.etcd.api.LeaseKeepAliveResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * One stream on which a client renews all its leases, as etcd's own client does. A renewal that times out ends the
 * stream, so that its late response cannot be taken for that of the next renewal. Runs on the connection's event loop.
 */
final class KeepAliveStream extends GrpcConnection.Exchange<LeaseKeepAliveResponse> {
    private record Renewal(
            LeaseKeepAliveRequest request,
            CompletableFuture<Outcome<LeaseKeepAliveResponse>> outcome,
            Future<?> timer) {}

    private final GrpcConnection connection;
    private final String token;
    private final boolean requiresLeader;
    private final List<Renewal> pending = new ArrayList<>();
    private @Nullable ClientCall<Message, LeaseKeepAliveResponse> call;
    private boolean timedOut;
    private boolean ended;

    KeepAliveStream(GrpcConnection connection, String token, boolean requiresLeader) {
        connection.super();
        this.connection = connection;
        this.token = token;
        this.requiresLeader = requiresLeader;
    }

    /** Whether it can take a renewal: a stream keeps the token with which it was opened. */
    boolean accepts(String currentToken) {
        return !ended && token.equals(currentToken);
    }

    void renew(
            LeaseKeepAliveRequest request,
            Deadline deadline,
            CompletableFuture<Outcome<LeaseKeepAliveResponse>> outcome) {
        pending.add(new Renewal(request, outcome, connection.schedule(this::timeOut, deadline)));
        if (call == null) {
            call = start(Rpc.LEASE_KEEP_ALIVE, null, token, requiresLeader);
        }
        call.request(1);
        call.sendMessage(request);
    }

    /** Lets the server answer what is pending, and then end the stream. */
    void finish() {
        if (!ended && call != null) {
            call.halfClose();
        }
        ended = true;
    }

    private void timeOut() {
        timedOut = true;
        cancel("a renewal timed out");
    }

    private void cancel(String reason) {
        ended = true;
        if (call != null) {
            call.cancel(reason, null);
        }
    }

    @Override
    public void onMessage(LeaseKeepAliveResponse response) {
        for (int i = 0; i < pending.size(); i++) {
            if (pending.get(i).request().getID() == response.getID()) {
                Renewal renewal = pending.remove(i);
                renewal.timer().cancel(false);
                renewal.outcome().complete(Outcome.ok(response));
                return;
            }
        }
        cancel("the server renewed lease " + Long.toHexString(response.getID()) + ", which was not requested");
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        ended = true;
        Failure failure =
                failure(timedOut && status.getCode() == Status.Code.CANCELLED ? Status.DEADLINE_EXCEEDED : status);
        for (Renewal renewal : pending) {
            renewal.timer().cancel(false);
            renewal.outcome().complete(Rpc.LEASE_KEEP_ALIVE.failed(renewal.request(), failure));
        }
        pending.clear();
    }
}
