package io.minos.scenarios.cluster;

import io.minos.nemesis.network.DirectAccess;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.NodeAddress;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** All nodes on this machine's loopback interface, where they reach each other at the addresses of proxies. */
final class ThisMachine extends LocalNodes {
    private final Dialers dialers;
    private final Fabric fabric;
    private final Map<String, InetSocketAddress> entrances = new HashMap<>();

    /** @param pids of the nodes that run */
    ThisMachine(ClusterSpec spec, Supplier<Map<String, Long>> pids) throws IOException {
        super(spec);
        dialers = new Dialers(pids);
        try {
            List<NodeAddress> addresses = Addresses.free(spec.program(), names);
            fabric = spec.toxiproxy().isPresent()
                    ? Fabric.external(spec.toxiproxy().get(), addresses, dialers)
                    : Fabric.embedded(addresses, dialers, spec.random());
            for (NodeAddress node : addresses) {
                entrances.put(node.name(), spec.hasDirectClients() ? node.client() : fabric.clientProxy(node.name()));
            }
            boolean direct = ProgramProfile.of(spec.program().profile()).hasDirectPeers();
            place(
                    addresses,
                    (dialer, node) -> direct
                            ? node.peers()
                            : spec.program().addressesByDialer() && !dialer.equals(node.name())
                                    ? fabric().peersFor(dialer, node.name())
                                    : fabric().advertisedPeers(node.name()));
        } catch (IOException | RuntimeException e) {
            removeDisks();
            throw e;
        }
    }

    @Override
    Fabric fabric() {
        return fabric;
    }

    @Override
    public InetSocketAddress entrance(String node) {
        return Objects.requireNonNull(entrances.get(node), node);
    }

    @Override
    List<String> inNetwork(String node, List<String> command) {
        return command;
    }

    @Override
    public DirectAccess directAccess() {
        return fabric.directAccess();
    }

    @Override
    public Optional<String> bypass(Runnable work) throws IOException {
        return fabric.bypassSinceOpened(work);
    }

    @Override
    public String suspicion() throws IOException {
        return dialers.suspicion();
    }

    @Override
    public void close() throws IOException {
        try {
            fabric.close();
        } finally {
            removeDisks();
        }
    }
}
