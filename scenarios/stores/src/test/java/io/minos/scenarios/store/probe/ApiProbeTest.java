package io.minos.scenarios.store.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.minos.checker.check.OmittedFields;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.F;
import io.minos.client.Endpoint;
import io.minos.client.Failure;
import io.minos.client.OpenWatch;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.WatchListener;
import io.minos.client.operation.Operation;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.Event;
import io.minos.etcd.api.KeyValue;
import io.minos.etcd.api.LeaseRevokeRequest;
import io.minos.etcd.api.MemberAddRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.TxnRequest;
import io.minos.etcd.api.WatchCreateRequest;
import io.minos.etcd.api.WatchResponse;
import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.store.ApiSupport;
import io.minos.scenarios.store.etcd.EtcdBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiProbeTest {
    /** Fails the requests for which the function has a failure. With version 0, its keys and events are like kine's. */
    private record FakeEndpoint(long version, Function<Message, @Nullable Failure> failures) implements Endpoint {
        @Override
        @SuppressWarnings("unchecked") // only a range gets a range's response
        public <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request) {
            Failure failure = failures.apply(request);
            R response = request instanceof RangeRequest
                    ? (R) RangeResponse.newBuilder()
                            .addKvs(KeyValue.newBuilder().setModRevision(2).setVersion(version))
                            .build()
                    : rpc.answer();
            return CompletableFuture.completedFuture(
                    failure == null ? Outcome.ok(response) : rpc.failed(request, failure));
        }

        @Override
        public OpenWatch watch(WatchCreateRequest request, WatchListener listener) {
            listener.onResponse(WatchResponse.newBuilder().setCreated(true).build());
            listener.onResponse(WatchResponse.newBuilder()
                    .addEvents(Event.newBuilder()
                            .setType(Event.EventType.DELETE)
                            .setKv(KeyValue.newBuilder().setModRevision(3).setCreateRevision(version == 0 ? 2 : 0))
                            .setPrevKv(KeyValue.newBuilder().setModRevision(2)))
                    .build());
            return () -> {};
        }
    }

    private static Failure refusal(int code, String text) {
        return new Failure.Refusal(Failure.Refusal.NO_HTTP_STATUS, code, text);
    }

    /** The codes and texts are those of kine's pkg/server. */
    private static @Nullable Failure asKine(Message request) {
        if (request instanceof RangeRequest range && range.getSerializable()) {
            return refusal(12, "serializable is not implemented by kine");
        } else if (request instanceof DeleteRangeRequest) {
            return refusal(12, "delete is not implemented by kine");
        } else if (request instanceof TxnRequest txn && txn.getSuccessCount() > 1) {
            return refusal(3, "etcdserver: unsupported operations in txn request");
        }
        return request instanceof LeaseRevokeRequest ? refusal(2, "lease revoke is not supported") : null;
    }

    @Test
    void refused_rpcs_shapes_and_options_and_omitted_fields_are_found() throws IOException {
        ApiSupport support = ApiProbe.of(new FakeEndpoint(0, ApiProbeTest::asKine));

        assertThat(support.refused())
                .containsExactlyInAnyOrder(
                        F.TXN,
                        F.GUARDED_TXN,
                        F.DELETE,
                        F.LOCK_TRY,
                        F.LOCK_RELEASE,
                        F.LEASE_REVOKE,
                        ApiCall.DELETE_RANGE,
                        ApiCall.LEASE_REVOKE,
                        ApiSupport.SERIALIZABLE_READS);
        assertThat(support.accepted()).contains(F.READ, F.WATCH, F.COMPACT, ApiCall.TXN);
        assertThat(support.omittedFields()).containsExactly(OmittedFields.VERSION, OmittedFields.EVENT_DETAILS);
        assertThat(support.supports(Operation.request(new Action.Read("k", false))))
                .isTrue();
        assertThat(support.supports(Operation.request(new Action.Read("k", true))))
                .isFalse();
        assertThat(support.supports("what-the-probe-never-sent")).isFalse();
    }

    @Test
    void a_store_that_refuses_nothing_is_held_to_every_field() throws IOException {
        assertThat(ApiProbe.of(new FakeEndpoint(0, request -> null))).isEqualTo(ApiSupport.FULL);
    }

    @Test
    void faults_that_need_a_refused_rpc_lose_their_capability() throws IOException {
        ApiSupport support = ApiProbe.of(new FakeEndpoint(
                1, request -> request instanceof MemberAddRequest ? refusal(2, "member add is not supported") : null));

        assertThat(support.restrict(Capability.ofStores()))
                .doesNotContain(Capability.MEMBERS)
                .contains(Capability.OPERATORS);
    }

    @Test
    void a_program_is_started_for_a_probe_once_and_only_if_it_is_not_etcd(@TempDir Path directory) throws IOException {
        for (String name : List.of("etcd", "other")) {
            Path script = Files.writeString(
                    directory.resolve(name),
                    "#!/bin/sh\ncase $1 in --version) echo " + name + " Version: 3.6.0;; --name=*) echo " + name
                            + " >>\"${0%/*}/started\";; esac\n");
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));

            assertThat(new EtcdBinary(script).answers(F.TXN)).isTrue();
            assertThat(new EtcdBinary(script).support()).isEqualTo(ApiSupport.FULL);
        }
        assertThat(directory.resolve("started")).hasContent("other");
    }

    @Test
    void a_wrong_version_is_no_omission() throws IOException {
        assertThat(ApiProbe.of(new FakeEndpoint(9, ApiProbeTest::asKine)).omittedFields())
                .isEmpty();
    }

    @Test
    void an_error_that_is_no_explicit_refusal_is_left_for_the_run_to_judge() throws IOException {
        Endpoint buggy = new FakeEndpoint(
                1, request -> request instanceof DeleteRangeRequest ? refusal(13, "index out of range") : null);

        assertThat(ApiProbe.of(buggy)).isEqualTo(ApiSupport.FULL);
    }

    @Test
    void a_request_without_a_response_ends_the_probe_and_skips_nothing() {
        Failure timeout = new Failure.Broken(Failure.Stage.SENT, Failure.Cause.TIMEOUT, "10 s");
        Endpoint slow = new FakeEndpoint(1, request -> request instanceof DeleteRangeRequest ? timeout : null);

        assertThatThrownBy(() -> ApiProbe.of(slow))
                .isInstanceOf(IOException.class)
                .hasMessage("its delete request got no response: timeout (10 s)");
    }
}
