package io.minos.scenarios.store.program;

import io.minos.nemesis.internal.threads.Daemons;
import io.minos.scenarios.store.Leader;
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

    private final List<NodePlace> nodes;
    private final Predicate<String> runs;
    private final Function<NodePlace, CommandResult> command;
    /** The nodes whose command has not ended yet. A paused node must not collect more and more of them. */
    private final Set<String> pending = ConcurrentHashMap.newKeySet();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private volatile Optional<Leader> last = Optional.empty();
    private long askedNanos = System.nanoTime() - AGE_NANOS_MAX;
    private long term;

    /** @param command asks one node, and returns within its time limit */
    LeaderCommand(List<NodePlace> nodes, Predicate<String> runs, Function<NodePlace, CommandResult> command) {
        this.nodes = nodes;
        this.runs = runs;
        this.command = command;
    }

    /** Returns why the last attempt failed at some node; empty if it failed at none. */
    Optional<String> failure() {
        return nodes.stream().map(NodePlace::name)
                .flatMap(node -> Stream.ofNullable(failures.get(node)).map(failure -> "at " + node + ", " + failure))
                .findFirst();
    }

    /** Returns the node that most nodes name. The term is a count of the changes that were seen. */
    synchronized Optional<Leader> ask() {
        if (System.nanoTime() - askedNanos < AGE_NANOS_MAX) {
            return last;
        }
        Optional<String> leader = poll();
        if (leader.isPresent() && !leader.equals(last.map(Leader::node))) {
            term++;
        }
        last = leader.map(node -> new Leader(node, term));
        askedNanos = System.nanoTime();
        return last;
    }

    /** Asks all nodes at once, and waits for no more of them when a majority agrees. */
    private Optional<String> poll() {
        BlockingQueue<Optional<String>> answers = new LinkedBlockingQueue<>();
        List<NodePlace> asked = nodes.stream().filter(node -> runs.test(node.name()) && pending.add(node.name()))
                .toList();
        asked.forEach(node -> askInBackground(node, answers));
        Map<String, Integer> votes = new HashMap<>();
        try {
            for (int i = 0; i < asked.size() && votes.values().stream().allMatch(n -> n <= nodes.get(0).reached().size() / 2); i++) {
                answers.take().ifPresent(named -> votes.merge(named, 1, Integer::sum));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return votes.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    private void askInBackground(NodePlace node, BlockingQueue<Optional<String>> answers) {
        Daemons.start("leader-command-" + node.name(), () -> {
            Optional<String> named = Optional.empty();
            try {
                named = askAt(node);
            } finally {
                pending.remove(node.name());
                answers.add(named);
            }
        });
    }

    private Optional<String> askAt(NodePlace place) {
        String node = place.name();
        CommandResult result = command.apply(place);
        Optional<String> named = result.failure().isEmpty() ? namedIn(result.lastLine(), nodes) : Optional.empty();
        boolean gibberish = named.isEmpty() && !result.lastLine().matches("\"\"|null|None|");
        Optional<String> failure = result.failure().or(() -> Optional.of(
                "the command leader printed neither the name nor the address of one node" + result.output())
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
        List<String> named = nodes.stream().filter(node -> spellings(node, nodes).anyMatch(words::contains))
                .map(NodePlace::name).toList();
        return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
    }

    private static Stream<String> spellings(NodePlace node, Collection<NodePlace> nodes) {
        Stream<InetSocketAddress> proxies = nodes.stream()
                .flatMap(from -> from.reached().getOrDefault(node.name(), List.of()).stream());
        Stream<InetSocketAddress> own = Stream.concat(Stream.of(node.client()), node.peerPorts().stream());
        return Stream.concat(Stream.of(node.name(), node.client().getAddress().getHostAddress()),
                Stream.concat(own, proxies).map(NodeValues::text));
    }
}
