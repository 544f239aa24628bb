package io.minos.nemesis.fault;

import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.HostNetwork;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.network.PacketFilter;
import io.minos.nemesis.network.Way;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * What a fault is made from: what it shall do, to whom, and what it can lay hands on.
 *
 * @param ownDisks those that Minos has made on this machine
 * @param random for what the fault leaves to chance
 * @param overlapped whether another fault has been in force at any time since this one was injected
 */
record Injection(String id, FaultSpec spec, List<String> targets, Network network, Optional<NodeDisks> ownDisks, ClusterControl cluster, RandomGenerator random,
        BooleanSupplier overlapped) {
    /** Creates the fault. */
    Fault fault() {
        Fault fault = spec.kind().particulars().making().fault(this);
        return spec.kind().isBetweenNodes() ? new BypassCheck(fault, this) : fault;
    }

    List<Way> ways() {
        return spec.ways(cluster.nodes(), targets);
    }

    /** The network of nodes on this machine, for what exists {@linkplain Ground#HERE here} alone. */
    Fabric fabric() {
        if (network instanceof Fabric fabric) {
            return fabric;
        }
        throw notHere();
    }

    /** The packets between nodes on {@linkplain Ground#HOSTS hosts of their own}. */
    PacketFilter packets() {
        if (network instanceof HostNetwork hosts) {
            return hosts.interference(id, ways());
        }
        throw new IllegalStateException(spec.kind().text() + " needs a network for each node");
    }

    /** The nodes' disks on this machine. */
    NodeDisks disks() {
        return ownDisks.orElseThrow(this::notHere);
    }

    private IllegalStateException notHere() {
        return new IllegalStateException(spec.kind().text() + " needs nodes on this machine");
    }
}
