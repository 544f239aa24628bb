package io.minos.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.Status;
import io.minos.checker.history.Action;
import io.minos.checker.history.Kv;
import io.minos.client.operation.EtcdStore;
import io.minos.client.operation.Operation;
import io.minos.etcd.api.KeyValue;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.RangeStreamResponse;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchRequest;
import io.minos.etcd.api.WatchResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class ExercisedStreamsTest {
    private static final Duration PATIENT = Duration.ofSeconds(30);

    private static RangeResponse keys(long count, String... keys) {
        var response = RangeResponse.newBuilder().setCount(count);
        for (String key : keys) {
            response.addKvs(KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key)));
        }
        return response.build();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_chunks_of_a_range_are_one_response_unless_a_compaction_overtakes_them(boolean compacts) throws Exception {
        Status end = compacts
                ? Status.OUT_OF_RANGE.withDescription("etcdserver: mvcc: required revision has been compacted")
                : Status.OK;
        try (var transport = GrpcTransport.start("test");
                var server = new ScriptedGrpcServer(0, RangeRequest.getDefaultInstance(), (request, call) -> {
                    if (call.getMethodDescriptor().getFullMethodName().endsWith("Stream")) {
                        List.of(keys(0, "k1"), keys(0, "k2"), keys(3, "k3"))
                                .forEach(chunk -> call.sendMessage(RangeStreamResponse.newBuilder()
                                        .setRangeResponse(chunk)
                                        .build()));
                        call.close(end, new Metadata());
                    } else {
                        call.sendMessage(keys(1, "k9"));
                        call.close(Status.OK, new Metadata());
                    }
                })) {
            var store = new EtcdStore(new GrpcEndpoint(transport, server.url(), PATIENT)).exercisingStreams(() -> true);

            var range = (Action.Range) store.perform(Operation.request(new Action.Range("k")))
                    .get()
                    .success()
                    .orElseThrow()
                    .told();

            assertThat(range.kvs().stream().map(Kv::key).toList())
                    .isEqualTo(compacts ? List.of("k9") : List.of("k1", "k2", "k3"));
        }
    }

    @ParameterizedTest
    @CsvSource({"2, permission-denied", "1, unanswered-after-refusal"})
    void a_denied_watch_is_repeated_on_its_stream(int answers, String error) throws Exception {
        var requests = new AtomicInteger();
        try (var transport = GrpcTransport.start("test");
                var server = new ScriptedGrpcServer(0, WatchRequest.getDefaultInstance(), (request, call) -> {
                    if (requests.incrementAndGet() > answers) {
                        call.close(Status.OK, new Metadata());
                    } else {
                        call.sendMessage(WatchResponse.newBuilder()
                                .setCreated(true)
                                .setCanceled(true)
                                .setCancelReason("etcdserver: permission denied")
                                .build());
                    }
                })) {
            var endpoint = new NeverOverdue(new GrpcEndpoint(transport, server.url(), PATIENT));

            assertThat(WatchCreation.attempt(endpoint, WatchCreateRequest.getDefaultInstance(), true)
                            .get()
                            .problem())
                    .map(CallError::name)
                    .contains(error);
            assertThat(server.methods).hasSize(1);
            assertThat(server.requests).hasSize(2);
        }
    }

    private record NeverOverdue(GrpcEndpoint grpc) implements Endpoint {
        @Override
        public <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request) {
            return grpc.call(rpc, request);
        }

        @Override
        public OpenWatch watch(WatchCreateRequest request, WatchListener listener) {
            return grpc.watch(request, listener);
        }

        @Override
        public Optional<Streams> streams() {
            return grpc.streams();
        }

        @Override
        public void whenOverdue(Runnable task) {}
    }
}
