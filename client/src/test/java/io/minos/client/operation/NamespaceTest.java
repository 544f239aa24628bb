package io.minos.client.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.minos.client.Endpoint;
import io.minos.client.OpenWatch;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.WatchEnd;
import io.minos.client.WatchListener;
import io.minos.etcd.api.AlarmRequest;
import io.minos.etcd.api.CompactionRequest;
import io.minos.etcd.api.DefragmentRequest;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseGrantResponse;
import io.minos.etcd.api.LeaseLeasesRequest;
import io.minos.etcd.api.MemberRemoveRequest;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.TxnResponse;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Both ways of a guest's keys and leases; against the real etcd in {@link EtcdStoreTest}. */
class NamespaceTest {
    private static final long LEASE = 1000;

    private final Wire wire = new Wire();
    private final Endpoint guest = new Namespace("g/", LEASE).of(wire);

    /** Notes what is sent, and answers what a test says. */
    private static final class Wire implements Endpoint {
        private final List<String> sent = new ArrayList<>();
        private Message answer = RangeResponse.getDefaultInstance();

        @Override
        @SuppressWarnings("unchecked") // a test knows what is answered
        public <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request) {
            sent.add(text(request));
            return CompletableFuture.completedFuture(Outcome.ok((R) answer));
        }

        @Override
        public OpenWatch watch(WatchCreateRequest request, WatchListener listener) {
            sent.add(text(request));
            listener.onResponse((WatchResponse) answer);
            listener.onEnd(new WatchEnd.Closed());
            return () -> {};
        }
    }

    private static String text(Message message) {
        return TextFormat.printer()
                .emittingSingleLine(true)
                .printToString(message)
                .strip();
    }

    private static <M extends Message.Builder> M read(M builder, String text) {
        try {
            TextFormat.merge(text, builder);
            return builder;
        } catch (TextFormat.ParseException e) {
            throw new AssertionError(e);
        }
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    @Test
    void on_the_wire_every_key_has_the_prefix_and_every_put_a_lease() {
        guest.call(
                Rpc.PUT,
                PutRequest.newBuilder().setKey(bytes("a")).setValue(bytes("1")).build());
        guest.call(
                Rpc.PUT, PutRequest.newBuilder().setKey(bytes("a")).setLease(3).build());
        guest.call(Rpc.RANGE, RangeRequest.newBuilder().setKey(bytes("a")).build());
        guest.call(
                Rpc.RANGE,
                RangeRequest.newBuilder()
                        .setKey(bytes("a/"))
                        .setRangeEnd(bytes("a0"))
                        .setLimit(1)
                        .build());
        guest.call(
                Rpc.DELETE,
                DeleteRangeRequest.newBuilder()
                        .setRangeEnd(ByteString.copyFrom(new byte[1]))
                        .build());

        assertThat(wire.sent)
                .containsExactly(
                        "key: \"g/a\" value: \"1\" lease: 1000",
                        "key: \"g/a\" lease: 1003",
                        "key: \"g/a\"",
                        "key: \"g/a/\" range_end: \"g/a0\" limit: 1",
                        "key: \"g/\" range_end: \"g0\"");
    }

    @Test
    void so_has_every_part_of_a_transaction_and_the_guest_is_told_its_own_names() {
        wire.answer = read(TxnResponse.newBuilder(), """
                responses { response_range { kvs { key: 'g/a' value: '1' lease: 1000 } } }
                responses { response_put { prev_kv { key: 'g/b' lease: 1002 } } }""").build();

        var answer = guest.call(Rpc.TXN, read(TxnRequest.newBuilder(), """
                compare { key: 'a' }
                success { request_range { key: 'a' } } success { request_put { key: 'b' } }
                failure { request_delete_range { key: 'c' } }""").build());

        assertThat(wire.sent)
                .containsExactly(
                        "compare { key: \"g/a\" } success { request_range { key: \"g/a\" } } success { request_put { key: \"g/b\" lease: 1000 } }"
                                + " failure { request_delete_range { key: \"g/c\" } }");
        assertThat(text(answer.join().orElseThrow()))
                .isEqualTo(
                        "responses { response_range { kvs { key: \"a\" value: \"1\" } } } responses { response_put { prev_kv { key: \"b\" lease: 2 } } }");
    }

    @Test
    void a_watch_is_on_the_guests_keys_and_tells_of_them_by_their_names() {
        wire.answer = read(
                        WatchResponse.newBuilder(),
                        "events { kv { key: 'g/a' mod_revision: 7 lease: 1000 } prev_kv { key: 'g/a' lease: 1000 } } events { type: DELETE kv { key: 'g/b' } }")
                .build();
        List<String> told = new ArrayList<>();

        guest.watch(
                WatchCreateRequest.newBuilder()
                        .setKey(bytes("a/"))
                        .setRangeEnd(bytes("a0"))
                        .build(),
                new WatchListener() {
                    @Override
                    public void onResponse(WatchResponse response) {
                        told.add(text(response));
                    }

                    @Override
                    public void onEnd(WatchEnd end) {
                        told.add(end.toString());
                    }
                });

        assertThat(wire.sent).containsExactly("key: \"g/a/\" range_end: \"g/a0\"");
        assertThat(told)
                .containsExactly(
                        "events { kv { key: \"a\" mod_revision: 7 } prev_kv { key: \"a\" } } events { type: DELETE kv { key: \"b\" } }",
                        "Closed[]");
    }

    @Test
    void leases_have_ids_of_the_guests_own() {
        wire.answer = LeaseGrantResponse.newBuilder().setID(1007).build();

        assertThat(guest.call(
                                Rpc.LEASE_GRANT,
                                LeaseGrantRequest.newBuilder()
                                        .setID(7)
                                        .setTTL(2)
                                        .build())
                        .join()
                        .orElseThrow()
                        .getID())
                .isEqualTo(7);
        assertThat(wire.sent).containsExactly("TTL: 2 ID: 1007");
    }

    @Test
    void a_key_of_others_that_a_store_shows_all_the_same_is_seen() {
        wire.answer = read(RangeResponse.newBuilder(), "kvs { key: 'theirs' }").build();

        assertThat(text(guest.call(Rpc.RANGE, RangeRequest.getDefaultInstance())
                        .join()
                        .orElseThrow()))
                .isEqualTo("kvs { key: \"theirs\" }");
    }

    @Test
    void what_is_about_more_than_keys_and_leases_is_never_sent() {
        assertThatThrownBy(() -> guest.call(Rpc.COMPACT, CompactionRequest.getDefaultInstance()))
                .hasMessage("a guest does not send a CompactionRequest");
        assertThatThrownBy(() -> guest.call(Rpc.DEFRAGMENT, DefragmentRequest.getDefaultInstance()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> guest.call(Rpc.ALARM, AlarmRequest.getDefaultInstance()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> guest.call(Rpc.MEMBER_REMOVE, MemberRemoveRequest.getDefaultInstance()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> guest.call(Rpc.LEASES, LeaseLeasesRequest.getDefaultInstance()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(wire.sent).isEmpty();
    }
}
