package io.minos.scenarios.store.nats;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.check.WatchLimits;
import io.minos.client.CallFailedException;
import io.minos.client.operation.Store;
import io.minos.nemesis.fault.OperatorActions;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.store.DateHeader;
import io.minos.scenarios.store.Leader;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The servers of one cluster, with one bucket that has a replica on each of them, or on five. */
final class NatsNodes implements StoreNodes {
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(1);
    private static final Duration STATUS_WITHIN = Duration.ofMillis(500);
    /** jnats replaces a watch's consumer after 15 s without a heartbeat, and may have to try twice. */
    private static final Duration WATCH_DELAY = Duration.ofSeconds(35);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Executor FETCHERS = Executors.newCachedThreadPool(Daemons.named("nats-monitoring"));

    private final Map<String, NodePlace> places = new LinkedHashMap<>();
    private final Predicate<String> runs;
    private final Map<String, String> reasons = new ConcurrentHashMap<>();
    private final Map<String, NatsVersion> versions = new ConcurrentHashMap<>();
    private final Map<String, String> serverNames = new ConcurrentHashMap<>();
    private volatile NatsStreams streams;

    NatsNodes(List<NodePlace> places, Predicate<String> runs) {
        places.forEach(place -> this.places.put(place.name(), place));
        this.runs = runs;
        streams = new NatsStreams(new NatsSettings(Map.of()), places.size());
    }

    @Override
    public void useFlags(Map<String, String> flags) {
        streams = new NatsStreams(new NatsSettings(Map.copyOf(flags)), places.size());
    }

    @Override
    public Map<String, String> facts() {
        return new WatchLimits(streams.settings().guaranteedHistory(), WATCH_DELAY).facts();
    }

    @Override
    public Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
        return new NatsStore(node, Objects.requireNonNull(entrances.get(node)), streams, timeout);
    }

    @Override
    public Optional<OperatorActions> operatorActions() {
        return Optional.of(new NatsOperator(node -> place(node).client(), () -> streams));
    }

    private NodePlace place(String node) {
        return Objects.requireNonNull(places.get(node));
    }

    @Override
    public boolean serves(String node) {
        try (var bucket = new Bucket(place(node).client(), SERVES_WITHIN, () -> {})) {
            versions.put(node, bucket.version());
            serverNames.put(node, bucket.serverName());
            streams.observe(bucket.version());
            if (diagnose(node).isPresent()) {
                return false;
            }
            streams.create(bucket.api(), Bucket.STREAM);
            bucket.fence();
            reasons.remove(node);
            return true;
        } catch (CallFailedException e) {
            reasons.put(node, e.error().toString());
            return false;
        }
    }

    @Override
    public Optional<String> diagnose(String node) {
        return Optional.ofNullable(versions.get(node))
                .flatMap(NatsVersion::refusal)
                .map("runs "::concat);
    }

    @Override
    public String reason(String node) {
        return reasons.getOrDefault(node, "");
    }

    @Override
    public boolean answers(String node, Duration within) {
        return page(node, "/varz", within).join().isPresent();
    }

    @Override
    public OptionalLong wallClock(String node) {
        return DateHeader.seconds(place(node).peerPorts().get(1), Optional.empty());
    }

    /** Returns the leader of the bucket's stream. One that was cut off says for 10 s or more that it leads. */
    @Override
    public Optional<Leader> leader() {
        List<CompletableFuture<Optional<Leader>>> asked = places.keySet().stream()
                .filter(runs)
                .map(node -> page(node, "/raftz?acc=%24G", STATUS_WITHIN)
                        .thenApplyAsync(page -> page.flatMap(groups -> leader(node, groups)), FETCHERS))
                .toList();
        return asked.stream()
                .map(CompletableFuture::join)
                .flatMap(Optional::stream)
                .max(Comparator.comparingLong(Leader::term));
    }

    private Optional<Leader> leader(String node, JsonNode accounts) {
        if (places.size() == 1) {
            return Optional.of(new Leader(node, 0));
        }
        if (streams.hasOldServer()
                && (!accounts.has("$G") || streams.bucketGroup().isEmpty())) {
            return page(node, "/jsz?accounts=true&streams=true", STATUS_WITHIN)
                    .join()
                    .flatMap(details -> leaderWithoutTerm(node, details));
        }
        JsonNode group = accounts.path("$G").path(streams.bucketGroup());
        return group.path("state").asText().equals("LEADER")
                ? Optional.of(new Leader(node, group.path("term").asLong()))
                : Optional.empty();
    }

    /** Early releases of 2.10 show neither the Raft group of a stream nor its term. */
    private Optional<Leader> leaderWithoutTerm(String node, JsonNode details) {
        boolean leads = details.findValues("stream_detail").stream()
                .flatMap(JsonNode::valueStream)
                .filter(stream -> stream.path("name").asText().equals(Bucket.STREAM))
                .anyMatch(stream -> stream.at("/cluster/leader").asText().equals(serverNames.get(node)));
        return leads ? Optional.of(new Leader(node, 0)) : Optional.empty();
    }

    private CompletableFuture<Optional<JsonNode>> page(String node, String path, Duration within) {
        URI uri =
                URI.create("http://" + NatsSettings.text(place(node).peerPorts().get(1)) + path);
        return CompletableFuture.supplyAsync(() -> fetch(uri, within).map(NatsNodes::parse), FETCHERS)
                .orTimeout(within.toNanos(), TimeUnit.NANOSECONDS)
                .exceptionally(failure -> Optional.empty());
    }

    /** Every node is asked five times a second, and Java's newer HTTP client passes each request between threads. */
    private static Optional<String> fetch(URI uri, Duration within) {
        try {
            var http = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
            int millis = Math.toIntExact(Math.max(1, within.toMillis()));
            http.setConnectTimeout(millis);
            http.setReadTimeout(millis);
            http.setInstanceFollowRedirects(false);
            boolean failed = http.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST;
            try (InputStream body = failed ? http.getErrorStream() : http.getInputStream()) {
                return Optional.of(body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException noResponse) {
            return Optional.empty();
        }
    }

    private static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException notJson) {
            return JSON.missingNode();
        }
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        return Optional.of("Minos sets no limit on a bucket that could be filled");
    }

    @Override
    public void close() {
        // Each client closes its own connection.
    }
}
