package io.minos.scenarios.cluster.attach;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.network.Fabric;
import io.minos.scenarios.scenario.Scenario;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * The proxies between Minos's clients and an existing cluster. They exist only if a fault of the scenario needs them,
 * and the cluster's other clients never pass them.
 */
public final class ClientProxies implements AutoCloseable {
    /** Lets the clients reach the nodes directly. */
    public static final ClientProxies NONE = new ClientProxies(Optional.empty());

    private final Optional<Fabric> fabric;

    private ClientProxies(Optional<Fabric> fabric) {
        this.fabric = fabric;
    }

    /** @param address returns where a node listens; an unresolved address is resolved for each connection */
    public static ClientProxies open(Scenario scenario, List<String> nodes, Function<String, InetSocketAddress> address)
            throws IOException {
        if (scenario.faultKinds().stream().noneMatch(kind -> kind.needs().contains(Capability.CLIENT_LINKS))) {
            return NONE;
        }
        // Only the jitter is random, and the timing of a real cluster cannot be repeated anyway.
        return new ClientProxies(Optional.of(
                Fabric.forClients(nodes, address.andThen(ClientProxies::resolved), new SplittableRandom(0))));
    }

    private static InetSocketAddress resolved(InetSocketAddress address) {
        return address.isUnresolved() ? new InetSocketAddress(address.getHostString(), address.getPort()) : address;
    }

    /** Returns the proxy of a node, or nothing if the clients reach the nodes directly. */
    public Optional<InetSocketAddress> entrance(String node) {
        return fabric.map(proxies -> proxies.clientProxy(node));
    }

    public Capabilities stackOn(Capabilities cluster) {
        return fabric.map(proxies -> cluster.with(Fabric.class, proxies)).orElse(cluster);
    }

    /** Returns a few words for the run's facts. */
    public Optional<String> describe() {
        return fabric.map(proxies -> "clients through " + proxies.describe());
    }

    @Override
    public void close() {
        fabric.ifPresent(Fabric::close);
    }
}
