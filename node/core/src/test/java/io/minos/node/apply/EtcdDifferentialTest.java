package io.minos.node.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.etcd.api.CompactionRequest;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.HashKVRequest;
import io.minos.etcd.api.HashKVResponse;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseRevokeRequest;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchCreateRequest.FilterType;
import io.minos.etcd.api.WatchRequest;
import io.minos.node.mvcc.RecordingOutlet;
import io.minos.node.mvcc.WatchHub;
import io.minos.node.outcome.EtcdError;
import io.minos.node.outcome.Outcome;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same requests, valid and invalid, to a real etcd and to this state machine: the answers must be the same, errors too. */
@Tag("programs")
@Tag("oracle")
class EtcdDifferentialTest {
    private static final String VERSION = "3.4.23";
    private static final long SEED = Long.getLong("minos.seed", 20240607);
    private static final int REQUESTS =
            Integer.getInteger("minos.requests", Boolean.getBoolean("minos.deep") ? 20_000 : 2_000);
    private static final Map<Class<? extends Message>, String> PATHS = Map.of(
            RangeRequest.class, "/v3/kv/range",
            PutRequest.class, "/v3/kv/put",
            DeleteRangeRequest.class, "/v3/kv/deleterange",
            TxnRequest.class, "/v3/kv/txn",
            CompactionRequest.class, "/v3/kv/compaction",
            LeaseGrantRequest.class, "/v3/lease/grant",
            LeaseRevokeRequest.class, "/v3/lease/revoke");

    private final OneNode node = new OneNode();

    private static Path etcdBinary() throws IOException, InterruptedException {
        Optional<Path> binary = RealEtcd.binary();
        assumeTrue(binary.isPresent(), "skipped: there is no etcd on the PATH to compare with");
        String version = RealEtcd.version(binary.get());
        assumeTrue(
                VERSION.equals(version),
                "skipped: the etcd on the PATH is " + version + ", its answers are known to differ from " + VERSION);
        System.out.println("seed " + SEED + " (another: -Dminos.seed=N)");
        return binary.get();
    }

    @Test
    void random_requests_are_answered_as_by_etcd() throws Exception {
        try (RealEtcd etcd = new RealEtcd(etcdBinary())) {
            RandomRequests requests = new RandomRequests(SEED);
            int refused = 0;
            for (int i = 0; i < REQUESTS; i++) {
                Message request = requests.next(
                        node.machine().store().revision(),
                        node.machine().store().compactRevision());
                if (request instanceof HashKVRequest hash) {
                    assertThat(hashKv(hash))
                            .as("request %d of seed %d, hash at %d", i, SEED, hash.getRevision())
                            .isEqualTo(etcd.hashKv(hash.getRevision()));
                    continue;
                }
                JsonNode expected = GatewayJson.withoutIdentity(etcd.post(
                        PATHS.get(request.getClass()), GatewayJson.of(request).toString()));
                JsonNode actual = answer(request);
                assertThat(actual)
                        .as(
                                "request %d of seed %d, %s: %s",
                                i, SEED, request.getClass().getSimpleName(), request)
                        .isEqualTo(expected);
                refused += expected.has("error") ? 1 : 0;
                if (i % 500 == 499) {
                    node.restart();
                }
            }
            assertThat(refused).as("both kinds of answers were compared").isBetween(REQUESTS / 20, REQUESTS * 3 / 4);
        }
    }

    @Test
    void watches_tell_what_etcd_tells() throws Exception {
        try (RealEtcd etcd = new RealEtcd(etcdBinary())) {
            RandomRequests requests = new RandomRequests(SEED + 1);
            for (int i = 0; i < 600; i++) {
                Message request = requests.next(
                        node.machine().store().revision(),
                        node.machine().store().compactRevision());
                boolean isWrite = PATHS.containsKey(request.getClass()) && !(request instanceof RangeRequest);
                if (isWrite && (i < 400 || !(request instanceof CompactionRequest))) {
                    node.call(request);
                    etcd.post(
                            PATHS.get(request.getClass()),
                            GatewayJson.of(request).toString());
                }
            }
            long compacted = node.machine().store().compactRevision();
            long revision = node.machine().store().revision();
            assertThat(revision - compacted).as("there is history to watch").isGreaterThan(50);
            for (WatchCreateRequest watch : watches(compacted, revision)) {
                compareWatch(etcd, watch);
            }
        }
    }

    /** Not from the compacted revision itself: there, 3.4.23 leaves out deletions (it should not, and later releases do not). */
    private static List<WatchCreateRequest> watches(long compacted, long revision) {
        WatchCreateRequest.Builder all = WatchCreateRequest.newBuilder()
                .setRangeEnd(ByteString.copyFrom(new byte[1]))
                .setPrevKv(true);
        return List.of(
                all.clone().setStartRevision(compacted + 1).build(),
                all.clone()
                        .setStartRevision(compacted + 1)
                        .addFilters(FilterType.NOPUT)
                        .build(),
                all.clone()
                        .setStartRevision(revision - 10)
                        .addFilters(FilterType.NODELETE)
                        .setPrevKv(false)
                        .setWatchId(7)
                        .build(),
                WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .setStartRevision(compacted + 2)
                        .setPrevKv(true)
                        .build(),
                WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .setRangeEnd(ByteString.copyFromUtf8("b"))
                        .setStartRevision(compacted + 2)
                        .build(),
                all.clone().setStartRevision(compacted - 1).build(),
                WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("b"))
                        .setRangeEnd(ByteString.copyFromUtf8("a"))
                        .build(),
                all.clone().setStartRevision(revision + 1).build());
    }

    private void compareWatch(RealEtcd etcd, WatchCreateRequest create) throws Exception {
        RecordingOutlet out = new RecordingOutlet();
        WatchHub hub = new WatchHub(node.machine().store(), 1 << 20);
        hub.open(1);
        WatchRequest request =
                WatchRequest.newBuilder().setCreateRequest(create).build();
        hub.request(1, request);
        while (hub.poll(1000, OneNode.STAMP, out)) {
            // until all is sent
        }
        List<JsonNode> expected = new ArrayList<>();
        try (BufferedReader lines =
                etcd.stream("/v3/watch", GatewayJson.of(request).toString())) {
            assertTimeoutPreemptively(
                    Duration.ofSeconds(20),
                    () -> {
                        while (expected.size() < out.sent(1).size()) {
                            expected.add(GatewayJson.withoutIdentity(GatewayJson.MAPPER
                                    .readTree(lines.readLine())
                                    .get("result")));
                        }
                    },
                    () -> create + ": etcd sends fewer than the " + out.sent(1).size() + " responses we do: "
                            + expected);
        }
        assertThat(out.sent(1).stream()
                        .map(response -> GatewayJson.withoutIdentity(GatewayJson.of(response)))
                        .toList())
                .as("watch %s", create)
                .isEqualTo(expected);
    }

    private String hashKv(HashKVRequest request) {
        Outcome<? extends Message> outcome = node.call(request);
        if (outcome instanceof Outcome.Refused<? extends Message> refused) {
            return refused.error().text().replace("etcdserver: ", "");
        }
        HashKVResponse response = (HashKVResponse) ((Outcome.Done<? extends Message>) outcome).response();
        return "{\"header\":{\"revision\":" + response.getHeader().getRevision() + "},\"hash\":"
                + Integer.toUnsignedString(response.getHash())
                + (response.getCompactRevision() == 0 ? "" : ",\"compact_revision\":" + response.getCompactRevision())
                + "}";
    }

    private JsonNode answer(Message request) {
        Outcome<? extends Message> outcome = node.call(request);
        if (outcome instanceof Outcome.Done<? extends Message> done) {
            return GatewayJson.withoutIdentity(GatewayJson.of(done.response()));
        }
        EtcdError error = ((Outcome.Refused<? extends Message>) outcome).error();
        ObjectNode json = GatewayJson.MAPPER.createObjectNode();
        return json.put("error", error.text())
                .put("message", error.text())
                .put("code", error.code().ordinal());
    }
}
