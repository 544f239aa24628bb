package io.minos.nemesis.network;

import io.minos.nemesis.process.Host;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A node on a host with an address of its own, where other nodes reach it.
 *
 * @param dedicated whether nothing but the node uses that address, so that faults may hit all its packets
 */
public record HostedNode(NodeAddress address, Host host, boolean dedicated) {
    /** Creates one on a host that others may use too. */
    public HostedNode(NodeAddress address, Host host) {
        this(address, host, false);
    }

    /** Returns the same node with its ports at this address. */
    HostedNode at(String ip) {
        UnaryOperator<InetSocketAddress> moved = port -> new InetSocketAddress(ip, port.getPort());
        return new HostedNode(
                new NodeAddress(name(), address.peers().stream().map(moved).toList(), moved.apply(address.client())),
                host,
                dedicated);
    }

    String name() {
        return address.name();
    }

    String ip() {
        return address.client().getAddress().getHostAddress();
    }

    /** Where it listens, to nodes and to clients. */
    List<Integer> ports() {
        return Stream.concat(address.peers().stream(), Stream.of(address.client()))
                .map(InetSocketAddress::getPort)
                .distinct()
                .sorted()
                .toList();
    }
}
