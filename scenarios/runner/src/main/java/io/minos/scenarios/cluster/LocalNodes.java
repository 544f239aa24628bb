package io.minos.scenarios.cluster;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.disk.crash.NodePaths;
import io.minos.nemesis.disk.crash.RecordedDisks;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.network.NodeAddress;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.store.NodePlace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** A place whose nodes are processes of this machine, each with a file system of its own. */
abstract class LocalNodes implements Placement {
    /** Besides a full database, a disk must hold the log and a copy of the database, such as a snapshot. */
    private static final int QUOTAS_A_DISK = 12;

    final NodeDisks disks;
    /** The scenario's nodes, and after them a spare one if a fault adds a member. */
    final List<String> names;

    private final ClusterSpec spec;
    private final Path directory;
    private final Optional<RecordedDisks> recorded;
    private final List<NodePlace> places = new ArrayList<>();

    /** Says at which addresses one node dials another. */
    interface PeerAddresses {
        List<InetSocketAddress> of(String dialer, NodeAddress node) throws IOException;
    }

    LocalNodes(ClusterSpec spec) throws IOException {
        this.spec = spec;
        names = Stream.concat(
                        spec.founders().stream(),
                        Stream.of("n" + (spec.cluster().nodes() + 1))
                                .filter(spare -> spec.needs(Capability.SPARE_NODE)))
                .toList();
        directory = directoryOfDisks(spec);
        disks = NodeDisks.open(directory, names, spec.cluster().diskBytes(), spec.hasDevices());
        recorded = spec.hasRecordedDisks()
                ? Optional.of(new RecordedDisks(disks, NodePaths.onThisMachine(disks), names, spec.directory()))
                : Optional.empty();
    }

    /** Under root, a user's command may start the store as another user, who must be able to reach its data. */
    private static Path directoryOfDisks(ClusterSpec spec) throws IOException {
        Path run = spec.directory().toRealPath();
        if (spec.cluster().target().isProgram() && "root".equals(System.getProperty("user.name"))) {
            for (Path above = run; above != null; above = above.getParent()) {
                if (!Files.getPosixFilePermissions(above).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                    return Files.setPosixFilePermissions(
                            Files.createTempDirectory("minos-disks-"), PosixFilePermissions.fromString("rwx--x--x"));
                }
            }
        }
        return spec.directory().resolve("disks");
    }

    /** Returns the proxies of this place. */
    abstract Fabric fabric();

    /** Returns the command that runs this one in the node's network. */
    abstract List<String> inNetwork(String node, List<String> command);

    /** Gives each node its place. Those that found the cluster know of no spare. */
    final void place(List<NodeAddress> addresses, PeerAddresses peers) throws IOException {
        OptionalLong bytesMax = spec.hasSmallQuota()
                ? OptionalLong.of(disks.bytesEach() / QUOTAS_A_DISK)
                : disks.bounded() ? OptionalLong.empty() : OptionalLong.of(disks.bytesEach());
        for (NodeAddress node : addresses) {
            Map<String, List<InetSocketAddress>> reached = new LinkedHashMap<>();
            for (NodeAddress known :
                    addresses.subList(0, Math.max(spec.founders().size(), places.size() + 1))) {
                reached.put(known.name(), peers.of(node.name(), known));
            }
            places.add(new NodePlace(
                    node.name(), disks.dataDir(node.name()), node.peers(), node.client(), reached, bytesMax));
        }
    }

    @Override
    public List<NodePlace> places() {
        return List.copyOf(places);
    }

    @Override
    public NodeProcess process(
            NodePlace place, StartLine start, Set<String> unset, Path log, BiConsumer<Integer, Boolean> onExit) {
        if (recorded.isPresent()) {
            return new RecordedNode(
                    place.name(),
                    start,
                    unset,
                    log,
                    onExit,
                    recorded.get().of(place.name()),
                    command -> inNetwork(place.name(), disks.wrap(command)));
        }
        return new NodeProcess(
                place.name(), () -> inNetwork(place.name(), disks.wrap(start.words())), unset, log, onExit);
    }

    @Override
    public InetSocketAddress entrance(String node) {
        return fabric().clientProxy(node);
    }

    @Override
    public void refusePeers(boolean refused) {
        fabric().refusePeers(refused);
    }

    @Override
    public Path data(String node) {
        return disks.dataDirFromHere(node);
    }

    @Override
    public Path certificates(String node) {
        return certificates().resolve(node);
    }

    private Path certificates() {
        return spec.directory().toAbsolutePath().resolve("tls");
    }

    @Override
    public Capabilities stackOn(Capabilities cluster) {
        return recorded.map(all -> cluster.with(RecordedDisks.class, all))
                .orElse(cluster)
                .with(Network.class, fabric())
                .with(Fabric.class, fabric())
                .with(NodeDisks.class, disks);
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("network", fabric().describe());
        boolean lowered = places.get(0).bytesMax().orElse(disks.bytesEach()) < disks.bytesEach();
        facts.put(
                "disk",
                disks.describe()
                        + (recorded.isPresent() ? "; unsynced writes are tracked" : "")
                        + (lowered ? "; the quota is lowered, since a fault fills it" : ""));
        return facts;
    }

    final void removeDisks() throws IOException {
        recorded.ifPresent(RecordedDisks::close);
        disks.close();
        FileTrees.delete(directory);
        FileTrees.delete(certificates());
    }
}
