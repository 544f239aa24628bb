package io.minos.nemesis.network;

import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The network between nodes in {@link Namespaces}, which no store can bypass. All TCP between nodes runs through the
 * proxies of a {@link Fabric} (see {@link Redirection}), and packet filters stack on top. Datagrams, which here means
 * UDP and whatever else is not TCP, go straight through the switch: a cut drops them there. Thread-safe.
 */
public final class NamespaceNetwork implements Network, AutoCloseable {
    /** The name under which the packet filters know the switch. */
    static final String SWITCH = "minos-switch";

    private static final String METER = "datagrams";

    private final Namespaces namespaces;
    private final List<String> names;
    private final Redirection redirection;
    private final Map<Way, InetSocketAddress> gates = new LinkedHashMap<>();
    private final Fabric fabric;
    private final HostNetwork filters;

    /**
     * Redirects the namespaces' traffic. The caller closes the namespaces after this.
     *
     * @param nodes in the order of the namespaces, at their addresses. A node that may {@link #move} is given with an
     *     address of the subnet that no node has, at which this process then always reaches it.
     * @param toxiproxy an API to use in place of the built-in one
     * @throws IOException if the kernel or nft refuses the rules, or the Toxiproxy does not answer
     */
    public NamespaceNetwork(
            Namespaces namespaces, List<NodeAddress> nodes, Optional<URI> toxiproxy, RandomGenerator random)
            throws IOException {
        this.namespaces = namespaces;
        names = nodes.stream().map(NodeAddress::name).toList();
        redirection = new Redirection(namespaces, nodes);
        List<HostedNode> hosts = new ArrayList<>();
        nodes.forEach(node -> hosts.add(
                new HostedNode(node, namespaces.host(hosts.size()), true).at(namespaces.address(hosts.size()))));
        var atSwitch = new InetSocketAddress(namespaces.switchAddress(), 0);
        hosts.add(new HostedNode(new NodeAddress(SWITCH, atSwitch, atSwitch), namespaces.atSwitch(), true));
        fabric = Fabric.routed(toxiproxy, nodes, random, redirection::onwards);
        filters = new HostNetwork(hosts, "run");
        try {
            List<Way> links = Way.fromTo(names, names);
            InetAddress own = InetAddress.getByName(namespaces.ownAddress());
            for (Way link : links) {
                gates.put(link, fabric.gate(link, own, redirection::dialedPort));
            }
            load(namespaces.atBorder(), redirection.ofBorder());
            redirect("");
            filters.filter(METER, SWITCH, table -> PacketRules.datagramMeter(table, links, filters::node));
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** @param before commands that run in the same transaction */
    private void redirect(String before) throws IOException {
        load(namespaces.atSwitch(), before + redirection.ofSwitch(gates));
        filters.atOnce(
                names, node -> load(filters.node(node).host(), before + redirection.ofNode(portsOfOthers(node))));
    }

    /**
     * Gives nodes that do not run other addresses. Their links, the faults in force on those, and their names follow
     * them. It may be repeated after a failure.
     *
     * @param addresses by node
     */
    public void move(Map<String, String> addresses) throws IOException {
        Map<Integer, String> byIndex = new LinkedHashMap<>();
        addresses.forEach((node, address) -> byIndex.put(names.indexOf(node), address));
        namespaces.move(byIndex);
        redirect("flush table ip minos\n");
        filters.follow(addresses);
        namespaces.updateNames();
    }

    private List<Integer> portsOfOthers(String node) {
        List<Integer> own = filters.node(node).ports();
        return names.stream()
                .flatMap(other -> filters.node(other).ports().stream())
                .filter(port -> !own.contains(port))
                .distinct()
                .toList();
    }

    /** Returns whether the node has dialed its own loopback interface at a port that only other nodes have. */
    public boolean seeksPeersAtLoopback(String node) throws IOException {
        return PacketRules.hit(filters.node(node).host().run("nft list counters table ip minos")) > 0;
    }

    /** These rules go with their namespace. */
    private static String load(Host host, String rules) throws IOException {
        return host.run("printf %s \"$1\" | nft -f -", rules);
    }

    /** Returns the proxies, which delay, throttle and reset TCP, and through which clients reach the nodes. */
    public Fabric fabric() {
        return fabric;
    }

    /** Returns the packet filter of one fault on these ways. It has no rule yet. */
    public PacketFilter filter(String label, Collection<Way> ways) {
        return filters.interference(label, ways);
    }

    @Override
    public Disturbance interference(String label, Collection<Way> ways) {
        return new Cut(label, betweenNodes(ways), fabric.interference(label, ways));
    }

    private static List<Way> betweenNodes(Collection<Way> ways) {
        return ways.stream()
                .filter(way -> !way.from().equals(Way.CLIENTS) && !way.to().equals(Way.CLIENTS))
                .toList();
    }

    /** Blocks TCP in the proxies and datagrams in the switch. */
    private final class Cut implements Disturbance {
        private final String label;
        private final List<Way> ways;
        private final Interference proxies;
        private final List<Held> rules = new ArrayList<>();

        Cut(String label, List<Way> ways, Interference proxies) {
            this.label = label;
            this.ways = ways;
            this.proxies = proxies;
        }

        @Override
        public synchronized void blackhole() throws IOException {
            dropDatagrams();
            proxies.blackhole();
        }

        /** Datagrams cannot wait, so they are lost. */
        @Override
        public synchronized void hold() throws IOException {
            dropDatagrams();
            proxies.hold();
        }

        private void dropDatagrams() throws IOException {
            if (!ways.isEmpty() && rules.isEmpty()) {
                rules.add(
                        filters.filter(label, SWITCH, table -> PacketRules.dropDatagrams(table, ways, filters::node)));
            }
        }

        @Override
        public synchronized void lift() throws IOException {
            filters.letGo(rules);
            rules.clear();
            proxies.lift();
        }
    }

    @Override
    public List<Passage> probe(Collection<Way> ways, Duration deadline) throws IOException {
        return fabric.probe(ways, deadline);
    }

    /** Counts the bytes of TCP and of datagrams together. */
    @Override
    public Map<Way, Traffic> traffic(Collection<Way> ways) throws IOException {
        List<Way> betweenNodes = betweenNodes(ways);
        String counters = betweenNodes.isEmpty() ? "" : filters.listed(METER, SWITCH);
        Map<Way, Traffic> traffic = fabric.traffic(ways);
        betweenNodes.forEach(way -> traffic.merge(way, PacketRules.datagrams(counters, way), Traffic::plus));
        return traffic;
    }

    @Override
    public long dials(Collection<Way> ways) {
        return fabric.dials(ways);
    }

    @Override
    public boolean countsProbes(Collection<Way> ways) {
        return false;
    }

    @Override
    public void catchUp() throws IOException {
        fabric.catchUp();
    }

    @Override
    public void refuseClients(String node) throws IOException {
        fabric.refuseClients(node);
    }

    @Override
    public void acceptClients(String node) throws IOException {
        fabric.acceptClients(node);
    }

    /** May be called again. */
    @Override
    public void close() {
        filters.close();
        fabric.close();
    }
}
