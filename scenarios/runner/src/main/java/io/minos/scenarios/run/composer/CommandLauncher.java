package io.minos.scenarios.run.composer;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Event;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.Recorder;
import io.minos.checker.measure.assertion.CommandRole;
import io.minos.checker.measure.assertion.TestCommandsCheck;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.checker.measure.assertion.TestTemplate;
import io.minos.format.Quantities;
import io.minos.format.output.Artifacts;
import io.minos.nemesis.cluster.DataFiles;
import io.minos.nemesis.process.Placeholders;
import io.minos.nemesis.process.TiedProcess;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.node.CommandAccess;
import io.minos.scenarios.logs.LastError;
import io.minos.scenarios.logs.assertion.AssertionCollector;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Starts test commands, and records each as an operation whose key is the path of its log. It is thread-safe. */
public final class CommandLauncher implements AutoCloseable {
    /** The commands' working directory, relative to the run directory. It is kept whenever the nodes' data is. */
    public static final String WORK = TestCommandsWorkload.KIND + "/work";

    private static final int NAME_LENGTH_MAX = 100;

    private final TestCommandsWorkload workload;
    private final Path run;
    private final Recorder recorder;
    private final ProcessIds ids;
    private final Consumer<Event.Type> progress;
    private final List<CommandRelay> relays = new ArrayList<>();
    private final Map<String, String> environment;
    /** An {@code anytime_} command runs beside the drivers, and its requests must not be taken for theirs. */
    private final Map<String, String> directEnvironment;

    private final AtomicInteger runningDrivers = new AtomicInteger();
    private final AtomicBoolean hasReached = new AtomicBoolean();
    private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("test-command"));
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final boolean hasDrivers;
    private int started;
    private volatile boolean killed;

    /** Creates the working directory. The type of each event that it records goes to {@code progress}. */
    public CommandLauncher(
            TestCommandsWorkload workload,
            Path run,
            CommandAccess cluster,
            Recorder recorder,
            ProcessIds ids,
            Consumer<Event.Type> progress)
            throws IOException {
        this.workload = workload;
        this.run = run.toAbsolutePath();
        this.recorder = recorder;
        this.ids = ids;
        this.progress = progress;
        hasDrivers = TestTemplate.read(workload.directory()).commands().stream().anyMatch(CommandRole::isDriver);
        List<InetSocketAddress> addresses =
                cluster.nodes().stream().map(cluster::entrance).toList();
        directEnvironment = environment(cluster, addresses);
        if (!cluster.isExisting() || addresses.stream().allMatch(CommandRelay::isLoopback)) {
            for (InetSocketAddress address : addresses) {
                relays.add(new CommandRelay(address, this::responded));
            }
        }
        environment = relays.isEmpty()
                ? directEnvironment
                : environment(
                        cluster, relays.stream().map(CommandRelay::address).toList());
        noteTraffic(false);
    }

    private void responded() {
        if (runningDrivers.get() > 0 && !hasReached.getAndSet(true)) {
            noteTraffic(true);
        }
    }

    private void noteTraffic(boolean hasResponse) {
        recorder.record(
                Event.RUNNER,
                null,
                Event.Type.INFO,
                TestCommandsCheck.TRAFFIC,
                JsonNodeFactory.instance
                        .objectNode()
                        .put(TestCommandsCheck.RELAYED, !relays.isEmpty())
                        .put(TestCommandsCheck.RESPONDED, hasResponse),
                null,
                null);
    }

    private Map<String, String> environment(CommandAccess cluster, List<InetSocketAddress> addresses)
            throws IOException {
        List<String> data = new ArrayList<>();
        Optional<DataFiles> files = cluster.capabilities().find(DataFiles.class);
        for (String node : cluster.nodes()) {
            if (files.isPresent()) {
                data.add(files.get().data(node).toAbsolutePath().toString());
            }
        }
        Map<String, String> values = Map.of(
                "endpoints",
                        addresses.stream()
                                .map(each -> host(each) + ":" + each.getPort())
                                .collect(Collectors.joining(",")),
                "host", host(addresses.get(0)),
                "port", Integer.toString(addresses.get(0).getPort()),
                "prefix", cluster.commandPrefix(),
                "data", String.join(",", data),
                "work", Files.createDirectories(this.run.resolve(WORK)).toString());
        Map<String, String> variables = new HashMap<>();
        variables.put("MINOS_ENDPOINTS", values.get("endpoints"));
        variables.put("MINOS_PREFIX", cluster.commandPrefix());
        workload.environment().forEach((name, value) -> variables.put(name, Placeholders.filled(value, values)));
        return variables;
    }

    private static String host(InetSocketAddress address) {
        return address.isUnresolved()
                ? address.getHostString()
                : address.getAddress().getHostAddress();
    }

    /** Starts a command. The result says whether it has succeeded, and comes soon after its timeout at the latest. */
    synchronized CompletableFuture<Boolean> start(String command) {
        started++;
        String log = String.format(
                Locale.ROOT,
                "%s%04d-%." + NAME_LENGTH_MAX + "s.log",
                workload.prefix(),
                started,
                command.replaceAll("[^\\w.-]", "_"));
        var action = new CustomAction(workload.kind(), command, log, false, JsonNodeFactory.instance.nullNode(), null);
        return CompletableFuture.supplyAsync(() -> perform(action), threads);
    }

    /** Returns whether some command was killed before its end. */
    boolean hasKilled() {
        return killed;
    }

    private boolean perform(CustomAction action) {
        String process = ids.next();
        Path log = run.resolve(action.key());
        progress.accept(recorder.record(process, null, Event.Type.INVOKE, action.f(), action, null, null)
                .type());
        int drivers = CommandRole.isOfLoad(action.name()) && !isBesideDrivers(action.name()) ? 1 : 0;
        runningDrivers.addAndGet(drivers);
        Optional<Integer> status = execute(action.name(), log);
        runningDrivers.addAndGet(-drivers);
        Event end;
        if (status.isEmpty()) {
            killed = true;
            end = recorder.recordError(
                    process,
                    null,
                    Event.Type.INFO,
                    action.f(),
                    action,
                    "timeout",
                    "was killed "
                            + (closed.isDone()
                                    ? "when the run ended"
                                    : "after " + Quantities.duration(workload.timeout())));
        } else if (status.get() != 0) {
            end = recorder.recordError(
                    process,
                    null,
                    Event.Type.INFO,
                    action.f(),
                    action,
                    TestCommandsCheck.NONZERO_EXIT,
                    "exited with status " + status.get()
                            + (log.toFile().length() == 0 ? "" : ": " + LastError.of(log)));
        } else {
            end = recorder.record(process, null, Event.Type.OK, action.f(), action.answered(0), null, null);
        }
        progress.accept(end.type());
        return end.type() == Event.Type.OK;
    }

    private boolean isBesideDrivers(String command) {
        return hasDrivers && CommandRole.ANYTIME.includes(command);
    }

    /** Returns the exit status, or nothing if the command had to be killed. None of its children outlives it. */
    private Optional<Integer> execute(String command, Path log) {
        ProcessBuilder builder = new ProcessBuilder(
                        workload.directory().resolve(command).toString())
                .directory(run.resolve(WORK).toFile())
                .redirectErrorStream(true)
                .redirectOutput(Artifacts.outputTo(log));
        builder.environment().putAll(isBesideDrivers(command) ? directEnvironment : environment);
        try {
            Files.createDirectories(run.resolve(WORK)); // An earlier command may have removed it.
            TiedProcess process = AssertionCollector.start(builder, log, TiedProcess::start);
            CompletableFuture.anyOf(Daemons.exitStatus(process.root()), closed)
                    .completeOnTimeout("", workload.timeout().toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            boolean ended = !process.root().isAlive();
            process.end();
            return ended ? Optional.of(process.root().exitValue()) : Optional.empty();
        } catch (IOException e) {
            throw new HarnessFailure("The test command " + command + " cannot be run: " + e.getMessage(), e);
        }
    }

    /** Kills the commands that are still running, and waits until they are recorded. */
    @Override
    public void close() {
        closed.complete(null);
        threads.shutdown();
        Waits.unlessInterrupted(() -> threads.awaitTermination(1, TimeUnit.MINUTES));
        relays.forEach(CommandRelay::close);
    }
}
