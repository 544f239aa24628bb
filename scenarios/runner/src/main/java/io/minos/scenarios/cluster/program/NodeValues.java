package io.minos.scenarios.cluster.program;

import io.minos.nemesis.network.NameServer;
import io.minos.nemesis.process.Placeholders;
import io.minos.scenarios.scenario.NodeLayout;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.NodePlace;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Computes what the placeholders in a node's commands and files stand for. */
final class NodeValues {
    private NodeValues() {}

    /** Returns the values for the commands of this node; each is one word, except a list without a separator. */
    static Map<String, List<String>> of(NodeLayout layout, NodePlace node, Map<String, String> settings) {
        Map<String, List<String>> values = new HashMap<>();
        settings.forEach((name, value) -> values.put(name, List.of(value)));
        addresses(layout, node, node.name(), node.client(), node.peerPorts())
                .forEach((name, value) -> values.put(name, List.of(value)));
        Optional.ofNullable(settings.get(NodeLayout.DNS_NAME)) // An older profile may have a setting of that name.
                .ifPresent(own -> values.put(NodeLayout.DNS_NAME, List.of(own)));
        values.put("data", List.of(node.data().toAbsolutePath().toString()));
        List<String> nodes = List.copyOf(node.reached().keySet());
        values.put("nodes", List.of(Integer.toString(tier(node, node.name()).size())));
        layout.lists()
                .forEach((name, list) -> values.put(
                        name,
                        list.words(list.select(nodes, node.name()).stream()
                                .map(other -> reached(layout, node, other))
                                .toList())));
        return values;
    }

    /** Returns the contents of the node's files, by their paths. */
    static Map<String, String> files(NodeLayout layout, NodePlace node, Map<String, String> settings) {
        Map<String, String> values = new HashMap<>();
        of(layout, node, settings).forEach((name, words) -> values.put(name, String.join(" ", words)));
        Map<String, String> files = new LinkedHashMap<>();
        layout.files().forEach((path, template) -> files.put(path, Placeholders.filled(template, values)));
        return files;
    }

    /** @param entrance where clients reach the node: the node itself, or a proxy */
    static Map<String, String> ofAdapter(NodePlace node, InetSocketAddress entrance, Map<String, String> settings) {
        Map<String, String> values = new HashMap<>(settings);
        values.putAll(identity(node, node.name(), entrance));
        return values;
    }

    private static Map<String, String> reached(NodeLayout layout, NodePlace from, String other) {
        List<InetSocketAddress> ports = from.reached().get(other);
        return addresses(layout, from, other, ports.get(0), ports);
    }

    private static Map<String, String> addresses(
            NodeLayout layout, NodePlace from, String node, InetSocketAddress first, List<InetSocketAddress> ports) {
        Map<String, String> values = new HashMap<>(identity(from, node, first));
        values.put(
                NodeLayout.DNS_NAME,
                dnsName(from.reached().getOrDefault(node, List.of(first)).get(0)));
        for (int i = 0; i < Math.min(ports.size(), layout.peerPorts().size()); i++) {
            values.put(
                    NodeLayout.placeholder(layout.peerPorts().get(i)),
                    Integer.toString(ports.get(i).getPort()));
        }
        return values;
    }

    static Map<String, String> identity(NodePlace from, String node, InetSocketAddress address) {
        int id = tier(from, node).indexOf(node) + 1;
        return Map.of(
                "name",
                node,
                "id",
                Integer.toString(id),
                "host",
                host(address),
                "port",
                Integer.toString(address.getPort()));
    }

    /** Returns the backends if the node is one, and else the other nodes. */
    static List<String> tier(NodePlace from, String node) {
        return from.reached().keySet().stream()
                .filter(one -> Backends.includes(one) == Backends.includes(node))
                .toList();
    }

    static String text(InetSocketAddress address) {
        return host(address) + ":" + address.getPort();
    }

    /** Returns the IP address, or the name of a host whose address may change. */
    static String host(InetSocketAddress address) {
        return address.isUnresolved()
                ? address.getHostString()
                : address.getAddress().getHostAddress();
    }

    /** Returns the name by which nodes look each other up if the run has a name server, and else the {@link #host}. */
    static String dnsName(InetSocketAddress address) {
        return address.isUnresolved() ? host(address) : NameServer.told(address);
    }

    /** Returns the address that the host has now; it is unresolved if the host has none. */
    static InetSocketAddress current(InetSocketAddress address) {
        return address.isUnresolved() ? new InetSocketAddress(address.getHostString(), address.getPort()) : address;
    }
}
