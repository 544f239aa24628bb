package io.minos.checker.rule.etcd.auth;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.model.etcd.KeyRange;
import io.minos.checker.model.etcd.Request;
import io.minos.checker.rule.etcd.api.CallLeases;
import io.minos.checker.rule.etcd.api.ModelledCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Says which of the users' keys can have been attached to a lease during an operation, and which certainly were. */
final class AttachedKeys {
    private static final long NO_LEASE = 0;

    private final Map<String, PossibleValues<Long>> leaseOfKey = new TreeMap<>();
    private final CallLeases leases;

    AttachedKeys(History history) {
        List<ModelledCall> calls = history.operations(ApiCall.class).stream()
                .filter(operation ->
                        !operation.failed() && operation.action().firstKey().equals(AuthCall.SPACE))
                .map(ModelledCall::of)
                .toList();
        leases = CallLeases.of(calls, history);
        Map<String, Set<Long>> everAttached = new HashMap<>();
        calls.stream().flatMap(call -> call.request().leaves().stream()).forEach(part -> {
            if (part instanceof Request.Put put && put.lease() != NO_LEASE) {
                everAttached
                        .computeIfAbsent(put.key(), absent -> new HashSet<>())
                        .add(put.lease());
            }
        });
        everAttached.forEach(
                (key, ids) -> leaseOfKey.put(key, new PossibleValues<>(NO_LEASE, writes(key, ids, calls))));
    }

    /** @param ids the leases that the key was ever attached to */
    private static List<PossibleValues.Write<Long>> writes(String key, Set<Long> ids, List<ModelledCall> calls) {
        List<PossibleValues.Write<Long>> writes = new ArrayList<>();
        for (ModelledCall call : calls) {
            Operation operation = call.operation();
            for (Request part : operation.ok()
                    ? call.performed().stream().map(ModelledCall.Part::request).toList()
                    : call.request().leaves()) {
                if (part instanceof Request.Put put && put.key().equals(key) && !put.ignoreLease()) {
                    writes.add(new PossibleValues.Write<>(operation, put.lease(), operation.ok()));
                } else if (part instanceof Request.DeleteRange delete
                        && delete.range().contains(key)) {
                    writes.add(new PossibleValues.Write<>(operation, NO_LEASE, operation.ok()));
                } else if (part instanceof Request.LeaseRevoke revoke && ids.contains(revoke.id())) {
                    writes.add(new PossibleValues.Write<>(operation, NO_LEASE, false));
                }
            }
        }
        return writes;
    }

    /** Returns a right for each key that can have been attached from an index until the operation completed. */
    Stream<RequiredRight> rights(RequiredRight.Kind kind, long lease, long from, Operation operation) {
        if (lease == NO_LEASE) {
            return Stream.empty();
        }
        boolean exists = !leases.mayBeAbsent(lease, operation);
        return leaseOfKey.entrySet().stream().flatMap(key -> {
            Set<Long> possible = key.getValue().until(operation, from);
            RequiredRight right = RequiredRight.to(kind, KeyRange.of(key.getKey()));
            return !possible.contains(lease)
                    ? Stream.empty()
                    : Stream.of(exists && possible.size() == 1 ? right : right.uncertain());
        });
    }
}
