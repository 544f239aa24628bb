package io.minos.client.operation;

import static io.minos.client.EtcdCalls.leaseKeepAlive;
import static io.minos.client.EtcdCalls.leaseRevoke;
import static io.minos.client.EtcdCalls.range;
import static io.minos.client.operation.Operation.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.WatchStream;
import io.minos.client.CallError;
import io.minos.client.EtcdClient;
import io.minos.client.EtcdConnector;
import io.minos.client.HttpTransport;
import io.minos.client.Outcome;
import io.minos.client.Protocol;
import io.minos.client.Rpc;
import io.minos.client.WatchEnd;
import io.minos.etcd.api.AlarmRequest;
import io.minos.etcd.api.DefragmentRequest;
import io.minos.etcd.api.LeaseGrantRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The operations against the real etcd: what it answers, in the history's words. Skipped where there is none. */
@Timeout(60)
@Tag("programs")
class EtcdStoreTest {
    @TempDir
    static Path directory;

    private static @Nullable RealEtcd etcd;
    private static @Nullable HttpTransport http;
    private static @Nullable EtcdClient client;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(RealEtcd.isThere(), "etcd is on the PATH");
        etcd = RealEtcd.start(directory);
        http = HttpTransport.start("test");
        client = new EtcdClient(http, etcd.url(), Duration.ofSeconds(10));
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!(client.put("ready", "") instanceof Outcome.Ok)) {
            assertThat(System.nanoTime()).as("etcd serves within 30 s").isLessThan(deadline);
            Thread.sleep(50);
        }
    }

    @AfterAll
    static void stop() throws IOException {
        if (http != null) {
            http.close();
        }
        if (etcd != null) {
            etcd.close();
        }
    }

    @Test
    void over_grpc_a_write_above_either_limit_of_size_fails_definitely() {
        try (var connector = EtcdConnector.start("test")) {
            EtcdClient grpc = connector.client(Protocol.GRPC, etcd.url(), Duration.ofSeconds(30));

            // --max-request-bytes is 1.5 MiB, and gRPC receives 512 KiB more.
            assertThat(grpc.put("large", "x".repeat(1_700_000)).problem().orElseThrow())
                    .returns("request-too-large", CallError::name).returns(true, CallError::definite);
            assertThat(grpc.put("large", "x".repeat(2_200_000)).problem().orElseThrow())
                    .returns("message-too-large", CallError::name).returns(true, CallError::definite);
            assertThat(range(grpc, "large").orElseThrow().getCount()).isZero();
        }
    }

    @Test
    void a_register_is_written_read_compared_and_deleted() {
        JsonNode first = ok(request(new Action.Write("r/1", "a", null)));
        JsonNode second = ok(request(new Action.Write("r/1", "b", null)));
        assertThat(first.get("prev").isNull()).isTrue();
        assertThat(second.at("/prev/value").asText()).isEqualTo("a");
        JsonNode refused = ok(request(new Action.Cas("r/1", "a", "c", null, null)));
        assertThat(refused.get("succeeded").asBoolean()).isFalse();
        assertThat(refused.at("/kv/value").asText()).isEqualTo("b");
        assertThat(ok(request(new Action.Cas("r/1", "b", "c", null, null))).toString()).isEqualTo("{\"key\":\"r/1\",\"expect\":\"b\",\"value\":\"c\",\"succeeded\":true}");

        JsonNode kv = ok(request(new Action.Read("r/1"))).get("kv");
        assertThat(kv.get("value").asText()).isEqualTo("c");
        assertThat(kv.get("version").asLong()).isEqualTo(3);
        assertThat(kv.get("mod").asLong()).isEqualTo(kv.get("create").asLong() + 2);

        JsonNode deleted = ok(request(new Action.Delete("r/1", null, null)));
        assertThat(deleted.get("deleted").asInt()).isEqualTo(1);
        assertThat(deleted.at("/prev/value").asText()).isEqualTo("c");
        assertThat(ok(request(new Action.Delete("r/1", null, null))).toString()).isEqualTo("{\"key\":\"r/1\",\"deleted\":0,\"prev\":null}");
        assertThat(ok(request(new Action.Read("r/1", true, null))).toString()).isEqualTo("{\"key\":\"r/1\",\"serializable\":true,\"kv\":null}");
        assertThat(ok(request(new Action.Cas("r/1", null, "d", null, null))).get("succeeded").asBoolean()).isTrue();
    }

    @Test
    void a_transaction_sees_its_own_writes_in_order() {
        ok(request(new Action.Write("t/b", "old", null)));

        long old = facts(request(new Action.Write("t/c", "old", null))).revision();

        var txn = request(new Action.Txn(List.of(
                new Action.Micro.Read("t/a", null), new Action.Micro.Write("t/a", "1"), new Action.Micro.Read("t/a", null),
                new Action.Micro.Delete("t/b"), new Action.Micro.Read("t/b", null), new Action.Micro.Read("t/c", null))));
        Answer answer = store().perform(txn).join().orElseThrow();

        long now = answer.facts().revision();
        assertThat(now).isEqualTo(old + 1);
        assertThat(json(txn, answer).get("ops")).extracting(JsonNode::toString).containsExactly(
                "[\"r\",\"t/a\",null]",
                "[\"w\",\"t/a\",\"1\"]",
                "[\"r\",\"t/a\",\"1\"," + now + "]",
                "[\"d\",\"t/b\",null]",
                "[\"r\",\"t/b\",null]",
                "[\"r\",\"t/c\",\"old\"," + old + "]");
    }

    @Test
    void a_lease_holds_its_key_until_it_is_revoked_and_its_id_is_granted_once() {
        assertThat(ok(request(new LeaseAction.Grant(4711, 1, 0))).toString()).isEqualTo("{\"lease\":4711,\"ttl\":1,\"granted\":2}");
        assertThat(problem(request(new LeaseAction.Grant(4711, 5, 0)))).isEqualTo("lease-exists");
        ok(request(new LeaseAction.Put(4711, "l/1", "v")));
        assertThat(ok(request(new Action.Range("l/", false))).at("/kvs/0/lease").asLong()).isEqualTo(4711);
        assertThat(ok(request(new LeaseAction.KeepAlive(4711, null))).get("ttl").asLong()).isEqualTo(2);

        long before = facts(request(new Action.Read("l/1"))).revision();
        assertThat(facts(request(new LeaseAction.Revoke(4711))).revision()).isEqualTo(before + 1);
        assertThat(ok(request(new Action.Range("l/", false))).get("count").asInt()).isZero();
        assertThat(ok(request(new LeaseAction.KeepAlive(4711, null))).get("ttl").asLong()).isZero();
        assertThat(problem(request(new LeaseAction.Put(4711, "l/1", "v")))).isEqualTo("lease-not-found");
        assertThat(ok(request(new LeaseAction.Grant(0, 9, 0))).get("lease").asLong()).isNotZero();
    }

    @Test
    void the_oldest_key_owns_the_lock_and_its_create_revision_is_the_fence() {
        ok(request(new LeaseAction.Grant(1, 60, 0)));
        ok(request(new LeaseAction.Grant(2, 60, 0)));
        JsonNode first = ok(request(new LockAction.Try("k/", "k/a", 1)));
        JsonNode second = ok(request(new LockAction.Try("k/", "k/b", 2)));
        long fence = first.get("create").asLong();
        assertThat(first.get("entered").asBoolean()).isTrue();
        assertThat(first.at("/owner/key").asText()).isEqualTo("k/a");
        assertThat(second.at("/owner/key").asText()).isEqualTo("k/a");
        assertThat(second.get("create").asLong()).isEqualTo(fence + 1);
        JsonNode again = ok(request(new LockAction.Try("k/", "k/b", 2)));
        assertThat(again.get("entered").asBoolean()).isFalse();
        assertThat(again.get("create").asLong()).isEqualTo(fence + 1);

        assertThat(ok(request(new LockAction.GuardedWrite("x", "1", "k/a", fence, true, null, null))).get("prev").isNull()).isTrue();
        assertThat(ok(request(new LockAction.GuardedRead("x", "k/a", null))).at("/kv/value").asText()).isEqualTo("1");
        assertThat(ok(request(new LockAction.Release("k/a", null))).get("deleted").asInt()).isEqualTo(1);
        assertThat(ok(request(new LockAction.Try("k/", "k/b", 2))).at("/owner/key").asText()).isEqualTo("k/b");
        assertThat(ok(request(new LockAction.GuardedWrite("x", "2", "k/a", fence, true, null, null))).get("succeeded").asBoolean()).isFalse();
        assertThat(ok(request(new LockAction.GuardedWrite("x", "3", "k/a", fence, false, null, null))).at("/prev/value").asText()).isEqualTo("1");
        assertThat(problem(request(new LockAction.Try("k/", "k/c", 3)))).isEqualTo("lease-not-found");
    }

    @Test
    void a_prefix_covers_its_keys_and_no_others() {
        ok(new Operation.Add("s/1", "x"));
        ok(new Operation.Add("s/2", "y"));
        ok(new Operation.Add("s0", "outside"));

        JsonNode members = ok(new Operation.Members("s/"));

        assertThat(members.get("count").asInt()).isEqualTo(2);
        assertThat(members.get("kvs")).extracting(kv -> kv.get("key").asText()).containsExactly("s/1", "s/2");
        assertThat(ok(request(new Action.Range("s/", false))).get("kvs")).isEqualTo(members.get("kvs"));
        assertThat(ok(new Operation.FinalRead("s/", true)).get("kvs")).isEqualTo(members.get("kvs"));
        assertThat(ok(new Operation.Asked(new Action.Range("s/", false)))).as("without a record of its own").isEqualTo(members);
        assertThat(EtcdStore.prefixEnd(ByteString.copyFrom(new byte[] {'a', -1}))).isEqualTo(ByteString.copyFromUtf8("b"));
        assertThat(EtcdStore.prefixEnd(ByteString.copyFrom(new byte[] {-1}))).isEqualTo(ByteString.copyFrom(new byte[] {0}));
    }

    @Test
    void a_watch_delivers_events_with_what_was_there_before() throws Exception {
        long from = facts(request(new Action.Write("w/1", "a", null))).revision();
        ok(request(new Action.Write("w/1", "b", null)));
        var sink = new Seen();
        WatchedStream stream = store().watch("w0", new WatchSpec("w/", from + 1, true), sink);

        assertThat(sink.next().get("created").asBoolean()).isTrue();
        JsonNode event = sink.next().at("/events/0");
        assertThat(event.get("type").asText()).isEqualTo("put");
        assertThat(event.at("/kv/value").asText()).isEqualTo("b");
        assertThat(event.at("/prev/value").asText()).isEqualTo("a");
        ok(request(new Action.Delete("w/1", null, null)));
        assertThat(sink.next().at("/events/0/type").asText()).isEqualTo("delete");
        stream.close();
        assertThat(sink.ends.poll(20, TimeUnit.SECONDS)).isEqualTo(new WatchEnd.Closed());
    }

    @Test
    void a_watch_that_asks_for_progress_is_told_the_revision() throws Exception {
        long revision = facts(request(new Action.Write("asked/1", "a", null))).revision();
        var sink = new Seen();
        WatchedStream stream = store().watch("w0", new WatchSpec("asked/", 0, false, true), sink);

        assertThat(sink.next().get("created").asBoolean()).isTrue();
        JsonNode progress = sink.next();
        assertThat(progress.path("progress").asBoolean()).isTrue();
        assertThat(progress.get("revision").asLong()).isGreaterThanOrEqualTo(revision);
        stream.close();
    }

    @Test
    void a_watch_below_the_compact_revision_is_cancelled_with_it() throws Exception {
        ok(request(new Action.Write("c/1", "a", null)));
        long revision = facts(request(new Action.Write("c/1", "b", null))).revision();
        ok(request(new Action.Compact(revision)));
        assertThat(perform(request(new Action.Compact(revision))).problem().orElseThrow().name()).isEqualTo("compacted");
        assertThat(perform(request(new Action.Compact(revision + 1000))).problem().orElseThrow().name()).isEqualTo("future-revision");
        var sink = new Seen();
        store().watch("w0", new WatchSpec("c/", 1, false), sink);

        assertThat(sink.next().get("created").asBoolean()).isTrue();
        JsonNode cancelled = sink.next();
        assertThat(cancelled.get("canceled").asBoolean()).isTrue();
        assertThat(cancelled.get("compactRevision").asLong()).isEqualTo(revision);
    }

    @Test
    void a_guest_has_the_cluster_for_itself_leaves_others_alone_and_nothing_behind_when_its_lease_ends() {
        ok(request(new Action.Write("r/guest", "of others", null)));
        Store guest = new EtcdStore(new Namespace("guests/", 1L << 40).of(client()));
        assertThat(told(guest, request(new LeaseAction.Grant(0, 60, 0))).get("lease").asLong()).isZero();

        assertThat(told(guest, request(new Action.Read("r/guest"))).get("kv").isNull()).isTrue();
        told(guest, request(new Action.Write("r/guest", "own", null)));
        told(guest, request(new LeaseAction.Grant(1, 60, 0)));
        told(guest, request(new LockAction.Try("r/", "r/lock", 1)));
        JsonNode own = told(guest, request(new Action.Range("r/", false))).get("kvs");
        assertThat(own).extracting(kv -> kv.get("key").asText() + " " + kv.path("lease").asLong()).containsExactly("r/guest 0", "r/lock 1");
        assertThat(ok(request(new Action.Range("guests/", false))).get("count").asInt()).isEqualTo(2);

        told(guest, request(new LeaseAction.Revoke(1)));
        told(guest, request(new LeaseAction.Revoke(0)));
        assertThat(guest.perform(request(new Action.Write("r/guest", "too late", null))).join().problem().orElseThrow().name()).isEqualTo("lease-not-found");
        assertThat(ok(request(new Action.Range("guests/", false))).get("count").asInt()).isZero();
        assertThat(ok(request(new Action.Read("r/guest"))).at("/kv/value").asText()).isEqualTo("of others");
    }

    private static JsonNode told(Store store, Operation operation) {
        return json(operation, store.perform(operation).join().orElseThrow());
    }

    @Test
    void an_operators_calls_work() {
        long lease = client().await(Rpc.LEASE_GRANT, LeaseGrantRequest.newBuilder().setTTL(60).build()).orElseThrow().getID();
        assertThat(leaseKeepAlive(client(), lease).orElseThrow().getTTL()).isEqualTo(60);
        leaseRevoke(client(), lease).orElseThrow();
        assertThat(leaseKeepAlive(client(), lease).orElseThrow().getTTL()).isZero();
        assertThat(leaseRevoke(client(), lease).problem().orElseThrow().name()).isEqualTo("lease-not-found");
        assertThat(client().memberList().orElseThrow().getMembers(0).getName()).isEqualTo("m");
        assertThat(client().status().orElseThrow()).satisfies(s -> assertThat(s.getLeader()).isEqualTo(s.getHeader().getMemberId()));
        assertThat(client().await(Rpc.ALARM, AlarmRequest.getDefaultInstance()).orElseThrow().getAlarmsList()).isEmpty();
        client().await(Rpc.DEFRAGMENT, DefragmentRequest.getDefaultInstance()).orElseThrow();
        assertThat(client().put("", "").problem().orElseThrow().name()).isEqualTo("empty-key");
    }

    private static EtcdClient client() {
        return java.util.Objects.requireNonNull(client);
    }

    private static Store store() {
        return new EtcdStore(client());
    }

    private static Outcome<Answer> perform(Operation operation) {
        return store().perform(operation).join();
    }

    private static JsonNode ok(Operation operation) {
        return json(operation, perform(operation).orElseThrow());
    }

    /** As a file has it. */
    private static JsonNode json(Operation operation, Answer answer) {
        return new Event(0, 0, "0", "n1", Event.Type.OK, operation.f(), answer.told(), null, answer.facts()).value();
    }

    private static String problem(Operation operation) {
        return perform(operation).problem().orElseThrow().name();
    }

    private static Event.Facts facts(Operation operation) {
        return perform(operation).orElseThrow().facts();
    }

    private static final class Seen implements WatchSink {
        private final BlockingQueue<WatchStream.Message> responses = new LinkedBlockingQueue<>();
        private final BlockingQueue<WatchEnd> ends = new LinkedBlockingQueue<>();

        @Override
        public void response(WatchStream.Message response, Event.Facts facts) {
            responses.add(response);
        }

        @Override
        public void end(WatchEnd end) {
            ends.add(end);
        }

        JsonNode next() throws InterruptedException {
            WatchStream.Message response = responses.poll(20, TimeUnit.SECONDS);
            assertThat(response).as("the next response").isNotNull();
            return new Event(0, 0, "0", "n1", Event.Type.INFO, F.WATCH_RESPONSE, response, null, null).value();
        }
    }
}
