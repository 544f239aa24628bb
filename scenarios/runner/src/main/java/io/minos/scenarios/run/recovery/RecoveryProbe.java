package io.minos.scenarios.run.recovery;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Probes each node until it serves. One thread at a time may use it. */
final class RecoveryProbe {
    private final Function<String, CompletableFuture<Boolean>> serves;
    private final Set<String> down = new LinkedHashSet<>();
    private final Map<String, CompletableFuture<Boolean>> outstanding = new LinkedHashMap<>();

    /** @param serves sends requests to a node, and completes within their timeout with whether all have succeeded */
    RecoveryProbe(Function<String, CompletableFuture<Boolean>> serves) {
        this.serves = serves;
    }

    /** Counts these nodes as down. Probes that were sent before no longer prove anything. */
    void begin(Collection<String> nodes) {
        settle();
        down.addAll(nodes);
    }

    /** Returns the nodes that have not served since {@link #begin}. */
    Set<String> down() {
        return Collections.unmodifiableSet(down);
    }

    /** Sends a probe to each node that is down and has none outstanding. */
    void send() {
        down.forEach(node -> outstanding.computeIfAbsent(node, serves));
    }

    /** Sends a further probe to each node that is down, without waiting for its last one. Either may succeed. */
    void sendAgain() {
        down.forEach(node -> outstanding.merge(
                node, serves.apply(node), (last, next) -> last.thenCombine(next, Boolean::logicalOr)));
    }

    /**
     * Probes all of these nodes in rounds, one step with each call and without waiting. A success from an earlier
     * round proves nothing, because that node may have hung while another was still down.
     *
     * @return whether every probe of a round has succeeded; the next call then starts a new round
     */
    boolean pollRound(Collection<String> nodes) {
        if (outstanding.isEmpty()) {
            down.clear();
            down.addAll(nodes);
            send();
        }
        collect();
        return down.isEmpty();
    }

    /** Takes the responses that have arrived, and returns the nodes that they show to have recovered. */
    List<String> collect() {
        return take(outstanding.keySet().stream()
                .filter(node -> outstanding.get(node).isDone())
                .toList());
    }

    /** As {@link #collect}, but waits for all outstanding probes. */
    List<String> settle() {
        return take(List.copyOf(outstanding.keySet()));
    }

    private List<String> take(List<String> nodes) {
        List<String> recovered =
                nodes.stream().filter(node -> outstanding.get(node).join()).toList();
        nodes.forEach(outstanding::remove);
        recovered.forEach(down::remove);
        return recovered;
    }
}
