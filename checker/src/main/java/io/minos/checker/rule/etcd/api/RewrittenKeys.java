package io.minos.checker.rule.etcd.api;

import io.minos.checker.history.ByteText;
import io.minos.checker.model.etcd.Request;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Knows the keys that one transaction may have changed more than once. etcd refuses most such transactions, but not
 * those whose deletion has an open end or stands in a later nested transaction ({@code checkIntervals}). Their events
 * show states within the transaction, which a timeline does not have, so only the verifier judges these events.
 */
final class RewrittenKeys {
    private final Map<Long, Set<String>> byRevision = new HashMap<>();
    private final Set<String> ofIndeterminateCalls = new HashSet<>();

    RewrittenKeys(List<ModelledCall> calls) {
        for (ModelledCall call : calls) {
            if (call.call().madeRevision()) {
                byRevision.put(
                        call.operation().revision(),
                        rewritten(call.performed().stream()
                                .map(ModelledCall.Part::request)
                                .toList()));
            } else if (call.operation().indefinite()) {
                ofIndeterminateCalls.addAll(rewritten(call.request().leaves()));
            }
        }
    }

    private static Set<String> rewritten(List<Request> requests) {
        return requests.stream()
                .filter(Request.Put.class::isInstance)
                .map(put -> ((Request.Put) put).key())
                .filter(key -> requests.stream()
                                .filter(request -> changes(request, key))
                                .count()
                        > 1)
                .collect(Collectors.toSet());
    }

    private static boolean changes(Request request, String key) {
        return request instanceof Request.Put put
                ? put.key().equals(key)
                : request instanceof Request.DeleteRange delete
                        && delete.range().contains(key);
    }

    /** @param key as a watch shows it */
    boolean contains(String key, long revision) {
        return byRevision.getOrDefault(revision, ofIndeterminateCalls).contains(ByteText.expandOrKeep(key));
    }
}
