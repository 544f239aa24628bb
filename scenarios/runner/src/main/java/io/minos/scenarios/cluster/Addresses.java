package io.minos.scenarios.cluster;

import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.network.Ports;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Where the nodes of a cluster listen. */
final class Addresses {
    private static final byte[] LOOPBACK = {127, 0, 0, 1};

    private Addresses() {}

    /** For {@code n1}, {@code n2} and so on: ports that are free now. */
    static List<NodeAddress> free(StoreProgram program, int nodes) throws IOException {
        return free(
                program, IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toList());
    }

    static List<NodeAddress> free(StoreProgram program, List<String> names) throws IOException {
        InetAddress loopback = InetAddress.getByAddress("127.0.0.1", LOOPBACK);
        List<NodeAddress> addresses = new ArrayList<>();
        for (String name : names) {
            addresses.add(of(
                    name,
                    program,
                    Ports.free(1 + program.peerPorts()).stream()
                            .map(port -> new InetSocketAddress(loopback, port))
                            .toList()));
        }
        return addresses;
    }

    /** Divides a node's ports, which are one more than the program's peer ports, between clients and peers. */
    static NodeAddress of(String node, StoreProgram program, List<InetSocketAddress> ports) {
        return new NodeAddress(node, ports.subList(program.peersUseClientPort() ? 0 : 1, ports.size()), ports.get(0));
    }
}
