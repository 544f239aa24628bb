package io.minos.node.front.gateway;

import com.google.protobuf.Message;
import io.minos.node.front.Bytes;
import io.minos.node.front.ResponseStream;
import io.minos.node.front.http.Answers;
import io.minos.node.front.json.BadJsonException;
import io.minos.node.front.json.JsonCodec;
import io.minos.node.front.json.JsonScanner;
import java.nio.ByteBuffer;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.thread.Invocable;

/**
 * Reads a request body that holds one JSON message after the other, each as it arrives. Called on one thread at a time;
 * holds none while it waits.
 */
final class RequestStream<Q extends Message> implements Invocable.Task {
    /** What becomes of the messages. */
    interface Listener<Q> {
        /** @return false to hear of nothing more before {@link RequestStream#run} is called again, from any thread */
        boolean message(Q message);

        /** The client has nothing more to say, but may well listen. The last call. */
        void end();
    }

    private final Request request;
    private final int messageBytesMax;
    private final Q prototype;
    private final ResponseStream out;
    private final Listener<Q> listener;
    private final JsonScanner scanner = new JsonScanner();
    private final Bytes value = new Bytes(512);
    private ByteBuffer input = ByteBuffer.allocate(0);
    private boolean lastRead;
    private boolean understood;
    private boolean discarding;

    /** @param out told if the client is gone, or does not begin with a message */
    RequestStream(Request request, int messageBytesMax, Q prototype, ResponseStream out, Listener<Q> listener) {
        this.request = request;
        this.messageBytesMax = messageBytesMax;
        this.prototype = prototype;
        this.out = out;
        this.listener = listener;
    }

    /** Reads on. */
    @Override
    public void run() {
        while (true) {
            if (!deliver()) {
                return;
            }
            if (lastRead) {
                finish();
                return;
            }
            Content.Chunk chunk = request.read();
            if (chunk == null) {
                request.demand(this);
                return;
            }
            if (Content.Chunk.isFailure(chunk)) {
                out.failed(chunk.getFailure());
                return;
            }
            lastRead = chunk.isLast();
            // a copy, as what is left of it may have to wait for its turn while Jetty uses the buffer anew
            input = ByteBuffer.allocate(chunk.remaining())
                    .put(chunk.getByteBuffer())
                    .flip();
            chunk.release();
        }
    }

    /** @return false if the listener wants no more for now */
    private boolean deliver() {
        try {
            while (!discarding && input.hasRemaining()) {
                boolean whole = scanner.feed(input, value);
                if (value.size() > messageBytesMax) {
                    throw new BadJsonException("message too large");
                }
                if (whole) {
                    Q message = JsonCodec.read(value.array(), value.size(), prototype);
                    value.clear();
                    understood = true;
                    // A listener that said no may have had this run again on another thread: nothing is touched after
                    // it.
                    if (!listener.message(message)) {
                        return false;
                    }
                }
            }
        } catch (BadJsonException e) {
            discarding = true;
            return malformed(String.valueOf(e.getMessage()));
        }
        return true;
    }

    /** After a first good message the gateway keeps its doubts to itself: what follows is read to its end and thrown away. */
    private boolean malformed(String why) {
        if (!understood) {
            out.replace((response, callback) -> Answers.badStreamRequest(response, why, callback));
        }
        return understood;
    }

    private void finish() {
        boolean inMidValue = !discarding && !scanner.isBetweenValues();
        if (!inMidValue || malformed("unexpected EOF")) {
            listener.end();
        }
    }

    @Override
    public InvocationType getInvocationType() {
        return InvocationType.NON_BLOCKING;
    }
}
