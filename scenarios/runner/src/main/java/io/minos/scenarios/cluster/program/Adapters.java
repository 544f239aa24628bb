package io.minos.scenarios.cluster.program;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.HarnessFailure;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.scenario.maelstrom.Message;
import io.minos.scenarios.scenario.section.ClusterTrait;
import io.minos.scenarios.store.NodePlace;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** The adapters of a cluster: as many for each entrance as clients ask there at a time. Thread-safe. */
final class Adapters implements Closeable {
    /**
     * Clients try again at once, and an adapter that begins by connecting to a dead node costs a whole start. So the
     * rest after a failed start is this many times as long as that start took.
     */
    private static final int REST_FACTOR = 4;

    private static final long REST_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private record Failure(Deadline rest, String reason) {}

    private final Programs programs;
    private final Path directory;
    private final AtomicInteger clients = new AtomicInteger();
    private final Map<InetSocketAddress, Deque<Adapter>> idle = new ConcurrentHashMap<>();
    private final Map<InetSocketAddress, Failure> failures = new ConcurrentHashMap<>();
    private final Set<Adapter> all = ConcurrentHashMap.newKeySet();
    private volatile Map<String, String> settings = Map.of();
    private volatile boolean closed;
    private volatile Optional<Duration> lastStart = Optional.empty();

    /** @param directory for their logs, one for each node; the nodes' own logs are beside it */
    Adapters(Programs programs, Path directory) throws IOException {
        this.programs = programs;
        this.directory = Files.createDirectories(directory);
    }

    /**
     * One that nobody else uses until it is given back.
     *
     * @throws IOException none can be started now
     */
    Adapter take(NodePlace node, InetSocketAddress entrance) throws IOException {
        Deque<Adapter> free = idle.computeIfAbsent(entrance, any -> new ConcurrentLinkedDeque<>());
        for (Adapter adapter = free.poll(); adapter != null; adapter = free.poll()) {
            if (adapter.isUsable()) {
                return adapter;
            }
            end(adapter);
        }
        Failure last = failures.get(entrance);
        if (last != null && !last.rest().hasPassed()) {
            throw new IOException(last.reason());
        }
        long startNanos = System.nanoTime();
        try {
            Adapter adapter = started(node, entrance);
            lastStart = Optional.of(Duration.ofNanos(System.nanoTime() - startNanos));
            return adapter;
        } catch (IOException e) {
            long restNanos = Math.min(REST_NANOS_MAX, REST_FACTOR * (System.nanoTime() - startNanos));
            failures.put(entrance, new Failure(Deadline.after(Duration.ofNanos(restNanos)), e.getMessage()));
            throw e;
        }
    }

    Optional<Duration> lastStart() {
        return lastStart;
    }

    void useSettings(Map<String, String> values) {
        settings = values;
    }

    private Adapter started(NodePlace node, InetSocketAddress entrance) throws IOException {
        String name = node.name();
        String client = "c" + clients.incrementAndGet();
        Adapter adapter = isEmbedded()
                ? Adapter.connect(entrance, log(name), name, client)
                : Adapter.start(
                        programs.loggedCommand(
                                programs.ofRole(name, "adapter").orElse(programs.adapter()),
                                NodeValues.ofAdapter(node, entrance, settings)),
                        log(name),
                        name,
                        client,
                        NodeValues.tier(node, name));
        all.add(adapter);
        if (closed) {
            end(adapter);
            throw new IOException("the run is over");
        }
        return adapter;
    }

    /** Returns a line for a shell that starts an adapter, and sends it this request. */
    String shellCommand(NodePlace node, InetSocketAddress address, ObjectNode request) {
        String name = node.name();
        List<String> messages = List.of(
                new Message("c1", name, Adapter.init(name, NodeValues.tier(node, name)))
                        .asking(1)
                        .line(),
                new Message("c1", name, request).asking(2).line());
        List<String> words = isEmbedded()
                ? EmbeddedRelay.client(address)
                : programs.ofRole(name, "adapter")
                        .orElse(programs.adapter())
                        .filled(NodeValues.ofAdapter(node, address, settings));
        return "(cd " + NextCommands.quoted(programs.directory().toString()) + " && printf '%s\\n' " + quoted(messages)
                + " | " + quoted(words) + ")";
    }

    private static String quoted(List<String> words) {
        return words.stream().map(NextCommands::quoted).collect(Collectors.joining(" "));
    }

    void giveBack(InetSocketAddress entrance, Adapter adapter) {
        if (adapter.isUsable()) {
            idle.get(entrance).push(adapter);
        } else {
            end(adapter);
        }
    }

    void end(Adapter adapter) {
        if (!all.contains(adapter)) {
            return;
        }
        try {
            adapter.close();
            all.remove(adapter);
        } catch (IOException e) {
            // tried again when all end
        }
    }

    private Path log(String node) {
        return (isEmbedded() ? directory.resolveSibling("") : directory).resolve(node + ".log");
    }

    private boolean isEmbedded() {
        return programs.traits().contains(ClusterTrait.EMBEDDED);
    }

    HarnessFailure complaint(String node, String what) {
        return Adapter.complaint(node, log(node), what);
    }

    @Override
    public void close() {
        closed = true;
        Daemons.runSideBySide(
                "end-adapter",
                all.stream().<Runnable>map(adapter -> () -> end(adapter)).toList());
    }
}
