package io.minos.scenarios.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.workload.shape.Shapes;
import io.minos.checker.workload.shape.ValueEncoding;
import io.minos.client.Outcome;
import io.minos.client.coverage.RequestCounter;
import io.minos.client.operation.Answer;
import io.minos.client.operation.EncodedStore;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.Store;
import io.minos.format.output.Artifacts;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.DataFiles;
import io.minos.nemesis.cluster.LeaderQuery;
import io.minos.nemesis.cluster.LogFiles;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.cluster.WallClocks;
import io.minos.nemesis.cluster.WriteProbe;
import io.minos.nemesis.disk.crash.RecordedDisk;
import io.minos.nemesis.disk.crash.RecordedDisks;
import io.minos.nemesis.fault.BackupRestorer;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Membership;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.fault.Restarts;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.trigger.MomentSources;
import io.minos.nemesis.members.DeclaredOperators;
import io.minos.nemesis.members.StuckMembers;
import io.minos.nemesis.network.DirectAccess;
import io.minos.nemesis.network.PortLedger;
import io.minos.nemesis.network.Ports;
import io.minos.nemesis.process.FileWatch;
import io.minos.nemesis.surge.Surges;
import io.minos.nemesis.threads.Daemons;
import io.minos.reports.text.CrashFiles;
import io.minos.scenarios.cluster.SystemUnderTest.Leadership;
import io.minos.scenarios.cluster.node.CommandAccess;
import io.minos.scenarios.cluster.node.HeldNodes;
import io.minos.scenarios.cluster.node.NodeInspection;
import io.minos.scenarios.cluster.node.NodeStates;
import io.minos.scenarios.cluster.node.RunningNode;
import io.minos.scenarios.cluster.node.StoreLeaders;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.logs.assertion.AssertionCollector;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.os.build.BuildObserver;
import io.minos.scenarios.os.build.BuildSource;
import io.minos.scenarios.process.ShutdownHook;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.compose.ComposeProgram;
import io.minos.scenarios.scenario.shape.RunShapes;
import io.minos.scenarios.scenario.workload.WorkloadProbes;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.ReplicatedProgram;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.image.ImageBuild;
import io.minos.scenarios.store.profile.ProgramProfile;
import io.minos.scenarios.store.support.AdapterStarts;
import io.minos.scenarios.store.support.LeaderRedirect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that Minos starts: the capabilities of a place, stacked with those of a store. Thread-safe.
 * {@link #close} stops everything that it started, and so does the end of the JVM.
 */
public class ManagedCluster implements SystemUnderTest, NodeInspection, CommandAccess {

    private static final Duration ANSWER_WITHIN = Duration.ofMillis(700);
    private static final Duration FIRST_READ_WITHIN = Duration.ofSeconds(5);
    /** Making room deletes the keys below this prefix, so no workload may have it. */
    private static final String BALLAST = "minos/recovery/";

    private final ClusterSpec spec;
    /** Hashing the program takes as long as setting up the network, so it happens meanwhile. */
    private final CompletableFuture<Map<String, String>> digest;

    private final Map<StoreProgram, BuildSource> sources = Collections.synchronizedMap(new IdentityHashMap<>());
    private final Optional<BuildObserver> build;
    private final Placement placement;
    private final Roster roster;
    private final StoreNodes store;
    private final LeaderRedirect redirect;
    private final WorkloadProbes probes;
    private final ValueEncoding encoding = new ValueEncoding();
    private final NodeLifecycle processes;
    private final Capabilities capabilities;
    private final ShutdownHook atShutdown;
    private final MovableNodes movable;
    private final Map<Class<?>, Object> attached = new ConcurrentHashMap<>();
    private final PortLedger ports;
    private volatile StoreProfile profile;
    private volatile @Nullable Journal journal;
    /** It is watched only if the store announces all of its own connections, which would else count as a bypass. */
    private volatile DirectAccess directAccess = DirectAccess.UNWATCHED;

    private boolean checksForBypass;
    private boolean mayStartAgain;
    private boolean closed;

    /** Chooses ports and sets up the network and the disks. It starts no node yet. */
    public ManagedCluster(ClusterSpec spec) throws IOException {
        this.spec = spec;
        profile = ProgramProfile.of(spec.program().profile()).whole();
        digest = CompletableFuture.supplyAsync(
                () -> Sha256.factsOfBuild(spec.program()), task -> Daemons.start("digest", task));
        // This comes before ports are chosen: a program may take a while to answer, and others take ports meanwhile.
        Set<String> withheld = spec.program().withheld(System.getenv().keySet());
        Files.createDirectories(spec.directory());
        Optional<Hosts> hosts = spec.cluster().hosts();
        List<NodePlace> places;
        try (var ledger = new PortLedger(List.of())) {
            ports = ledger;
            placement = spec.program() instanceof ComposeProgram compose
                    ? new InContainers(spec, compose)
                    : hosts.isEmpty()
                            ? new ThisMachine(spec, this::pids)
                            : hosts.get().areNamespaces() ? new InNamespaces(spec) : new OtherHosts(spec, hosts.get());
            places = places(ledger);
            ledger.hold();
        }
        build = observer(places);
        roster = new Roster(
                places.stream().map(place -> member(place, withheld)).toList(),
                spec.founders().size());
        redirect = new LeaderRedirect(
                spec.founders().stream()
                        .filter(node -> !Backends.includes(node))
                        .toList(),
                LeaderRedirect.REFUSED);
        store = placement.nodes(
                spec, places, node -> roster.member(node).process().isAlive(), this::recorded);
        Map<String, String> flags = new HashMap<>(spec.program().flagsWhenJudged());
        flags.putAll(spec.cluster().flags());
        store.useFlags(flags);
        probes = new WorkloadProbes(spec.workloads());
        store.useProbes(probes);
        spec.cluster().connections().gatewayPercent().ifPresent(store::useGateway);
        store.announceDirectAccess(() -> {
            directAccess = placement.directAccess();
            return directAccess;
        });
        processes = new NodeLifecycle(roster, store, placement, this::recoveryBound);
        movable = new MovableNodes(roster, store, placement, processes, ports.given());
        Capabilities all = withStore(placement.stackOn(withProcesses()))
                .with(NodeStates.class, movable)
                .with(BuildSource.class, source(spec.program()));
        capabilities =
                build.map(observer -> all.with(BuildObserver.class, observer)).orElse(all);
        atShutdown = new ShutdownHook("cluster-shutdown", this::abandon);
    }

    private List<NodePlace> places(PortLedger ledger) throws IOException {
        try {
            if (spec.hasRecordedDisks() && placement instanceof ThisMachine) {
                Files.write(
                        spec.directory().resolve(CrashFiles.PORTS),
                        ledger.given().stream().map(String::valueOf).toList());
            }
            return spec.cluster().connections().tls() ? NodeCertificates.issue(placement) : placement.places();
        } catch (IOException | RuntimeException e) {
            placement.close();
            throw e;
        }
    }

    private Member member(NodePlace place, Set<String> withheld) {
        Path log = spec.directory().resolve(place.name() + RunLogs.SUFFIX);
        Map<String, String> flags = new HashMap<>(spec.imposedFlags());
        flags.putAll(spec.cluster().flags());
        var start = new StartLine(() -> placement.current(place), spec.program(), flags);
        return new Member(
                place,
                start,
                placement
                        .process(
                                place,
                                start,
                                withheld,
                                log,
                                (status, wanted) -> processes.exited(place.name(), status, wanted))
                        .startedBy(start)
                        .watchedBy(() -> watch(place.name(), source(start.program()))));
    }

    /** Returns nothing for containers, whose images are their build. */
    private Optional<BuildObserver> observer(List<NodePlace> places) {
        List<Path> output = Stream.concat(
                        places.stream().map(place -> place.data().resolveSibling("")),
                        Stream.of(
                                spec.directory(),
                                AssertionCollector.directoryIn(spec.directory().resolveSibling(""))))
                .toList();
        return spec.program() instanceof ImageBuild
                ? Optional.empty()
                : Optional.of(new BuildObserver(source(spec.program()), output, true));
    }

    private BuildSource source(StoreProgram program) {
        return sources.computeIfAbsent(program, BuildSource::of);
    }

    private Optional<FileWatch> watch(String node, BuildSource source) {
        if (placement instanceof OtherHosts) {
            build.ifPresent(observer -> observer.startsOn(node, placement.machine(node), source));
            return Optional.empty();
        }
        return build.map(observer -> observer.watch(source));
    }

    private Map<String, Long> pids() {
        return roster.pids();
    }

    private Capabilities withProcesses() {
        var nodes = new PlacedNodes(spec, roster, store, placement);
        return Capabilities.of(nodes)
                .with(DataFiles.class, nodes)
                .with(NodeInspection.class, this)
                .with(HeldNodes.class, new Held())
                .with(CommandAccess.class, this)
                .with(DirectAccess.class, new DirectAccess() {
                    @Override
                    public <T> T during(Supplier<T> access) {
                        return directAccess.during(access);
                    }
                })
                .with(SystemUnderTest.class, this)
                .with(Processes.class, processes)
                .with(StuckMembers.class, processes.stuckMembers())
                .with(Restarts.class, new PlannedRestarts(roster, store, placement, processes::launch))
                .with(
                        LogFiles.class,
                        node -> Optional.of(roster.member(node).process().log()));
    }

    private final class Held implements HeldNodes {
        @Override
        public List<String> names() {
            return roster.all().stream().map(Member::name).toList();
        }

        @Override
        public List<RunningNode> runningNodes() {
            return ManagedCluster.this.runningNodes();
        }

        @Override
        public Path data(String node) {
            return placement.data(node);
        }

        @Override
        public Path log(String node) {
            return roster.member(node).process().log();
        }

        @Override
        public Optional<String> shellCommand(String node, Operation read) {
            return store.shellCommand(node, address(node), read);
        }

        @Override
        public void stopRestarts() {
            processes.policyRestarts().end();
        }

        @Override
        public void abandonNodes() {
            roster.abandonAll();
        }
    }

    private Capabilities withStore(Capabilities place) {
        Capabilities all = place.with(LeaderQuery.class, new StoreLeaders(store))
                .with(Shapes.class, RunShapes.acceptedBy(spec.program()))
                .with(Surges.class, new Surges())
                .with(WallClocks.class, store::wallClock)
                .with(AdapterStarts.class, store instanceof AdapterStarts starts ? starts : Optional::empty)
                .with(
                        LogFormat.class,
                        ProgramProfile.of(spec.program().profile())
                                .judging(spec.program().name())
                                .logs())
                .with(
                        WriteProbe.class,
                        new StoreWriteProbe(
                                spec,
                                roster,
                                store,
                                node -> connectDirectly(node, ANSWER_WITHIN),
                                this::recorded,
                                probes))
                .with(Operators.class, store.operators())
                .with(
                        BackupRestorer.class,
                        node -> new RestoredNode(
                                        roster.member(node).start().program(),
                                        spec.directory().resolve("restored"))
                                .from(store.operators(), node));
        Set<OperatorAction> declared = ReplicatedProgram.actionsOf(spec.program());
        return store.operatorActions()
                .filter(actions -> !declared.isEmpty())
                .map(actions ->
                        all.with(MomentSources.Reporter.class, new DeclaredOperators.Declaration(declared, actions)))
                .or(() -> store.membership().map(members -> all.with(Membership.class, members)))
                .orElse(all);
    }

    /** Returns what faults can do to this cluster. */
    @Override
    public Capabilities capabilities() {
        return capabilities;
    }

    @Override
    public <T> Optional<T> capability(Class<T> type) {
        return capabilities
                .find(type)
                .or(() -> Optional.ofNullable(attached.get(type)).map(type::cast));
    }

    /** Lets {@link #capability} return what the run on this cluster is to find there. It is not API. */
    public <T> void attach(Class<T> type, T value) {
        attached.put(type, Objects.requireNonNull(value));
    }

    /** Creates the nemesis of this cluster. */
    public Nemesis nemesis(Recorder recorder, RandomGenerator random) {
        Nemesis nemesis = new Nemesis(capabilities, recorder, random);
        processes.mayBeIsolatedWhile(nemesis::maySeparateNodes);
        processes.stormyWhile(nemesis::isStormy);
        processes.restartThrough(nemesis::launchUnlessHeld);
        return nemesis;
    }

    @Override
    public void start(Recorder recorder, ProcessIds ids) throws IOException {
        journal = journal(recorder, ids);
        Map<String, String> announced = store.facts();
        movable.launchIfResumed(recorder);
        processes.startAll(recorder);
        build.ifPresent(BuildObserver::seal);
        capabilities.find(RecordedDisks.class).ifPresent(disks -> disks.all().forEach(RecordedDisk::endSetUp));
        if (mayStartAgain && !store.facts().equals(announced)) {
            throw new BypassRestart.GatewayOnly();
        }
        if (checksForBypass) {
            placement.bypass(this::readAtEveryNode).ifPresent(traffic -> {
                throw new BypassRestart.Bypassed(traffic);
            });
        }
    }

    private static Journal journal(Recorder recorder, ProcessIds ids) {
        return (node, client, operation) -> new RecordedStore(recorder, client, node).perform(ids.next(), operation);
    }

    /** Records nothing more, until {@link #continueIn} names another history. */
    public void stopRecording() {
        processes.stopRecording();
    }

    /** Records in another history from now on, which first learns of the nodes that are running. */
    public void continueIn(Recorder recorder, ProcessIds ids) {
        journal = journal(recorder, ids);
        processes.continueIn(recorder);
    }

    /** Returns the nodes that run now, for a look at their stacks and resources. The type is internal. */
    @Override
    public List<RunningNode> runningNodes() {
        return roster.alive()
                .flatMap(member -> member.process().pid().stream()
                        .mapToObj(pid -> new RunningNode(
                                member.place(),
                                placement.machine(member.name()),
                                pid,
                                placement.data(member.name()),
                                member.process().log(),
                                directAccess,
                                member.process()::victim)))
                .toList();
    }

    @Override
    public List<String> replicas() {
        boolean isAlike = !ClusterShape.of(spec.program()).isSharded()
                && capabilities.nodes().backends().isEmpty();
        return isAlike ? nodes() : List.of();
    }

    /** Returns what each node uses; nothing if they run on other hosts. */
    public Map<String, SegmentEnd.Usage> usage() {
        return !placement.seesData()
                ? Map.of()
                : nodes().stream()
                        .collect(Collectors.toMap(
                                node -> node, node -> NodeUsage.of(processes.pid(node), placement.data(node))));
    }

    @Override
    public void explainSlowStart(Consumer<String> to) {
        processes.explainSlowStart(to);
    }

    /** Makes {@link #start} fail if the nodes bypass the proxies and a fault relies on those, or if they do not serve gRPC. */
    void checkForBypassAtStart() {
        mayStartAgain = true;
        checksForBypass = spec.faults().stream().anyMatch(FaultKind::isBetweenNodes);
        if (checksForBypass
                && placement instanceof ThisMachine
                && ProgramProfile.of(spec.program().profile()).hasDirectPeers()) {
            throw new BypassRestart.Bypassed("this store's nodes always dial each other directly");
        }
    }

    /** Some nodes dial each other only for a request. A read changes nothing, so the history can do without it. */
    private void readAtEveryNode() {
        var plain = Operation.request(new Action.Read(OWN_PREFIX + "setup"));
        for (Operation read : answers(plain) ? List.of(plain) : probes()) {
            nodes().stream()
                    .map(node -> connect(node, FIRST_READ_WITHIN))
                    .map(client -> client.perform(read).whenComplete((outcome, failure) -> client.disconnect()))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private CompletableFuture<Outcome<Answer>> recorded(String node, Store client, Operation operation) {
        Journal to = journal;
        if (to == null) {
            throw new IllegalStateException("the cluster was not started");
        }
        return to.perform(node, client, operation);
    }

    @Override
    public List<Operation> probes() {
        return probes.get();
    }

    @Override
    public boolean answers(String f) {
        return spec.program().answers(f);
    }

    @Override
    public boolean answers(Operation operation) {
        return operation.asked() instanceof CustomAction
                ? answers(F.CUSTOM)
                : answers(operation.f()) && spec.program().support().supports(operation) && store.answers(operation);
    }

    @Override
    public Optional<RequestCounter> requestCounter() {
        return store.requestCounter();
    }

    @Override
    public List<String> notJudged() {
        return spec.program().notJudged();
    }

    @Override
    public Duration recoveryBound() {
        return profile.time().recovery();
    }

    /** Replaces the profile's time for a recovery, for the run and for its judge. Call it before the run begins. */
    public void recoverWithin(Duration bound) {
        profile = profile.recoveringWithin(bound);
    }

    @Override
    public Optional<JsonNode> profile() {
        return profile.equals(StoreProfile.EMPTY) ? Optional.empty() : Optional.of(profile.copy());
    }

    @Override
    public Map<String, String> facts() {
        return ClusterFacts.of(spec, digest.join(), store, placement);
    }

    @Override
    public List<String> nodes() {
        return roster.names().stream().filter(node -> !Backends.includes(node)).toList();
    }

    @Override
    public Store connect(String node, Duration timeout) {
        return client(node, one -> store.connect(one, entrances(placement::entrance), timeout));
    }

    @Override
    public Store connectDirectly(String node, Duration timeout) {
        return client(node, one -> store.connectDirectly(one, entrances(this::address), timeout));
    }

    private Store client(String node, Function<String, Store> connect) {
        Store client =
                ReplicatedProgram.isLeaderOnly(spec.program()) ? redirect.client(node, connect) : connect.apply(node);
        // Without workloads the requests are a JUnit test's own, whose values go as they are.
        return spec.workloads().isEmpty() ? client : new EncodedStore(client, encoding);
    }

    /** Returns where clients reach the node, on the way that faults can hit. */
    @Override
    public InetSocketAddress entrance(String node) {
        return placement.entrance(node);
    }

    /** Returns where the node itself listens for clients, past the faults. */
    public InetSocketAddress address(String node) {
        return roster.member(node).place().client();
    }

    /** Returns the processor time that the running nodes have taken so far, if they are on this machine. */
    public Duration processorTime() {
        return roster.alive().map(member -> member.process().processorTime()).reduce(Duration.ZERO, Duration::plus);
    }

    private Map<String, InetSocketAddress> entrances(Function<String, InetSocketAddress> of) {
        return nodes().stream().collect(Collectors.toMap(node -> node, of));
    }

    @Override
    public Optional<Leadership> leadership() {
        return store.leader().map(leader -> new Leadership(leader.node(), leader.term()));
    }

    @Override
    public void enableAuthentication() throws IOException {
        store.enableAuthentication();
    }

    @Override
    public ClusterState state() {
        return store.state();
    }

    @Override
    public void recover() throws IOException {
        processes.policyRestarts().awaitRepair();
        restartDeadNodes();
        if (!store.full().isEmpty()) {
            store.makeRoom(BALLAST);
        }
    }

    /** Starts all nodes of a stopped cluster at once, and does not wait for them. */
    public void launchAll() throws IOException {
        placement.refusePeers(false);
        for (Member member : roster.founders().stream().sorted(startOrder()).toList()) {
            placement.awaitDependencies(member.name());
            processes.launch(member);
        }
    }

    private Comparator<Member> startOrder() {
        return Comparator.comparingInt(member -> placement.startRank(member.name()));
    }

    /** Kills every node, with whatever its process has left behind. */
    public void killAll() throws IOException {
        Optional<IOException> failedRestart = processes.policyRestarts().end();
        for (Member member :
                roster.all().stream().sorted(startOrder().reversed()).toList()) {
            member.process().end();
        }
        requireIntact(failedRestart);
    }

    private void requireIntact(Optional<IOException> failedRestart) throws IOException {
        placement.requireIntact();
        if (failedRestart.isPresent()) {
            throw failedRestart.get();
        }
    }

    /** Starts each node that is not running. */
    @Override
    public void restartDeadNodes() throws IOException {
        IOException failure = null;
        for (String node : roster.names()) {
            try {
                if (processes.pid(node).isEmpty()) {
                    processes.start(node);
                }
            } catch (IOException e) {
                failure = e; // the other nodes get their start all the same
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public boolean isCrashed(String node) {
        return processes.hasCrashed(node);
    }

    @Override
    public List<Long> crashesNanos(String node) {
        return processes.crashesNanos(node);
    }

    @Override
    public Map<String, Supplier<Stream<String>>> logs() {
        return RunLogs.of(roster.logs());
    }

    /** The leader last: told to stop, it hands over first, and would wait for a node that ends as well. */
    @Override
    public void stop() throws IOException {
        Optional<String> leader = capabilities.leader();
        store.hangUp();
        Optional<IOException> failedRestart = processes.policyRestarts().end();
        // A client depends on more nodes than any of its servers does.
        roster.alive()
                .filter(member -> !placement.dependencies(member.name()).isEmpty())
                .collect(Collectors.groupingBy(
                        member -> -placement.dependencies(member.name()).size(), TreeMap::new, Collectors.toList()))
                .values()
                .forEach(clients -> Roster.stop(clients.stream()));
        if (!spec.backends().isEmpty()) {
            Roster.stop(roster.alive().filter(member -> !Backends.includes(member.name())));
        }
        placement.refusePeers(true); // etcd would wait a second for a peer's connection that is open and unused
        Roster.stop(roster.alive().filter(member -> !leader.equals(Optional.of(member.name()))));
        Roster.stop(roster.alive());
        requireIntact(failedRestart);
    }

    @Override
    public List<ObjectNode> raftLogs() throws IOException {
        if (!placement.seesData()) {
            return List.of();
        }
        Map<String, Path> data = new LinkedHashMap<>();
        nodes().forEach(node -> data.put(node, placement.data(node)));
        return store.raftLogs(data, spec.directory());
    }

    @Override
    public void keepData() throws IOException {
        Attempts.each(roster.names(), node -> {
            Path kept = spec.directory().resolve(node + ".data");
            try {
                placement.fetch(node, kept);
            } finally {
                Artifacts.maskKept(kept);
            }
        });
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        boolean interrupted = Thread.interrupted(); // Closing waits for threads and processes to end.
        try {
            processes.stopRecording();
            roster.abandonAll();
            store.close();
            placement.close();
            atShutdown.cancel();
        } finally {
            Artifacts.release(spec.directory().resolveSibling(""));
            ports.release();
            Ports.release(ports.given());
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The JVM goes down, perhaps by Ctrl-C: no process may outlive it, and no disk stay mounted. */
    private void abandon() {
        roster.abandonAll();
        try {
            placement.close();
        } catch (IOException e) {
            // empty directories stay behind; there is nobody left to tell
        }
    }
}
