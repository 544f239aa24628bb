package io.minos.client.operation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.checker.history.WatchStream;
import io.minos.client.Rpc;
import io.minos.client.Streams;
import io.minos.client.WatchEnd;
import io.minos.etcd.api.Event;
import io.minos.etcd.api.KeyValue;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedWatchStreamTest {
    private static final WatchSpec PLAIN = new WatchSpec("p/", 0, true);

    /** What was sent and what the sinks got, in order. */
    private final List<String> log = new ArrayList<>();

    private final Server server = new Server();
    private final SharedWatchStream stream = new SharedWatchStream(server, "s", Duration.ofSeconds(1), new Wording());

    private WatchedStream watch(String name, WatchSpec spec) {
        return stream.watch(name, spec, new WatchSink() {
            @Override
            public void response(WatchStream.Message response, io.minos.checker.history.Event.Facts facts) {
                String what = response.created()
                        ? "created"
                        : response.canceled()
                                ? "canceled"
                                : response.progress()
                                        ? "progress"
                                        : response.events().get(0).kv().key();
                log.add(name + " " + what + " " + response.watchId());
            }

            @Override
            public void end(WatchEnd end) {
                log.add(name + " " + end.getClass().getSimpleName());
            }
        });
    }

    private WatchedStream created(String name, long id) {
        WatchedStream watch = watch(name, PLAIN);
        respond(id, WatchResponse.newBuilder().setCreated(true));
        log.clear();
        return watch;
    }

    private void respond(long id, WatchResponse.Builder response) {
        assertThat(server.allowed--)
                .as("responses that the client is ready to read")
                .isPositive();
        server.listener.onResponse(response.setWatchId(id).build());
    }

    private void event(long id, byte... key) {
        respond(
                id,
                WatchResponse.newBuilder()
                        .addEvents(
                                Event.newBuilder().setKv(KeyValue.newBuilder().setKey(ByteString.copyFrom(key)))));
    }

    private void progress() {
        respond(-1, WatchResponse.newBuilder());
    }

    @Test
    void creations_are_matched_in_order_and_later_responses_by_id() {
        watch("a", PLAIN);
        watch("b", PLAIN);
        watch("c", PLAIN);
        log.clear();
        respond(5, WatchResponse.newBuilder().setCreated(true));
        respond(-1, WatchResponse.newBuilder().setCreated(true).setCanceled(true));
        respond(0, WatchResponse.newBuilder().setCreated(true));
        event(0, (byte) 'x');
        event(9, (byte) 'y');

        assertThat(log).containsExactly("a created 5", "b created -1", "c created 0", "c x 0", "a y 9");
        assertThat(stream.takenIds()).containsExactly(5L);
    }

    @Test
    void every_option_reaches_the_request_and_binary_keys_keep_their_bytes() {
        watch(
                "a",
                new WatchSpec(
                        "p/", -1, true, false, new WatchOptions("p/\u00ff", "\0", true, true, true, true, false, 7)));
        respond(7, WatchResponse.newBuilder().setCreated(true));
        event(7, (byte) 0xff);

        assertThat(server.last.getCreateRequest())
                .isEqualTo(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFrom(new byte[] {'p', '/', (byte) 0xff}))
                        .setRangeEnd(ByteString.copyFrom(new byte[1]))
                        .setStartRevision(-1)
                        .setPrevKv(true)
                        .setFragment(true)
                        .setWatchId(7)
                        .addFilters(WatchCreateRequest.FilterType.NOPUT)
                        .addFilters(WatchCreateRequest.FilterType.NODELETE)
                        .build());
        assertThat(log).endsWith("a \u00ff 7");
    }

    @Test
    void a_watch_ends_before_its_cancel_request_is_sent_and_still_gets_what_follows() {
        created("a", 3).close();
        respond(3, WatchResponse.newBuilder().setCanceled(true));
        event(3, (byte) 'x');

        assertThat(log).containsExactly("a Closed", "CANCEL_REQUEST", "a canceled 3", "a x 3");
    }

    @Test
    void a_watch_that_is_closed_before_its_creation_is_canceled_once_its_id_is_known() {
        watch("a", PLAIN).close();
        respond(4, WatchResponse.newBuilder().setCreated(true));

        assertThat(log).containsExactly("CREATE_REQUEST", "a Closed", "CANCEL_REQUEST", "a created 4");
        assertThat(server.last.getCancelRequest().getWatchId()).isEqualTo(4);
    }

    @Test
    void progress_binds_the_open_watches_that_were_requested_before_it() {
        created("a", 0);
        created("b", 1).close();
        stream.requestProgress();
        created("c", 2);
        progress();
        stream.requestProgress();
        progress();

        assertThat(log).containsExactly("a progress -1", "PROGRESS_REQUEST", "a progress -1", "c progress -1");
    }

    @Test
    void an_event_of_a_later_watch_shows_that_earlier_progress_requests_were_dropped() {
        created("a", 0);
        stream.requestProgress();
        created("b", 1);
        event(1, (byte) 'x');
        stream.requestProgress();
        progress();

        assertThat(log).endsWith("a progress -1", "b progress -1");
    }

    @Test
    void a_paused_stream_allows_no_further_response_until_it_reads_on() {
        created("a", 0);
        stream.pauseReading(true);
        event(0, (byte) 'x');
        assertThat(server.allowed).isEqualTo(15);

        stream.pauseReading(false);
        stream.pauseReading(false);
        assertThat(server.allowed).isEqualTo(16);
    }

    @Test
    void the_end_of_the_stream_ends_each_watch_once_and_any_later_one_at_once() {
        created("a", 0);
        WatchedStream b = created("b", 1);
        stream.close();
        b.close();
        watch("c", PLAIN);

        assertThat(log).containsExactly("a Closed", "b Closed", "c Finished");
    }

    private final class Server implements Streams, Streams.Sender<WatchRequest> {
        private Listener<WatchResponse> listener;
        private WatchRequest last;
        private int allowed;

        @Override
        @SuppressWarnings("unchecked") // only Rpc.WATCH is opened
        public <Q extends Message, R extends Message> Sender<Q> open(
                Rpc<Q, R> rpc, Options options, Listener<R> responses) {
            listener = (Listener<WatchResponse>) responses;
            return (Sender<Q>) this;
        }

        @Override
        public void send(WatchRequest request) {
            last = request;
            log.add(request.getRequestUnionCase().name());
        }

        @Override
        public void request(int responses) {
            allowed += responses;
        }

        @Override
        public void halfClose() {
            log.add("half-closed");
        }

        @Override
        public void close() {
            listener.onEnd(new WatchEnd.Closed());
        }
    }
}
