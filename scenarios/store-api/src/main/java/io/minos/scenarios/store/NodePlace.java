package io.minos.scenarios.store;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Where a node lives.
 *
 * @param data the directory for what it keeps
 * @param peerPorts where it listens to other nodes: one address, unless {@link StoreProgram#peerPorts} says otherwise
 * @param client where it listens to clients
 * @param reached where nodes reach each node, itself included, by name, in the same order for all: an address for each of its peer ports, the same for all nodes
 *         unless {@link StoreProgram#addressesByDialer} says otherwise
 * @param bytesMax how much it may keep, where its disk does not set the bound
 * @param tls what it needs for TLS with clients and peers; empty if it serves in plaintext
 */
public record NodePlace(
        String name,
        Path data,
        List<InetSocketAddress> peerPorts,
        InetSocketAddress client,
        Map<String, List<InetSocketAddress>> reached,
        OptionalLong bytesMax,
        Optional<NodeTls> tls) {
    /** Creates the place of a node that serves in plaintext. */
    public NodePlace(
            String name,
            Path data,
            List<InetSocketAddress> peerPorts,
            InetSocketAddress client,
            Map<String, List<InetSocketAddress>> reached,
            OptionalLong bytesMax) {
        this(name, data, peerPorts, client, reached, bytesMax, Optional.empty());
    }

    public NodePlace withTls(NodeTls files) {
        return new NodePlace(name, data, peerPorts, client, reached, bytesMax, Optional.of(files));
    }

    /** Where it listens to other nodes, if it does on one port. */
    public InetSocketAddress peer() {
        return peerPorts.get(0);
    }

    /** Where nodes reach each node, if they do on one port. */
    public Map<String, InetSocketAddress> peers() {
        Map<String, InetSocketAddress> first = new LinkedHashMap<>();
        reached.forEach((node, addresses) -> first.put(node, addresses.get(0)));
        return first;
    }
}
