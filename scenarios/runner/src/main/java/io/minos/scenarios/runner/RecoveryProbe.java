package io.minos.scenarios.runner;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Writes through each node until a write has succeeded there. One thread at a time may use it. */
final class RecoveryProbe {
    private final Function<String, CompletableFuture<Outcome<Answer>>> write;
    private final Set<String> down = new LinkedHashSet<>();
    private final Map<String, CompletableFuture<Outcome<Answer>>> outstanding = new LinkedHashMap<>();

    /** @param write sends a write to a node, and completes within the request's timeout */
    RecoveryProbe(Function<String, CompletableFuture<Outcome<Answer>>> write) {
        this.write = write;
    }

    /** Counts these nodes as down. Writes that were sent before no longer prove anything. */
    void begin(Collection<String> nodes) {
        settle();
        down.addAll(nodes);
    }

    /** Returns the nodes that have not accepted a write since {@link #begin}. */
    Set<String> down() {
        return Collections.unmodifiableSet(down);
    }

    /** Sends a write to each node that is down and has none outstanding. */
    void send() {
        down.forEach(node -> outstanding.computeIfAbsent(node, write));
    }

    /**
     * Writes through all of these nodes in rounds, one step with each call and without waiting. A success from an
     * earlier round proves nothing, because that node may have hung while another was still down.
     *
     * @return whether every write of a round has succeeded; the next call then starts a new round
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
        return take(outstanding.keySet().stream().filter(node -> outstanding.get(node).isDone()).toList());
    }

    /** As {@link #collect}, but waits for all outstanding writes. */
    List<String> settle() {
        return take(List.copyOf(outstanding.keySet()));
    }

    private List<String> take(List<String> nodes) {
        List<String> recovered = nodes.stream().filter(node -> outstanding.get(node).join().success().isPresent()).toList();
        nodes.forEach(outstanding::remove);
        recovered.forEach(down::remove);
        return recovered;
    }
}
