package io.minos.scenarios.run;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The node that the clients of a load take for the leader, in a store whose followers refuse requests. They learn it
 * from a write that another node has served than the one that they asked. Thread-safe.
 */
final class KnownLeader {
    private final List<String> nodes;
    private volatile @Nullable String leader;

    /** @param nodes those that a client may turn to when the leader fails */
    KnownLeader(List<String> nodes) {
        this.nodes = nodes;
    }

    /** Learns from a request to a node. Some stores serve reads from any copy, so a read shows no leader. */
    void observe(String asked, Operation request, Outcome<Answer> outcome) {
        if (request.asked().readOnly()) return;
        outcome.success()
                .filter(answer -> leader != null || answer.answeredBy() != null)
                .ifPresent(answer -> leader = Objects.requireNonNullElse(answer.answeredBy(), asked));
    }

    /**
     * Returns the node for a client's next request. After a failure, that client alone tries another node.
     *
     * @param failed whether its last request, which went to {@code last}, met an outage
     */
    String next(String last, boolean failed) {
        String known = leader;
        if (known == null) return last;
        return failed ? nodes.get((nodes.indexOf(last) + 1) % nodes.size()) : known;
    }
}
