package io.minos.nemesis.network;

import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ShellScripts;
import io.minos.nemesis.threads.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The network between nodes on hosts of their own. Faults between nodes are rules of the hosts' packet filters, in tables of this run's; clients go through the Toxiproxy
 * proxies of a {@link Fabric} on this machine, so that Minos itself still reaches a node that is cut off. Thread-safe.
 */
public final class HostNetwork implements Network, AutoCloseable {
    private static final String PROBE = ShellScripts.read(HostNetwork.class, "probe.sh");
    private static final Pattern REACHED = Pattern.compile("(?m)^(\\S+) (\\d+)\\.(\\d{3})$");
    private static final Duration TO_REACH_HOST = Duration.ofSeconds(10);
    private static final String METER = "meter";
    private static final String FILTER = "printf %s \"$2\" | nft -f - || exit 1";
    private static final String UNFILTER = "nft delete table ip \"$1\"";

    /** Empty: clients go straight to the nodes. */
    private final Optional<Fabric> clients;
    /** Its keys never change, so a node's entry can be replaced while others read. */
    private final Map<String, HostedNode> nodes = new LinkedHashMap<>();
    /** The tables of the filters in force, which are written again when a node moves. */
    private final Map<Held, Table> tables = new ConcurrentHashMap<>();
    /** Filters come and go side by side, but not while a node moves. */
    private final ReadWriteLock moving = new ReentrantReadWriteLock();

    private final String run;
    private final Map<String, Held> metered = new HashMap<>();
    private final Set<Held> onHosts = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("hosts"));

    private record Table(Host host, String name, UnaryOperator<String> rules) {}

    /**
     * @param clients knows the same nodes, and leads clients to them; closed with this
     * @param run a name that no other run has on these hosts; letters and digits
     */
    public HostNetwork(Fabric clients, Collection<HostedNode> nodes, String run) {
        this(Optional.of(clients), nodes, run);
    }

    /** Between nodes that clients reach by ways that are not Minos's. */
    public HostNetwork(Collection<HostedNode> nodes, String run) {
        this(Optional.empty(), nodes, run);
    }

    private HostNetwork(Optional<Fabric> clients, Collection<HostedNode> nodes, String run) {
        this.clients = clients;
        nodes.forEach(node -> this.nodes.put(node.name(), node));
        this.run = run;
    }

    /** What this host lacks for faults between nodes, and what to do; empty: nothing. */
    public static Optional<String> missing(Host host) throws IOException {
        String said = host.run(ShellScripts.read(HostNetwork.class, "nft-missing.sh"));
        return said.isEmpty() ? Optional.empty() : Optional.of(said);
    }

    /** Where clients reach the node. */
    public InetSocketAddress entrance(String node) {
        return proxies().clientProxy(node);
    }

    private Fabric proxies() {
        return clients.orElseThrow(() -> new IllegalStateException("clients reach these nodes without a proxy"));
    }

    HostedNode node(String name) {
        return nodes.get(name);
    }

    /** For the report. */
    public String describe() {
        return "between hosts, with nftables on each"
                + clients.map(fabric -> "; clients through " + fabric.describe())
                        .orElse("");
    }

    @Override
    public PacketFilter interference(String label, Collection<Way> ways) {
        Map<Boolean, List<Way>> ofClients = ways.stream().collect(Collectors.partitioningBy(HostNetwork::isOfClients));
        return new PacketFilter(
                this,
                label,
                ofClients.get(false),
                clients.map(fabric -> fabric.interference(label, ofClients.get(true))));
    }

    private static boolean isOfClients(Way way) {
        return way.from().equals(Way.CLIENTS) || way.to().equals(Way.CLIENTS);
    }

    /** Returns how the names of this run's nftables tables begin. */
    public String tablePrefix() {
        return "minos-" + run + "-";
    }

    private String table(String label, String to) {
        return tablePrefix() + label + "-" + to;
    }

    /** @param rules by the name of their table; they are asked for again after a node has moved */
    Held filter(String label, String node, UnaryOperator<String> rules) throws IOException {
        String table = table(label, node);
        Host host = nodes.get(node).host();
        boolean expires = !label.equals(METER) && !host.heartbeatTimeout().isZero();
        String expiry =
                expires ? PacketRules.expiry(table, host.heartbeatTimeout().multipliedBy(2)) : "";
        moving.readLock().lock();
        try {
            Held held = kept(Held.renewed(
                    host, FILTER, expires ? PacketRules.RENEW : "true", UNFILTER, table, rules.apply(table) + expiry));
            tables.put(held, new Table(host, table, rules));
            return held;
        } catch (IOException e) {
            throw new IOException(node + ": nft: " + e.getMessage(), e);
        } finally {
            moving.readLock().unlock();
        }
    }

    /** Rewrites the filters in force for nodes that have these new addresses. Their counters go on. */
    void follow(Map<String, String> addresses) throws IOException {
        moving.writeLock().lock();
        try {
            addresses.forEach((node, address) -> nodes.put(node, nodes.get(node).at(address)));
            for (Table table : tables.values()) {
                table.host()
                        .run(
                                FILTER,
                                table.name(),
                                "flush table ip " + table.name() + "\n"
                                        + table.rules().apply(table.name()));
            }
        } finally {
            moving.writeLock().unlock();
        }
    }

    /** Removes a {@link #filter} by a new connection, if it is still there. */
    String unfilter(String label, String node) throws IOException {
        try {
            return nodes.get(node).host().run("nft \"add table ip $1; delete table ip $1\"", table(label, node));
        } catch (IOException e) {
            throw new IOException(node + " has not confirmed that its rules are removed: " + e.getMessage(), e);
        }
    }

    /** Until this is closed, at the latest. */
    Held kept(Held held) {
        onHosts.add(held);
        return held;
    }

    void letGo(Collection<Held> some) {
        List<Held> going = List.copyOf(some);
        moving.readLock().lock();
        try {
            going.forEach(tables::remove);
        } finally {
            moving.readLock().unlock();
        }
        going.forEach(Held::release);
        going.forEach(Held::letGo);
        going.forEach(onHosts::remove);
    }

    /** Each on a thread of its own, since a host may take a while to answer. */
    <K, V> Map<K, V> atOnce(Collection<K> keys, Question<K, V> question) throws IOException {
        Map<K, CompletableFuture<V>> asked = new LinkedHashMap<>();
        keys.forEach(key -> asked.put(
                key,
                CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return question.answer(key);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        threads)));
        Map<K, V> answers = new LinkedHashMap<>();
        try {
            CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                    .join(); // also if one fails: what the others make has to be taken away
            asked.forEach((key, answer) -> answers.put(key, answer.join()));
        } catch (CompletionException e) {
            throw e.getCause() instanceof UncheckedIOException io ? io.getCause() : new IOException(e.getCause());
        }
        return answers;
    }

    interface Question<K, V> {
        V answer(K key) throws IOException;
    }

    /** From the first node of each way to the second: a connection needs the way back too, so that one which does not pass says only that one of both is cut. */
    @Override
    public List<Passage> probe(Collection<Way> ways, Duration deadline) throws IOException {
        Map<Boolean, List<Way>> ofClients = ways.stream().collect(Collectors.partitioningBy(HostNetwork::isOfClients));
        List<Passage> passages = new ArrayList<>(
                ofClients.get(true).isEmpty() ? List.of() : proxies().probe(ofClients.get(true), deadline));
        Map<String, List<Way>> byDialer = ofClients.get(false).stream()
                .collect(Collectors.groupingBy(Way::from, LinkedHashMap::new, Collectors.toList()));
        atOnce(byDialer.keySet(), dialer -> probe(dialer, byDialer.get(dialer), deadline))
                .values()
                .forEach(passages::addAll);
        return passages;
    }

    private List<Passage> probe(String dialer, List<Way> ways, Duration deadline) throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of(Long.toString(deadline.plusMillis(999).toSeconds())));
        ways.forEach(way -> arguments.add(target(way)));
        Matcher reached = REACHED.matcher(
                nodes.get(dialer).host().run(deadline.plus(TO_REACH_HOST), PROBE, arguments.toArray(String[]::new)));
        Map<String, Long> halfNanos = new HashMap<>();
        while (reached.find()) {
            halfNanos.put(
                    reached.group(1),
                    Duration.ofMillis(Long.parseLong(reached.group(2) + reached.group(3)))
                                    .toNanos()
                            / 2);
        }
        return ways.stream()
                .map(way -> {
                    long nanos = halfNanos.getOrDefault(target(way), -1L);
                    return new Passage(dialer, way.to(), nanos, nanos);
                })
                .toList();
    }

    private String target(Way way) {
        HostedNode node = nodes.get(way.to());
        return node.ip() + ":" + node.address().peer().getPort();
    }

    @Override
    public long dials(Collection<Way> ways) {
        return clients.map(fabric -> fabric.dials(
                        ways.stream().filter(HostNetwork::isOfClients).toList()))
                .orElse(0L);
    }

    @Override
    public boolean countsProbes(Collection<Way> ways) {
        return !ways.stream().allMatch(HostNetwork::isOfClients);
    }

    @Override
    public BypassWatch watchForBypass(Collection<Way> ways, NodePids pids) {
        return new UnfilteredPorts(this, ways, pids);
    }

    @Override
    public Map<Way, Traffic> traffic(Collection<Way> ways) throws IOException {
        Set<String> receivers = ways.stream()
                .filter(way -> !isOfClients(way))
                .map(Way::to)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Map<String, String> listed = atOnce(receivers, this::counters);
        Map<Way, Traffic> traffic = new LinkedHashMap<>();
        ways.forEach(way -> traffic.put(
                way,
                isOfClients(way) ? proxies().traffic(way) : PacketRules.traffic(listed.get(way.to()), way.from())));
        return traffic;
    }

    private String counters(String node) throws IOException {
        synchronized (metered) {
            if (!metered.containsKey(node) || metered.get(node).hasEnded()) {
                if (metered.containsKey(node)) {
                    unfilter(METER, node);
                }
                Held meter = filter(
                        METER,
                        node,
                        table -> PacketRules.meter(
                                table,
                                nodes.get(node),
                                nodes.values().stream()
                                        .filter(other -> !other.name().equals(node))
                                        .toList()));
                metered.put(node, meter);
            }
        }
        return listed(METER, node);
    }

    /** The counters of a {@link #filter}. */
    String listed(String label, String node) throws IOException {
        return nodes.get(node).host().run("nft list counters table ip \"$1\"", table(label, node));
    }

    @Override
    public void catchUp() throws IOException {
        if (clients.isPresent()) {
            clients.get().catchUp();
        }
    }

    @Override
    public void refuseClients(String node) throws IOException {
        proxies().refuseClients(node);
    }

    @Override
    public void acceptClients(String node) throws IOException {
        proxies().acceptClients(node);
    }

    /** Takes all rules away, also those of faults in force. May be called again. */
    @Override
    public void close() {
        threads.shutdownNow();
        letGo(onHosts);
        clients.ifPresent(Fabric::close);
    }
}
