package io.minos.nemesis.network;

import io.minos.nemesis.process.Held;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A disturbance between hosts: what their packet filters do to the packets of one fault. Parts of the packets are more than 0 and at most 1. */
public final class PacketFilter implements Disturbance {
    private final HostNetwork network;
    private final String label;
    private final List<Way> ways;
    private final Map<String, List<String>> sendersTo;
    private final Map<String, List<String>> receiversOf;
    private final Optional<Disturbance> ofClients;
    private final Map<String, Held> tables = new ConcurrentHashMap<>();
    private final Map<String, Held> lanes = new ConcurrentHashMap<>();
    private final Set<String> lapses = new ConcurrentSkipListSet<>();

    private interface Rules {
        String of(String table, HostedNode node);
    }

    PacketFilter(HostNetwork network, String label, List<Way> ways, Optional<Disturbance> ofClients) {
        this.network = network;
        this.label = label;
        this.ways = ways;
        this.sendersTo = ways.stream()
                .collect(Collectors.groupingBy(Way::to, Collectors.mapping(Way::from, Collectors.toList())));
        this.receiversOf = ways.stream()
                .collect(Collectors.groupingBy(Way::from, Collectors.mapping(Way::to, Collectors.toList())));
        this.ofClients = ofClients;
    }

    @Override
    public void blackhole() throws IOException {
        if (ofClients.isPresent()) {
            ofClients.get().blackhole();
        }
        lose(1);
    }

    /** Loses a part of the packets between nodes. */
    public void lose(double part) throws IOException {
        filter(sendersTo.keySet(), (table, to) -> PacketRules.drop(table, to, nodes(sendersTo.get(to.name())), part));
    }

    /** Sends a part of them twice. */
    public void duplicate(double part) throws IOException {
        filter(
                receiversOf.keySet(),
                (table, from) -> PacketRules.duplicate(table, from, nodes(receiversOf.get(from.name())), part));
    }

    /** Holds a part of them back, so that later ones overtake. */
    public void reorder(double part) throws IOException {
        HostedNode atSwitch = network.node(NamespaceNetwork.SWITCH);
        if (atSwitch != null) { // the relay would put back in order what its sender held back
            List<HostedNode> receivers = nodes(sendersTo.keySet());
            lanes.put(atSwitch.name(), network.kept(SlowLane.open(atSwitch, receivers)));
            filter(List.of(atSwitch.name()), (table, at) -> PacketRules.holdBack(table, ways, network::node, part));
            return;
        }
        network.atOnce(
                receiversOf.keySet(),
                from -> lanes.put(from, network.kept(SlowLane.open(network.node(from), nodes(receiversOf.get(from))))));
        filter(
                receiversOf.keySet(),
                (table, from) -> PacketRules.holdBack(table, from, nodes(receiversOf.get(from.name())), part));
    }

    /** Lets no question from these nodes' hosts reach a name server. */
    public void refuseLookups(Collection<String> nodes) throws IOException {
        filter(nodes, (table, node) -> PacketRules.refuseLookups(table));
    }

    /** Looks the nodes up anew, since they may have moved. */
    private List<HostedNode> nodes(Collection<String> names) {
        return names.stream().map(network::node).toList();
    }

    private void filter(Collection<String> nodes, Rules rules) throws IOException {
        network.atOnce(
                nodes,
                node -> tables.put(node, network.filter(label, node, table -> rules.of(table, network.node(node)))));
    }

    /** Packets that the rules have hit so far. */
    public long hit() throws IOException {
        return sum(List.copyOf(tables.keySet()), node -> PacketRules.hit(network.listed(label, node)));
    }

    /** Packets that have ever reached the receivers' hosts out of order, from anywhere. */
    public long outOfOrder() throws IOException {
        return sum(sendersTo.keySet(), node -> SlowLane.outOfOrder(network.node(node)));
    }

    private long sum(Collection<String> nodes, HostNetwork.Question<String, Long> count) throws IOException {
        return network.atOnce(nodes, count).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    @Override
    public void lift() throws IOException {
        network.letGo(
                Stream.concat(tables.values().stream(), lanes.values().stream()).toList());
        tables.forEach((node, held) -> held.lapse().ifPresent(why -> lapses.add("the rules on " + node + " " + why)));
        lanes.forEach((node, held) -> held.lapse().ifPresent(why -> lapses.add("the queue on " + node + " " + why)));
        lanes.clear();
        tables.values().removeIf(Held::isRemoved);
        if (ofClients.isPresent()) {
            ofClients.get().lift();
        }
        network.atOnce(tables.keySet(), node -> network.unfilter(label, node));
        tables.clear();
    }

    @Override
    public List<String> lapses() {
        return List.copyOf(lapses);
    }
}
