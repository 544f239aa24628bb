package io.minos.checker.rule.etcd.api;

import io.minos.checker.check.facts.Told;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.model.etcd.Answer;
import io.minos.checker.model.etcd.EtcdError;
import io.minos.checker.model.etcd.KeySpace;
import io.minos.checker.model.etcd.Request;
import io.minos.checker.rule.etcd.ApiErrors;
import io.minos.checker.rule.revision.CompactionRequests;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Decides whether a call may succeed and whether it may fail, as far as that does not depend on the keys. */
final class CallOutcomes {
    private static final long TTL_SECONDS_MAX = 9_000_000_000L;
    /** etcd raises a shorter time to live to 1.5 election timeouts, and those are at most 50 s. */
    private static final long TTL_SECONDS_KEPT = 75;
    /** More than the framing of an operation, and of a request with its user's name. */
    private static final int OVERHEAD_BYTES = 256;

    private final CallLeases leases;
    private final CompactionRequests compactions;
    private final Told told;
    private final int txnOperationsMax;
    private final long requestBytesMax;

    CallOutcomes(History history, CallLeases leases) {
        this.leases = leases;
        compactions = CompactionRequests.of(history);
        told = Told.of(history);
        txnOperationsMax = history.run().path(ApiCheck.TXN_OPERATIONS_MAX).asInt(128);
        requestBytesMax = history.run().path(ApiCheck.REQUEST_BYTES_MAX).asLong(3 << 19);
    }

    /** Returns whether etcd refuses the request in any state. */
    boolean isInvalid(Request request) {
        return KeySpace.invalid(request, txnOperationsMax).isPresent();
    }

    /** Returns why a call that succeeded should not have, or not with this response. */
    Optional<String> againstSuccess(ModelledCall call) {
        Operation operation = call.operation();
        Optional<EtcdError> invalid = KeySpace.invalid(call.request(), txnOperationsMax);
        if (invalid.isPresent()) {
            return Optional.of("etcd refuses it with \"" + invalid.get().text() + "\"");
        } else if (KeySpace.putsAndDeletesOneKey(call.request())) {
            return Optional.of("a transaction must not put and delete the same key");
        } else if (!call.call().readOnly() && payloadBytes(call) > requestBytesMax) {
            return Optional.of("it is larger than max-request-bytes, " + requestBytesMax);
        }
        long reached = told.newestBefore(operation.index());
        if (!call.call().serializable() && Told.isOfKeys(call.call()) && call.revisionBefore() < reached) {
            return Optional.of("it acts on revision " + call.revisionBefore() + ", and the store had reported revision "
                    + reached + " before it was sent");
        }
        return call.performed().stream().flatMap(part -> againstSuccess(part, call).stream()).findFirst();
    }

    private Optional<String> againstSuccess(ModelledCall.Part part, ModelledCall call) {
        Operation operation = call.operation();
        long lease = lease(part.request());
        if (lease != 0 && !leases.mayExist(lease, operation) || part.request().equals(new Request.LeaseRevoke(0))
                || part.request() instanceof Request.Put && lease != 0 && leases.endedBefore(lease, operation.revision())) {
            return Optional.of("lease " + lease + " did not exist");
        } else if (part.request() instanceof Request.Range range && range.revision() > 0 && !call.call().serializable()
                && range.revision() < compactions.acknowledgedBefore(operation.index())) {
            return Optional.of("revision " + range.revision() + " had been compacted");
        } else if (part.request() instanceof Request.LeaseGrant grant && part.response() instanceof Answer.LeaseGrant granted) {
            return againstGrant(grant, granted, call);
        }
        return Optional.empty();
    }

    private Optional<String> againstGrant(Request.LeaseGrant grant, Answer.LeaseGrant granted, ModelledCall call) {
        if (grant.ttlSeconds() > TTL_SECONDS_MAX) {
            return Optional.of("etcd refuses a time to live above " + TTL_SECONDS_MAX + " s");
        } else if (granted.ttlSeconds() < grant.ttlSeconds() || granted.ttlSeconds() > Math.max(grant.ttlSeconds(), TTL_SECONDS_KEPT)) {
            return Optional.of("its time to live is not the one requested");
        } else if (granted.id() == 0 || grant.id() != 0 && grant.id() != granted.id()) {
            return Optional.of("its id is not the one requested");
        } else if (Objects.requireNonNull(call.call().response()).has("error")) {
            return Optional.of("its response has an error");
        }
        return leases.mayBeAbsent(granted.id(), call.operation())
                ? Optional.empty() : Optional.of("lease " + granted.id() + " existed already");
    }

    private static long lease(Request request) {
        return request instanceof Request.Put put ? put.lease() : request instanceof Request.LeaseRevoke revoke ? revoke.id() : 0;
    }

    /** Returns whether the operation failed with an error that the model must explain. */
    static boolean isRefusal(Operation operation) {
        // A gateway says this also of a response that is too large for it.
        boolean ofResponse = "message-too-large".equals(operation.error()) && operation.action().readOnly();
        return operation.failed() && operation.error() != null && ApiErrors.contains(operation.error()) && !ofResponse;
    }

    /**
     * Returns whether a refusal is right if the request takes these branches. Where several errors apply, each is right:
     * etcd's versions differ in which they look for first.
     *
     * @param taken the operations of those branches
     * @param keys the keys at that time
     */
    boolean explainsRefusal(ModelledCall call, List<Request> taken, KeySpace keys) {
        if (ApiErrors.TOO_LARGE.contains(String.valueOf(call.operation().error()))) {
            return payloadBytes(call) + OVERHEAD_BYTES * (call.request().leaves().size() + 1L) > requestBytesMax;
        }
        EtcdError error = Objects.requireNonNull(ApiErrors.OF_MODEL.get(call.operation().error()));
        Optional<EtcdError> invalid = KeySpace.invalid(call.request(), txnOperationsMax);
        if (error == EtcdError.DUPLICATE_KEY && KeySpace.putsAndDeletesOneKey(call.request())) {
            return true;
        }
        return invalid.isPresent() ? invalid.get() == error : taken.stream().anyMatch(part -> causes(part, error, call, keys));
    }

    private boolean causes(Request part, EtcdError error, ModelledCall call, KeySpace keys) {
        Operation operation = call.operation();
        return switch (error) {
            case KEY_NOT_FOUND -> keys.lacksKeyFor(part);
            case LEASE_NOT_FOUND -> (lease(part) != 0 || part instanceof Request.LeaseRevoke) && leases.mayBeAbsent(lease(part), operation);
            case LEASE_EXISTS -> part instanceof Request.LeaseGrant grant && leases.mayExist(grant.id(), operation);
            case LEASE_TTL_TOO_LARGE -> part instanceof Request.LeaseGrant grant && grant.ttlSeconds() > TTL_SECONDS_MAX;
            case FUTURE_REVISION -> part instanceof Request.Range range
                    && range.revision() > (call.call().serializable() ? 1 : told.newestBefore(operation.index()));
            case COMPACTED -> part instanceof Request.Range range && mayBeCompacted(range.revision(), call);
            default -> false;
        };
    }

    /**
     * A negative revision means the newest. Only in a transaction etcd compares it with the compacted revision, which is
     * -1 at first (txn.go, checkRange), and refuses it.
     */
    private boolean mayBeCompacted(long revision, ModelledCall call) {
        if (revision == 0 || revision < 0 && !(call.request() instanceof Request.Txn)) {
            return false;
        }
        return revision < -1 || compactions.areUnrecorded() || compactions.removed(Math.max(revision, 0), call.operation().completed());
    }

    private static long payloadBytes(ModelledCall call) {
        return call.request().leaves().stream()
                .mapToLong(part -> part instanceof Request.Put put ? put.key().length() + put.value().length() : 0).sum();
    }
}
