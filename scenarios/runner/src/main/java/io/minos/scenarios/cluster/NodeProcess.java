package io.minos.scenarios.cluster;

import io.minos.checker.check.profile.LineKind;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.OlderProfiles;
import io.minos.format.output.Artifacts;
import io.minos.nemesis.process.FileWatch;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ProcessTable;
import io.minos.nemesis.process.TiedProcess;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.ProcessorMeter;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.cluster.node.EnglishMessages;
import io.minos.scenarios.logs.LastError;
import io.minos.scenarios.logs.LogStamper;
import io.minos.scenarios.logs.assertion.AssertionCollector;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One node's process, through its deaths and restarts, each time with all that comes of it: a wrapper script and its server are
 * one node, which lives as long as what was started. Its output goes to one log, appended. Thread-safe.
 */
class NodeProcess {
    private static final long LAST_LOG_BYTES = 256 << 10;

    private final String node;
    private final Supplier<List<String>> command;
    private final Set<String> unset;
    private final Path log;
    private final BiConsumer<Integer, Boolean> onExit;
    private @Nullable TiedProcess process;
    /** The size of the log when the process was last started. */
    private long earlierLogBytes;
    private @Nullable LogStamper stamper;
    private long reportedPid;
    private boolean endWanted;
    private boolean abandoned;
    private Supplier<LogFormat> logs = () -> OlderProfiles.of("").logs();
    private Supplier<Optional<String>> stopSignal = Optional::empty;
    private Supplier<Map<String, String>> secrets = Map::of;
    private Supplier<Optional<FileWatch>> watch = Optional::empty;

    /** With the same command each time. */
    NodeProcess(String node, List<String> command, Set<String> unset, Path log, BiConsumer<Integer, Boolean> onExit) {
        this(node, () -> command, unset, log, onExit);
    }

    /**
     * @param command asked before each start
     * @param unset variables of our environment that it does not get
     * @param onExit told of every end with the exit status and whether it was wanted; on some thread of the JVM's
     */
    NodeProcess(String node, Supplier<List<String>> command, Set<String> unset, Path log, BiConsumer<Integer, Boolean> onExit) {
        this.node = node;
        this.command = command;
        this.unset = Set.copyOf(unset);
        this.log = log;
        this.onExit = onExit;
    }

    /** Gives it the secrets of its start line, and makes it stop and read its log by the store's profile. */
    synchronized NodeProcess startedBy(StartLine start) {
        StoreProgram program = start.program();
        secrets = start::secrets;
        stopSignal = () -> ProgramProfile.of(start.program().profile()).stopSignal();
        logs = () -> ProgramProfile.of(program.profile()).judging(program.name()).logs();
        return this;
    }

    /** @param next is asked at each start, for the watch that learns which files the node uses */
    synchronized NodeProcess watchedBy(Supplier<Optional<FileWatch>> next) {
        watch = next;
        return this;
    }

    /** Starts it unless it runs. */
    synchronized boolean start() throws IOException {
        awaitReportOfCrash();
        if (isAlive()) {
            return false;
        }
        if (abandoned) {
            throw new IOException(node + " is not started again: the run is over");
        }
        if (process != null) {
            process.end(); // what is left of its last life may hold its ports
        }
        endWanted = false;
        earlierLogBytes = log.toFile().length();
        var builder = new ProcessBuilder(command.get())
                .redirectErrorStream(true)
                .redirectOutput(Artifacts.outputTo(log));
        builder.environment().keySet().removeAll(unset);
        EnglishMessages.setIn(builder.environment());
        if (stamper != null) {
            stamper.close();
        }
        var stamps = new LogStamper(log);
        stamper = stamps;
        TiedProcess started;
        try {
            started = launch(builder, secrets.get(), watch.get());
        } catch (IOException | RuntimeException e) {
            stamps.close();
            throw e;
        }
        process = started;
        ProcessorMeter.assign(started.root(), ProcessorMeter.Role.NODES);
        Daemons.afterExit(started.root(), () -> exited(started, stamps));
        return true;
    }

    /** Starts the node's command, whose end is the node's. */
    TiedProcess launch(ProcessBuilder builder, Map<String, String> variables, Optional<FileWatch> watch)
            throws IOException {
        builder.environment().putAll(variables);
        return AssertionCollector.start(builder, log, ready -> TiedProcess.start(ready, watch));
    }

    /** Waits until the log has all output of a process that has ended, if the process does not write it itself. */
    void awaitOutput() {}

    private void exited(TiedProcess ended, LogStamper stamps) {
        boolean wanted = wasWanted(ended);
        if (!wanted) {
            awaitOutput();
            endRest(ended);
        }
        stamps.close();
        onExit.accept(ended.root().exitValue(), wanted);
        synchronized (this) {
            reportedPid = ended.root().pid();
            notifyAll();
        }
    }

    /** The report quotes the log of the last process, so it has to come before the next process. */
    private synchronized void awaitReportOfCrash() {
        Deadline deadline = Deadline.after(Duration.ofSeconds(2));
        try {
            while (hasCrashed() && reportedPid != process.root().pid() && !deadline.hasPassed()) {
                wait(50);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized boolean wasWanted(TiedProcess ended) {
        return endWanted || process != ended;
    }

    private static List<String> endRest(TiedProcess of) {
        try {
            return of.end();
        } catch (IOException e) {
            return List.of(); // tried again, and told, when it is started again
        }
    }

    synchronized boolean isAlive() {
        return process != null && process.root().isAlive();
    }

    /** Returns whether it has ended although nobody asked it to. */
    synchronized boolean hasCrashed() {
        return process != null && !isAlive() && !endWanted;
    }

    synchronized OptionalLong pid() {
        return isAlive() ? OptionalLong.of(process.root().pid()) : OptionalLong.empty();
    }

    /** Time on a processor that what runs of it has taken so far. */
    Duration processorTime() {
        try {
            OptionalLong pid = pid();
            return pid.isEmpty() ? Duration.ZERO : ProcessTable.now().tree(pid.getAsLong()).stream().map(ProcessHandle::of).flatMap(Optional::stream)
                    .flatMap(handle -> handle.info().totalCpuDuration().stream()).reduce(Duration.ZERO, Duration::plus);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** SIGKILL; the exit status. */
    int kill() throws IOException {
        TiedProcess victim = victim();
        victim.end();
        return victim.root().exitValue();
    }

    /** The profile's signal or else SIGTERM, and SIGKILL when that does not help within {@code seconds}. */
    void stop(int seconds) throws IOException {
        TiedProcess victim = victim();
        if (sendStopSignal(Host.HERE, victim.root().pid())) {
            hasEnded(victim, seconds);
        } else {
            victim.terminate(seconds);
        }
        victim.end();
    }

    /** Returns false if the profile names no signal. */
    final boolean sendStopSignal(Host host, long pid) throws IOException {
        Optional<String> signal = stopSignal.get();
        if (signal.isPresent()) {
            host.run("kill -s \"$1\" \"$2\"", signal.get(), Long.toString(pid));
        }
        return signal.isPresent();
    }

    static boolean hasEnded(TiedProcess process, long seconds) throws IOException {
        return Waits.get(() -> process.root().waitFor(seconds, TimeUnit.SECONDS));
    }

    /** That it ends is wanted from now on. */
    final synchronized TiedProcess victim() throws IOException {
        if (process == null || !isAlive()) {
            throw new IOException(node + " does not run");
        }
        endWanted = true;
        ProcessorMeter.sampleNode(process.root());
        return process;
    }

    /** Kills whatever is left of the node, which may have ended already. */
    synchronized void end() throws IOException {
        endWanted = true;
        if (process != null) {
            process.end();
        }
    }

    /** Without telling, and for good; for a JVM that is going down. */
    synchronized void abandon() {
        endWanted = true;
        abandoned = true;
        if (process != null) {
            endRest(process);
        }
    }

    Path log() {
        return log;
    }

    /** Returns the line at the end of the last process's log that says best what went wrong. */
    synchronized String lastError() {
        return LastError.of(log, Math.max(earlierLogBytes, log.toFile().length() - LAST_LOG_BYTES),
                line -> logs.get().is(LineKind.EXIT_NOTICE, line));
    }

    /** Why it does not serve, as far as its end and its log tell, on one line. */
    synchronized String lastWords() {
        String logged = "its log " + log + " says last: " + lastError();
        if (process == null || isAlive()) {
            return logged;
        }
        String status = "exit status " + process.root().exitValue();
        // Minos's own helpers, such as the relay of an embedded adapter, are no mistake of the user's.
        List<String> left = endRest(process).stream().filter(one -> !one.startsWith("minos-")).toList();
        return status + ", " + logged
                + (left.isEmpty() ? "" : "; it left " + String.join(", ", left) + " behind (a wrapper has to stay as long as its node)");
    }
}
