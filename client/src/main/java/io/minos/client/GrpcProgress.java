package io.minos.client;

import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.Status;
import java.net.ConnectException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Observes how far one gRPC call got. Its status alone cannot say: UNAVAILABLE stands for a refused connection, for
 * one that broke after the request was applied, and for several of etcd's own errors.
 *
 * <p>A call counts as not sent only if it never had a stream on a connection. gRPC reports a stream's creation before
 * it hands the stream to the call, and never starts one for a call that has ended ({@code DelayedStream.setStream}).
 */
final class GrpcProgress extends ClientStreamTracer.Factory {
    /** How grpc-java describes an HTTP/2 response that is not gRPC ({@code Http2ClientStreamTransportState}). */
    private static final Pattern NOT_GRPC = Pattern.compile("HTTP status code (\\d{3})");

    private static final int DETAIL_CHARS_MAX = 300;

    private volatile Failure.Stage stage = Failure.Stage.NOT_SENT;
    private volatile boolean serverEnded;

    @Override
    public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void streamCreated(Attributes transport, Metadata sent) {
                stage = Failure.Stage.SENT;
            }

            @Override
            public void inboundHeaders() {
                stage = Failure.Stage.ANSWERING;
            }

            @Override
            public void inboundTrailers(Metadata trailers) {
                serverEnded = true;
            }
        };
    }

    /** Returns what was observed of a call that ended with this status and without a response. */
    Failure failure(Status status) {
        String text = Objects.requireNonNullElse(status.getDescription(), "");
        if (status.isOk()) {
            return new Failure.Gibberish(200, "the call ended without a response");
        }
        if (serverEnded && status.getCause() == null) {
            return new Failure.Refusal(
                    Failure.Refusal.NO_HTTP_STATUS, status.getCode().value(), text);
        }
        Matcher http = NOT_GRPC.matcher(text);
        if (http.lookingAt()) {
            return new Failure.Gibberish(Integer.parseInt(http.group(1)), "not a gRPC response: " + http.group());
        }
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            String missing = stage == Failure.Stage.NOT_SENT ? "no HTTP/2 connection" : "no response";
            return new Failure.Broken(stage, Failure.Cause.TIMEOUT, missing + " within the timeout");
        }
        return broken(status, text);
    }

    private Failure broken(Status status, String text) {
        Throwable cause = status.getCause();
        String detail = cause == null || cause.getMessage() == null ? text : cause.getMessage();
        String line = detail.lines().findFirst().orElse(status.getCode().name());
        return new Failure.Broken(
                stage,
                cause instanceof ConnectException ? Failure.Cause.REFUSED : Failure.Cause.BROKEN,
                line.substring(0, Math.min(line.length(), DETAIL_CHARS_MAX)));
    }
}
