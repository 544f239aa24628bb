package io.minos.scenarios.cluster;

import io.minos.nemesis.process.FileWatch;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.TiedProcess;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.scenario.compose.ComposeProgram;
import io.minos.scenarios.scenario.compose.ComposeProject;
import io.minos.scenarios.scenario.compose.ContainerDisks;
import io.minos.scenarios.scenario.compose.HealthMonitor;
import io.minos.scenarios.scenario.compose.RestartPolicy;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * A container as a node. What runs here is the engine's {@code start --attach}, which passes the container's output
 * on and ends with its exit status.
 */
final class ContainerNode extends NodeProcess {
    private static final long SECONDS_MAX = 60;
    private static final String START = "+ start ";
    private static final int ATTEMPTS = 6;

    private final ComposeProject project;
    private final String service;
    /** The name of the node or backend; empty for any other service. */
    private final Optional<String> node;

    private final Host machine;
    /** Is present for a node or a backend. */
    private final Optional<StartLine> start;

    private final Set<String> startTimes = new HashSet<>();
    private final RestartPolicy policy;
    private volatile Optional<HealthMonitor> health = Optional.empty();
    private volatile long startedNanos;
    private volatile String container = "";
    private volatile long pid;
    private volatile boolean hasListened;
    private volatile boolean wasDetached;
    private volatile CompletableFuture<?> ended = CompletableFuture.completedFuture(null);

    /** @param machine sees the container's processes, and may send them signals */
    ContainerNode(
            ComposeProject project,
            String service,
            Optional<String> node,
            Host machine,
            Optional<StartLine> start,
            Path log,
            BiConsumer<Integer, Boolean> onExit) {
        super(service, List.of(), Set.of(), log, onExit);
        this.project = project;
        this.service = service;
        this.node = node;
        this.machine = machine;
        this.start = start;
        policy = new RestartPolicy(project.service(service));
    }

    @Override
    boolean start() throws IOException {
        if (!ProcFs.alive(pid)) {
            awaitOutput(); // The engine takes a moment to notice the end of a container.
        }
        return super.start();
    }

    @Override
    TiedProcess launch(ProcessBuilder builder, Map<String, String> variables, Optional<FileWatch> watch)
            throws IOException {
        if (start.isPresent()) {
            project.useImageOf((ComposeProgram) start.get().program(), service);
        }
        container = start.filter(StartLine::isJoining).isPresent()
                ? project.joiningContainer(service)
                : project.container(service);
        List<String> words = project.engine().words("start", "--attach", container);
        Files.writeString(log(), START + service + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        builder.command(words).redirectOutput(ProcessBuilder.Redirect.PIPE);
        // A container that has only lost its client still has its recorder.
        Optional<ContainerDisks> disks = project.disks().filter(any -> node.isPresent() && !ProcFs.alive(pid));
        if (disks.isPresent()) {
            disks.get().beforeStart(node.orElseThrow());
        }
        // Podman refuses to start a container while it cleans up after the last exit. That is no exit of the node.
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Waits.sleep(500L * attempt);
            project.names().add(List.of(service));
            health = project.healthMonitor(service);
            startedNanos = System.nanoTime();
            TiedProcess attached = TiedProcess.startEngineClient(builder);
            attached.root().getOutputStream().close();
            ended = CompletableFuture.runAsync(
                    () -> {
                        copyOutput(attached.root());
                        project.names().remove(service);
                    },
                    task -> Daemons.start("log", task));
            boolean started = false;
            try {
                if (awaitStart(attached.root())) {
                    if (disks.isPresent()) {
                        disks.get().started(node.orElseThrow(), container, pid);
                    }
                    health.ifPresent(monitor -> project.watch(monitor, container, attached.root()));
                    started = true;
                    return attached;
                }
                awaitOutput();
            } finally {
                if (!started) {
                    attached.end();
                }
            }
        }
        throw new IOException("the engine does not start " + service + ": " + lastError()
                + "; check that its image has the entrypoint and the mount points that the file names");
    }

    /** Returns whether the engine has started the container, which may have ended again. */
    private boolean awaitStart(Process attached) throws IOException {
        Deadline deadline = Deadline.after(Duration.ofSeconds(SECONDS_MAX));
        while (!deadline.hasPassed()) {
            Waits.sleep(100);
            boolean isOver = !attached.isAlive();
            String[] state = project.engine()
                    .run(
                            "container",
                            "inspect",
                            "--format={{if .State.Running}}{{.State.Pid}}{{else}}0{{end}} {{.State.StartedAt}}",
                            container)
                    .split(" ", 2);
            pid = Long.parseLong(state[0]);
            if (isOver || ProcFs.alive(pid)) {
                return (startTimes.add(state[1]) && !state[1].startsWith("0001-")) || !isOver;
            }
        }
        throw new IOException("the engine has not started " + service + " within " + SECONDS_MAX + " s");
    }

    /** If the container still runs, the engine's client has failed and the node has not crashed. */
    @Override
    synchronized boolean wasWanted(TiedProcess attached) {
        if (super.wasWanted(attached)) {
            return true;
        }
        boolean runsOn = ProcFs.alive(pid);
        if (runsOn) {
            wasDetached = true;
        }
        return runsOn;
    }

    /** Returns whether the container has run for a while without Minos seeing its output and its exit. */
    boolean wasDetached() {
        return wasDetached;
    }

    /** The line that marks a start is no word of the node's. */
    @Override
    synchronized String lastError() {
        String line = super.lastError();
        return line.equals(START + service) ? "nothing on stdout or stderr" : line;
    }

    private void copyOutput(Process attached) {
        try (var lines = attached.inputReader(StandardCharsets.UTF_8);
                var to = new FileOutputStream(log().toFile(), true)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                to.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            }
            Waits.unlessInterrupted(() -> attached.waitFor(SECONDS_MAX, TimeUnit.SECONDS));
        } catch (IOException e) {
            // The pipe is closed when the run is abandoned.
        }
    }

    @Override
    void awaitOutput() {
        ended.completeOnTimeout(null, SECONDS_MAX, TimeUnit.SECONDS).join();
    }

    @Override
    synchronized OptionalLong pid() {
        return isAlive() && ProcFs.alive(pid) ? OptionalLong.of(pid) : OptionalLong.empty();
    }

    /** Returns the monitor of the last start; empty before that, or if the service has no health check. */
    Optional<HealthMonitor> health() {
        return health;
    }

    Duration sinceStart() {
        return Duration.ofNanos(System.nanoTime() - startedNanos);
    }

    /** Call this once for each unexpected exit. */
    Optional<Placement.Restart> restartAfter(int status) {
        return policy.afterExit(status, sinceStart()).map(delay -> new Placement.Restart(policy.name(), delay));
    }

    boolean listens() {
        boolean listens = project.listeners(service).stream()
                .anyMatch(at -> !at.getAddress().isLoopbackAddress());
        if (listens) {
            hasListened = true;
        }
        return listens;
    }

    /** Returns what can be known without a client: it runs, and it listens if it has ever done so. */
    boolean isUp() {
        return ProcFs.state(pid).filter(state -> "TtZX".indexOf(state) < 0).isPresent() && (listens() || !hasListened);
    }

    @Override
    int kill() throws IOException {
        long first = pid().orElseThrow(() -> new IOException(service + " does not run"));
        TiedProcess victim = victim();
        // The kernel kills all processes of a container with its first one.
        machine.run("kill -s KILL \"$1\"", Long.toString(first));
        return statusOf(victim);
    }

    @Override
    void end() throws IOException {
        try {
            kill();
        } catch (IOException e) {
            if (ProcFs.alive(pid)) {
                throw e;
            }
        }
        awaitOutput();
        super.end();
    }

    @Override
    void stop(int seconds) throws IOException {
        if (pid().isPresent()) {
            TiedProcess victim = victim();
            project.stop(service, container, seconds);
            statusOf(victim);
        }
        awaitOutput();
    }

    private int statusOf(TiedProcess victim) throws IOException {
        if (!hasEnded(victim, SECONDS_MAX)) {
            throw new IOException("the container of " + service + " does not end");
        }
        awaitOutput();
        return victim.root().exitValue();
    }
}
