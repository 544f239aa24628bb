package io.minos.nemesis.network.fault;

import io.minos.checker.history.Quantity;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.definition.ClientRequests;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.network.Traffic;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Counts what nodes or clients themselves send into a network fault. Probes show only that the mechanism works: a fault
 * that none of this traffic ran into has no effect. One way is enough, since two followers may have nothing to say to
 * each other. A fault on the clients' links must also show in the history's requests. Thread-safe.
 */
final class OwnTraffic {
    /** How much longer a fault stays if nothing has run into it. Idle peers of etcd greet each other every 1.7 s. */
    private static final Duration FIRST_WITHIN = Duration.ofSeconds(3);

    private static final long LOOK_MILLIS = 50;
    /** A request that has waited so long under a fault which lets nothing pass is taken to be stuck in it. */
    private static final Duration STUCK_AFTER = Duration.ofMillis(50);

    private static final String WHAT = "own-traffic";

    private record Count(long bytes, long dials) {}

    private final Network network;
    private final List<Way> ways;
    private final boolean ofClients;
    private final boolean stopsDials;
    private final boolean isProof;
    private final Duration patience;
    private final ClientRequests requests;
    private final ClientRequests.Tally tally;
    private Optional<Count> atStart = Optional.empty();
    private Optional<String> hit = Optional.empty();
    private boolean started;
    private boolean reported;

    /** @param stopsDials whether the fault also hits a connection on which nothing is sent */
    private OwnTraffic(Injection it, boolean stopsDials, ClientRequests.Symptom symptom) {
        requests = it.cluster().get(ClientRequests.class);
        tally = requests.new Tally(it.targets(), symptom);
        network = it.network();
        ways = List.copyOf(it.ways());
        ofClients = it.isOfClients();
        this.stopsDials = stopsDials;
        isProof = it.probed() && !network.countsProbes(ways);
        // An optional fault may miss, unless it is the only chance of its kind so far.
        boolean hasOthers = isProof || it.trigger().repetition().isPresent();
        patience = it.optional() && hasOthers ? Duration.ZERO : FIRST_WITHIN;
    }

    static OwnTraffic ofCut(Injection it) {
        Duration half = it.duration().dividedBy(2);
        Duration delay = half.isZero() ? STUCK_AFTER : atMostStuck(half);
        return new OwnTraffic(it, true, new ClientRequests.Symptom(delay, delay));
    }

    static OwnTraffic ofResets(Injection it) {
        return new OwnTraffic(it, false, new ClientRequests.Symptom(STUCK_AFTER, Duration.ZERO));
    }

    static OwnTraffic ofDelay(Injection it, Lateness lateness) {
        Duration delay = Duration.ofNanos(lateness.leastNanos());
        return new OwnTraffic(it, false, new ClientRequests.Symptom(delay, atMostStuck(delay)));
    }

    private static Duration atMostStuck(Duration delay) {
        return delay.compareTo(STUCK_AFTER) < 0 ? delay : STUCK_AFTER;
    }

    /** Returns whether this traffic is all the evidence that the fault needs, so that it sends no probes. */
    boolean isProof() {
        return isProof;
    }

    /** The fault hits whatever is sent from now on. */
    synchronized void start() throws IOException {
        started = !ways.isEmpty();
        if (ofClients && !reported) tally.start();
        atStart = hit.isPresent() ? Optional.empty() : Optional.of(count());
    }

    /** The fault is about to let traffic pass, until the next {@link #start}. */
    synchronized void stop() throws IOException {
        tally.stop();
        isHit();
        atStart = Optional.empty();
    }

    private Count count() throws IOException {
        long bytes = network.traffic(ways).values().stream()
                .mapToLong(Traffic::offered)
                .sum();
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

    private boolean needsRequests() {
        return ofClients && requests.areRecorded();
    }

    /** Reports the first traffic that was hit, once. Requests are judged only at the end, when most are known. */
    synchronized void observe(Consumer<Evidence> seen) throws IOException {
        if (!reported && isHit() && !needsRequests()) {
            report(seen, hit.orElseThrow() + " of " + (ofClients ? "the clients'" : "the nodes'") + " own traffic");
        }
    }

    private synchronized void judge(Consumer<Evidence> seen) throws IOException {
        observe(seen);
        ClientRequests.Count count = tally.count();
        if (!reported && isHit() && count.showsFault()) {
            report(seen, count.hit() + " of " + Quantity.of(count.requests(), "request") + " in the history");
        }
    }

    private void report(Consumer<Evidence> seen, String traffic) {
        reported = true;
        seen.accept(new Evidence(
                WHAT, "the fault has hit " + traffic, isProof ? Evidence.Weight.FOR : Evidence.Weight.NOTE));
    }

    private synchronized String whyNotHit() {
        if (!ofClients) {
            return "the nodes sent nothing on " + ways + " during the fault; aim it at links that they use, or, if"
                    + " their TCP bypasses the proxies, run with --hosts namespaces";
        }
        ClientRequests.Count count = tally.count();
        String what = hit.isEmpty()
                ? "no traffic of a client passed the proxy on " + ways
                : count.requests() == 0
                        ? "the history has no request during the fault on " + ways
                        : count.missed() + " of " + Quantity.of(count.requests(), "request")
                                + " in the history went past the" + " fault on " + ways;
        return what + "; aim the fault at a node that clients use, such as the leader, and let them use only the"
                + " address that Minos gives them";
    }

    /** Gives the last word; to be called while the fault is still in force. */
    void conclude(Consumer<Evidence> seen) {
        if (!isPending()) {
            return;
        }
        try {
            Deadline deadline = Deadline.after(patience);
            do {
                judge(seen);
            } while (isPending() && !deadline.hasPassed() && Deadline.pause(LOOK_MILLIS));
            giveUp(seen, whyNotHit());
        } catch (IOException | RuntimeException e) {
            giveUp(seen, "cannot count it: " + e.getMessage());
        } finally {
            tally.stop();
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
