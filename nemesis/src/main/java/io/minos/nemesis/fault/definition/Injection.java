package io.minos.nemesis.fault.definition;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Packets;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.network.PacketFilter;
import io.minos.nemesis.network.Way;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What a fault is made from: what it shall do, to whom, and what it can lay hands on. A fault knows neither its kind
 * nor any other, so that the table of kinds depends on the faults and not the other way round.
 *
 * @param ways those that a fault of the network is on
 * @param random for what the fault leaves to chance
 * @param overlapped whether another fault has been in force at any time since this one was injected
 * @param cutByOthers the ways that other faults block at the time of asking
 * @param probed whether the probes of an earlier fault of this kind have shown in this run that the mechanism works.
 *     This fault then needs only the evidence that it hit the store.
 */
public record Injection(
        String id,
        Map<String, String> parameters,
        Trigger trigger,
        Duration duration,
        boolean optional,
        List<String> targets,
        List<Way> ways,
        Capabilities cluster,
        RandomGenerator random,
        BooleanSupplier overlapped,
        Supplier<List<Way>> cutByOthers,
        boolean probed) {
    private static final Duration BRIEF = Duration.ofSeconds(1);

    /** Returns whether a fault is to end so soon that looking at the cluster meanwhile would stretch it. */
    public static boolean isBrief(Duration length) {
        return !length.isZero() && length.compareTo(BRIEF) < 0;
    }

    /** Returns whether another fault cuts one of this fault's links now, so that no probe can return over it. */
    public boolean sharesCutLink() {
        List<Way> cut = cutByOthers.get();
        return ways.stream().anyMatch(way -> cut.contains(way) || cut.contains(way.back()));
    }

    /** The clients' proxies are all the network that a fault of their links needs, and all that some clusters have. */
    public Network network() {
        if (isOfClients() && cluster.find(Fabric.class).isPresent()) return fabric();
        return cluster.get(Network.class);
    }

    /** Returns whether the fault is on the links between clients and nodes. */
    public boolean isOfClients() {
        return ways.stream()
                .anyMatch(way -> way.from().equals(Way.CLIENTS) || way.to().equals(Way.CLIENTS));
    }

    public Fabric fabric() {
        return cluster.get(Fabric.class);
    }

    public PacketFilter packets() {
        return cluster.get(Packets.class).filter(id, ways);
    }

    public NodeDisks disks() {
        return cluster.get(NodeDisks.class);
    }
}
