package io.minos.nemesis.network;

import io.minos.nemesis.process.InetSocket;
import io.minos.nemesis.process.ProcessTable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The sockets that nodes hold at one time, and all TCP connections to or from the ports at which they listen. */
final class NodeSockets {
    /** One end of a TCP connection. */
    record Ends(InetSocketAddress local, InetSocketAddress remote) {
        Ends reversed() {
            return new Ends(remote, local);
        }
    }

    /** A TCP connection on which one node can send to another; {@code receiver} is the end of {@code way.to()}. */
    record Connection(Way way, Ends receiver) {}

    /** A socket at which a node listens. */
    record Port(String node, InetSocket socket) {}

    private final Map<Ends, Long> inodes = new HashMap<>();
    private final Map<Long, String> owners = new HashMap<>();
    private final List<Port> listeners;
    private final List<Port> udp;

    NodeSockets(Map<String, Long> pids) throws IOException {
        String tcp = InetSocket.tables("tcp");
        ProcessTable processes = ProcessTable.now();
        pids.forEach((node, root) -> processes.tree(root).stream()
                .flatMap(pid -> InetSocket.heldBy(pid).stream())
                .forEach(inode -> owners.put(inode, node)));
        listeners = ports(InetSocket.parse(tcp, (local, remote, inode) -> remote == 0 && owners.containsKey(inode)));
        Set<Integer> ports = listeningPorts();
        InetSocket.parse(
                        tcp,
                        (local, remote, inode) -> remote != 0
                                && (owners.containsKey(inode) || ports.contains(local) || ports.contains(remote)))
                .forEach(socket -> inodes.put(new Ends(socket.local(), socket.remote()), socket.inode()));
        udp = ports(InetSocket.parse(InetSocket.tables("udp"), (local, remote, inode) -> owners.containsKey(inode)));
    }

    private List<Port> ports(List<InetSocket> ofNodes) {
        return ofNodes.stream()
                .map(socket -> new Port(owners.get(socket.inode()), socket))
                .toList();
    }

    Set<Integer> listeningPorts() {
        return listeners.stream().map(port -> port.socket().local().getPort()).collect(Collectors.toSet());
    }

    /** Returns both ends of every TCP connection, including those that were closed within the last minute. */
    Set<Ends> all() {
        Set<Ends> all = new HashSet<>(inodes.keySet());
        inodes.keySet().forEach(ends -> all.add(ends.reversed()));
        return all;
    }

    /** Returns the connections whose ends are held by two different nodes, once for each direction. */
    List<Connection> betweenNodes() {
        List<Connection> connections = new ArrayList<>();
        inodes.forEach((ends, inode) -> {
            String receiver = owners.get(inode);
            String sender = owners.get(inodes.getOrDefault(ends.reversed(), 0L));
            if (receiver != null && sender != null && !sender.equals(receiver)) {
                connections.add(new Connection(new Way(sender, receiver), ends));
            }
        });
        return connections;
    }

    /** Returns the node's port that this end had dialed, if its process has closed it since. */
    Optional<Port> dialedByClosed(Ends dialer) {
        InetAddress dialed = dialer.remote().getAddress();
        boolean withinMachine =
                dialed.isLoopbackAddress() || dialed.equals(dialer.local().getAddress());
        if (!withinMachine || inodes.getOrDefault(dialer, 0L) != 0) {
            return Optional.empty();
        }
        return listeners.stream()
                .filter(port -> port.socket().isBoundTo(dialer.remote()))
                .findFirst();
    }

    /** Returns the nodes' UDP sockets that can receive on these ways. One that is connected to no node cannot. */
    List<Port> udpReceivers(Collection<Way> ways) {
        return udp.stream()
                .filter(port -> ways.stream()
                        .anyMatch(way -> way.to().equals(port.node())
                                && (!port.socket().isConnected()
                                        || holdsUdp(way.from(), port.socket().remote()))))
                .toList();
    }

    private boolean holdsUdp(String node, InetSocketAddress address) {
        return udp.stream()
                .anyMatch(port -> port.node().equals(node) && port.socket().isBoundTo(address));
    }
}
