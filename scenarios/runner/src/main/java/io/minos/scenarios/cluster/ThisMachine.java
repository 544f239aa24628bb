package io.minos.scenarios.cluster;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.network.DirectAccess;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.network.NodeAddress;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.store.NodePlace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** All nodes on this machine: a Toxiproxy proxy for each link, and a file system for each node. */
final class ThisMachine implements Site {
    private static final String DISKS = "disks";
    /** Besides a full database, a disk must hold the log and a copy of the database, for a snapshot or a defragmentation. */
    private static final int QUOTAS_A_DISK = 12;

    private final Dialers dialers;
    private final Fabric fabric;
    private final NodeDisks disks;
    private final Path directory;
    private final List<NodePlace> places = new ArrayList<>();

    /** @param pids of the nodes that run */
    ThisMachine(ClusterSpec plan, Supplier<Map<String, Long>> pids) throws IOException {
        dialers = new Dialers(pids);
        directory = plan.directory().resolve(DISKS);
        List<NodeAddress> addresses = Addresses.free(plan.program(), plan.cluster().nodes() + (plan.faults().contains(FaultKind.MEMBER_ADD_LEARNER) ? 1 : 0));
        fabric = plan.toxiproxy().isPresent()
                ? Fabric.external(plan.toxiproxy().get(), addresses, dialers)
                : Fabric.embedded(addresses, dialers, plan.random());
        disks = NodeDisks.open(directory, fabric.nodes(), plan.cluster().diskBytes(), plan.faults().stream().anyMatch(FaultKind::needsDevices));
        for (NodeAddress address : addresses) {
            int known = Math.max(plan.cluster().nodes(), places.size() + 1); // those that found the cluster know of no spare
            places.add(place(address, fabric.nodes().subList(0, known), plan));
        }
    }

    private NodePlace place(NodeAddress address, List<String> members, ClusterSpec plan) throws IOException {
        Map<String, List<InetSocketAddress>> reached = new LinkedHashMap<>();
        for (String node : members) {
            boolean byDialer = plan.program().addressesByDialer() && !node.equals(address.name());
            reached.put(node, byDialer ? fabric.peersFor(address.name(), node) : fabric.advertisedPeers(node));
        }
        OptionalLong bytesMax = plan.hasSmallQuota() ? OptionalLong.of(disks.bytesEach() / QUOTAS_A_DISK)
                : disks.bounded() ? OptionalLong.empty() : OptionalLong.of(disks.bytesEach());
        return new NodePlace(address.name(), disks.dataDir(address.name()), address.peers(), address.client(), reached, bytesMax);
    }

    @Override
    public List<NodePlace> places() {
        return List.copyOf(places);
    }

    @Override
    public NodeProcess process(NodePlace place, StartLine start, Set<String> unset, Path log, BiConsumer<Integer, Boolean> onExit) {
        return new NodeProcess(place.name(), () -> disks.wrap(start.words()), unset, log, onExit);
    }

    @Override
    public InetSocketAddress entrance(String node) {
        return fabric.clientProxy(node);
    }

    @Override
    public Path data(String node) {
        return disks.dataDirFromHere(node);
    }

    @Override
    public DirectAccess directAccess() {
        return fabric.directAccess();
    }

    @Override
    public Capabilities stackOn(Capabilities cluster) {
        return cluster.with(Network.class, fabric).with(Fabric.class, fabric).with(NodeDisks.class, disks);
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("network", fabric.describe());
        long bytesMax = places.get(0).bytesMax().orElse(disks.bytesEach());
        facts.put("disk", disks.describe() + (bytesMax < disks.bytesEach() ? "; the quota is lowered, since a fault fills it" : ""));
        return facts;
    }

    @Override
    public String suspicion() throws IOException {
        return dialers.suspicion();
    }

    @Override
    public void close() throws IOException {
        fabric.close();
        disks.close();
        FileTrees.delete(directory);
    }
}
