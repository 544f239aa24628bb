package io.minos.scenarios.cluster;

import io.minos.checker.internal.events.RunHeader;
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
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.InetSocket;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Nodes of this machine with a network namespace each, between which no traffic escapes the faults. */
final class InNamespaces extends LocalNodes {
    private final Namespaces namespaces;
    private final NamespaceNetwork network;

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
            List<NodeAddress> addresses = addresses(spec.program());
            place(addresses, (dialer, node) -> byName ? named(node) : node.peers());
            network = new NamespaceNetwork(made, addresses, spec.toxiproxy(), spec.random());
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
            throw new IOException("dns-failure needs a mount namespace, and the nodes have " + disks.describe());
        }
        namespaces.serveNames(List.of(new Host(disks.wrap(List.of()), false)));
    }

    /** No two nodes share a port, so a node that looks for a peer at 127.0.0.1 does not find itself. */
    private List<NodeAddress> addresses(StoreProgram program) {
        int each = 1 + program.peerPorts();
        return IntStream.range(0, names.size()).mapToObj(node -> Addresses.of(names.get(node), program,
                IntStream.range(0, each).mapToObj(port -> new InetSocketAddress(namespaces.address(node),
                        HostPorts.FIRST + node * each + port)).toList())).toList();
    }

    private static List<InetSocketAddress> named(NodeAddress node) throws IOException {
        var named = InetAddress.getByAddress(NameServer.name(node.name()), node.peer().getAddress().getAddress());
        return node.peers().stream().map(peer -> new InetSocketAddress(named, peer.getPort())).toList();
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
        return super.stackOn(cluster).with(Network.class, network).with(Packets.class, network::filter);
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put(RunHeader.REMOTE, "false");
        facts.put("hosts", names.stream().map(node -> node + ": a network namespace, " + address(node))
                .collect(Collectors.joining("; ")));
        facts.putAll(super.facts());
        facts.put("network", "between namespaces, with nftables; all TCP through " + fabric().describe()
                + "; other protocols are cut, but never delayed");
        return facts;
    }

    @Override
    public Optional<String> unreachable(NodePlace node) throws IOException {
        List<InetSocket> listeners = namespaces.listeners(names.indexOf(node.name()));
        Optional<String> listens = Stream.concat(Stream.of(node.client()), node.peerPorts().stream())
                .filter(wanted -> listeners.stream().noneMatch(socket -> socket.isBoundTo(wanted)))
                .flatMap(wanted -> listeners.stream().map(InetSocket::local)
                        .filter(bound -> bound.getPort() == wanted.getPort() && bound.getAddress().isLoopbackAddress()))
                .findFirst().map(bound -> "listens at " + InetSocket.text(bound) + ", which is unreachable from"
                        + " outside its network namespace: let it listen at {host}, which is " + address(node.name()));
        return listens.isPresent() || !network.seeksPeersAtLoopback(node.name()) ? listens
                : Optional.of("dials the port of another node at 127.0.0.1, and in its network namespace no other node is"
                        + " there: give it the other nodes' hosts as well as their ports");
    }

    @Override
    public String suspicion() {
        return names.size() == 1 || network.dials(Way.fromTo(names, names)) > 0 ? ""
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
