package io.minos.scenarios.store.redis;

import io.minos.checker.history.F;
import io.minos.checker.workload.shape.Shapes;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.ShellScripts;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A Redis server and a Sentinel; the first node begins as the master.
 *
 * @param name {@code redis}, or {@code valkey} for its fork
 * @param server {@code redis-server}, which is the Sentinel too
 */
record RedisProgram(String name, Path server) implements StoreProgram, Shapes.Declaring {
    static final Set<String> ANSWERED =
            Set.of(F.READ, F.WRITE, F.CAS, F.DELETE, F.TXN, F.GUARDED_TXN, F.ADD, F.MEMBERS, F.RANGE, F.FINAL_READ);

    private static final Map<String, String> SERVER_SETTINGS = new TreeMap<>(
            Map.of("protected-mode", "no", "appendonly", "yes", "save", "\"\"", "repl-diskless-sync-delay", "0"));
    private static final Map<String, String> SENTINEL_SETTINGS =
            new TreeMap<>(Map.of("down-after-milliseconds", "1000", "failover-timeout", "5000"));
    private static final String START = ShellScripts.read(RedisProgram.class, "node.sh");
    private static final Pattern VERSION = Pattern.compile("v=(\\S+)");

    /** Valkey shares the profile of Redis, and accepts the same. */
    @Override
    public Shapes accepts() {
        return ProgramProfile.of(profile()).whole().accepts("redis");
    }

    @Override
    public String version() {
        Matcher version = VERSION.matcher(Exec.answer(List.of(server.toString()), "--version"));
        return version.find() ? version.group(1) : "";
    }

    @Override
    public Optional<Path> file() {
        return Optional.of(server);
    }

    /** The Sentinel's. */
    @Override
    public int peerPorts() {
        return 1;
    }

    /** Replicas and Sentinels come to the server as clients do. */
    @Override
    public boolean peersUseClientPort() {
        return true;
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        List<InetSocketAddress> reached = node.reached().get(node.name());
        List<String> words = new ArrayList<>(List.of(
                "sh",
                "-c",
                IoTracer.START_SCRIPT + START,
                "redis-node",
                server.toString(),
                node.data().toString()));
        for (InetSocketAddress address : List.of(
                node.client(),
                node.peerPorts().get(1),
                reached.get(0),
                reached.get(1),
                node.peers().values().iterator().next())) {
            words.add(address.getAddress().getHostAddress() + " " + address.getPort());
        }
        words.add(quorum(node));
        words.add(lines(SERVER_SETTINGS, "%s %s"));
        words.add(lines(SENTINEL_SETTINGS, "sentinel %s minos %s"));
        node.bytesMax().ifPresent(bytes -> words.addAll(List.of("--maxmemory", Long.toString(bytes))));
        new TreeMap<>(flags).forEach((directive, value) -> words.addAll(List.of("--" + directive, value)));
        return words;
    }

    private static String quorum(NodePlace node) {
        return Integer.toString(node.peers().size() / 2 + 1);
    }

    private static String lines(Map<String, String> settings, String form) {
        return settings.entrySet().stream()
                .map(setting -> form.formatted(setting.getKey(), setting.getValue()))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public Map<String, String> imposedSettings(NodePlace node, Map<String, String> flags) {
        Map<String, String> imposed = new TreeMap<>(SERVER_SETTINGS);
        node.bytesMax().ifPresent(bytes -> imposed.put("maxmemory", Long.toString(bytes)));
        imposed.keySet().removeAll(flags.keySet());
        SENTINEL_SETTINGS.forEach((name, value) -> imposed.put("sentinel " + name, value));
        imposed.put("sentinel quorum", quorum(node));
        return imposed;
    }

    @Override
    public boolean answers(String f) {
        return ANSWERED.contains(f);
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return new RedisNodes(places, runs);
    }

    @Override
    public Set<Capability> capabilities() {
        return new RedisKind().capabilitiesOnceInstalled();
    }
}
