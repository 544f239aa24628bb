package io.minos.scenarios.run.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps some of a node's clients free while the node is silent. Otherwise all of them would hang in the first moments
 * of an outage, and none would be left for the next leader.
 */
final class ClientReserve<C> {
    private final int clients;
    private final long timeoutNanos;
    private final Set<C> busy = new HashSet<>();
    /** Those that have sent their requests after the last one that has ended, in that order. */
    private final List<C> unanswered = new ArrayList<>();

    private long sentNanos;

    ClientReserve(int clients, Duration timeout) {
        this.clients = clients;
        timeoutNanos = timeout.toNanos();
    }

    /** Half of the free clients may send at once. The others are spread over the time until the first one gives up. */
    boolean allows(long nowNanos) {
        int free = clients - busy.size();
        return unanswered.size() < free || nowNanos - sentNanos >= timeoutNanos / (free + 1);
    }

    void sent(C client, long nowNanos) {
        busy.add(client);
        unanswered.add(client);
        sentNanos = nowNanos;
    }

    void ended(C client) {
        busy.remove(client);
        unanswered.subList(0, unanswered.indexOf(client) + 1).clear();
    }
}
