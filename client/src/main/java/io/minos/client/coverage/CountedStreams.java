package io.minos.client.coverage;

import com.google.protobuf.Message;
import io.minos.client.Rpc;
import io.minos.client.Streams;
import io.minos.client.WatchEnd;

/** Counts what goes through the streams of an endpoint, and changes nothing. */
record CountedStreams(Streams transport, RequestCounter counter) implements Streams {
    @Override
    public <Q extends Message, R extends Message> Sender<Q> open(Rpc<Q, R> rpc, Options options, Listener<R> listener) {
        CountedStream stream = new CountedStream(counter);
        return new CountedSender<>(stream, transport.open(rpc, options, new Listener<R>() {
            @Override
            public void onResponse(R response) {
                stream.received(response);
                listener.onResponse(response);
            }

            @Override
            public void onEnd(WatchEnd end) {
                stream.ended(end);
                listener.onEnd(end);
            }
        }));
    }

    private record CountedSender<Q extends Message>(CountedStream stream, Sender<Q> sender) implements Sender<Q> {
        @Override
        public void send(Q request) {
            stream.sending(request);
            sender.send(request);
        }

        @Override
        public void request(int responses) {
            sender.request(responses);
        }

        @Override
        public void halfClose() {
            sender.halfClose();
        }

        @Override
        public void close() {
            sender.close();
        }
    }
}
