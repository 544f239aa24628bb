package io.minos.nemesis.network;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import io.minos.nemesis.network.relay.EventLoop;
import io.minos.nemesis.network.toxiproxy.ToxiproxyServer;
import io.minos.nemesis.threads.Daemons;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The network between the nodes of a cluster on this machine, and between clients and nodes. Opened before the nodes start.
 *
 * <pre>
 * node A ──dials──▶ gate of B ──▶ Toxiproxy proxy A→B ──▶ outlet A→B ──▶ node B
 * client ──dials──▶ client gate ─▶ Toxiproxy proxy clients→B ──▶ outlet ──▶ node B
 * </pre>
 *
 * The gate is the one peer address that B advertises to all; it finds out who dials. A node that listens to its peers on several
 * ports has so many gates, which share its links. In {@link Namespaces} the switch brings a connection to a gate of its link. Gate and outlet are ours and count bytes on
 * both sides of Toxiproxy, so evidence does not depend on what Toxiproxy says of itself. Thread-safe.
 */
public final class Fabric implements Network, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Fabric.class);

    /** So many times 64 KiB of each connection. */
    private static final int CATCH_UP_PASSES = 16;
    private static final int FINDERS = 2;

    private final @Nullable ToxiproxyServer embedded;
    private final Toxics toxics;
    private final String version;
    private final EventLoop loop;
    private final ExecutorService finder;
    private final Probes probes;
    private final Map<String, NodeAddress> nodes;
    private final Map<String, List<Gate>> gates = new LinkedHashMap<>();
    private final Map<String, ClientGate> clientGates = new LinkedHashMap<>();
    private final DirectTraffic direct;
    private final Map<Way, Link> links = new LinkedHashMap<>();
    private final List<Outlet> peerOutlets = new ArrayList<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Says where the outlet of a link between nodes dials, given the port that the link's gate was asked for. */
    interface Route {
        InetSocketAddress to(Way link, int port);
    }

    /** An embedded Toxiproxy shares the loop, so that bytes go from gate to outlet without a system call. */
    private Fabric(Optional<URI> toxiproxy, RandomGenerator random, Map<String, NodeAddress> nodes, NodePids pids,
            @Nullable Route route) throws IOException {
        this(toxiproxy, random, nodes, pids, route, null);
    }

    /** @param existing returns the address of a node of an existing cluster, whose peers get no links */
    private Fabric(Optional<URI> toxiproxy, RandomGenerator random, Map<String, NodeAddress> nodes, NodePids pids,
            @Nullable Route route, @Nullable Function<String, InetSocketAddress> existing) throws IOException {
        this.nodes = nodes;
        loop = new EventLoop("fabric");
        try {
            embedded = toxiproxy.isPresent() ? null : ToxiproxyServer.start(loop, random);
            toxics = new Toxics(embedded == null ? toxiproxy.orElseThrow() : embedded.uri(), ports(nodes.values()));
        } catch (IOException | RuntimeException e) {
            loop.close();
            throw e;
        }
        probes = new Probes(loop);
        direct = new DirectTraffic(pids);
        finder = new ThreadPoolExecutor(FINDERS, FINDERS, 0, TimeUnit.MILLISECONDS, new LatestFirst<>(),
                Daemons.named("gate-finder"));
        try {
            version = toxics.version();
            openLinks(route != null ? route : (link, port) -> nodes.get(link.to()).peers().get(port), existing);
            for (NodeAddress node : nodes.values()) {
                gates.put(node.name(), route != null || existing != null ? List.of() : openGates(node, pids));
                var forClients = new ClientGate(loop, toxics.untaken(), clients(node.name()));
                clientGates.put(node.name(), loop.call(() -> forClients.accepting(true)));
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private List<Gate> openGates(NodeAddress node, NodePids pids) throws IOException {
        List<Gate> opened = new ArrayList<>();
        for (int i = 0; i < node.peers().size(); i++) {
            int port = i;
            int advertised = toxics.untaken(); // A store may keep it in its files, so it must be free again later.
            opened.add(loop.call(() -> new Gate(loop, node, port, advertised, pids, finder, dialer -> link(dialer, node.name()), direct::dialedByProxy)));
        }
        return opened;
    }

    private static Map<String, NodeAddress> byName(List<NodeAddress> addresses) {
        Map<String, NodeAddress> nodes = new LinkedHashMap<>();
        for (NodeAddress node : addresses) {
            if (node.name().equals(Way.CLIENTS)) {
                throw new IllegalArgumentException("no node can be called " + Way.CLIENTS);
            }
            if (nodes.put(node.name(), node) != null) {
                throw new IllegalArgumentException("two nodes are called " + node.name());
            }
        }
        return nodes;
    }

    private static Set<Integer> ports(Collection<NodeAddress> nodes) {
        return nodes.stream().flatMap(node -> Stream.concat(node.peers().stream(), Stream.of(node.client()))).map(InetSocketAddress::getPort).collect(Collectors.toSet());
    }

    private void openLinks(Route route, @Nullable Function<String, InetSocketAddress> existing) throws IOException {
        Set<String> peers = existing == null ? nodes.keySet() : Set.of();
        for (NodeAddress to : nodes.values()) {
            openLink(new Way(Way.CLIENTS, to.name()), port -> existing == null ? to.client() : existing.apply(to.name()));
            for (Way way : Way.fromTo(peers, List.of(to.name()))) {
                openLink(way, port -> route.to(way, port));
            }
        }
    }

    private void openLink(Way way, IntFunction<InetSocketAddress> ports) throws IOException {
        Meter meter = new Meter();
        Outlet outlet = loop.call(() -> new Outlet(loop, ports, meter, probes, direct::dialedByProxy));
        if (!way.from().equals(Way.CLIENTS)) {
            peerOutlets.add(outlet);
        }
        // The pid keeps the proxies of two runs at one Toxiproxy apart.
        String name = "minos-" + ProcessHandle.current().pid() + "-" + way.from() + "-to-" + way.to();
        Proxy proxy = toxics.open(name, outlet.address());
        links.put(way, new Link(way.from(), way.to(), proxy, address(proxy.getListen()), meter));
    }

    private static InetSocketAddress address(String hostPort) {
        int colon = hostPort.lastIndexOf(':');
        return new InetSocketAddress(hostPort.substring(0, colon), Integer.parseInt(hostPort.substring(colon + 1)));
    }

    /**
     * With a Toxiproxy of our own, in this process.
     *
     * @param random of the toxics' jitter
     */
    public static Fabric embedded(List<NodeAddress> nodes, NodePids pids, RandomGenerator random) throws IOException {
        return new Fabric(Optional.empty(), random, byName(nodes), pids, null);
    }

    /**
     * With a Toxiproxy that runs already, on this machine.
     *
     * @param toxiproxy its API, such as {@code http://127.0.0.1:8474}
     * @throws IOException nobody answers there; the message says so
     */
    public static Fabric external(URI toxiproxy, List<NodeAddress> nodes, NodePids pids) throws IOException {
        return new Fabric(Optional.of(toxiproxy), new SplittableRandom(0), byName(nodes), pids, null);
    }

    /**
     * Opens only the clients' proxies, with an embedded Toxiproxy, in front of nodes that somebody else runs.
     *
     * @param address returns where a node listens. It is asked for each connection, since a node may move.
     */
    public static Fabric forClients(List<String> nodes, Function<String, InetSocketAddress> address,
            RandomGenerator random) throws IOException {
        List<NodeAddress> now = nodes.stream()
                .map(node -> new NodeAddress(node, address.apply(node), address.apply(node))).toList();
        return new Fabric(Optional.empty(), random, byName(now), Map::of, null, address);
    }

    /** Opens one whose nodes dial each other's real addresses; the caller brings those connections to {@link #gate}. */
    static Fabric routed(Optional<URI> toxiproxy, List<NodeAddress> nodes, RandomGenerator random, Route route)
            throws IOException {
        return new Fabric(toxiproxy, random, byName(nodes), Map::of, route);
    }

    /**
     * Opens a gate to one link on a free port of this address.
     *
     * @param ports returns the port that a connection from an address is meant for; empty for a stranger
     */
    InetSocketAddress gate(Way link, InetAddress at, Function<InetAddress, OptionalInt> ports) throws IOException {
        return loop.call(() -> loop.listen(new InetSocketAddress(at, 0), wire -> {
            try {
                ports.apply(wire.remote().getAddress())
                        .ifPresentOrElse(port -> Gate.lead(loop, wire, links.get(link), port), wire::close);
            } catch (IOException e) {
                wire.close();
            }
        }).address());
    }

    /** What the node advertises for each port where it listens to its peers; the same for every member, so that {@code --initial-cluster} is. */
    public List<InetSocketAddress> advertisedPeers(String node) {
        return gates.get(known(node)).stream().map(Gate::address).toList();
    }

    /**
     * What only this dialer may be told of another node, in place of {@link #advertisedPeers}: addresses that are new with each call, and tell who dials. To find that out takes
     * longer than some connections last.
     */
    public List<InetSocketAddress> peersFor(String dialer, String node) throws IOException {
        List<InetSocketAddress> addresses = new ArrayList<>();
        Link link = links.get(new Way(known(dialer), known(node)));
        while (addresses.size() < nodes.get(node).peers().size()) {
            addresses.add(loop.call(() -> Gate.alone(loop, link, addresses.size())));
        }
        return addresses;
    }

    /** Where clients reach the node. */
    public InetSocketAddress clientProxy(String node) {
        return clientGates.get(known(node)).address();
    }

    /** For the report: which Toxiproxy, its version. */
    public String describe() {
        return (embedded != null ? "embedded Toxiproxy, API of version " : "Toxiproxy given by address, version ") + version;
    }

    /** Peer connections dropped so far because no node's process held them. */
    public long droppedConnections() {
        return gates.values().stream().flatMap(List::stream).mapToLong(Gate::dropped).sum();
    }

    @Override
    public Interference interference(String label, Collection<Way> ways) {
        ways.stream().flatMap(way -> Stream.of(way.from(), way.to())).filter(party -> !party.equals(Way.CLIENTS)).forEach(this::known);
        return new Interference(toxics, label, List.copyOf(ways), lanes(ways));
    }

    /** Bytes on the way since the fabric opened, whoever dialed. */
    public Traffic traffic(Way way) {
        return lanes(List.of(way)).stream().map(Lane::traffic).reduce(new Traffic(0, 0), Traffic::plus);
    }

    @Override
    public Map<Way, Traffic> traffic(Collection<Way> ways) {
        Map<Way, Traffic> traffic = new LinkedHashMap<>();
        ways.forEach(way -> traffic.put(way, traffic(way)));
        return traffic;
    }

    @Override
    public long dials(Collection<Way> ways) {
        return ways.stream().flatMap(way -> link(way.from(), way.to()).stream()).mapToLong(link -> link.meter().dials.get()).sum();
    }

    @Override
    public boolean countsProbes(Collection<Way> ways) {
        return false;
    }

    @Override
    public BypassWatch watchForBypass(Collection<Way> ways, NodePids pids) throws IOException {
        return direct.watch(ways);
    }

    /**
     * Returns the first traffic between nodes that has gone past the proxies: datagrams, bytes on connections that are
     * still open, and connections that the nodes open and close during this work.
     */
    public Optional<String> bypassSinceOpened(Runnable work) throws IOException {
        return direct.sinceOpened(Way.fromTo(nodes.keySet(), nodes.keySet()), work);
    }

    /**
     * Returns where Minos announces its own connections to the nodes. The caller undertakes to announce all of them:
     * from now on, a closed connection that neither the proxies nor Minos made is taken for a node's.
     */
    public DirectAccess directAccess() {
        return direct.announced();
    }

    /**
     * Returns when all that had reached the gates and outlets by now has been handed on and counted, however busy the machine is.
     *
     * @throws IOException they did not get to it
     */
    @Override
    public void catchUp() throws IOException {
        // A task runs after what was ready when it came has been read; what one pass leaves of a full socket the next ones read.
        for (int pass = 0; pass < CATCH_UP_PASSES; pass++) {
            loop.call(() -> true);
        }
    }

    /**
     * Sends a probe over every link between the two ends of these ways, all at once, whoever dials on it; the nodes do not see
     * them.
     *
     * @param deadline how long to wait for probes that do not come; returns earlier when all have come
     */
    @Override
    public List<Passage> probe(Collection<Way> ways, Duration deadline) throws IOException {
        return probe(ways, 1, deadline);
    }

    /** The same with several probes over each link. */
    public List<Passage> probe(Collection<Way> ways, int each, Duration deadline) throws IOException {
        return probe(ways, each, Probes.BYTES_MIN, deadline);
    }

    /** The same with probes of this size, as far as there are smaller ones; their answers are as large. */
    public List<Passage> probe(Collection<Way> ways, int each, int bytes, Duration deadline) throws IOException {
        return probes.run(lanes(ways).stream().map(Lane::link).distinct().flatMap(link -> Collections.nCopies(each, link).stream()).toList(), bytes, deadline);
    }

    /**
     * Lets connects to the client address of a dead node be refused, as they would be without a proxy in between: a refused
     * connect proves to the client that nothing was done, a connection that opens and ends does not.
     */
    @Override
    public void refuseClients(String node) throws IOException {
        loop.call(() -> clientGates.get(known(node)).accepting(false));
        toxics.enable(clients(node).proxy(), false); // ends the connections that are open
    }

    /** Undoes {@link #refuseClients}; does nothing when clients are not refused. */
    @Override
    public void acceptClients(String node) throws IOException {
        toxics.enable(clients(node).proxy(), true);
        loop.call(() -> clientGates.get(node).accepting(true));
    }

    /** Sets whether connections between nodes are closed at once. This is for a cluster's start and end, and no fault. */
    public void refusePeers(boolean refused) {
        loop.run(() -> {
            gates.values().forEach(ofNode -> ofNode.forEach(gate -> gate.refuse(refused)));
            peerOutlets.forEach(outlet -> outlet.refuse(refused));
        });
    }

    private String known(String node) {
        if (!nodes.containsKey(node)) {
            throw new IllegalArgumentException("no node is called " + node);
        }
        return node;
    }

    private Optional<Link> link(String from, String to) {
        return Optional.ofNullable(links.get(new Way(from, to)));
    }

    private Link clients(String node) {
        return links.get(new Way(Way.CLIENTS, known(node)));
    }

    private List<Lane> lanes(Collection<Way> ways) {
        List<Lane> lanes = new ArrayList<>();
        for (Way way : ways) {
            link(way.from(), way.to()).ifPresent(link -> lanes.add(new Lane(link, ToxicDirection.UPSTREAM)));
            link(way.to(), way.from()).ifPresent(link -> lanes.add(new Lane(link, ToxicDirection.DOWNSTREAM)));
        }
        return lanes;
    }

    /** Closes every connection, and takes its proxies out of a Toxiproxy that is not ours. May be called again. */
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        finder.shutdownNow();
        if (embedded == null) {
            deleteProxies();
        }
        toxics.close();
        try (loop) {
            if (embedded != null) {
                embedded.close();
            }
        }
    }

    private void deleteProxies() {
        IOException failure = null;
        for (Link link : links.values()) {
            try {
                toxics.delete(link.proxy());
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            log.warn("proxies stay behind: {}", failure.getMessage());
        }
    }
}
