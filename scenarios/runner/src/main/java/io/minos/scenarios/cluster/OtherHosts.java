package io.minos.scenarios.cluster;

import io.minos.checker.history.index.RunHeader;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Packets;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.HostNetwork;
import io.minos.nemesis.network.HostedNode;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ShellScripts;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** A host for each node, reached by a prefix for commands. */
final class OtherHosts implements Placement {
    private static final String OPEN = ShellScripts.read(OtherHosts.class, "open-host.sh");
    /** A node that is killed at the same time may still write for a moment. */
    private static final String CLEAR = "for try in 1 2 3 4 5; do rm -rf \"$1\" && exit; sleep 1; done";

    private record Seat(String name, String called, Host host, Path directory, Held kept, String address) {}

    private final Map<String, Seat> seats = new LinkedHashMap<>();
    private final List<NodePlace> places = new ArrayList<>();
    private final HostPorts claimed = new HostPorts();
    private final Fabric clients;
    private final HostNetwork network;

    /** @throws ScenarioException a host cannot be reached, or lacks something; one line */
    OtherHosts(ClusterSpec plan, Hosts hosts) throws IOException {
        String run = Long.toString(new SecureRandom().nextLong(1L << 40), Character.MAX_RADIX);
        try {
            for (int i = 0; i < plan.cluster().nodes(); i++) {
                Seat seat = on(hosts.places().get(i), i, run, plan);
                seats.put(seat.name(), seat);
            }
            if (plan.faults().stream().anyMatch(FaultKind::isBetweenNodes)) {
                requireDistinctAddresses();
            }
            List<NodeAddress> addresses = addresses(plan.program());
            Map<String, List<InetSocketAddress>> reached = new LinkedHashMap<>();
            addresses.forEach(address -> reached.put(address.name(), address.peers()));
            addresses.forEach(address -> places.add(new NodePlace(
                    address.name(),
                    data(address.name()),
                    address.peers(),
                    address.client(),
                    reached,
                    OptionalLong.empty())));
            clients = plan.toxiproxy().isPresent()
                    ? Fabric.external(plan.toxiproxy().get(), addresses, Map::of)
                    : Fabric.embedded(addresses, Map::of, plan.random());
            network = new HostNetwork(
                    clients,
                    addresses.stream()
                            .map(address -> new HostedNode(address, machine(address.name())))
                            .toList(),
                    run);
        } catch (IOException | RuntimeException e) {
            leave();
            throw e;
        }
    }

    /** The hosts' addresses are known only once they have been reached, which is after the plan. */
    private void requireDistinctAddresses() {
        for (Seat seat : seats.values()) {
            if (seats.values().stream()
                            .filter(other -> other.address().equals(seat.address()))
                            .count()
                    > 1) {
                throw new ScenarioException("a network fault needs an address of its own for each host, and "
                        + seat.name() + " shares " + seat.address());
            }
        }
    }

    private static Seat on(Hosts.Place place, int node, String run, ClusterSpec plan) {
        String name = "n" + (node + 1);
        Path directory = Path.of(place.directory(), "minos-" + run + "-" + name);
        try {
            return open(
                    name,
                    place.run(),
                    Host.through(place.words()),
                    directory,
                    place.address().orElse(""),
                    plan.program());
        } catch (IOException e) {
            throw new ScenarioException(name + " (" + place.run() + "): " + e.getMessage());
        }
    }

    private static Seat open(
            String name, String called, Host host, Path directory, String address, StoreProgram program)
            throws IOException {
        InetSocketAddress nowhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        NodePlace tried = new NodePlace(
                name,
                directory,
                List.of(nowhere, nowhere),
                nowhere,
                Map.of(name, List.of(nowhere, nowhere)),
                OptionalLong.empty());
        String executable = program.command(tried, Map.of()).get(0);
        Held kept = Held.on(
                host,
                OPEN,
                CLEAR,
                directory.toString(),
                executable,
                address,
                Optional.ofNullable(System.getenv("SSH_CONNECTION")).orElse(""));
        String own = kept.said().stream()
                .filter(line -> line.startsWith("address "))
                .findFirst()
                .orElse("address ")
                .substring(8);
        if (own.isEmpty()) {
            kept.letGo();
            throw new IOException("it does not know its address: write {run: \"" + called + "\", address: 10.0.0.1}");
        }
        return new Seat(name, called, host, directory, kept, own);
    }

    private List<NodeAddress> addresses(StoreProgram program) throws IOException {
        List<NodeAddress> addresses = new ArrayList<>();
        for (Seat seat : seats.values()) {
            addresses.add(Addresses.of(
                    seat.name(), program, claimed.claim(seat.host(), seat.address(), 1 + program.peerPorts())));
        }
        return addresses;
    }

    @Override
    public List<NodePlace> places() {
        return List.copyOf(places);
    }

    @Override
    public NodeProcess process(
            NodePlace place, StartLine start, Set<String> unset, Path log, BiConsumer<Integer, Boolean> onExit) {
        Seat seat = seats.get(place.name());
        return new HostNode(place.name(), seat.host(), seat.directory(), start::words, unset, log, onExit);
    }

    @Override
    public InetSocketAddress entrance(String node) {
        return network.entrance(node);
    }

    @Override
    public Host machine(String node) {
        return seats.get(node).host();
    }

    @Override
    public String address(String node) {
        return seats.get(node).address();
    }

    @Override
    public Path data(String node) {
        return seats.get(node).directory().resolve("data");
    }

    @Override
    public Path certificates(String node) {
        return seats.get(node).directory().resolve("tls");
    }

    @Override
    public boolean seesData() {
        return false;
    }

    @Override
    public void fetch(String node, Path to) throws IOException {
        try {
            machine(node).fetch(data(node), to);
        } catch (IOException e) {
            throw new IOException("the data of " + node + " could not be fetched from its host: " + e.getMessage(), e);
        }
    }

    @Override
    public Capabilities stackOn(Capabilities cluster) {
        return cluster.with(Network.class, network)
                .with(Packets.class, network::interference)
                .with(Fabric.class, clients);
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put(RunHeader.REMOTE, "true");
        facts.put(
                "hosts",
                seats.values().stream()
                        .map(seat -> seat.name() + ": " + seat.called() + ", " + seat.address())
                        .collect(Collectors.joining("; ")));
        facts.put("network", network.describe());
        facts.put("disk", "a directory on each host");
        return facts;
    }

    @Override
    public void close() throws IOException {
        network.close();
        leave();
    }

    private void leave() {
        Daemons.runSideBySide(
                "let-go",
                seats.values().stream()
                        .<Runnable>map(seat -> seat.kept()::letGo)
                        .toList());
        claimed.close();
    }
}
