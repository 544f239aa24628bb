package io.minos.scenarios.store.redis;

import io.minos.checker.history.Action;
import io.minos.client.Outcome;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.threads.Daemons;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.store.Leader;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;

/** The servers of one cluster, and their Sentinels, who know the master. */
final class RedisNodes implements StoreNodes {
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(3);

    private final Map<String, NodePlace> places = new LinkedHashMap<>();
    private final Map<String, InetSocketAddress> servers = new LinkedHashMap<>();
    private final Predicate<String> runs;
    private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("redis-client"));

    RedisNodes(List<NodePlace> places, Predicate<String> runs) {
        places.forEach(place -> {
            this.places.put(place.name(), place);
            servers.put(place.name(), place.client());
        });
        this.runs = runs;
    }

    @Override
    public Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
        return new RedisStore(this, node, entrances, timeout, threads, new AtomicReference<>());
    }

    @Override
    public Optional<String> shellCommand(String node, InetSocketAddress address, Operation read) {
        return Optional.of(read.asked())
                .filter(asked -> asked instanceof Action.Read || asked instanceof Action.Range)
                .map(asked -> "redis-cli -h " + address.getAddress().getHostAddress() + " -p " + address.getPort() + " "
                        + Commands.of(asked).get(0).stream()
                                .map(word -> NextCommands.quoted(word.replace('\n', ' ')))
                                .collect(Collectors.joining(" ")));
    }

    /** Returns the node that a Sentinel's answer names as the master. Nodes on other hosts may all have one port. */
    private Optional<String> masterIn(Map<String, String> known) {
        return places.values().iterator().next().peers().entrySet().stream()
                .filter(peer -> peer.getValue().getAddress().getHostAddress().equals(known.get("ip")))
                .filter(peer -> Integer.toString(peer.getValue().getPort()).equals(known.get("port")))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** A read works, and the Sentinel knows all others: before, it could replace nobody. */
    @Override
    public boolean serves(String node) {
        if (!hasSentinels()) {
            return leader().isPresent() && role(node).filter(Role::connected).isPresent();
        }
        Map<String, String> known = sentinel(node);
        String others = Integer.toString(places.size() - 1);
        return others.equals(known.get("num-slaves"))
                && others.equals(known.get("num-other-sentinels"))
                && connect(node, servers, SOON)
                                .perform(Operation.request(new Action.Read("ready")))
                                .join()
                        instanceof Outcome.Ok;
    }

    @Override
    public boolean answers(String node, Duration within) {
        try (Wire wire = new Wire(servers.get(node), within)) {
            return "PONG".equals(wire.ask(Command.PING));
        } catch (JedisException e) {
            return false;
        }
    }

    @Override
    public OptionalLong wallClock(String node) {
        try (Wire wire = new Wire(servers.get(node), SOON)) {
            return OptionalLong.of(Long.parseLong((String) ((List<?>) wire.ask(Command.TIME)).get(0)));
        } catch (JedisException e) {
            return OptionalLong.empty();
        }
    }

    /** Who is the master, as the Sentinel of this node has it. */
    Optional<String> master(String node) {
        return hasSentinels()
                ? masterIn(sentinel(node))
                : Stream.concat(Stream.of(node), places.keySet().stream())
                        .distinct()
                        .filter(this::isMaster)
                        .findFirst();
    }

    /** A container has only the server. Clients then ask the servers for their roles. */
    private boolean hasSentinels() {
        return places.values().iterator().next().peerPorts().size() > 1;
    }

    private boolean isMaster(String node) {
        return role(node).filter(Role::master).isPresent();
    }

    private Optional<Role> role(String node) {
        try (Wire wire = new Wire(servers.get(node), SOON)) {
            return Optional.of(wire.role());
        } catch (JedisException e) {
            return Optional.empty();
        }
    }

    @Override
    public String reason(String node) {
        return hasSentinels() || leader().isPresent()
                ? ""
                : "the built-in client needs one master, no password and"
                        + " no cluster mode; other set-ups need an adapter";
    }

    /** What the Sentinel of a node knows of the master; empty: it does not answer. */
    private Map<String, String> sentinel(String node) {
        try (Wire wire = new Wire(places.get(node).peerPorts().get(1), SOON)) {
            List<?> words = (List<?>) wire.ask(Command.SENTINEL, "MASTER", "minos");
            Map<String, String> known = new HashMap<>();
            for (int i = 0; i + 1 < words.size(); i += 2) {
                known.put((String) words.get(i), (String) words.get(i + 1));
            }
            return known;
        } catch (JedisException e) {
            return Map.of();
        }
    }

    /** Whom the Sentinels chose last, unless most have lost sight of it. */
    @Override
    public Optional<Leader> leader() {
        if (!hasSentinels()) {
            List<String> masters =
                    places.keySet().stream().filter(runs).filter(this::isMaster).toList();
            return masters.size() == 1 ? Optional.of(new Leader(masters.get(0), 0)) : Optional.empty();
        }
        List<CompletableFuture<Map<String, String>>> asked = places.keySet().stream()
                .filter(runs)
                .map(node -> CompletableFuture.supplyAsync(() -> sentinel(node), threads))
                .toList();
        return asked.stream()
                .map(CompletableFuture::join)
                .filter(known -> known.containsKey("config-epoch"))
                .max(Comparator.comparingLong(RedisNodes::epoch))
                .filter(known -> !known.getOrDefault("flags", "").contains("o_down"))
                .flatMap(known -> masterIn(known).map(node -> new Leader(node, epoch(known))));
    }

    private static long epoch(Map<String, String> known) {
        return Long.parseLong(known.get("config-epoch"));
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        return connect(node, servers, WRITTEN_WITHIN)
                .perform(Operation.request(new Action.Write(key, "x".repeat(value.length))))
                .join()
                .problem()
                .map(Object::toString);
    }

    @Override
    public void makeRoom(String prefix) throws IOException {
        Store store = places.keySet().stream()
                .filter(runs)
                .findFirst()
                .map(node -> connect(node, servers, WRITTEN_WITHIN))
                .orElseThrow(() -> new IOException("no node runs"));
        var found = store.perform(Operation.request(new Action.Range(prefix))).join();
        if (found.problem().isPresent()) {
            throw new IOException(
                    "the space of Redis could not be freed: " + found.problem().get());
        }
        Stream<String> keys =
                ((Action.Range) found.orElseThrow().told()).kvs().stream().map(kv -> kv.key());
        keys.forEach(
                key -> store.perform(Operation.request(new Action.Delete(key))).join());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
