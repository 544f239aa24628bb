package io.minos.scenarios.cluster;

import io.minos.nemesis.internal.Deadline;
import io.minos.nemesis.process.Host;
import io.minos.scenarios.container.internal.ComposeProject;
import io.minos.scenarios.container.internal.ComposeSection;
import io.minos.scenarios.container.internal.ComposeService;
import io.minos.scenarios.container.internal.TrialStart;
import io.minos.scenarios.process.Pause;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Brings a project up as Compose would: by {@code depends_on}, health checks and restart policies. Afterwards none of
 * these applies, so that only faults stop and start the nodes.
 */
final class ContainerStart {
    private static final Duration WITHIN = Duration.ofMinutes(5);
    private static final Duration LISTENS_WITHIN = Duration.ofSeconds(90);
    private static final Duration EXPLAINED_AFTER = Duration.ofSeconds(15);
    private static final Duration BACKEND_WITHIN = Duration.ofSeconds(15);
    private static final int STARTS_MAX = 8;

    private final ComposeProject project;
    private final ComposeSection section;
    private final Map<String, ContainerNode> containers;
    /** The exit status of each service that has ended. */
    private final Map<String, Integer> exits = new HashMap<>();
    private final Map<String, Integer> starts = new LinkedHashMap<>();
    private final Map<String, Long> startedNanos = new HashMap<>();
    private final Set<String> healthy = new HashSet<>();
    private final Set<String> completed = new HashSet<>();
    private boolean isOver;

    ContainerStart(ComposeProject project, ComposeSection section, Map<String, ContainerNode> containers) {
        this.project = project;
        this.section = section;
        this.containers = containers;
    }

    /** Starts a project outside of a run; see {@link TrialStart.Starter}. */
    static Closeable withoutRun(ComposeProject project, ComposeSection section, Path logs,
            BiConsumer<String, Integer> exits) throws IOException {
        Map<String, ContainerNode> containers = new HashMap<>();
        var start = new ContainerStart(project, section, containers);
        for (ComposeService service : project.services()) {
            String name = service.name();
            containers.put(name, new ContainerNode(project, name, Optional.empty(), Host.HERE, () -> false,
                    logs.resolve(name + ".out"), (status, wanted) -> {
                        start.takesExit(name, status);
                        exits.accept(name, status);
                    }));
        }
        Closeable following = () -> containers.values().forEach(ContainerNode::abandon);
        try {
            start.perform(delay -> { });
            return following;
        } catch (IOException | RuntimeException e) {
            following.close();
            throw e;
        }
    }

    /** Returns whether this exit belongs to the start, and so not to the history. */
    synchronized boolean takesExit(String service, int status) {
        exits.put(service, status);
        return !isOver;
    }

    private synchronized Optional<Integer> nextExit(String service) {
        return Optional.ofNullable(exits.remove(service));
    }

    private synchronized boolean finish() {
        isOver = exits.isEmpty();
        return isOver;
    }

    /** Returns when all services have been started, and the nodes listen. */
    void perform(Consumer<String> delays) throws IOException {
        long began = System.nanoTime();
        while (true) {
            List<String> awaited = new ArrayList<>();
            for (ComposeService service : project.services()) {
                advance(service).ifPresent(awaited::add);
            }
            if (awaited.isEmpty() && finish()) {
                return;
            } else if (System.nanoTime() - began > WITHIN.toNanos()) {
                throw project.refusal("after " + WITHIN.toMinutes() + " minutes, " + String.join(", and ", awaited));
            } else if (System.nanoTime() - began > EXPLAINED_AFTER.toNanos() && !awaited.isEmpty()) {
                delays.accept(awaited.get(0));
            }
            Pause.millis(200);
        }
    }

    /** Starts the service if it is due, and returns what it still waits for. */
    private Optional<String> advance(ComposeService service) throws IOException {
        String name = service.name();
        ContainerNode container = containers.get(name);
        Optional<Integer> exit = nextExit(name);
        if (exit.equals(Optional.of(0)) && !section.members().containsValue(name)) {
            completed.add(name);
        } else if (exit.isPresent() && (!service.hasRestartPolicy() || starts.get(name) == STARTS_MAX)) {
            throw project.refusal(name + " ended while the cluster started, with " + container.lastWords()
                    + (exit.get() == 0 ? "; a service that is meant to end cannot be a node or a backend" : ""));
        } else if (exit.isPresent()) {
            // The checks of logs would take a failed start for a crash.
            Files.move(container.log(), container.log().resolveSibling(name + ".failed-start.out"),
                    StandardCopyOption.REPLACE_EXISTING);
            Pause.millis(200L << starts.get(name));
            start(name);
        } else if (!starts.containsKey(name)) {
            for (ComposeService other : project.services()) {
                if (!meets(other, service.awaits(other))) {
                    return Optional.of(name + " waits for " + other.name() + " (" + service.awaits(other) + ")");
                }
            }
            start(name);
        }
        if (container.listens() || !section.nodes().contains(name)) {
            return Optional.empty();
        } else if (System.nanoTime() - startedNanos.get(name) > LISTENS_WITHIN.toNanos()) {
            throw project.refusal(name + " listens on no address that others can reach; " + container.lastWords());
        }
        return Optional.of(name + " does not listen yet, or only on loopback");
    }

    private void start(String service) throws IOException {
        starts.merge(service, 1, Integer::sum);
        startedNanos.put(service, System.nanoTime());
        containers.get(service).start();
    }

    /** Returns the service's position in the first start. */
    int rank(String service) {
        return List.copyOf(starts.keySet()).indexOf(service);
    }

    /** Waits until each service that this one depends on is up again, has ended, or takes too long. */
    void awaitDependencies(String service) {
        ComposeService waiting = project.services().stream().filter(one -> one.name().equals(service)).findAny()
                .orElseThrow();
        for (ComposeService other : project.services()) {
            String condition = waiting.awaits(other);
            ContainerNode container = containers.get(other.name());
            if (condition.equals(ComposeService.HEALTHY)) {
                Deadline.await(LISTENS_WITHIN, () -> !container.isAlive() || project.isHealthy(other));
            } else if (!condition.isEmpty() && section.backends().contains(other.name())) {
                // Only backends count, because a peer may not listen until this service runs.
                Deadline.await(BACKEND_WITHIN, () -> !container.isAlive() || container.isUp());
            }
            if (completed.contains(other.name()) && !condition.isEmpty()) {
                awaitDependencies(other.name());
            }
        }
    }

    private boolean meets(ComposeService service, String condition) {
        String name = service.name();
        return switch (condition) {
            case "" -> true;
            case ComposeService.COMPLETED -> completed.contains(name);
            case ComposeService.HEALTHY -> healthy.contains(name) || completed.contains(name)
                    || (containers.get(name).isAlive() && project.isHealthy(service) && healthy.add(name));
            default -> starts.containsKey(name);
        };
    }
}
