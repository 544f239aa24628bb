package io.minos.scenarios.store;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.verdict.Anomaly;
import io.minos.client.CallError;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.fault.OperatorActions;
import io.minos.scenarios.store.support.LeaderRedirect;
import io.minos.scenarios.store.support.RunKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes of one cluster of a {@link SimpleStore}. */
final class SimpleNodes<C> implements StoreNodes, RunKeys.Clients {
    private static final Duration REQUEST_WITHIN = Duration.ofMillis(2500);
    private static final Duration STATUS_WITHIN = Duration.ofMillis(700);
    private static final Duration SET_UP_WITHIN = Duration.ofSeconds(30);
    /** How long a new node that listens may fail its requests. */
    private static final Duration FAILS_MAX = Duration.ofSeconds(30);

    private final SimpleStore<C> store;
    private final Predicate<String> runs;
    private final BlockingConnections<C> connections;
    private final Map<String, NodePlace> places = new LinkedHashMap<>();
    /** Minos's own sessions, which go past the faults. */
    private final Map<String, BlockingConnections<C>.Session> direct = new HashMap<>();

    private final Set<String> written = ConcurrentHashMap.newKeySet();
    private final Map<String, String> reasons = new ConcurrentHashMap<>();
    private final Map<String, Long> listeningSinceNanos = new ConcurrentHashMap<>();
    /** The nodes that claim to lead, each with the number of its claim. A deposed leader's claim is the older one. */
    private final Map<String, Long> claims = new ConcurrentHashMap<>();

    private final AtomicLong claimsSeen = new AtomicLong();
    private final AtomicLong puts = new AtomicLong();
    private volatile Supplier<List<Operation>> probes = List::of;
    private volatile Optional<RunKeys> runKeys = Optional.empty();
    private boolean isSetUp;

    SimpleNodes(SimpleStore<C> store, List<NodePlace> nodes, Predicate<String> runs) {
        this.store = store;
        this.runs = runs;
        connections = new BlockingConnections<>(store, nodes);
        for (NodePlace node : nodes) {
            places.put(node.name(), node);
            direct.put(node.name(), connections.to(node.name(), node.client()));
        }
    }

    @Override
    public Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
        return client(connections.to(node, entrances.get(node)), timeout);
    }

    private Store client(BlockingConnections<C>.Session session, Duration timeout) {
        Store client = new SimpleClient<>(store, session, written, timeout);
        return runKeys.map(keys -> keys.confine(client)).orElse(client);
    }

    @Override
    public synchronized void confineTo(RunKeys keys) {
        runKeys = Optional.of(keys);
        connections.resolveNames();
        isSetUp = true;
    }

    @Override
    public synchronized void resume(List<Action> earlier, Optional<RunKeys> keys) {
        runKeys = keys;
        isSetUp = true;
        earlier.stream()
                .filter(Action.Write.class::isInstance)
                .map(Action::firstKey)
                .forEach(written::add);
    }

    @Override
    public boolean answers(Operation operation) {
        return store.overrides("perform") || !(operation.asked() instanceof Action.Cas cas && cas.expect() == null);
    }

    @Override
    public boolean serves(String node) {
        if (!listens(node, STATUS_WITHIN)) {
            reasons.put(
                    node,
                    "nothing listens at " + SimpleStore.word(places.get(node).client()));
            return false;
        }
        listeningSinceNanos.putIfAbsent(node, System.nanoTime());
        Optional<CallError> unprepared = setUp(node);
        if (unprepared.isPresent()) {
            reasons.put(node, "the setup fails with " + unprepared.get());
            return false;
        }
        Optional<CallError> error = probe(node, REQUEST_WITHIN);
        boolean follows =
                error.filter(seen -> seen.name().equals(LeaderRedirect.REFUSED)).isPresent()
                        && running().stream()
                                .anyMatch(other -> probe(other, REQUEST_WITHIN).isEmpty());
        if (error.isEmpty() || (follows && store.leaderOnly())) {
            reasons.remove(node);
            return true;
        }
        reasons.put(
                node,
                "a request fails with " + error.get()
                        + (follows ? "; if only the leader serves, override leaderOnly" : ""));
        return false;
    }

    /** A second setup would hide that a fault has destroyed what the first one created. */
    private synchronized Optional<CallError> setUp(String node) {
        Optional<CallError> error = isSetUp || !store.overrides("setUp")
                ? Optional.empty()
                : direct.get(node)
                        .call(SET_UP_WITHIN, connection -> {
                            store.setUp(connection);
                            return node;
                        })
                        .join()
                        .problem();
        isSetUp = error.isEmpty();
        return error;
    }

    @Override
    public synchronized Optional<String> tearDown(String node) {
        if (runKeys.isPresent()) {
            return runKeys.get()
                    .remove(
                            prefix -> direct.get(node)
                                    .call(SET_UP_WITHIN, connection -> {
                                        store.removeRunData(connection, prefix);
                                        return node;
                                    })
                                    .join()
                                    .problem()
                                    .map(CallError::toString),
                            new SimpleClient<>(store, direct.get(node), written, REQUEST_WITHIN));
        }
        return direct.get(node)
                .call(SET_UP_WITHIN, connection -> {
                    store.tearDown(connection);
                    return node;
                })
                .join()
                .problem()
                .map(CallError::toString);
    }

    @Override
    public void useFlags(Map<String, String> flags) {
        connections.useFlags(flags);
    }

    @Override
    public Map<String, String> facts() {
        return store.facts();
    }

    @Override
    public void useProbes(Supplier<List<Operation>> ofWorkloads) {
        probes = ofWorkloads;
    }

    /** Sends a read, or for a store without keys the last of the workloads' probes, and returns its error. */
    private Optional<CallError> probe(String node, Duration within) {
        return store.answers(F.READ)
                ? send(node, new Action.Read(Anomaly.PROBE_PREFIX + "ready"), within)
                : probes.get().stream().reduce((write, read) -> read).flatMap(last -> send(node, last.asked(), within));
    }

    private Optional<CallError> send(String node, Action request, Duration within) {
        return client(direct.get(node), within)
                .perform(Operation.request(request))
                .join()
                .problem();
    }

    private List<String> running() {
        return places.keySet().stream().filter(runs).toList();
    }

    @Override
    public String reason(String node) {
        return reasons.getOrDefault(node, "");
    }

    @Override
    public Optional<String> diagnose(String node) {
        return Optional.ofNullable(listeningSinceNanos.get(node))
                .filter(since -> System.nanoTime() - since > FAILS_MAX.toNanos())
                .map(since -> "of " + store.name() + " does not serve: " + reason(node));
    }

    @Override
    public boolean answers(String node, Duration within) {
        // The kernel accepts connections for a paused process, so only a response or an error shows that it runs.
        Predicate<CallError> isTimeout = error -> error.name().equals(BlockingConnections.TIMEOUT);
        // The first error may be that of a connection to an earlier process.
        return listens(node, within)
                && status(node, within)
                        .flatMap(error -> isTimeout.test(error) ? Optional.of(error) : status(node, within))
                        .filter(isTimeout)
                        .isEmpty();
    }

    @Override
    public boolean answersAlone(String node) {
        return store.tellsLeader();
    }

    private Optional<CallError> status(String node, Duration within) {
        Optional<CallError> error = store.tellsLeader()
                ? direct.get(node).call(within, store::isLeader).join().problem()
                : probe(node, within);
        error.filter(seen -> !seen.name().equals(BlockingConnections.TIMEOUT))
                .ifPresent(stale -> direct.get(node).disconnect());
        return error;
    }

    private boolean listens(String node, Duration within) {
        if (places.get(node).client().isUnresolved()) {
            return true; // Only the store knows how to reach an existing cluster.
        }
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(places.get(node).client(), (int) within.toMillis());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public OptionalLong wallClock(String node) {
        if (!store.overrides("wallClock")) {
            return OptionalLong.empty();
        }
        return direct.get(node).call(STATUS_WITHIN, store::wallClock).join().success().stream()
                .mapToLong(Instant::getEpochSecond)
                .findFirst();
    }

    @Override
    public String version(String node) {
        return direct.get(node)
                .call(REQUEST_WITHIN, store::version)
                .join()
                .success()
                .orElse("");
    }

    @Override
    public Optional<String> takeover(String node, StoreProgram next) throws IOException {
        if (!store.canUpgradeTo(next)) {
            throw new IOException(next.name() + " " + next.version() + " cannot run on the data of " + store.name()
                    + " " + store.version());
        }
        return Optional.empty();
    }

    @Override
    public Optional<Leader> leader() {
        return ClusterShape.of(store).isSharded()
                ? Optional.empty()
                : claimants().max(Map.Entry.comparingByValue()).map(latest -> new Leader(latest.getKey(), 0));
    }

    @Override
    public List<String> leaders() {
        return ClusterShape.of(store).isSharded()
                ? claimants().map(Map.Entry::getKey).toList()
                : StoreNodes.super.leaders();
    }

    private Stream<Map.Entry<String, Long>> claimants() {
        List<String> running = store.tellsLeader() ? running() : List.of();
        claims.keySet().retainAll(running);
        return running.stream().map(this::claimOf).toList().stream().flatMap(claim -> claim.join().stream());
    }

    private CompletableFuture<Optional<Map.Entry<String, Long>>> claimOf(String node) {
        return direct.get(node)
                .call(STATUS_WITHIN, store::isLeader)
                .thenApply(outcome -> outcome.success()
                        .map(leads -> claims.compute(
                                node,
                                (same, claim) -> leads
                                        ? Objects.requireNonNullElseGet(claim, claimsSeen::incrementAndGet)
                                        : null))
                        .map(claim -> Map.entry(node, claim)));
    }

    @Override
    public Optional<OperatorActions> operatorActions() {
        return store.operatorActions().isEmpty()
                ? Optional.empty()
                : Optional.of(new SimpleOperatorActions<>(store, places, connections));
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        // A value that repeats or compresses well may need no space.
        String letters = new SplittableRandom(puts.incrementAndGet())
                .ints(value.length, 'a', 'z' + 1)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
        return send(node, new Action.Write(key, letters), REQUEST_WITHIN).map(CallError::toString);
    }

    @Override
    public void close() {
        connections.close();
    }
}
