package io.minos.nemesis.internal.network;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.internal.Deadline;
import io.minos.nemesis.internal.Injection;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.network.Traffic;
import io.minos.nemesis.network.Way;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Counts what nodes or clients themselves send into a network fault. Probes show only that the mechanism works: a fault
 * that none of this traffic ran into has no effect. One way is enough, since two followers may have nothing to say to
 * each other. Thread-safe.
 */
final class OwnTraffic {
    /** How much longer a fault stays if nothing has run into it. Idle peers of etcd greet each other every 1.7 s. */
    private static final Duration FIRST_WITHIN = Duration.ofSeconds(3);
    private static final long LOOK_MILLIS = 50;
    private static final String WHAT = "own-traffic";

    private record Count(long bytes, long dials) {}

    private final Network network;
    private final List<Way> ways;
    private final boolean ofClients;
    private final boolean stopsDials;
    private final boolean isProof;
    private final Duration patience;
    private Optional<Count> atStart = Optional.empty();
    private Optional<String> hit = Optional.empty();
    private boolean started;
    private boolean reported;

    /** @param stopsDials whether the fault also hits a connection on which nothing is sent */
    OwnTraffic(Injection it, boolean stopsDials) {
        network = it.network();
        ways = List.copyOf(it.ways());
        ofClients = it.isOfClients();
        this.stopsDials = stopsDials;
        isProof = it.probed() && !network.countsProbes(ways);
        // An optional fault may miss, unless it is the only chance of its kind so far.
        boolean hasOthers = isProof || it.trigger().repetition().isPresent();
        patience = it.optional() && hasOthers ? Duration.ZERO : FIRST_WITHIN;
    }

    /** Returns whether this traffic is all the evidence that the fault needs, so that it sends no probes. */
    boolean isProof() {
        return isProof;
    }

    /** The fault hits whatever is sent from now on. */
    synchronized void start() throws IOException {
        started = !ways.isEmpty();
        atStart = hit.isPresent() ? Optional.empty() : Optional.of(count());
    }

    /** The fault is about to let traffic pass, until the next {@link #start}. */
    synchronized void stop() throws IOException {
        isHit();
        atStart = Optional.empty();
    }

    private Count count() throws IOException {
        long bytes = network.traffic(ways).values().stream().mapToLong(Traffic::offered).sum();
        return new Count(bytes, stopsDials ? network.dials(ways) : 0);
    }

    private synchronized boolean isHit() throws IOException {
        if (hit.isEmpty() && atStart.isPresent()) {
            Count now = count();
            long bytes = now.bytes() - atStart.get().bytes();
            long dials = now.dials() - atStart.get().dials();
            if (bytes > 0 || dials > 0) {
                hit = Optional.of(bytes > 0 ? bytes + " bytes" : dials + " connection attempts");
            }
        }
        return hit.isPresent();
    }

    /** Reports the first traffic that was hit, once. */
    synchronized void observe(Consumer<Evidence> seen) throws IOException {
        if (!reported && isHit()) {
            reported = true;
            String whose = ofClients ? "the clients'" : "the nodes'";
            seen.accept(new Evidence(WHAT, "the fault has hit " + hit.orElseThrow() + " of " + whose + " own traffic",
                    isProof ? Evidence.Weight.FOR : Evidence.Weight.NOTE));
        }
    }

    /** Gives the last word; to be called while the fault is still in force. */
    void conclude(Consumer<Evidence> seen) {
        if (!isPending()) {
            return;
        }
        try {
            long endNanos = System.nanoTime() + patience.toNanos();
            do {
                observe(seen);
            } while (isPending() && System.nanoTime() - endNanos < 0 && Deadline.pause(LOOK_MILLIS));
            giveUp(seen, ofClients ? "no traffic of a client passed the proxy on " + ways + "; aim the fault at a"
                    + " node that clients use, such as the leader, and let them use only the address that Minos gives"
                    + " them" : "the nodes sent nothing on " + ways + " during the fault;"
                    + " aim it at links that they use, or, if their TCP bypasses the proxies, run with --hosts namespaces");
        } catch (IOException | RuntimeException e) {
            giveUp(seen, "cannot count it: " + e.getMessage());
        }
    }

    private synchronized boolean isPending() {
        return started && !reported;
    }

    private synchronized void giveUp(Consumer<Evidence> seen, String why) {
        if (!reported) {
            reported = true;
            seen.accept(Evidence.against(WHAT, why));
        }
    }
}
