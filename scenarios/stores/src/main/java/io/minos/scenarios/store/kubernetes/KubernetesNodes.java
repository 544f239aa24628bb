package io.minos.scenarios.store.kubernetes;

import io.minos.checker.check.WatchLimits;
import io.minos.checker.history.Action;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.client.CallError;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.Leader;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The API servers of one cluster. What concerns a backend is passed on to the backends' own store. */
final class KubernetesNodes implements StoreNodes {
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(1);
    /** A server finds a broken connection to etcd by a keepalive after 30 s, which times out after 10 s more. */
    private static final Duration WATCH_DELAY = Duration.ofSeconds(45);

    private final Map<String, InetSocketAddress> addresses;
    private final StoreNodes backends;
    private final String backendProgram;
    private final String token;
    private final Map<InetSocketAddress, ApiServer> servers = new ConcurrentHashMap<>();
    private final Map<String, String> reasons = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("kubernetes-client"));
    private volatile boolean staleReads;

    KubernetesNodes(List<NodePlace> places, StoreNodes backends, String backendProgram, String token) {
        addresses = places.stream().collect(Collectors.toMap(NodePlace::name, NodePlace::client));
        this.backends = backends;
        this.backendProgram = backendProgram;
        this.token = token;
    }

    @Override
    public void useFlags(Map<String, String> flags) {
        staleReads = Boolean.parseBoolean(flags.get(KubernetesProgram.STALE_READS));
    }

    /** The servers write objects of their own, and compact the store. */
    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>(new WatchLimits(0, WATCH_DELAY).facts());
        facts.put(Backends.PROGRAM, backendProgram);
        facts.put(RevisionMonotonic.SHARED, "true");
        return facts;
    }

    @Override
    public Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
        return new ConfigMapStore(server(node, entrances), staleReads, timeout, threads);
    }

    private ApiServer server(String node, Map<String, InetSocketAddress> at) {
        return servers.computeIfAbsent(Objects.requireNonNull(at.get(node)), address -> new ApiServer(address, token));
    }

    @Override
    public boolean serves(String node) {
        if (Backends.includes(node)) {
            return backends.serves(node);
        }
        Optional<CallError> problem = connect(node, addresses, SERVES_WITHIN)
                .perform(Operation.request(new Action.Range("ready/")))
                .join()
                .problem();
        reasons.put(node, problem.map(CallError::toString).orElse(""));
        return problem.isEmpty();
    }

    @Override
    public String reason(String node) {
        return Backends.includes(node) ? backends.reason(node) : reasons.getOrDefault(node, "");
    }

    @Override
    public boolean answers(String node, Duration within) {
        return Backends.includes(node)
                ? backends.answers(node, within)
                : CompletableFuture.supplyAsync(() -> server(node, addresses).answers(), threads)
                        .completeOnTimeout(false, within.toNanos(), TimeUnit.NANOSECONDS)
                        .join();
    }

    @Override
    public boolean answersAlone(String node) {
        return !Backends.includes(node) || backends.answersAlone(node);
    }

    /** A single backend leads, whether or not its store has elections. */
    @Override
    public Optional<Leader> leader() {
        List<String> names =
                addresses.keySet().stream().filter(Backends::includes).toList();
        return names.size() == 1 ? Optional.of(new Leader(names.get(0), 0)) : backends.leader();
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        return Optional.of("Minos does not fill the quota of the store behind Kubernetes");
    }

    @Override
    public void hangUp() {
        servers.values().forEach(ApiServer::close);
        servers.clear();
        backends.hangUp();
    }

    @Override
    public void close() {
        servers.values().forEach(ApiServer::close);
        threads.shutdownNow();
        backends.close();
    }
}
