package io.minos.scenarios.store.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.minos.checker.check.OmittedFields;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.F;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.client.CallError;
import io.minos.client.Endpoint;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.ApiJson;
import io.minos.client.operation.EtcdStore;
import io.minos.client.operation.KubernetesRequests;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.etcd.api.DeleteRangeRequest;
import io.minos.etcd.api.LeaseGrantRequest;
import io.minos.etcd.api.LeaseRevokeRequest;
import io.minos.etcd.api.PutRequest;
import io.minos.scenarios.store.ApiSupport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sends one request of each kind that workloads send, to a store that is thrown away afterwards. Only an explicit
 * refusal counts as a lack. Any other error and any wrong response may be a bug, which is for the run to find. For the
 * same reason a field counts as omitted only in a store that also refuses something.
 */
final class ApiProbe {
    private static final String PREFIX = "probe/";
    private static final String WATCHED = PREFIX + "watched/";
    private static final long LEASE = 7;
    private static final long TTL_SECONDS = 600;
    private static final String NO_MEMBER = "1";
    /** gRPC's code 12 is UNIMPLEMENTED. kine also refuses with other codes, in these words. */
    private static final Pattern REFUSAL = Pattern.compile("code 12,|not implemented|is not supported$|unsupported op");
    /** These errors are the network's, so they say nothing about the store's API. */
    private static final Set<String> UNANSWERED =
            Set.of("connection-refused", "connect-timeout", "not-sent", "timeout", "connection-lost", "answer-cut");

    private final Store store;
    private final List<String> accepted = new ArrayList<>();
    private final List<String> refused = new ArrayList<>();

    private ApiProbe(Endpoint endpoint) {
        store = new EtcdStore(endpoint);
    }

    /** @throws IOException if a request gets no response, so that nothing can be concluded */
    static ApiSupport of(Endpoint endpoint) throws IOException {
        ApiProbe probe = new ApiProbe(endpoint);
        List<Operation> samples = Stream.of(ofKeys(), ofLeasesAndLocks(), ofApi(), ofOperators())
                .flatMap(List::stream)
                .toList();
        for (Operation sample : samples) {
            probe.note(sample.f(), probe.errorOf(sample));
        }
        probe.note(
                ApiSupport.SERIALIZABLE_READS, probe.errorOf(Operation.request(new Action.Read(PREFIX + "a", true))));
        try (ProbeWatch watch = new ProbeWatch(probe.store, WATCHED)) {
            probe.note(F.WATCH, watch.errorOfCreation());
            return probe.refused.isEmpty()
                    ? ApiSupport.FULL
                    : new ApiSupport(probe.accepted, probe.refused, probe.omittedFields(watch));
        }
    }

    private static List<Operation> ofKeys() {
        String a = PREFIX + "a";
        String b = PREFIX + "b";
        List<Action.Micro> micros = List.of(
                new Action.Micro.Read(a, null),
                new Action.Micro.Read(b, null),
                new Action.Micro.Write(a, "4"),
                new Action.Micro.Delete(b));
        List<Action.Guard> guards = List.of(new Action.Guard(a, null, 0), new Action.Guard(b, null, 0));
        return List.of(
                Operation.request(new Action.Write(a, "1")),
                Operation.request(new Action.Read(a)),
                Operation.request(new Action.Cas(a, "1", "2")),
                Operation.request(new Action.Txn(micros)),
                Operation.request(new Action.Txn(micros, guards, "", null)),
                Operation.request(new Action.Range(PREFIX)),
                Operation.request(new Action.ReadAt(a, 1, false, null)),
                Operation.request(new Action.Delete(a, null, null)),
                new Operation.Add(b, "5"),
                new Operation.Members(PREFIX),
                new Operation.FinalRead(PREFIX, false));
    }

    private static List<Operation> ofLeasesAndLocks() {
        String holder = PREFIX + "lock/a";
        return Stream.of(
                        new LeaseAction.Grant(LEASE, TTL_SECONDS),
                        new LeaseAction.KeepAlive(LEASE),
                        new LeaseAction.Put(LEASE, PREFIX + "leased", "1"),
                        new LockAction.Try(PREFIX + "lock/", holder, LEASE),
                        new LockAction.GuardedRead(PREFIX + "guarded", holder),
                        new LockAction.GuardedWrite(PREFIX + "guarded", "1", holder, 1, true),
                        new LockAction.Release(holder),
                        new LeaseAction.Revoke(LEASE))
                .map(Operation::request)
                .toList();
    }

    /** Transactions of any shape are {@code txn}; for {@code api-txn} those of Kubernetes suffice. */
    private static List<Operation> ofApi() {
        ByteString key = ByteString.copyFromUtf8(PREFIX + "c");
        return Stream.of(
                        PutRequest.newBuilder().setKey(key).build(),
                        KubernetesRequests.list(PREFIX, PREFIX, 1, 0),
                        KubernetesRequests.update(PREFIX + "c", 1, "1", 0),
                        DeleteRangeRequest.newBuilder().setKey(key).build(),
                        LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build(),
                        LeaseRevokeRequest.newBuilder().setID(LEASE).build())
                .map(ApiProbe::call)
                .toList();
    }

    /** The new member has no valid URL, so that a store with this RPC refuses it for that and dials nobody. */
    private static List<Operation> ofOperators() {
        return Stream.concat(
                        Stream.of(new Operation.Administration.MemberAdd("no-url", true)),
                        Stream.of(
                                        new Action.Administration.MemberList(),
                                        new Action.Administration.MemberPromote(NO_MEMBER),
                                        new Action.Administration.MemberRemove(NO_MEMBER),
                                        new Action.Administration.Alarms(),
                                        new Action.Administration.Disarm("NOSPACE", NO_MEMBER, null),
                                        new Action.Administration.Leases(),
                                        new Action.Administration.Defragment(),
                                        new Action.Compact(1))
                                .map(Operation::request))
                .toList();
    }

    private static Operation call(Message request) {
        return Operation.request(ApiJson.call(PREFIX, request));
    }

    private void note(String name, Optional<CallError> error) throws IOException {
        if (error.isPresent() && UNANSWERED.contains(error.get().name())) {
            throw new IOException("its " + name + " request got no response: " + error.get());
        }
        (error.isPresent() && REFUSAL.matcher(error.get().detail()).find() ? refused : accepted).add(name);
    }

    private Optional<CallError> errorOf(Operation sample) {
        try {
            return store.perform(sample).join().problem();
        } catch (CompletionException malformedResponse) {
            return Optional.empty();
        }
    }

    /** A field is omitted if it is zero in a key that has just been created. A wrong number is no omission. */
    private List<String> omittedFields(ProbeWatch watch) throws IOException {
        List<String> omitted = new ArrayList<>();
        if (accepted.containsAll(List.of(ApiCall.TXN, ApiCall.RANGE))) {
            response(KubernetesRequests.create(PREFIX + "d", "1", 0));
            if (lacks(response(KubernetesRequests.get(PREFIX + "d")).at("/kvs/0"), "version")) {
                omitted.add(OmittedFields.VERSION);
            }
            JsonNode wonClaim = response(KubernetesRequests.claimCompaction(0, 0));
            JsonNode lostClaim = response(KubernetesRequests.claimCompaction(0, 0));
            if (lacks(wonClaim, "responses")
                    && lacks(lostClaim.at("/responses/0/response_range/kvs/0"), "mod_revision")) {
                omitted.add(OmittedFields.CLAIM_DETAILS);
            }
            if (accepted.containsAll(List.of(F.WATCH, ApiCall.LEASE_GRANT)) && deletionLacksDetails(watch)) {
                omitted.add(OmittedFields.EVENT_DETAILS);
            }
        }
        return omitted;
    }

    private boolean deletionLacksDetails(ProbeWatch watch) throws IOException {
        String key = WATCHED + "leased";
        long lease = response(LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build())
                .path("ID")
                .asLong();
        response(KubernetesRequests.create(key, "1", lease));
        long modRevision =
                response(KubernetesRequests.get(key)).at("/kvs/0/mod_revision").asLong();
        response(KubernetesRequests.delete(key, modRevision));
        return watch.deletion()
                .filter(event -> event.kv().create() != 0
                        && event.prev() != null
                        && event.prev().lease() == 0)
                .isPresent();
    }

    private static boolean lacks(JsonNode message, String field) {
        return message.isObject() && !message.has(field);
    }

    private JsonNode response(Message request) throws IOException {
        Outcome<Answer> outcome = store.perform(call(request)).join();
        if (outcome instanceof Outcome.Ok<Answer> ok) {
            return Objects.requireNonNull(((ApiCall) ok.value().told()).response());
        }
        throw new IOException(
                "a request of kube-apiserver failed: " + outcome.problem().orElseThrow());
    }
}
