package io.minos.client;

import com.google.protobuf.Message;
import java.util.function.Consumer;

/** Opens streams that stay open in both directions, which gRPC can do and the JSON gateway cannot. */
public interface Streams {
    /**
     * How a stream is opened.
     *
     * @param requiresLeader whether the member is asked to refuse or end the stream while it has no leader
     * @param windowBytes 0 shares the client's connection; any other value gives the stream a connection of its own,
     *     on which the server may send this many bytes that have not been read
     */
    record Options(boolean requiresLeader, int windowBytes) {
        public static final Options DEFAULT = new Options(false, 0);

        public Options {
            if (windowBytes < 0) {
                throw new IllegalArgumentException("the window must not be negative: " + windowBytes);
            }
        }
    }

    /** The client's end of a stream. Thread-safe; no method blocks, and none has an effect after the stream's end. */
    interface Sender<Q> extends OpenWatch {
        /** Sends the request once, after those that were sent before it. */
        void send(Q request);

        /** Allows this many more responses to be delivered. Without it, HTTP/2's flow control holds the server up. */
        void request(int responses);

        /** Tells the server that no more requests follow. Responses still arrive. */
        void halfClose();

        /** Cancels the stream. No response is delivered afterwards; the listener's last call follows. */
        @Override
        void close();
    }

    /** Is called by one thread at a time, which serves other connections too and must not be blocked. */
    interface Listener<R> {
        void onResponse(R response);

        /** The last call, also if the stream could not be opened. */
        void onEnd(WatchEnd end);

        /** Returns the listener that passes the responses to one consumer, and the end to the other. */
        static <R> Listener<R> of(Consumer<R> responses, Consumer<WatchEnd> ending) {
            return new Listener<>() {
                @Override
                public void onResponse(R response) {
                    responses.accept(response);
                }

                @Override
                public void onEnd(WatchEnd end) {
                    ending.accept(end);
                }
            };
        }
    }

    /** Opens a stream without a timeout. It delivers no response before {@link Sender#request} is called. */
    <Q extends Message, R extends Message> Sender<Q> open(Rpc<Q, R> rpc, Options options, Listener<R> listener);
}
