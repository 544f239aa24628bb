package io.minos.scenarios.cluster;

import io.minos.checker.history.index.RunHeader;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.cluster.Packets;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.NameServer;
import io.minos.nemesis.network.NamespaceNetwork;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.network.Namespaces;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.network.address.NodeAddresses;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.InetSocket;
import io.minos.scenarios.cluster.node.AddressFollower;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Nodes of this machine with a network namespace each, between which no traffic escapes the faults. */
final class InNamespaces extends LocalNodes {
    private final Namespaces namespaces;
    private final NamespaceNetwork network;
    /** Present if a fault may give nodes other addresses. Their places then have fixed ones, which only Minos dials. */
    private final Optional<NodeAddresses> moving;

    /** @throws ScenarioException if this machine does not allow it */
    InNamespaces(ClusterSpec spec) throws IOException {
        super(spec);
        Namespaces made = null;
        try {
            if (!NamespacePrivileges.areHeld()) {
                throw new IOException("this JVM may not make them: run it as root, or start it with 'unshare --user"
                        + " --map-current-user --keep-caps --net' as docs/reference/scenario.md shows");
            }
            made = Namespaces.open(names.size());
            namespaces = made;
            boolean byName = spec.needs(Capability.NAMES);
            if (byName) {
                serveNames();
            }
            boolean mayMove = spec.needs(Capability.ADDRESSES);
            List<NodeAddress> addresses = addresses(spec.program(), mayMove);
            place(addresses, (dialer, node) -> byName ? named(node.name(), node.peers()) : node.peers());
            network = new NamespaceNetwork(made, addresses, spec.toxiproxy(), spec.random());
            moving = mayMove ? Optional.of(new NodeAddresses(made, network, addresses)) : Optional.empty();
        } catch (IOException e) {
            if (made != null) {
                made.close();
            }
            removeDisks();
            throw new ScenarioException("hosts: namespaces: " + e.getMessage());
        }
    }

    /** All nodes share the mounts of their disks, so that is where resolv.conf is covered. */
    private void serveNames() throws IOException {
        if (!disks.bounded()) {
            throw new IOException(
                    "dns-failure and new-address need a mount namespace, and the nodes have " + disks.describe());
        }
        namespaces.serveNames(names, List.of(new Host(disks.wrap(List.of()), false)));
    }

    /**
     * No two nodes share a port, so a node that looks for a peer at 127.0.0.1 does not find itself. But nodes that may
     * move all have the same ports, as pods do, so that a dial to an old address reaches whoever has that now.
     */
    private List<NodeAddress> addresses(StoreProgram program, boolean mayMove) {
        int each = 1 + program.peerPorts();
        return IntStream.range(0, names.size())
                .mapToObj(node -> Addresses.of(
                        names.get(node),
                        program,
                        IntStream.range(0, each)
                                .mapToObj(port -> mayMove
                                        ? new InetSocketAddress(
                                                NodeAddresses.fixed(namespaces, node), HostPorts.FIRST + port)
                                        : new InetSocketAddress(
                                                namespaces.address(node), HostPorts.FIRST + node * each + port))
                                .toList()))
                .toList();
    }

    private static List<InetSocketAddress> named(String node, List<InetSocketAddress> ports) {
        try {
            var named = InetAddress.getByAddress(
                    NameServer.name(node), ports.get(0).getAddress().getAddress());
            return ports.stream()
                    .map(peer -> new InetSocketAddress(named, peer.getPort()))
                    .toList();
        } catch (UnknownHostException e) {
            throw new IllegalStateException("the bytes of an address are an address", e);
        }
    }

    @Override
    public NodePlace current(NodePlace place) {
        if (moving.isEmpty()) {
            return place;
        }
        Map<String, List<InetSocketAddress>> reached = new LinkedHashMap<>();
        place.reached().forEach((node, ports) -> reached.put(node, named(node, current(node, ports))));
        return new NodePlace(
                place.name(),
                place.data(),
                current(place.name(), place.peerPorts()),
                current(place.name(), List.of(place.client())).get(0),
                reached,
                place.bytesMax(),
                place.tls());
    }

    private List<InetSocketAddress> current(String node, List<InetSocketAddress> ports) {
        return ports.stream()
                .map(port -> new InetSocketAddress(address(node), port.getPort()))
                .toList();
    }

    @Override
    public StoreNodes nodes(ClusterSpec spec, List<NodePlace> places, Predicate<String> runs, Journal journal)
            throws IOException {
        StoreNodes store = super.nodes(spec, places, runs, journal);
        if (store instanceof AddressFollower follower) {
            follower.follow(this::current);
        }
        return store;
    }

    /** A node that a failed move has left without a network must not be blamed for its silence. */
    @Override
    public void requireIntact() throws IOException {
        if (moving.filter(NodeAddresses::isUnsettled).isPresent()) {
            throw new IOException("Minos could not give a node its new address; the fault's evidence says why");
        }
    }

    @Override
    Fabric fabric() {
        return network.fabric();
    }

    @Override
    List<String> inNetwork(String node, List<String> command) {
        return namespaces.host(names.indexOf(node)).words(command);
    }

    @Override
    public String address(String node) {
        return namespaces.address(names.indexOf(node));
    }

    @Override
    public Capabilities stackOn(Capabilities cluster) {
        Capabilities all = super.stackOn(cluster).with(Network.class, network).with(Packets.class, network::filter);
        return moving.map(addresses -> all.with(NodeAddresses.class, addresses)).orElse(all);
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put(RunHeader.REMOTE, "false");
        facts.put(
                "hosts",
                names.stream()
                        .map(node -> node + ": a network namespace, " + address(node))
                        .collect(Collectors.joining("; ")));
        facts.putAll(super.facts());
        facts.put(
                "network",
                "between namespaces, with nftables; all TCP through " + fabric().describe()
                        + "; other protocols are cut, but never delayed");
        return facts;
    }

    @Override
    public Optional<String> unreachable(NodePlace place) throws IOException {
        NodePlace node = current(place);
        List<InetSocket> listeners = namespaces.listeners(names.indexOf(node.name()));
        Optional<String> listens = Stream.concat(Stream.of(node.client()), node.peerPorts().stream())
                .filter(wanted -> listeners.stream().noneMatch(socket -> socket.isBoundTo(wanted)))
                .flatMap(wanted -> listeners.stream()
                        .map(InetSocket::local)
                        .filter(bound -> bound.getPort() == wanted.getPort()
                                && bound.getAddress().isLoopbackAddress()))
                .findFirst()
                .map(bound -> "listens at " + InetSocket.text(bound) + ", which is unreachable from"
                        + " outside its network namespace: let it listen at {host}, which is " + address(node.name()));
        return listens.isPresent() || !network.seeksPeersAtLoopback(node.name())
                ? listens
                : Optional.of(
                        "dials the port of another node at 127.0.0.1, and in its network namespace no other node is"
                                + " there: give it the other nodes' hosts as well as their ports");
    }

    @Override
    public String suspicion() {
        return names.size() == 1 || network.dials(Way.fromTo(names, names)) > 0
                ? ""
                : "; no node has connected to another: in namespaces a node does not find its peers at 127.0.0.1, and"
                        + " this machine's firewall must accept connections from the device " + namespaces.device();
    }

    @Override
    public void close() throws IOException {
        try (namespaces) {
            network.close();
        } finally {
            removeDisks();
        }
    }
}
