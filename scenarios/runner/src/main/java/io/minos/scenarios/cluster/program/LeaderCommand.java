package io.minos.scenarios.cluster.program;

import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.NodePlace;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Learns from the nodes who leads, by a command, at most once a second: it is asked for much more often, and starting
 * programs is expensive. Thread-safe.
 */
final class LeaderCommand {
    private static final Logger log = LoggerFactory.getLogger(LeaderCommand.class);
    private static final long AGE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<List<NodePlace>> nodes;
    private final Predicate<String> runs;
    private final Function<NodePlace, CommandResult> command;
    /** The nodes whose command has not ended yet. A paused node must not collect more and more of them. */
    private final Set<String> pending = ConcurrentHashMap.newKeySet();

    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private List<String> last = List.of();
    private long askedNanos = System.nanoTime() - AGE_NANOS_MAX;

    /**
     * @param nodes returns them at the addresses that they have now
     * @param command asks one node, and returns within its time limit
     */
    LeaderCommand(Supplier<List<NodePlace>> nodes, Predicate<String> runs, Function<NodePlace, CommandResult> command) {
        this.nodes = nodes;
        this.runs = runs;
        this.command = command;
    }

    /** Returns why the last attempt failed at some node; empty if it failed at none. */
    Optional<String> failure() {
        return nodes.get().stream()
                .map(NodePlace::name)
                .flatMap(node -> Stream.ofNullable(failures.get(node)).map(failure -> "at " + node + ", " + failure))
                .findFirst();
    }

    /** Returns the leaders that most nodes name. */
    synchronized List<String> ask() {
        if (System.nanoTime() - askedNanos >= AGE_NANOS_MAX) {
            last = poll();
            askedNanos = System.nanoTime();
        }
        return last;
    }

    /** Asks all nodes that have clients at once, and waits for no more of them when a majority agrees. */
    private List<String> poll() {
        BlockingQueue<List<String>> answers = new LinkedBlockingQueue<>();
        List<NodePlace> asked = nodes.get().stream()
                .filter(node -> !Backends.includes(node.name()))
                .filter(node -> runs.test(node.name()) && pending.add(node.name()))
                .toList();
        asked.forEach(node -> askInBackground(node, answers));
        Map<List<String>, Integer> votes = new HashMap<>();
        int half = NodeValues.tier(nodes.get().get(0), "n1").size() / 2;
        try {
            for (int i = 0; i < asked.size() && votes.values().stream().allMatch(n -> n <= half); i++) {
                List<String> named = answers.take();
                if (!named.isEmpty()) votes.merge(named, 1, Integer::sum);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return votes.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(List.of());
    }

    private void askInBackground(NodePlace node, BlockingQueue<List<String>> answers) {
        Daemons.start("leader-command-" + node.name(), () -> {
            List<String> named = List.of();
            try {
                named = askAt(node);
            } finally {
                pending.remove(node.name());
                answers.add(named);
            }
        });
    }

    private List<String> askAt(NodePlace place) {
        String node = place.name();
        CommandResult result = command.apply(place);
        List<String> lines = result.field().equals("leaders") ? result.lines() : List.of(result.lastLine());
        List<String> named = result.failure().isPresent()
                ? List.of()
                : lines.stream()
                        .flatMap(line -> namedIn(line, nodes.get()).stream())
                        .distinct()
                        .sorted()
                        .toList();
        boolean gibberish = named.isEmpty() && !result.lastLine().matches("\"\"|null|None|");
        Optional<String> failure = result.failure()
                .or(() -> Optional.of("the command " + result.field()
                                + " printed neither the name nor the address of one node" + result.output())
                        .filter(any -> gibberish));
        if (failure.isEmpty()) {
            failures.remove(node);
        } else if (!failure.get().equals(failures.put(node, failure.get()))) {
            log.warn("at {}, {}", node, failure.get());
        }
        return named;
    }

    /** Returns the node whose name or address the line has; empty if it has none, or those of several nodes. */
    static Optional<String> namedIn(String line, Collection<NodePlace> nodes) {
        Set<String> words = new HashSet<>(Arrays.asList(line.split("[^\\w.:-]+")));
        List<String> named = nodes.stream()
                .filter(node -> spellings(node, nodes).anyMatch(words::contains))
                .map(NodePlace::name)
                .toList();
        return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
    }

    private static Stream<String> spellings(NodePlace node, Collection<NodePlace> nodes) {
        Stream<InetSocketAddress> proxies =
                nodes.stream().flatMap(from -> from.reached().getOrDefault(node.name(), List.of()).stream());
        Stream<InetSocketAddress> own = Stream.concat(Stream.of(node.client()), node.peerPorts().stream());
        Stream<String> ofService = node.peerPorts().stream().map(InetSocketAddress::getHostString);
        Stream<String> byName = node.reached().getOrDefault(node.name(), List.of()).stream()
                .filter(port -> !NodeValues.dnsName(port).equals(NodeValues.host(port)))
                .flatMap(port -> Stream.of(NodeValues.dnsName(port), NodeValues.dnsName(port) + ":" + port.getPort()));
        InetSocketAddress now = NodeValues.current(node.client());
        boolean isLocal = !now.isUnresolved() && now.getAddress().isLoopbackAddress();
        return Stream.of(
                        Stream.of(node.name(), NodeValues.host(node.client()), NodeValues.host(now)),
                        Stream.of(own, proxies, Stream.of(now))
                                .flatMap(each -> each)
                                .map(NodeValues::text),
                        ofService.filter(any -> !isLocal),
                        byName)
                .flatMap(each -> each);
    }
}
