package io.minos.client.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.client.Endpoint;
import io.minos.client.Failure;
import io.minos.client.OpenWatch;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.Streams;
import io.minos.client.WatchEnd;
import io.minos.client.WatchListener;
import io.minos.client.operation.Namespace;
import io.minos.etcd.api.*;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class RequestCounterTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();

    private final RequestCounter counter = new RequestCounter();
    private final Transport transport = new Transport();
    private final Endpoint endpoint = counter.counting(transport);

    @Test
    void a_request_counts_for_the_fields_that_it_sets_and_the_enum_values_that_it_means() {
        endpoint.call(
                Rpc.RANGE,
                RangeRequest.newBuilder()
                        .setKey(KEY)
                        .setLimit(2)
                        .setSortOrder(RangeRequest.SortOrder.DESCEND)
                        .build());
        assertThat(answered()).isEmpty();
        transport.answer(0, RangeResponse.getDefaultInstance());

        assertThat(sent())
                .isEqualTo(answered())
                .containsExactly(
                        "Range",
                        "Range.key",
                        "Range.limit",
                        "Range.sort_order",
                        "Range.sort_order=DESCEND",
                        "Range.sort_target=KEY");
    }

    @Test
    void only_the_branches_that_were_executed_count_as_answered_at_every_depth() {
        TxnRequest inner = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setRevision(3)))
                .addFailure(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(KEY)))
                .build();
        endpoint.call(
                Rpc.TXN,
                TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder().setVersion(0))
                        .addSuccess(RequestOp.newBuilder().setRequestPut(PUT))
                        .addFailure(RequestOp.newBuilder().setRequestTxn(inner))
                        .build());
        transport.answer(
                0,
                TxnResponse.newBuilder()
                        .addResponses(ResponseOp.newBuilder()
                                .setResponseTxn(TxnResponse.newBuilder()
                                        .setSucceeded(true)
                                        .addResponses(ResponseOp.getDefaultInstance())))
                        .build());

        assertThat(answered()).contains("Txn.compare.version", "Txn.request_txn", "Txn.request_range.revision");
        assertThat(rows(row -> row.sent() == 1 && row.answered() == 0))
                .containsExactly(
                        "Txn.request_put",
                        "Txn.request_put.key",
                        "Txn.request_delete_range",
                        "Txn.request_delete_range.key");
        assertThat(sent()).allMatch(name -> name.startsWith("Txn"));
    }

    @Test
    void an_error_is_no_answer_and_a_refused_connection_is_no_request() {
        endpoint.call(Rpc.PUT, PUT);
        endpoint.call(Rpc.PUT, PUT);
        transport.end(0, Rpc.PUT.failed(PUT, new Failure.Refusal(501, 12, "not implemented")));
        transport.end(1, Rpc.PUT.failed(PUT, new Failure.Broken(Failure.Stage.NOT_SENT, Failure.Cause.REFUSED, "")));

        assertThat(row("Put")).isEqualTo(new ApiCoverage.Row(1, 0, Map.of(), Map.of(), ""));
    }

    @Test
    void a_request_is_answered_under_a_fault_only_if_it_began_and_ended_under_it() {
        endpoint.call(Rpc.PUT, PUT);
        inject("f1", "pause");
        endpoint.call(Rpc.PUT, PUT);
        endpoint.call(Rpc.PUT, PUT);
        transport.answer(0, PutResponse.getDefaultInstance());
        transport.answer(1, PutResponse.getDefaultInstance());
        heal("f1", true);
        transport.answer(2, PutResponse.getDefaultInstance());

        assertThat(row("Put")).isEqualTo(new ApiCoverage.Row(3, 3, Map.of("pause", 2L), Map.of("pause", 1L), ""));
    }

    @Test
    void a_request_counts_once_for_each_kind_and_not_for_a_fault_without_effect() {
        inject("f1", "kill");
        inject("f2", "kill");
        inject("f3", "pause");
        inject("f4", "partition");
        inject("f5", "clock");
        endpoint.call(Rpc.PUT, PUT);
        List.of("f1", "f2", "f3").forEach(id -> heal(id, true));
        heal("f4", false);

        assertThat(row("Put").sentUnder()).isEqualTo(Map.of("kill", 1L, "pause", 1L));
    }

    @Test
    void the_requests_of_a_watch_stream_are_paired_with_their_responses() {
        Streams.Sender<WatchRequest> stream = open(Rpc.WATCH);
        stream.send(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setWatchId(7))
                .build());
        stream.send(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().addFilters(WatchCreateRequest.FilterType.NOPUT))
                .build());
        stream.send(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
        stream.send(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(1))
                .build());
        transport.deliver(WatchResponse.newBuilder()
                .setCreated(true)
                .setCanceled(true)
                .setWatchId(-1)
                .build());
        transport.deliver(
                WatchResponse.newBuilder().setCreated(true).setWatchId(1).build());
        transport.deliver(WatchResponse.newBuilder().setWatchId(1).build());
        transport.deliver(
                WatchResponse.newBuilder().setCanceled(true).setWatchId(1).build());

        assertThat(rows(row -> row.sent() > 0 && row.answered() == 0))
                .containsExactly("Watch.create_request.watch_id", "Watch.progress_request");
        assertThat(answered()).contains("Watch.create_request.filters=NOPUT", "Watch.cancel_request.watch_id");

        transport.deliver(WatchResponse.newBuilder().setWatchId(-1).build());
        assertThat(row("Watch")).isEqualTo(new ApiCoverage.Row(4, 3, Map.of(), Map.of(), ""));
    }

    @Test
    void a_stream_of_leaders_is_observe_and_its_request_is_answered_once() {
        open(new Rpc<LeaderRequest, LeaderResponse>("", LeaderResponse.getDefaultInstance(), request -> true, true))
                .send(LeaderRequest.getDefaultInstance());
        transport.deliver(LeaderResponse.getDefaultInstance());
        transport.deliver(LeaderResponse.getDefaultInstance());

        assertThat(sent()).containsExactly("Observe");
        assertThat(row("Observe").answered()).isEqualTo(1);
    }

    @Test
    void the_table_has_what_a_namespace_puts_on_the_wire() {
        new Namespace("guest/", 5).of(endpoint).call(Rpc.PUT, PUT);

        assertThat(sent()).containsExactly("Put", "Put.key", "Put.lease");
    }

    @Test
    void the_table_has_each_row_once_and_says_which_only_newer_versions_of_etcd_have() {
        assertThat(CoverageRows.names())
                .doesNotHaveDuplicates()
                .containsSequence("MemberList", "MemberList.linearizable")
                .contains("Campaign.lease", "RoleGrantPermission.perm.permType=READWRITE", "Alarm.alarm=CORRUPT");
        assertThat(row("RangeStream").reason()).contains("etcd 3.4");
    }

    @Test
    void the_table_is_the_same_after_it_was_written_into_a_history() {
        inject("f1", "kill");
        endpoint.call(Rpc.PUT, PUT);
        transport.answer(0, PutResponse.getDefaultInstance());
        heal("f1", true);

        assertThat(ApiCoverage.ofEventValue(counter.coverage().toEventValue())).isEqualTo(counter.coverage());
    }

    @Test
    void no_method_of_an_endpoint_gets_past_the_counter() {
        List<Method> methods = Arrays.stream(CountedEndpoint.class.getMethods())
                .filter(Method::isDefault)
                .toList();

        assertThat(methods)
                .as("default methods that CountedEndpoint must pass on to the transport")
                .isEmpty();
    }

    private <Q extends Message, R extends Message> Streams.Sender<Q> open(Rpc<Q, R> rpc) {
        return endpoint.streams().orElseThrow().open(rpc, Streams.Options.DEFAULT, new Streams.Listener<R>() {
            @Override
            public void onResponse(R response) {}

            @Override
            public void onEnd(WatchEnd end) {}
        });
    }

    private void inject(String id, String kind) {
        note(F.FAULT_INJECT, JsonNodeFactory.instance.objectNode().put("id", id).put("kind", kind));
    }

    private void heal(String id, boolean effective) {
        note(F.FAULT_HEALED, JsonNodeFactory.instance.objectNode().put("id", id).put("effective", effective));
    }

    private void note(String f, ObjectNode value) {
        counter.observe(new Event(0, 0, Event.NEMESIS, null, Event.Type.INFO, f, value, null, null));
    }

    private ApiCoverage.Row row(String name) {
        return counter.coverage().rows().get(name);
    }

    private List<String> sent() {
        return rows(row -> row.sent() > 0);
    }

    private List<String> answered() {
        return rows(row -> row.answered() > 0);
    }

    private List<String> rows(Predicate<ApiCoverage.Row> wanted) {
        return counter.coverage().rows().entrySet().stream()
                .filter(entry -> wanted.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Answers when the test says so. */
    @SuppressWarnings("unchecked") // the tests give each request a response of its type
    private static final class Transport implements Endpoint, Streams {
        private final List<Consumer<Outcome<?>>> calls = new ArrayList<>();
        private Consumer<Message> stream = response -> {};

        void answer(int call, Message response) {
            end(call, Outcome.ok(response));
        }

        void end(int call, Outcome<?> outcome) {
            calls.get(call).accept(outcome);
        }

        void deliver(Message response) {
            stream.accept(response);
        }

        @Override
        public <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request) {
            var future = new CompletableFuture<Outcome<R>>();
            calls.add(outcome -> future.complete((Outcome<R>) outcome));
            return future;
        }

        @Override
        public OpenWatch watch(WatchCreateRequest request, WatchListener listener) {
            stream = response -> listener.onResponse((WatchResponse) response);
            return () -> {};
        }

        @Override
        public Optional<Streams> streams() {
            return Optional.of(this);
        }

        @Override
        public <Q extends Message, R extends Message> Sender<Q> open(Rpc<Q, R> rpc, Options options, Listener<R> to) {
            stream = response -> to.onResponse((R) response);
            return new Sender<>() {
                @Override
                public void send(Q request) {}

                @Override
                public void request(int responses) {}

                @Override
                public void halfClose() {}

                @Override
                public void close() {}
            };
        }
    }
}
