package io.minos.scenarios.scenario.etcd.api;

import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.ApiJson;
import io.minos.etcd.api.KeyValue;
import io.minos.etcd.api.RangeResponse;
import java.util.ArrayList;
import java.util.List;

/**
 * What the clients of a key space have seen last. It may be stale or wrong: it only aims requests at revisions, leases
 * and operands near the real ones, where the outcome is least predictable.
 *
 * @param compacted the revision of the last compaction; 0 if there was none
 * @param keys as the last response with several keys showed them
 * @param leases that were granted and not yet revoked
 * @param revokedLease the last one; at first a lease that was never granted
 */
public record Observations(long revision, long compacted, List<KeyValue> keys, List<Long> leases, long revokedLease) {
    /** Leases of calls have ids from here on, so that they never meet those of other workloads. This one is never granted. */
    public static final long FIRST_LEASE = 1L << 40;

    public static final Observations NONE = new Observations(1, 0, List.of(), List.of(), FIRST_LEASE);

    public Observations {
        keys = List.copyOf(keys);
        leases = List.copyOf(leases);
    }

    /** Returns what is known after an operation has ended. */
    public Observations after(Action request, Outcome<Answer> outcome) {
        List<Long> granted = new ArrayList<>(leases);
        long revoked = revokedLease;
        if (request instanceof ApiCall call
                && call.f().equals(ApiCall.LEASE_REVOKE)
                && !(outcome instanceof Outcome.Fail)) {
            revoked = call.request().path("ID").asLong();
            granted.remove(Long.valueOf(revoked));
        }
        if (!(outcome instanceof Outcome.Ok<Answer> ok)) {
            return new Observations(revision, compacted, keys, granted, revoked);
        }
        List<KeyValue> shown = keys;
        if (ok.value().told() instanceof ApiCall call && call.response() != null) {
            long lease = call.response().path("ID").asLong();
            if (lease != 0 && !granted.contains(lease)) {
                granted.add(lease);
            }
            if (call.response().path("kvs").size() > 1 && !call.request().has("revision")) {
                shown = ApiJson.merge(call.response(), RangeResponse.newBuilder())
                        .getKvsList();
            }
        }
        return new Observations(
                Math.max(revision, ok.value().facts().revision()),
                request instanceof Action.Compact compact ? Math.max(compacted, compact.revision()) : compacted,
                shown,
                granted,
                revoked);
    }
}
