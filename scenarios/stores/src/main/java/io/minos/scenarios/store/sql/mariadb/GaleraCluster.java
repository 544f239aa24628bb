package io.minos.scenarios.store.sql.mariadb;

import io.minos.checker.check.Guarantees;
import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.SettingRange;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URL;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** MariaDB servers that all accept writes. A flag with a dot, such as {@code gcache.size}, is an option of Galera. */
final class GaleraCluster extends MariaDbServer {

    /** Peers tell a restarted node from its earlier process by a 16-bit part of its id, the incarnation. */
    private static final AtomicInteger STARTS = new AtomicInteger();

    private static final int CONNECT_MILLIS_MAX = 1_000;

    /** Its settings apply here too. */
    private final MariaDbServer single;

    private final Path provider;
    private final Set<InetSocketAddress> downInFullOutage = new HashSet<>();

    GaleraCluster(Path server) throws IOException {
        super(server);
        single = new MariaDbServer(server);
        provider = installed(
                "galera-4",
                "lib/galera/libgalera_smm.so",
                "lib64/galera-4/libgalera_smm.so",
                "lib64/galera/libgalera_smm.so");
    }

    @Override
    public Optional<URL> profile() {
        return Optional.ofNullable(GaleraCluster.class.getResource("galera.yaml"));
    }

    @Override
    public List<Path> files() {
        return List.of(file().orElseThrow(), provider);
    }

    @Override
    public Optional<String> missingExecutable() {
        return Executables.isUnknownName("rsync")
                ? Optional.of("Galera's state transfers need rsync; install it (apt install rsync)")
                : Optional.empty();
    }

    @Override
    public boolean isSingleNode() {
        return false;
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.CLOCKS, Capability.NAMES);
    }

    /** They are for the group's messages, incremental state transfers and snapshot transfers. */
    @Override
    public int peerPorts() {
        return 3;
    }

    @Override
    public Map<String, String> flagsWhenJudged() {
        Map<String, String> flags = single.flagsWhenJudged();
        flags.putAll(super.flagsWhenJudged());
        return flags;
    }

    @Override
    public List<SettingRange> settingRanges() {
        return Stream.concat(single.settingRanges().stream(), super.settingRanges().stream())
                .distinct()
                .toList();
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        List<String> ports = words(node.peerPorts().toArray());
        Map<String, String> all = new TreeMap<>(flags);
        all.put("gmcast.listen_addr", "tcp://" + ports.get(0));
        all.put("ist.recv_addr", ports.get(1));
        all.put(
                "wsrep_provider_options",
                all.keySet().stream()
                        .filter(name -> name.contains("."))
                        .map(name -> name + "=" + all.get(name))
                        .collect(Collectors.joining(";")));
        all.keySet().removeIf(name -> name.contains("."));
        String members =
                node.peers().size() == 1 ? "" : words(node.peers().values()).get(0);
        all.putAll(Map.of(
                "wsrep_on",
                "ON",
                "wsrep_provider",
                provider.toString(),
                "binlog_format",
                "ROW",
                "wsrep_cluster_address",
                "gcomm://" + members,
                "wsrep_node_name",
                node.name(),
                "wsrep_node_address",
                ports.get(0),
                "wsrep_sst_method",
                "rsync",
                "wsrep_sst_receive_address",
                ports.get(2)));
        return start(node, all, followsFullOutage(node) ? viewOfAll(node) : "");
    }

    /**
     * Returns whether this is the node's first start since all nodes were down. Only then does Minos act as the
     * operator: nodes that have crashed in different views would wait for one. Any other restart is left to Galera.
     */
    private synchronized boolean followsFullOutage(NodePlace node) {
        if (!downInFullOutage.contains(node.peer())
                && node.peers().values().stream().allMatch(GaleraCluster::isDown)) {
            downInFullOutage.addAll(node.peers().values());
        }
        return downInFullOutage.remove(node.peer());
    }

    private static boolean isDown(InetSocketAddress peer) {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(peer, CONNECT_MILLIS_MAX);
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /**
     * Returns a {@code gvwstate.dat} whose primary component has all nodes, as in Galera's "Recovering the Primary
     * Component". A node with this file joins a primary component if there is one. Otherwise it waits for all others,
     * and Galera continues from the most advanced node.
     */
    private static String viewOfAll(NodePlace node) {
        List<String> names = List.copyOf(node.peers().keySet());
        return "my_uuid: " + id(names.indexOf(node.name()), STARTS.incrementAndGet() & 0xFFFF)
                + "\n#vwbeg\nview_id: 3 " + id(0, 0) + " 1\nbootstrap: 0\n"
                + names.stream()
                        .map(name -> "member: " + id(names.indexOf(name), 0) + " 0\n")
                        .collect(Collectors.joining())
                + "#vwend";
    }

    private static String id(int index, int incarnation) {
        return "%08x-0000-1000-%04x-000000000000".formatted(index + 1, incarnation);
    }

    @Override
    protected Guarantees guarantees(Guarantees usual, Map<String, String> flags) {
        return documented(flags).ofGalera(usual);
    }
}
