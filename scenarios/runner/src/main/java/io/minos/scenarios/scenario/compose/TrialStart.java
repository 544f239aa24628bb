package io.minos.scenarios.scenario.compose;

import io.minos.nemesis.process.InetSocket;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.store.StoreProgram;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** Starts a private copy of a stack, as a run does, and watches which services listen, connect and end. */
public final class TrialStart {
    private static final Duration WITHIN = Duration.ofMinutes(3);
    /** The trial ends when nothing has changed for so long. */
    private static final Duration SETTLED = Duration.ofSeconds(2);
    /** The same while an expected port is closed. Cassandra waits for half a minute before it opens its last one. */
    private static final Duration GIVEN_UP = Duration.ofSeconds(45);

    /** Brings the services of a project up. */
    @FunctionalInterface
    public interface Starter {
        /**
         * Returns when all have been started. Closing the result stops following them.
         *
         * @param exits gets each service that ends, with its status
         */
        Closeable start(ComposeProject project, ComposeSection section, Path logs, BiConsumer<String, Integer> exits)
                throws IOException;
    }

    /**
     * @param listens the ports that others can reach
     * @param dialed the ports to which it has connected, by service
     */
    record Seen(boolean hasCompleted, Set<Integer> listens, Map<String, Set<Integer>> dialed) {}

    private final ComposeProject project;
    private final Map<String, Integer> exits = new ConcurrentHashMap<>();
    private final Map<String, Seen> seen = new HashMap<>();

    private TrialStart(ComposeProject project) {
        this.project = project;
    }

    /** @param isReady says whether a service that listens at these ports has opened all that it is expected to */
    static Map<String, Seen> perform(ComposeSection section, Starter starter, BiPredicate<String, Set<Integer>> isReady)
            throws IOException {
        StoreProgram unused =
                ComposeProgram.builtIn().values().iterator().next().clients(""); // No client starts.
        try (var project = new ComposeProject(new ComposeProgram(section, unused), Optional.empty())) {
            var trial = new TrialStart(project);
            Closeable following = starter.start(
                    project,
                    ComposeSection.of(section.files().get(0)),
                    Files.createDirectory(project.privateDirectory().resolve("logs")),
                    trial.exits::put);
            try (following) {
                trial.watch(isReady);
            }
            return trial.seen;
        }
    }

    private void watch(BiPredicate<String, Set<Integer>> isReady) throws IOException {
        long began = System.nanoTime();
        long changed = began;
        while (System.nanoTime() - began < WITHIN.toNanos()) {
            for (ComposeService service : project.services()) {
                Seen now = look(service.name());
                if (!now.equals(seen.put(service.name(), now))) {
                    changed = System.nanoTime();
                }
            }
            boolean areReady = seen.entrySet().stream()
                    .allMatch(one ->
                            exits.containsKey(one.getKey()) || isReady.test(one.getKey(), one.getValue().listens));
            if (System.nanoTime() - changed > (areReady ? SETTLED : GIVEN_UP).toNanos()) {
                return;
            }
            Waits.sleep(200);
        }
    }

    private Seen look(String service) throws IOException {
        Map<String, Set<Integer>> dialed = new HashMap<>();
        Optional.ofNullable(seen.get(service))
                .ifPresent(
                        earlier -> earlier.dialed.forEach((other, ports) -> dialed.put(other, new HashSet<>(ports))));
        Path tables = Path.of("/proc/" + project.sandbox(service).pid(), "net");
        String sockets = Files.readString(tables.resolve("tcp"))
                + (Files.exists(tables.resolve("tcp6")) ? Files.readString(tables.resolve("tcp6")) : "");
        for (InetSocket socket : InetSocket.parse(sockets, (local, remote, inode) -> remote != 0)) {
            seen.forEach((other, its) -> {
                if (project.sandbox(other)
                                .address()
                                .equals(socket.remote().getAddress().getHostAddress())
                        && !other.equals(service)
                        && its.listens.contains(socket.remote().getPort())) {
                    dialed.computeIfAbsent(other, any -> new HashSet<>())
                            .add(socket.remote().getPort());
                }
            });
        }
        Set<Integer> listens = project.listeners(service).stream()
                .filter(at -> !at.getAddress().isLoopbackAddress())
                .map(InetSocketAddress::getPort)
                .collect(Collectors.toSet());
        return new Seen(exits.getOrDefault(service, 1) == 0 && listens.isEmpty(), listens, dialed);
    }
}
