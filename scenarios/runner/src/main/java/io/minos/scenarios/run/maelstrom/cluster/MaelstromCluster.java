package io.minos.scenarios.run.maelstrom.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.index.ExitFacts;
import io.minos.checker.history.index.NodeExit;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.DataFiles;
import io.minos.nemesis.cluster.LogFiles;
import io.minos.nemesis.cluster.Messages;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.disk.StoppedFiles;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.HostProcess;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.ProcessorMeter;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.cluster.maelstrom.Caller;
import io.minos.scenarios.cluster.maelstrom.Network;
import io.minos.scenarios.cluster.maelstrom.NodeProgram;
import io.minos.scenarios.cluster.maelstrom.Services;
import io.minos.scenarios.cluster.maelstrom.Traffic;
import io.minos.scenarios.logs.LastError;
import io.minos.scenarios.logs.LogStamper;
import io.minos.scenarios.logs.assertion.AssertionCollector;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.os.build.BuildObserver;
import io.minos.scenarios.os.build.BuildSource;
import io.minos.scenarios.run.maelstrom.workload.Workload;
import io.minos.scenarios.scenario.maelstrom.Message;
import io.minos.scenarios.scenario.maelstrom.TalkingProgram;
import io.minos.scenarios.store.Executables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The processes of a Maelstrom program, joined by a network in memory. Thread-safe. */
final class MaelstromCluster implements ClusterLifecycle, Nodes, Processes, DataFiles, LogFiles {
    private static final Duration GREETED_WITHIN = Duration.ofSeconds(20);

    private final MaelstromProgram program;
    private final Workload workload;
    private final Path directory;
    private final Network network;
    private final BuildSource source;
    private final BuildObserver build;
    private final FirstFailure failure = new FirstFailure();
    private final Map<String, NodeProgram> running = new ConcurrentHashMap<>();
    /** The nodes that have answered {@code init} and the workload's first message since they were last started. */
    private final Set<String> serving = ConcurrentHashMap.newKeySet();

    private final AtomicInteger callers = new AtomicInteger();
    /** The reading of {@link System#nanoTime} at which the history's clock shows zero. */
    private volatile long historyNanos;

    private final Traffic traffic = new Traffic(() -> System.nanoTime() - historyNanos);
    private volatile @Nullable Recorder recorder;
    private volatile boolean keepsData;

    /** @param directory for the nodes' logs and data */
    MaelstromCluster(MaelstromProgram program, Workload workload, Path directory, SplittableRandom random) {
        this.program = program;
        this.workload = workload;
        this.directory = directory;
        network = new Network(program.names(), program.network(), random.nextLong(), traffic);
        Services.join(network, random.nextLong());
        source = BuildSource.of(program.title(), program.command(), program.directory());
        build = new BuildObserver(
                source, List.of(directory, AssertionCollector.directoryIn(directory.resolveSibling(""))), false);
    }

    @Override
    public <T> Optional<T> capability(Class<T> type) {
        return Optional.of(type == Nodes.class ? this : type == BuildSource.class ? source : build)
                .filter(type::isInstance)
                .map(type::cast);
    }

    Capabilities capabilities() {
        return Capabilities.of(this)
                .with(Processes.class, this)
                .with(Messages.class, network.faults())
                .with(DataFiles.class, this)
                .with(LogFiles.class, this);
    }

    Traffic traffic() {
        return traffic;
    }

    Network network() {
        return network;
    }

    /** Returns what ends the run early: a node that does not start or violates the protocol. */
    FirstFailure failure() {
        return failure;
    }

    boolean isServing(String node) {
        return serving.contains(node);
    }

    /** Returns a new client of the network, which stops waiting for responses when the run has failed. */
    Caller caller() {
        Caller caller = new Caller("c" + callers.getAndIncrement(), network);
        failure.whenFailed(caller::giveUp);
        return caller;
    }

    @Override
    public List<String> nodes() {
        return program.names();
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>(Map.of("target", program.title()));
        facts.putAll(Sha256.facts(Executables.filesOf(program.command(), program.directory())));
        return facts;
    }

    @Override
    public void start(Recorder recorder, ProcessIds ids) throws IOException {
        this.recorder = recorder;
        launch(nodes());
        build.seal();
    }

    @Override
    public void start(String node) throws IOException {
        if (!running.containsKey(node)) {
            launch(List.of(node));
        }
    }

    /** Greets all at once, since a node may need another before it answers. */
    private void launch(List<String> nodes) throws IOException {
        failure.rethrow();
        for (String node : nodes) {
            Path data = Files.createDirectories(data(node));
            TalkingProgram process = TalkingProgram.start(
                    program.command(),
                    log(node),
                    program.directory(),
                    Map.of(MaelstromProgram.DATA_VARIABLE, data.toString()),
                    Optional.of(build.watch(source)));
            Daemons.afterExit(process.process(), new LogStamper(log(node))::close);
            ProcessorMeter.assign(process.process(), ProcessorMeter.Role.NODES);
            running.put(
                    node, new NodeProgram(node, process, log(node), network, end -> ended(node, end), failure::fail));
            recordState(node, "started", "pid " + process.process().pid());
        }
        greet(nodes, node -> {
            ObjectNode init = Message.body("init").put("node_id", node);
            nodes().forEach(init.putArray("node_ids")::add);
            return init;
        });
        Optional<ObjectNode> first = workload.first(nodes());
        if (first.isPresent()) {
            greet(nodes, node -> first.get());
        }
        serving.addAll(nodes);
    }

    private void greet(List<String> nodes, Function<String, ObjectNode> greeting) throws IOException {
        try {
            failure.inParallel(nodes, node -> {
                        Caller caller = caller();
                        ObjectNode body = greeting.apply(node);
                        return () -> caller.askPastFaults(node, body, GREETED_WITHIN)
                                .problem()
                                .ifPresent(error -> {
                                    throw new HarnessFailure("node " + node + " does not answer "
                                            + body.path("type").asText() + " as it should: " + error
                                            + "; does it flush what it prints?");
                                });
                    })
                    .await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public OptionalLong pid(String node) {
        NodeProgram process = running.get(node);
        return process == null
                ? OptionalLong.empty()
                : OptionalLong.of(process.process().pid());
    }

    @Override
    public int kill(String node) throws IOException {
        NodeProgram process = running.get(node);
        if (process == null) {
            throw new IOException(node + " does not run");
        }
        serving.remove(node);
        process.close();
        running.remove(node);
        int status = process.process().exitValue();
        record(ExitFacts.of(true, status)
                .writeTo(JsonNodeFactory.instance.objectNode().put("node", node)));
        return status;
    }

    /** A node that exits after it has served is judged as any store's, and its open requests are indeterminate. */
    private void ended(String node, HarnessFailure unlessItHasServed) {
        NodeProgram process = running.get(node);
        if (process == null || !serving.remove(node)) {
            failure.fail(unlessItHasServed);
            return;
        }
        String logged = LastError.of(log(node));
        try {
            process.close();
            running.remove(node, process);
            record(ExitFacts.of(false, process.process().exitValue())
                    .writeTo(JsonNodeFactory.instance.objectNode().put("node", node))
                    .put(NodeExit.LOGGED, logged));
        } catch (IOException | HarnessFailure e) {
            failure.fail(unlessItHasServed);
        }
    }

    private void recordState(String node, String state, String detail) {
        record(JsonNodeFactory.instance
                .objectNode()
                .put("node", node)
                .put("state", state)
                .put("detail", detail));
    }

    private void record(ObjectNode value) {
        long now = System.nanoTime();
        historyNanos = now
                - Objects.requireNonNull(recorder, "the cluster was not started")
                        .record(Event.RUNNER, null, Event.Type.INFO, F.NODE_STATE, value, null, null)
                        .timeNanos();
    }

    /** The protocol has no request that every program answers, so this waits for the node's process to run. */
    @Override
    public boolean answers(String node, Duration deadline) {
        long endNanos = System.nanoTime() + deadline.toNanos();
        try {
            for (OptionalLong pid = pid(node);
                    pid.isPresent() && System.nanoTime() - endNanos < 0;
                    Waits.sleepBriefly()) {
                if (HostProcess.of(Host.HERE, pid.getAsLong()).states().matches("[^TZX].*")) {
                    return true;
                }
            }
            return false;
        } catch (IOException interrupted) {
            return false;
        }
    }

    @Override
    public Path data(String node) {
        return directory.resolve(node + ".data").toAbsolutePath();
    }

    @Override
    public StoppedFiles files(String node) {
        return new StoppedFiles(Host.HERE, data(node), "*");
    }

    private Path log(String node) {
        return directory.resolve(node + ".log");
    }

    @Override
    public Optional<Path> logFile(String node) {
        return Optional.of(log(node));
    }

    @Override
    public Path commandOutputs() {
        return directory.resolveSibling("commands");
    }

    @Override
    public Optional<SystemUnderTest.Leadership> leadership() {
        return Optional.empty();
    }

    @Override
    public void recover() throws IOException {
        launch(nodes().stream().filter(node -> !running.containsKey(node)).toList());
    }

    /** Maelstrom programs log what they like, so their logs are not judged. */
    @Override
    public Map<String, Supplier<Stream<String>>> logs() {
        return Map.of();
    }

    @Override
    public List<ObjectNode> raftLogs() {
        return List.of();
    }

    @Override
    public void stop() throws IOException {
        failure.fail(new HarnessFailure("the nodes were stopped"));
        network.close();
        for (NodeProgram process : running.values()) {
            process.close();
        }
    }

    @Override
    public void keepData() {
        keepsData = true;
    }

    @Override
    public void close() throws IOException {
        stop();
        for (String node : nodes()) {
            String[] files = data(node).toFile().list();
            if (files != null && (!keepsData || files.length == 0)) {
                FileTrees.delete(data(node));
            }
        }
    }
}
