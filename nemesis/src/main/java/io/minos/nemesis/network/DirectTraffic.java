package io.minos.nemesis.network;

import io.minos.nemesis.network.relay.Wire;
import io.minos.nemesis.process.InetSocket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds traffic between the nodes of this machine that bypasses the proxies, without root and whatever it speaks.
 * Thread-safe.
 *
 * <ul>
 *   <li>An open TCP connection has a node at each end, and the kernel counts its bytes.
 *   <li>A closed one stays in the kernel's table for a minute, without an owner. If it led to a node's port, and neither
 *       a proxy nor Minos made it, a node is presumed to have.
 *   <li>The proxies carry no UDP, so any datagram that a node receives may have bypassed them.
 * </ul>
 */
final class DirectTraffic implements DirectAccess {
    private static final Logger log = LoggerFactory.getLogger(DirectTraffic.class);
    private static final String REMEDY = "give the nodes only the peer addresses that Minos passes to them, or run"
            + " with --hosts namespaces, which cuts all traffic between nodes";

    /** A scan can take a second on a busy machine. Those around accesses rest for so many times as long as they took. */
    private static final int REST_FACTOR = 10;

    private final NodePids pids;
    private final long datagramsAtOpen;
    private final List<Watch> watches = new CopyOnWriteArrayList<>();
    private final Queue<NodeSockets.Ends> ofProxies = new ConcurrentLinkedQueue<>();
    /** The connections of the last two scans: a table that changes while it is read may skip a row. */
    private Set<NodeSockets.Ends> lastScan = Set.of();

    private Set<NodeSockets.Ends> scanBefore = Set.of();
    private boolean accessIsAnnounced;
    private int accesses;
    /** The ports at which every new connection is a proxy's or a node's: none if Minos has dialed since the last scan. */
    private Set<Integer> attributablePorts = Set.of();

    private long restUntilNanos = System.nanoTime();

    DirectTraffic(NodePids pids) throws IOException {
        this.pids = pids;
        datagramsAtOpen = KernelCounters.datagramsReceived();
    }

    /** Takes note of a connection that a proxy has opened to a node. Does not block. */
    void dialedByProxy(Wire wire) {
        try {
            if (!watches.isEmpty()) {
                ofProxies.add(new NodeSockets.Ends(wire.local(), wire.remote()));
            }
        } catch (IOException e) {
            log.debug("a proxy's connection closed at once: {}", e.toString());
        }
    }

    synchronized DirectAccess announced() {
        accessIsAnnounced = true;
        return this;
    }

    /** The scans before and after set the connections of the access apart from all others. */
    @Override
    public <T> T during(Supplier<T> access) {
        beginAccess();
        try {
            return access.get();
        } finally {
            endAccess();
        }
    }

    private synchronized void beginAccess() {
        if (!attributablePorts.isEmpty()) {
            scanAroundAccess();
        }
        attributablePorts = Set.of();
        accesses++;
    }

    private synchronized void endAccess() {
        accesses--;
        if (accesses == 0 && !watches.isEmpty() && System.nanoTime() - restUntilNanos >= 0) {
            scanAroundAccess();
        }
    }

    private void scanAroundAccess() {
        long startNanos = System.nanoTime();
        try {
            scan();
        } catch (IOException e) {
            log.warn("cannot read the sockets of this machine: {}", e.toString());
        }
        restUntilNanos = System.nanoTime() + REST_FACTOR * (System.nanoTime() - startNanos);
    }

    BypassWatch watch(Collection<Way> ways) throws IOException {
        return begin(new Watch(ways, KernelCounters.datagramsReceived()));
    }

    /** See {@link Fabric#bypassSinceOpened}. */
    Optional<String> sinceOpened(Collection<Way> ways, Runnable work) throws IOException {
        var sinceOpen = new Watch(ways, datagramsAtOpen);
        sinceOpen.begun = true;
        try (Watch watch = begin(sinceOpen)) {
            work.run();
            return watch.news().stream().findFirst();
        }
    }

    private synchronized Watch begin(Watch watch) throws IOException {
        watches.add(watch);
        try {
            scan();
        } catch (IOException e) {
            watch.close();
            throw e;
        }
        return watch;
    }

    private void scan() throws IOException {
        var sockets = new NodeSockets(pids.running());
        Set<NodeSockets.Ends> all = sockets.all();
        Set<NodeSockets.Ends> fresh = new HashSet<>(all);
        fresh.removeIf(ends -> !attributablePorts.contains(ends.remote().getPort()));
        for (NodeSockets.Ends ends = ofProxies.poll(); ends != null; ends = ofProxies.poll()) {
            fresh.remove(ends);
            all.add(ends);
        }
        List<NodeSockets.Port> dialed = fresh.stream()
                .filter(ends -> !lastScan.contains(ends) && !scanBefore.contains(ends))
                .flatMap(ends -> sockets.dialedByClosed(ends).stream())
                .toList();
        scanBefore = lastScan;
        lastScan = all;
        attributablePorts = accessIsAnnounced && accesses == 0 ? sockets.listeningPorts() : Set.of();
        for (Watch watch : watches) {
            watch.see(sockets, dialed);
        }
    }

    /** What was seen on the ways of one fault. Guarded by the enclosing object. */
    private final class Watch implements BypassWatch {
        private final Set<Way> ways;
        private final long datagramsBefore;
        /** By open connection, the bytes that it had received when the watch began. */
        private final Map<NodeSockets.Connection, Long> bytesBefore = new HashMap<>();

        private final Set<Object> reported = new HashSet<>();
        private final List<String> found = new ArrayList<>();
        private boolean begun;

        Watch(Collection<Way> ways, long datagramsBefore) {
            this.ways = Set.copyOf(ways);
            this.datagramsBefore = datagramsBefore;
        }

        void see(NodeSockets sockets, List<NodeSockets.Port> dialed) throws IOException {
            seeOpen(sockets.betweenNodes().stream()
                    .filter(open -> ways.contains(open.way()))
                    .toList());
            if (begun) {
                dialed.stream().distinct().forEach(port -> seeClosed(port, Collections.frequency(dialed, port)));
                seeUdp(sockets.udpReceivers(ways));
            }
            begun = true;
        }

        private void seeOpen(List<NodeSockets.Connection> open) {
            open.forEach(connection -> bytesBefore.putIfAbsent(connection, 0L));
            bytesBefore.keySet().removeIf(connection -> reported.contains(connection.way()));
            Map<NodeSockets.Ends, Long> received = bytesBefore.isEmpty() ? Map.of() : KernelCounters.bytesReceived();
            for (Map.Entry<NodeSockets.Connection, Long> before : bytesBefore.entrySet()) {
                Long bytes = received.get(before.getKey().receiver());
                if (bytes == null) {
                    report(before.getKey(), "may have sent bytes, which could not be counted,");
                } else if (!begun) {
                    before.setValue(bytes);
                } else if (bytes > before.getValue()) {
                    report(before.getKey(), "sent " + (bytes - before.getValue()) + " bytes");
                }
            }
        }

        private void report(NodeSockets.Connection connection, String sent) {
            Way way = connection.way();
            report(
                    way,
                    way.from() + " " + sent + " to " + way.to() + " past the proxies, on the direct connection "
                            + InetSocket.text(connection.receiver().remote()) + " → "
                            + InetSocket.text(connection.receiver().local()));
        }

        private void seeClosed(NodeSockets.Port port, int connections) {
            if (ways.stream()
                    .anyMatch(way -> way.to().equals(port.node()) || way.from().equals(port.node()))) {
                report(
                        port,
                        port.node() + " was dialed at "
                                + InetSocket.text(port.socket().local())
                                + " past the proxies, on " + connections + " short-lived direct connection"
                                + (connections == 1 ? "" : "s") + " that Minos did not open");
            }
        }

        private void seeUdp(List<NodeSockets.Port> receivers) throws IOException {
            if (!receivers.isEmpty() && KernelCounters.datagramsReceived() > datagramsBefore) {
                receivers.forEach(port -> report(
                        port,
                        port.node() + " receives UDP at "
                                + InetSocket.text(port.socket().local())
                                + ", which no proxy carries, so other nodes may have"
                                + " reached it directly"));
            }
        }

        private void report(Object bypass, String sentence) {
            if (reported.add(bypass)) {
                found.add(sentence);
            }
        }

        @Override
        public List<String> look() throws IOException {
            return news().stream().map(sentence -> sentence + "; " + REMEDY).toList();
        }

        List<String> news() throws IOException {
            synchronized (DirectTraffic.this) {
                scan();
                List<String> news = List.copyOf(found);
                found.clear();
                return news;
            }
        }

        @Override
        public void close() {
            synchronized (DirectTraffic.this) {
                watches.remove(this);
                if (watches.isEmpty()) {
                    attributablePorts = Set.of();
                }
            }
        }
    }
}
