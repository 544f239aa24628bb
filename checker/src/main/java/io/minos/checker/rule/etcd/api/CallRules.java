package io.minos.checker.rule.etcd.api;

import io.minos.checker.check.OmittedFields;
import io.minos.checker.check.excuse.ViolationExcuses;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.model.etcd.Answer;
import io.minos.checker.model.etcd.EtcdError;
import io.minos.checker.model.etcd.KeyValue;
import io.minos.checker.model.etcd.Request;
import io.minos.checker.model.etcd.Validation;
import io.minos.checker.rule.etcd.ApiErrors;
import io.minos.checker.rule.etcd.AuthErrors;
import io.minos.checker.rule.revision.CompactionRequests;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Shapes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Checks what no order of the calls can express: that etcd may accept a request at all, and what its errors and fields must be. */
final class CallRules {
    private static final long TTL_SECONDS_MAX = 9_000_000_000L;
    /** etcd raises a shorter time to live to 1.5 election timeouts, and those are at most 50 s. */
    private static final long TTL_SECONDS_KEPT = 75;
    /** More than the framing of an operation, and of a request with its user's name. */
    private static final int OVERHEAD_BYTES = 256;

    private static final Set<String> UNREADABLE_REVISION = Set.of("compacted", "future-revision");

    private final History history;
    private final Told told;
    private final int txnOperationsMax;
    private final long requestBytesMax;
    private final CallLeases leases;
    private final List<Anomaly> anomalies = new ArrayList<>();
    private final Set<Long> wrong = new HashSet<>();
    private final Set<Long> invalid = new HashSet<>();

    private CallRules(History history) {
        this.history = history;
        told = Told.of(history);
        txnOperationsMax = history.run().path(ApiCheck.TXN_OPERATIONS_MAX).asInt(Validation.TXN_OPERATIONS_MAX);
        requestBytesMax = history.run().path(ApiCheck.REQUEST_BYTES_MAX).asLong(3 << 19);
        List<ModelledCall> calls = ModelledCall.of(history);
        leases = CallLeases.of(calls, history);
        refusedWrites(calls);
        calls.forEach(this::check);
    }

    static CallRules of(History history) {
        return history.derived(CallRules.class, CallRules::new);
    }

    List<Anomaly> anomalies() {
        return anomalies;
    }

    /** Returns whether the outcome of a call is wrong, so that it is unknown whether the call took effect. */
    boolean isWrong(long index) {
        return wrong.contains(index);
    }

    /** Returns whether etcd refuses a call's request in every state. */
    boolean isInvalid(long index) {
        return invalid.contains(index);
    }

    /** Returns whether the operation failed with an error about its request or the state. */
    static boolean isRefusal(Operation operation) {
        // A gateway says this also of a response that is too large for it.
        boolean ofResponse = "message-too-large".equals(operation.error())
                && operation.action().readOnly();
        return operation.failed() && operation.error() != null && ApiErrors.contains(operation.error()) && !ofResponse;
    }

    private void check(ModelledCall call) {
        Operation operation = call.operation();
        Optional<EtcdError> due = Validation.of(call.request(), txnOperationsMax);
        if (due.isPresent()) invalid.add(operation.index());
        if (isRefusal(operation) && !mayBeRefused(call, due)) {
            wrong.add(operation.index());
            anomalies.add(anomaly(
                            "wrong-refusal",
                            call,
                            "was refused with the error " + operation.error() + ", for which there was no cause")
                    .shaped("wrong-" + operation.error()));
        }
        if (!operation.ok()) return;
        Optional<String> reason = due.map(error -> "etcd refuses it with \"" + error.text() + "\"")
                .or(() -> againstSuccess(call));
        reason.ifPresent(any -> wrong.add(operation.index()));
        if (Validation.putsAndDeletesOneKey(call.request())) {
            anomalies.add(putAndDelete(call));
        } else {
            reason.ifPresent(why -> anomalies.add(anomaly("wrong-success", call, "succeeded, but " + why)));
        }
        omittedField(call)
                .ifPresent(field -> anomalies.add(
                        anomaly("wrong-" + field.replace('_', '-'), call, "shows a key without its " + field)
                                .ofVariant(ViolationExcuses.INEXCUSABLE)));
    }

    private static Anomaly anomaly(String kind, ModelledCall call, String what, String... steps) {
        Operation operation = call.operation();
        return new Anomaly(
                kind,
                "#" + operation.index() + " (" + call.call().rpc() + ") " + what + ".",
                null,
                List.of(operation.index()),
                Stream.concat(Stream.of(operation.describe() + "."), Stream.of(steps))
                        .toList());
    }

    private static Anomaly putAndDelete(ModelledCall call) {
        String what = "succeeded, but a transaction must not put and delete the same key";
        return (overlapsPlainly(call.request())
                        ? anomaly("wrong-success", call, what)
                        : anomaly("wrong-success", call, what, "The delete is open-ended or nested.")
                                .ofVariant("open-ended-or-nested"))
                .shaped(Shapes.PUT_AND_DELETE_ACCEPTED);
    }

    /** Returns whether one branch of a transaction has both a put and a delete of a bounded range with that key. */
    private static boolean overlapsPlainly(Request request) {
        return request instanceof Request.Txn txn
                && Stream.of(txn.success(), txn.failure())
                        .anyMatch(branch -> branch.stream()
                                .anyMatch(one -> overlapsPlainly(one)
                                        || (one instanceof Request.DeleteRange delete
                                                && !delete.range().end().equals("\0")
                                                && branch.stream()
                                                        .anyMatch(other -> other instanceof Request.Put put
                                                                && delete.range()
                                                                        .contains(put.key())))));
    }

    /** To the verifier, a field that is zero is one that the store does not have. */
    private Optional<String> omittedField(ModelledCall call) {
        OmittedFields omitted = OmittedFields.of(history);
        return call.shown()
                .filter(any -> !omitted.lacksDetailsOf(call.call().space()))
                .flatMap(kv -> Stream.ofNullable(
                        kv.mod() == 0
                                ? "mod_revision"
                                : kv.create() == 0
                                        ? "create_revision"
                                        : kv.version() == 0 && omitted.hasVersion(kv.key()) ? "version" : null))
                .findFirst();
    }

    private Optional<String> againstSuccess(ModelledCall call) {
        Operation operation = call.operation();
        long reached = Math.max(1, told.newestBefore(operation.index()));
        if (!call.call().readOnly() && payloadBytes(call) > requestBytesMax) {
            return Optional.of("it is larger than max-request-bytes, " + requestBytesMax);
        } else if (operation.revision() == 0) {
            return Optional.of("its header has no revision");
        } else if (!call.call().serializable() && Told.isOfKeys(call.call()) && call.revisionBefore() < reached) {
            return Optional.of("it acts on revision " + call.revisionBefore() + ", and the store had reported revision "
                    + reached + " before it was sent");
        } else if (call.request() instanceof Request.LeaseGrant grant
                && call.response() instanceof Answer.LeaseGrant granted) {
            return againstGrant(grant, granted, call);
        }
        return call.performed().stream()
                .map(ModelledCall.Part::request)
                .filter(this::namesUnknownLease)
                .findFirst()
                .map(any -> "no request has granted its lease");
    }

    private boolean namesUnknownLease(Request part) {
        return part instanceof Request.LeaseRevoke(long id)
                ? !leases.mayBeGranted(id)
                : part instanceof Request.Put put && put.lease() != 0 && !leases.mayBeGranted(put.lease());
    }

    private static Optional<String> againstGrant(
            Request.LeaseGrant grant, Answer.LeaseGrant granted, ModelledCall call) {
        if (grant.ttlSeconds() > TTL_SECONDS_MAX) {
            return Optional.of("etcd refuses a time to live above " + TTL_SECONDS_MAX + " s");
        } else if (granted.ttlSeconds() < grant.ttlSeconds()
                || granted.ttlSeconds() > Math.max(grant.ttlSeconds(), TTL_SECONDS_KEPT)) {
            return Optional.of("its time to live is not the one requested");
        } else if (granted.id() == 0 || (grant.id() != 0 && grant.id() != granted.id())) {
            return Optional.of("its id is not the one requested");
        }
        return Optional.of("its response has an error")
                .filter(any -> Objects.requireNonNull(call.call().response()).has("error"));
    }

    /**
     * Returns whether some state can be the cause of an error. The verifier decides whether the store was in such a
     * state, unless the request is serializable or others compact the store.
     */
    private boolean mayBeRefused(ModelledCall call, Optional<EtcdError> due) {
        Operation operation = call.operation();
        if (ApiErrors.TOO_LARGE.contains(String.valueOf(operation.error()))) {
            return payloadBytes(call)
                            + OVERHEAD_BYTES * (call.request().leaves().size() + 1L)
                    > requestBytesMax;
        }
        EtcdError error = Objects.requireNonNull(ApiErrors.OF_MODEL.get(operation.error()));
        if (error == EtcdError.DUPLICATE_KEY && Validation.putsAndDeletesOneKey(call.request())) return true;
        return due.isPresent()
                ? due.get() == error
                : call.request().leaves().stream().anyMatch(part -> switch (part) {
                    case Request.Range range
                    when error == EtcdError.FUTURE_REVISION ->
                        range.revision() > (call.call().serializable() ? 1 : told.newestBefore(operation.index()));
                    case Request.Range range -> error == EtcdError.COMPACTED && mayBeCompacted(range.revision(), call);
                    case Request.LeaseGrant grant ->
                        error == EtcdError.LEASE_EXISTS
                                || (error == EtcdError.LEASE_TTL_TOO_LARGE && grant.ttlSeconds() > TTL_SECONDS_MAX);
                    case Request.Put _, Request.LeaseRevoke _ ->
                        error == EtcdError.KEY_NOT_FOUND || error == EtcdError.LEASE_NOT_FOUND;
                    default -> false;
                });
    }

    /**
     * A negative revision means the newest. Only in a transaction etcd compares it with the compacted revision, which is
     * -1 at first (txn.go, checkRange), and refuses it.
     */
    private boolean mayBeCompacted(long revision, ModelledCall call) {
        if (revision == 0 || (revision < 0 && !(call.request() instanceof Request.Txn))) return false;
        CompactionRequests compactions = CompactionRequests.of(history);
        return revision < -1
                || compactions.areUnrecorded()
                || compactions.removed(Math.max(revision, 0), call.operation().completed());
    }

    private static long payloadBytes(ModelledCall call) {
        return call.puts()
                .mapToLong(put -> put.key().length() + put.value().length())
                .sum();
    }

    /** Finds values that only a request which certainly failed has tried to write. */
    private void refusedWrites(List<ModelledCall> calls) {
        Map<List<String>, ModelledCall> refused = new HashMap<>();
        calls.stream()
                .filter(call -> call.operation().failed())
                .forEach(call -> call.puts()
                        .filter(put -> !put.value().isEmpty())
                        .forEach(put -> refused.putIfAbsent(List.of(put.key(), put.value()), call)));
        calls.stream()
                .filter(call -> !call.operation().failed())
                .flatMap(ModelledCall::puts)
                .forEach(put -> refused.remove(List.of(put.key(), put.value())));
        BiConsumer<Operation, KeyValue> shown = (witness, kv) -> {
            ModelledCall call = refused.get(List.of(kv.key(), kv.value()));
            if (call != null && wrong.add(call.operation().index())) anomalies.add(refusedWrite(call, witness, kv));
        };
        calls.forEach(call -> call.shown().forEach(kv -> shown.accept(call.operation(), kv)));
        history.watches().stream()
                .filter(stream -> stream.watch().binary())
                .forEach(stream -> stream.responses().stream()
                        .flatMap(response -> response.events().stream())
                        .flatMap(event -> Stream.of(event.kv(), event.prev()))
                        .filter(Objects::nonNull)
                        .forEach(kv -> shown.accept(
                                stream.request(),
                                new KeyValue(
                                        ByteText.expandOrKeep(kv.key()),
                                        ByteText.expandOrKeep(kv.value()),
                                        kv.create(),
                                        kv.mod(),
                                        kv.version(),
                                        kv.lease()))));
    }

    private static Anomaly refusedWrite(ModelledCall call, Operation witness, KeyValue kv) {
        Operation refused = call.operation();
        boolean readsRevision = call.request() instanceof Request.Txn
                && (UNREADABLE_REVISION.contains(String.valueOf(refused.error()))
                        || (AuthErrors.DENIED.equals(refused.error())
                                && call.request().leaves().stream().anyMatch(Request.Range.class::isInstance)));
        String summary =
                "#" + refused.index() + " (" + call.call().rpc() + ") was refused" + at(refused) + " with the error "
                        + refused.error() + ", but its write took effect: #" + witness.index() + at(witness) + " shows "
                        + ByteText.escape(kv.toString()) + ".";
        return new Anomaly(
                        "refused-write",
                        summary,
                        null,
                        Stream.of(refused.index(), witness.index()).sorted().toList(),
                        List.of(refused.describe() + ".", witness.describe() + "."))
                .shaped(readsRevision ? Shapes.REFUSED_TXN_APPLIED : null)
                .with(new Impossible(witness.index(), null, null));
    }

    private static String at(Operation operation) {
        return operation.node() == null ? "" : " on " + operation.node();
    }
}
