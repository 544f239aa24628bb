package io.minos.scenarios.cluster;

import io.minos.nemesis.process.Host;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.scenario.compose.ComposeProject;
import io.minos.scenarios.scenario.compose.ComposeSection;
import io.minos.scenarios.scenario.compose.ComposeService;
import io.minos.scenarios.scenario.compose.HealthMonitor;
import io.minos.scenarios.scenario.compose.HealthMonitor.Status;
import io.minos.scenarios.scenario.compose.TrialStart;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a project up as {@code compose up --wait} would: by {@code depends_on}, health checks and restart policies.
 * Afterwards it keeps up the services that no fault hits, and the exits of the others go into the history.
 */
public final class ContainerStart {
    private static final Logger logger = LoggerFactory.getLogger(ContainerStart.class);
    private static final Duration WITHIN = Duration.ofMinutes(5);
    private static final Duration LISTENS_WITHIN = Duration.ofSeconds(90);
    private static final Duration EXPLAINED_AFTER = Duration.ofSeconds(15);
    private static final Duration BACKEND_WITHIN = Duration.ofSeconds(15);
    /** A health check that no service awaits may form the cluster, so the load waits for its probes of this age. */
    private static final Duration PROBES_AWAITED = Duration.ofSeconds(45);

    private static final int FAILURES_MAX = 10;

    private final ComposeProject project;
    private final ComposeSection section;
    private final Map<String, ContainerNode> containers;
    /** The exit status of each service that has ended. */
    private final Map<String, Integer> exits = new HashMap<>();

    private final Map<String, Integer> failures = new HashMap<>();
    private final List<String> started = new ArrayList<>();
    private final Set<String> healthy = new HashSet<>();
    private final Set<String> completed = new HashSet<>();
    private volatile Optional<IOException> failedRestart = Optional.empty();
    private boolean isOver;

    ContainerStart(ComposeProject project, ComposeSection section, Map<String, ContainerNode> containers) {
        this.project = project;
        this.section = section;
        this.containers = containers;
    }

    /** Starts a project outside of a run; see {@link TrialStart.Starter}. */
    public static Closeable withoutRun(
            ComposeProject project, ComposeSection section, Path logs, BiConsumer<String, Integer> exits)
            throws IOException {
        Map<String, ContainerNode> containers = new HashMap<>();
        var start = new ContainerStart(project, section, containers);
        for (ComposeService service : project.services()) {
            String name = service.name();
            containers.put(
                    name,
                    new ContainerNode(
                            project,
                            name,
                            Optional.empty(),
                            Host.HERE,
                            Optional.empty(),
                            logs.resolve(name + ".out"),
                            (status, wanted) -> {
                                start.takesExit(name, status);
                                exits.accept(name, status);
                            }));
        }
        Closeable following = () -> containers.values().forEach(ContainerNode::abandon);
        try {
            start.perform(delay -> {});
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

    /** Returns when all services have been started, the nodes listen, and the health checks have a result. */
    void perform(Consumer<String> delays) throws IOException {
        long began = System.nanoTime();
        while (true) {
            startDue();
            List<String> awaited = new ArrayList<>();
            for (ComposeService service : project.services()) {
                Optional<Integer> exit = nextExit(service.name());
                if (exit.isPresent()) {
                    handleExit(service, exit.get());
                }
                awaitedOf(service).ifPresent(awaited::add);
            }
            if (failedRestart.isPresent()) {
                throw failedRestart.get();
            } else if (awaited.isEmpty() && finish()) {
                return;
            } else if (System.nanoTime() - began > WITHIN.toNanos()) {
                throw project.refusal("after " + WITHIN.toMinutes() + " minutes, " + String.join(", and ", awaited));
            } else if (System.nanoTime() - began > EXPLAINED_AFTER.toNanos() && !awaited.isEmpty()) {
                delays.accept(awaited.get(0));
            }
            Waits.sleep(100);
        }
    }

    /** Compose starts these services faster than Minos does, so their names resolve before the first one runs. */
    private void startDue() throws IOException {
        int first = started.size();
        for (int before = -1; before < started.size(); ) {
            before = started.size();
            for (ComposeService service : project.services()) {
                if (!started.contains(service.name()) && unmet(service).isEmpty()) {
                    started.add(service.name());
                }
            }
        }
        List<String> due = started.subList(first, started.size());
        project.names().add(due);
        for (String service : due) {
            containers.get(service).start();
        }
    }

    private void handleExit(ComposeService service, int status) throws IOException {
        String name = service.name();
        ContainerNode container = containers.get(name);
        Optional<Placement.Restart> restart = container.restartAfter(status);
        if (status == 0 && !section.members().containsValue(name)) {
            completed.add(name);
            if (isJob(service)) {
                return;
            }
        } else if (restart.isEmpty() || failures.merge(name, 1, Integer::sum) == FAILURES_MAX) {
            throw project.refusal(name + " ended while the cluster started, with " + container.lastWords()
                    + (status == 0 ? "; a service that is meant to end cannot be a node or a backend" : ""));
        } else {
            // The checks of logs would take a failed start for a crash.
            Files.move(
                    container.log(),
                    container.log().resolveSibling(name + ".failed-start.out"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        restart.ifPresent(due -> startAfter(due.delay(), container));
    }

    private boolean isJob(ComposeService service) {
        return project.services().stream()
                .anyMatch(other -> other.awaits(service).equals(ComposeService.COMPLETED));
    }

    /** Takes an exit after the start, of a service that is neither a node nor a backend. */
    void restartUnlisted(String service, int status) {
        Optional<Placement.Restart> restart = containers.get(service).restartAfter(status);
        if (status != 0) {
            logger.warn(
                    "{} has ended with status {} and {}; list it under cluster.compose.backends to have its exits"
                            + " judged",
                    service,
                    status,
                    restart.isPresent() ? "starts again" : "stays down");
        }
        restart.ifPresent(due -> startAfter(due.delay(), containers.get(service)));
    }

    private void startAfter(Duration delay, ContainerNode container) {
        Daemons.start("restart", () -> {
            try {
                if (Deadline.pause(delay.toMillis())) {
                    container.start();
                }
            } catch (IOException e) {
                failedRestart = Optional.of(e);
            }
        });
    }

    Optional<IOException> failedRestart() {
        return failedRestart;
    }

    /** Returns what the start still waits for, of this service. */
    private Optional<String> awaitedOf(ComposeService service) {
        String name = service.name();
        ContainerNode container = containers.get(name);
        if (!started.contains(name)) {
            return Optional.of(name + " waits"
                    + unmet(service)
                            .map(other -> " for " + other.name() + " (" + service.awaits(other)
                                    + healthOf(other)
                                            .map(health -> ": " + health.reason())
                                            .orElse("") + ")")
                            .orElse(""));
        } else if (!container.isAlive()) {
            return section.members().containsValue(name) ? Optional.of(name + " has ended") : Optional.empty();
        } else if (!container.listens() && section.nodes().contains(name)) {
            if (container.sinceStart().compareTo(LISTENS_WITHIN) > 0) {
                throw project.refusal(name + " listens on no address that others can reach; " + container.lastWords());
            }
            return Optional.of(name + " does not listen yet, or only on loopback");
        }
        return healthOf(service)
                .filter(health -> health.status() == Status.STARTING
                        && health.nextProbeAge().compareTo(PROBES_AWAITED) <= 0)
                .map(health -> name + " is not healthy yet: " + health.reason());
    }

    private Optional<HealthMonitor> healthOf(ComposeService service) {
        return containers.get(service.name()).health();
    }

    /** Returns the service's position in the first start. */
    int rank(String service) {
        return started.indexOf(service);
    }

    /** Waits until each service that this one depends on is up again, has ended, or takes too long. */
    void awaitDependencies(String service) {
        ComposeService waiting = project.service(service);
        for (ComposeService other : project.services()) {
            String condition = waiting.awaits(other);
            ContainerNode container = containers.get(other.name());
            if (condition.equals(ComposeService.HEALTHY)) {
                Deadline.await(
                        LISTENS_WITHIN,
                        () -> !container.isAlive()
                                || container
                                        .health()
                                        .filter(health -> health.status() == Status.STARTING)
                                        .isEmpty());
            } else if (!condition.isEmpty() && section.backends().contains(other.name())) {
                // Only backends count, because a peer may not listen until this service runs.
                Deadline.await(BACKEND_WITHIN, () -> !container.isAlive() || container.isUp());
            }
            if (completed.contains(other.name()) && !condition.isEmpty()) {
                awaitDependencies(other.name());
            }
        }
    }

    /** Returns the first service whose condition in {@code depends_on} keeps this one from starting. */
    private Optional<ComposeService> unmet(ComposeService service) {
        return project.services().stream()
                .filter(other -> !meets(other, service))
                .findFirst();
    }

    private boolean becomesHealthy(ComposeService service, ComposeService waiting) {
        if (!containers.get(service.name()).isAlive()) {
            return false;
        }
        Status status = healthOf(service).map(HealthMonitor::status).orElse(Status.HEALTHY);
        if (status == Status.UNHEALTHY && waiting.requires(service)) {
            throw project.refusal(waiting.name() + " cannot start, because " + service.name() + " is unhealthy: "
                    + healthOf(service).orElseThrow().reason() + "; correct the check, or give it a start_period");
        } else if (status == Status.HEALTHY) {
            healthy.add(service.name());
        }
        return status != Status.STARTING;
    }

    private boolean meets(ComposeService service, ComposeService waiting) {
        String name = service.name();
        return switch (waiting.awaits(service)) {
            case "" -> true;
            case ComposeService.COMPLETED -> completed.contains(name);
            case ComposeService.HEALTHY ->
                healthy.contains(name) || completed.contains(name) || becomesHealthy(service, waiting);
            default -> started.contains(name);
        };
    }
}
