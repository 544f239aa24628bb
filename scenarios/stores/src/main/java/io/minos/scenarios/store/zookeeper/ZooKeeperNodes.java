package io.minos.scenarios.store.zookeeper;

import io.minos.checker.check.WatchLimits;
import io.minos.checker.history.Action;
import io.minos.checker.rule.lease.LeaseCheck;
import io.minos.client.Outcome;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.scenarios.store.Leader;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.common.X509Exception.SSLContextException;

/** The servers of one cluster, and what they say of themselves when asked. */
final class ZooKeeperNodes implements StoreNodes {
    private static final Duration SOON = Duration.ofSeconds(1);
    /** One that hangs must not make the news of a new leader late. */
    private static final int STATUS_MILLIS = 500;

    private static final Pattern VERSION = Pattern.compile("Zookeeper version: (\\d{1,9}\\.\\d{1,9}\\.\\d{1,9})");
    private static final Pattern LEADING = Pattern.compile("Zxid: 0x(\\p{XDigit}+)\\s+Mode: leader");

    private final Map<String, InetSocketAddress> servers;
    private final Predicate<String> runs;
    private final Sessions sessions = new Sessions();
    private final SessionLeases leases = new SessionLeases(System::nanoTime);

    ZooKeeperNodes(List<NodePlace> places, Predicate<String> runs) {
        servers = places.stream().collect(Collectors.toMap(NodePlace::name, NodePlace::client));
        this.runs = runs;
    }

    @Override
    public Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
        return new ZooKeeperStore(sessions, leases, entrances.get(node), timeout, new ConcurrentLinkedQueue<>());
    }

    /** A node has one value, and every request in a session renews it. */
    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>(new WatchLimits(1, WatchLimits.OF_ETCD.delay()).facts());
        facts.put(LeaseCheck.RENEWED_BY_USE, "true");
        return facts;
    }

    @Override
    public boolean answers(Operation operation) {
        return !(operation.asked() instanceof Action.Txn txn
                && txn.micros().stream().anyMatch(Action.Micro.Delete.class::isInstance));
    }

    /** Whether a linearizable read works. */
    @Override
    public boolean serves(String node) {
        return diagnose(node).isEmpty()
                && connect(node, servers, SOON)
                                .perform(Operation.request(new Action.Read("any/key")))
                                .join()
                        instanceof Outcome.Ok;
    }

    /** Only the server itself knows the version in a user's image. */
    @Override
    public Optional<String> diagnose(String node) {
        Matcher reported = VERSION.matcher(status(node, STATUS_MILLIS));
        if (!reported.find() || Version.parse(reported.group(1)).compareTo(Installation.OLDEST) >= 0) {
            return Optional.empty();
        }
        return Optional.of("runs ZooKeeper " + reported.group(1) + ", which is too old: " + Installation.OLDEST
                + " and newer can be tested");
    }

    @Override
    public boolean answers(String node, Duration within) {
        return !status(node, Math.toIntExact(within.toMillis())).isEmpty();
    }

    /** In its own words; empty: it has none. */
    private String status(String node, int millis) {
        InetSocketAddress server = servers.get(node);
        try {
            return FourLetterWordMain.send4LetterWord(
                    server.getAddress().getHostAddress(), server.getPort(), "srvr", false, millis);
        } catch (IOException | SSLContextException e) {
            return "";
        }
    }

    /** A leader that was cut off says so for a while; its successor has a later epoch, with which the numbers of changes begin. */
    @Override
    public Optional<Leader> leader() {
        List<CompletableFuture<Optional<Leader>>> asked = servers.keySet().stream()
                .filter(runs)
                .map(node -> CompletableFuture.supplyAsync(
                        () -> leading(node), Thread.ofPlatform().daemon()::start))
                .toList();
        return asked.stream()
                .map(CompletableFuture::join)
                .flatMap(Optional::stream)
                .max(Comparator.comparingLong(Leader::term));
    }

    private Optional<Leader> leading(String node) {
        Matcher leading = LEADING.matcher(status(node, STATUS_MILLIS));
        return leading.find()
                ? Optional.of(new Leader(node, Long.parseUnsignedLong(leading.group(1), 16) >>> Integer.SIZE))
                : Optional.empty();
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        return Optional.of("ZooKeeper has no quota that could be filled");
    }

    @Override
    public void close() {
        sessions.close();
    }
}
