package io.minos.nemesis.network.address;

import io.minos.nemesis.network.NamespaceNetwork;
import io.minos.nemesis.network.Namespaces;
import io.minos.nemesis.network.NodeAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The IP addresses of nodes in namespaces, which a fault may change. Thread-safe. */
public final class NodeAddresses {
    /** Nodes get the addresses of the subnet up to this one. Their {@link #fixed} addresses follow. */
    private static final int HOST_MAX = 200;

    private final Namespaces namespaces;
    private final NamespaceNetwork network;
    private final List<NodeAddress> nodes;
    private final List<String> names;
    /** The moves whose old address is still free, the latest first. */
    private final Deque<Move> vacated = new ArrayDeque<>();
    /** The addresses that nodes are to have, and that the network may not have yet. */
    private final Map<String, String> pending = new LinkedHashMap<>();

    private int lastHost;

    /** @param formerOwner the node that has had the new address before, if there is one */
    record Move(String node, String from, String to, Optional<String> formerOwner) {}

    /** @param nodes in the order of the namespaces */
    public NodeAddresses(Namespaces namespaces, NamespaceNetwork network, List<NodeAddress> nodes) {
        this.namespaces = namespaces;
        this.network = network;
        this.nodes = List.copyOf(nodes);
        names = nodes.stream().map(NodeAddress::name).toList();
        lastHost = nodes.size();
    }

    /**
     * Returns the address at which Minos reaches a node wherever it is, as a client reaches a pod through its Service.
     * No node has this address, and none can dial it.
     */
    public static String fixed(Namespaces namespaces, int node) {
        return namespaces.inSubnet(HOST_MAX + 1 + node);
    }

    private String of(String node) {
        return namespaces.address(names.indexOf(node));
    }

    /**
     * Gives these nodes other addresses. They must not run.
     *
     * @param swap whether each takes the address of the next one; a single node takes one that another has left
     */
    synchronized List<Move> move(List<String> movers, boolean swap) throws IOException {
        settle();
        List<Move> moves = IntStream.range(0, movers.size())
                .mapToObj(i -> !swap
                        ? toUnused(movers.get(i))
                        : movers.size() == 1
                                ? toVacated(movers.get(i))
                                : toAddressOf(movers.get(i), movers.get((i + 1) % movers.size())))
                .toList();
        moves.forEach(move -> pending.put(move.node(), move.to()));
        moves.forEach(vacated::push);
        vacated.removeIf(move -> pending.containsValue(move.from()));
        settle();
        return moves;
    }

    private Move toAddressOf(String node, String other) {
        return new Move(node, of(node), of(other), Optional.of(other));
    }

    private Move toVacated(String node) {
        return vacated.stream()
                .filter(left -> !left.node().equals(node))
                .findFirst()
                .map(left -> new Move(node, of(node), left.from(), Optional.of(left.node())))
                .orElseGet(() -> toUnused(node));
    }

    /** An address is used again only after all others have been. */
    private Move toUnused(String node) {
        while (true) {
            lastHost = lastHost % HOST_MAX + 1;
            String address = namespaces.inSubnet(lastHost);
            if (names.stream().map(this::of).noneMatch(address::equals)) {
                return new Move(node, of(node), address, Optional.empty());
            }
        }
    }

    /** Completes a move that has failed half-way, as one does when the end of the load interrupts it. */
    synchronized void settle() throws IOException {
        if (!pending.isEmpty()) {
            network.move(pending);
            pending.clear();
        }
    }

    /** Returns whether a move has failed, and was not completed since. */
    public synchronized boolean isUnsettled() {
        return !pending.isEmpty();
    }

    /** Returns where the node listens at its present address, on one of the store's ports. */
    Optional<InetSocketAddress> listener(String node) throws IOException {
        NodeAddress ports = nodes.get(names.indexOf(node));
        var sockets = namespaces.listeners(names.indexOf(node));
        return Stream.concat(ports.peers().stream(), Stream.of(ports.client()))
                .map(port -> new InetSocketAddress(of(node), port.getPort()))
                .filter(wanted -> sockets.stream().anyMatch(socket -> socket.isBoundTo(wanted)))
                .findFirst();
    }
}
