package io.minos.scenarios.cluster.program;

import io.minos.checker.history.HarnessFailure;
import io.minos.format.output.Artifacts;
import io.minos.format.output.Secrets;
import io.minos.nemesis.network.DirectAccess;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.scenario.Template;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.NodePlace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a scenario's {@code setup}, {@code ready} and {@code leader} commands for one cluster. The methods that await
 * something return what is still wrong, and throw {@link HarnessFailure} if waiting cannot help. Thread-safe.
 */
final class NodeCommands {
    private static final Logger log = LoggerFactory.getLogger(NodeCommands.class);
    private static final int CONNECT_MILLIS = 500;
    /** How long the leader command may fail at the start, while all nodes serve. */
    private static final Duration LEADER_FAILS_MAX = Duration.ofSeconds(10);

    private final Programs programs;
    private final List<NodePlace> places;
    private final Supplier<DirectAccess> direct;
    private final Path logs;
    private final LeaderCommand leader;
    private volatile Map<String, String> settings = Map.of();
    private volatile UnaryOperator<NodePlace> current = UnaryOperator.identity();
    /** By node, how long its ready command took at the first start. */
    private final Map<String, Duration> readyTimes = new ConcurrentHashMap<>();

    private boolean setUp;
    private boolean leaderWorks;
    private Optional<Long> leaderTriedNanos = Optional.empty();

    /** @param direct is told when a command runs, since it may dial the nodes past the proxies */
    NodeCommands(
            Programs programs,
            List<NodePlace> places,
            Predicate<String> runs,
            Supplier<DirectAccess> direct,
            Path logs) {
        this.logs = logs;
        this.programs = programs;
        this.places = List.copyOf(places.subList(0, places.get(0).reached().size())); // A spare node starts later.
        this.direct = direct;
        leader = new LeaderCommand(
                () -> places.stream().map(this::current).toList(),
                runs,
                node -> programs.leaders()
                        .map(all -> run("leaders", all, node))
                        .orElseGet(() -> run("leader", programs.leader().orElseThrow(), node)));
        setUp = programs.setup().isEmpty();
        leaderWorks = programs.leader().isEmpty() && programs.leaders().isEmpty();
    }

    void useSettings(Map<String, String> values) {
        settings = values;
    }

    void follow(UnaryOperator<NodePlace> moved) {
        current = moved;
    }

    /** Returns the place with the addresses that the nodes have now. */
    NodePlace current(NodePlace place) {
        return current.apply(place);
    }

    private Map<String, List<String>> values(NodePlace node) {
        return NodeValues.of(programs.layout(), current(node), settings);
    }

    private CommandResult run(String field, Template command, NodePlace node) {
        return run(field, command, node, Map.of());
    }

    /** Runs a command with the node's placeholders and these others. */
    CommandResult run(String field, Template command, NodePlace node, Map<String, String> others) {
        Map<String, List<String>> values = values(node);
        others.forEach((name, value) -> values.put(name, List.of(value)));
        CommandResult result = direct.get().during(() -> CommandResult.run(programs, field, command, values));
        // A setup that exits with 0 may still be the reason why the cluster never serves.
        if (!result.ended().text().isBlank()
                && (field.equals("setup") || result.failure().isPresent())) {
            try {
                Artifacts.replace(
                        output(field, node),
                        Secrets.maskedMessage(result.ended().text()));
            } catch (IOException e) {
                log.warn("cannot keep the output of the command {}: {}", field, e.toString());
            }
        }
        return result;
    }

    /** Its name does not end in {@code .log}, which would make it the log of a node. */
    private Path output(String field, NodePlace node) {
        return logs.resolve(node.name() + "." + field + ".out");
    }

    /** Returns whether something accepts connections at the address. */
    boolean listens(InetSocketAddress address) {
        return direct.get().during(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(NodeValues.current(address), CONNECT_MILLIS);
                return true;
            } catch (IOException e) {
                return false;
            }
        });
    }

    synchronized void omitSetup() {
        setUp = true;
    }

    /** Runs the setup once, when every node listens on some port: that for clients may open only afterwards. */
    synchronized Optional<String> awaitSetup() {
        if (setUp) {
            return Optional.empty();
        }
        for (NodePlace place : places) {
            if (!listens(place.client()) && place.peerPorts().stream().noneMatch(this::listens)) {
                return Optional.of("the command setup waits for " + place.name() + " to listen at "
                        + NodeValues.text(place.client()));
            }
        }
        NodePlace first = places.stream()
                .filter(place -> !Backends.includes(place.name()))
                .findFirst()
                .orElseThrow();
        run("setup", programs.setup().orElseThrow(), first).failure().ifPresent(failure -> {
            Path output = output("setup", first);
            throw new HarnessFailure(failure + (Files.exists(output) ? "; its output is in " + output : ""));
        });
        setUp = true;
        return Optional.empty();
    }

    /** Looks whether the node listens for clients and its ready command succeeds. */
    Optional<String> awaitReady(NodePlace node) {
        if (!listens(node.client())) {
            return Optional.of("nothing listens at " + NodeValues.text(node.client()));
        }
        long startNanos = System.nanoTime();
        Optional<CommandResult> ready = readyCommand(node).map(command -> run("ready", command, node));
        readyTimes.put(node.name(), Duration.ofNanos(System.nanoTime() - startNanos));
        ready.filter(CommandResult::couldNotRun).flatMap(CommandResult::failure).ifPresent(failure -> {
            throw new HarnessFailure(failure);
        });
        return ready.flatMap(CommandResult::failure);
    }

    private Optional<Template> readyCommand(NodePlace node) {
        return programs.ofRole(node.name(), "ready").or(programs::ready);
    }

    /** Returns whether the ready command succeeds within this time beyond its usual one; empty if there is none. */
    Optional<Boolean> isReady(NodePlace node, Duration within) {
        Duration limit =
                within.plus(readyTimes.getOrDefault(node.name(), Duration.ZERO).multipliedBy(2));
        return readyCommand(node)
                .map(ready -> programs.commandOf(ready, values(node)))
                .map(command -> direct.get()
                                .during(() -> Exec.ask(command, limit))
                                .status()
                                .orElse(1)
                        == 0);
    }

    /** Tries the leader command when the last node serves: one that never works would misdirect every fault. */
    synchronized Optional<String> awaitLeaderCommand(NodePlace serving) {
        if (leaderWorks || !serving.equals(places.get(places.size() - 1))) {
            return Optional.empty();
        }
        Optional<String> failure = leader.ask().isEmpty() ? leader.failure() : Optional.empty();
        long firstNanos = leaderTriedNanos.orElseGet(System::nanoTime);
        leaderTriedNanos = Optional.of(firstNanos);
        if (failure.isPresent() && System.nanoTime() - firstNanos > LEADER_FAILS_MAX.toNanos()) {
            throw new HarnessFailure("all nodes serve, but " + failure.get());
        }
        leaderWorks = failure.isEmpty();
        return failure;
    }

    /** Returns the leaders as the command names them now; none if there is no such command. */
    List<String> leaders() {
        return programs.leader().or(programs::leaders).isPresent() ? leader.ask() : List.of();
    }
}
