package io.minos.nemesis.network;

import io.minos.nemesis.process.InetSocket;
import io.minos.nemesis.process.ShellScripts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds nodes that talk on ports which Minos has not given them. On a host that others use too, the packet filter
 * leaves such ports alone.
 */
final class UnfilteredPorts implements BypassWatch {
    private static final String UDP_FOLLOWS = "udp follows";
    private static final String LIST = ShellScripts.read(UnfilteredPorts.class, "list-sockets.sh");
    private static final String REMEDY = "; faults on other hosts hit only {port} and {peer-port}: let the nodes use"
            + " these, or run with --hosts namespaces, which cuts all traffic between nodes";

    private final HostNetwork network;
    private final Map<String, List<Way>> waysTo;
    private final NodePids pids;
    private final Set<String> reported = new HashSet<>();

    UnfilteredPorts(HostNetwork network, Collection<Way> ways, NodePids pids) {
        this.network = network;
        this.waysTo = ways.stream()
                .filter(way -> !network.node(way.from()).dedicated()
                        || !network.node(way.to()).dedicated())
                .collect(Collectors.groupingBy(Way::to));
        this.pids = pids;
    }

    @Override
    public List<String> look() throws IOException {
        Map<String, Long> running = pids.running();
        List<String> receivers =
                waysTo.keySet().stream().filter(running::containsKey).sorted().toList();
        Map<String, String> listed = network.atOnce(
                receivers,
                node -> network.node(node).host().run(LIST, running.get(node).toString()));
        return receivers.stream()
                .flatMap(node -> bypasses(network.node(node), listed.get(node)))
                .filter(reported::add)
                .map(bypass -> bypass + REMEDY)
                .toList();
    }

    private Stream<String> bypasses(HostedNode node, String listed) {
        Set<Long> held = InetSocket.inodes(listed);
        InetSocket.Filter unfiltered =
                (local, remote, inode) -> held.contains(inode) && !node.ports().contains(local);
        int udpAt = Math.max(0, listed.indexOf(UDP_FOLLOWS));
        List<InetSocket> udp = InetSocket.parse(listed.substring(udpAt), unfiltered);
        Stream<String> unconnected = udp.stream()
                .filter(socket ->
                        !socket.isConnected() && !socket.local().getAddress().isLoopbackAddress())
                .map(socket -> node.name() + " receives UDP at " + InetSocket.text(socket.local()));
        Stream<String> connected = InetSocket.parse(listed, unfiltered).stream()
                .filter(InetSocket::isConnected)
                .flatMap(socket -> senders(node, socket.remote())
                        .map(sender -> sender + " reaches " + node.name()
                                + " on the direct connection " + InetSocket.text(socket.remote()) + " → "
                                + InetSocket.text(socket.local())));
        return Stream.concat(connected, unconnected);
    }

    private Stream<String> senders(HostedNode receiver, InetSocketAddress remote) {
        return waysTo.get(receiver.name()).stream()
                .map(way -> network.node(way.from()))
                .filter(sender -> sender.ip().equals(remote.getAddress().getHostAddress()))
                .filter(sender -> !sender.ports().contains(remote.getPort()))
                .map(HostedNode::name);
    }
}
