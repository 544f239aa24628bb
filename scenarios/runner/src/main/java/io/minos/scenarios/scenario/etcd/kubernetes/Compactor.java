package io.minos.scenarios.scenario.etcd.kubernetes;

import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.client.operation.Answer;
import io.minos.client.operation.ApiJson;
import io.minos.client.operation.KubernetesRequests;
import io.minos.client.operation.Operation;
import java.util.Optional;

/**
 * The compactor of one kube-apiserver ({@code storage/etcd3/compact.go}). In each round it claims
 * {@code compact_rev_key} by its version, and if it wins, compacts at the revision that it saw in its previous round.
 *
 * @param version of the key, as far as this apiserver knows
 * @param revision of the store in the previous round; 0 before the first
 */
record Compactor(long version, long revision) {
    static final Compactor NEW = new Compactor(0, 0);

    Operation claim() {
        return Operation.request(ApiJson.call(
                KubernetesRequests.COMPACT_REV_KEY, KubernetesRequests.claimCompaction(version, revision)));
    }

    boolean hasSent(ApiCall claim) {
        return claim().asked().equals(claim);
    }

    /** Returns the compactor after the response to its claim. */
    Compactor after(Answer answer) {
        return new Compactor(
                won(answer)
                        ? version + 1
                        : Registry.readOnFailure(answer).path("version").asLong(),
                answer.facts().revision());
    }

    /** Returns the compaction that follows the response to its claim. The first round has none. */
    Optional<Operation> compaction(Answer answer) {
        return won(answer) && revision > 0
                ? Optional.of(Operation.request(new Action.Compact(revision)))
                : Optional.empty();
    }

    private static boolean won(Answer answer) {
        return Registry.response(answer).path("succeeded").asBoolean();
    }
}
