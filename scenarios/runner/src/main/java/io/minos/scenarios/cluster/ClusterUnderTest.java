package io.minos.scenarios.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.RevisionMonotonic;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.Store;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.disk.StoppedFiles;
import io.minos.nemesis.fault.ClusterControl;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.Contents;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Membership;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.fault.Restarts;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.process.Host;
import io.minos.reports.Caveats;
import io.minos.scenarios.files.Sha256;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.process.Pause;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of processes on this machine, peers and clients connected through the fabric. Thread-safe. Everything it started
 * is stopped by {@link #close}, which also runs when the JVM goes down.
 */
public final class ClusterUnderTest implements SystemUnderTest, ClusterControl {
    private static final Duration READY_WITHIN = Duration.ofSeconds(90);
    private static final Duration READY_UNDER_FAULT_WITHIN = Duration.ofSeconds(5);
    private static final Duration ANSWER_WITHIN = Duration.ofMillis(700);
    /** Where no workload writes. */
    private static final String BALLAST = "ballast/";

    /**
     * What is to be started.
     *
     * @param directory for logs and data; made if missing
     * @param toxiproxy an API to use in place of the built-in one
     * @param random for what is random in the network
     * @param faults that may be injected
     * @param fillsQuota whether a fault is to fill the store's quota, which then has to be small
     */
    public record Plan(StoreProgram program, Scenario.Cluster cluster, Path directory, Optional<URI> toxiproxy, RandomGenerator random, Set<FaultKind> faults,
            boolean fillsQuota) {
        /** For the cluster and the faults of a scenario. */
        public Plan(StoreProgram program, Scenario scenario, Path directory, Optional<URI> toxiproxy, RandomGenerator random) {
            this(program, scenario.cluster(), directory, toxiproxy, random, scenario.faultKinds(), scenario.faults().stream().anyMatch(FaultSpec::fillsQuota));
        }

        /** For faults of which none fills the store's quota. */
        public Plan(StoreProgram program, Scenario.Cluster cluster, Path directory, Optional<URI> toxiproxy, RandomGenerator random, Set<FaultKind> faults) {
            this(program, cluster, directory, toxiproxy, random, faults, false);
        }

        boolean hasSmallQuota() {
            return fillsQuota && program.hasQuota();
        }

        /** For faults that need no preparation. */
        public Plan(StoreProgram program, Scenario.Cluster cluster, Path directory, Optional<URI> toxiproxy, RandomGenerator random) {
            this(program, cluster, directory, toxiproxy, random, Set.of());
        }
    }

    private final Plan plan;
    private final Set<String> withheld;
    private final Site site;
    private final Roster roster;
    private final StoreNodes store;
    private final Restarts restarts;
    private final Tryout tryout = new Tryout(this::recorded);
    private final Thread atShutdown = new Thread(this::abandon, "cluster-shutdown");
    private volatile @Nullable Recorder recorder;
    private volatile BooleanSupplier mayBeIsolated = () -> false;
    private volatile @Nullable Journal journal;
    private boolean closed;

    /** Chooses ports, sets up fabric and disks; starts no node yet. */
    public ClusterUnderTest(Plan plan) throws IOException {
        this.plan = plan;
        withheld = plan.program().withheld(System.getenv().keySet()); // before ports are chosen: a program may take its time to say, and others take ports
        Files.createDirectories(plan.directory());
        Optional<Hosts> hosts = plan.cluster().hosts();
        site = hosts.isPresent() ? new OtherHosts(plan, hosts.get()) : new ThisMachine(plan, this::pids);
        roster = new Roster(site.places().stream().map(this::member).toList(), plan.cluster().nodes());
        store = plan.program().nodes(site.places(), node -> roster.member(node).process().isAlive(), this::recorded, plan.directory());
        store.announceDirectAccess(site::directAccess);
        restarts = new PlannedRestarts(roster, store, this::launch);
        Runtime.getRuntime().addShutdownHook(atShutdown);
    }

    private Member member(NodePlace place) {
        String name = place.name();
        Path log = plan.directory().resolve(name + RunLogs.SUFFIX);
        var start = new StartLine(place, plan.program(), plan.cluster().flags());
        return new Member(place, start, site.process(place, start, withheld, log, (status, wanted) -> exited(name, status, wanted)));
    }

    private CompletableFuture<Outcome<Answer>> recorded(String node, Store client, Operation operation) {
        Journal to = journal;
        if (to == null) {
            throw new IllegalStateException("the cluster was not started");
        }
        return to.perform(node, client, operation);
    }

    /** What connects nodes on this machine. */
    public Fabric fabric() {
        return here().fabric();
    }

    /** The disks of nodes on this machine. */
    public NodeDisks disks() {
        return here().disks();
    }

    private ThisMachine here() {
        if (site instanceof ThisMachine here) {
            return here;
        }
        throw new IllegalStateException("the nodes are on other hosts");
    }

    /** What breaks this cluster. */
    public Nemesis nemesis(Recorder to, RandomGenerator random) {
        Nemesis nemesis = site.nemesis(this, to, random);
        mayBeIsolated = nemesis::maySeparateNodes;
        return nemesis;
    }

    private Map<String, Long> pids() {
        return roster.pids();
    }

    @Override
    public boolean answers(String f) {
        return plan.program().answers(f);
    }

    @Override
    public boolean answers(Operation operation) {
        return answers(operation.f()) && store.answers(operation);
    }

    @Override
    public List<String> notJudged() {
        return plan.program().notJudged();
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("target", plan.program().name());
        facts.put("targetVersion", plan.program().version());
        facts.putAll(Sha256.facts(plan.program().files()));
        if (plan.program().hasSparseRevisions()) {
            facts.put(RevisionMonotonic.SPARSE, "true");
        }
        facts.putAll(site.facts());
        Map<String, String> imposed = plan.program().imposedSettings(site.places().get(0), plan.cluster().flags());
        if (!imposed.isEmpty()) {
            facts.put(Caveats.IMPOSED_SETTINGS, imposed.entrySet().stream().map(setting -> setting.getKey() + "=" + setting.getValue()).collect(Collectors.joining(", ")));
        }
        return facts;
    }

    @Override
    public List<String> nodes() {
        return roster.names();
    }

    @Override
    public Optional<String> spare() {
        return roster.spare();
    }

    @Override
    public void start(Recorder recorder, ProcessIds ids) throws IOException {
        this.recorder = recorder;
        journal = (node, client, operation) -> new RecordedStore(recorder, client, node).perform(ids.next(), operation);
        for (Member member : roster.founders()) {
            launch(member);
        }
        long deadline = System.nanoTime() + READY_WITHIN.toNanos();
        for (Member member : roster.founders()) {
            awaitAnswer(member, roster.founders(), deadline, store::serves);
            record(member.name(), "ready", store.reason(member.name()));
        }
    }

    private void launch(Member member) throws IOException {
        if (member.process().start()) {
            record(member.name(), "started", member.process().pid().isPresent() ? "pid " + member.process().pid().getAsLong() : "");
        }
    }

    /** @param needed those of whom none may end meanwhile */
    private void awaitAnswer(Member member, Collection<Member> needed, long deadlineNanos, Predicate<String> answers) throws IOException {
        while (!answers.test(member.name())) {
            for (Member one : needed) {
                if (!one.process().isAlive()) {
                    throw one.complaint("ended instead of serving");
                }
            }
            if (System.nanoTime() > deadlineNanos) {
                String reason = store.reason(member.name());
                throw member.complaint("does not serve" + (reason.isEmpty() ? "" : ": " + reason) + site.suspicion());
            }
            Pause.brief();
        }
    }

    private void exited(String node, int status, boolean wanted) {
        record(node, "exited", (wanted ? "wanted" : "unexpected") + ", exit status " + status);
    }

    private void record(String node, String state, String detail) {
        Recorder to = recorder;
        if (to != null) {
            var value = JsonNodeFactory.instance.objectNode().put("node", node).put("state", state).put("detail", detail);
            to.record(Event.RUNNER, null, Event.Type.INFO, F.NODE_STATE, value, null, null);
        }
    }

    @Override
    public Store connect(String node, Duration timeout) {
        return store.connect(node, entrances(site::entrance), timeout);
    }

    @Override
    public Store connectDirectly(String node, Duration timeout) {
        return store.connect(node, entrances(one -> roster.member(one).place().client()), timeout);
    }

    private Map<String, InetSocketAddress> entrances(Function<String, InetSocketAddress> of) {
        return nodes().stream().collect(Collectors.toMap(node -> node, of));
    }

    @Override
    public Path data(String node) {
        return site.data(node);
    }

    @Override
    public StoppedFiles files(String node) {
        return new StoppedFiles(machine(node), data(node), plan.program().log());
    }

    @Override
    public Host machine(String node) {
        return site.machine(node);
    }

    @Override
    public String host(String node) {
        return site.address(node);
    }

    /** What is missing, of the store or on the nodes' hosts, for faults of this kind: {@code needs …}; empty: nothing. */
    public Optional<String> missing(FaultKind kind) throws IOException {
        return kind == FaultKind.RESTORE ? RestoredNode.missing(plan.program()) : site.missing(kind);
    }

    /** Beside the nodes' own directory. */
    @Override
    public Path commandOutputs() {
        return plan.directory().resolveSibling("commands");
    }

    @Override
    public OptionalLong pid(String node) {
        return roster.member(node).process().pid();
    }

    @Override
    public Optional<Path> logFile(String node) {
        return Optional.of(roster.member(node).process().log());
    }

    @Override
    public boolean hasCrashed(String node) {
        return roster.member(node).process().hasCrashed();
    }

    @Override
    public boolean hasSmallQuota() {
        return plan.hasSmallQuota();
    }

    @Override
    public Optional<String> leader() {
        return leadership().map(Leadership::node);
    }

    @Override
    public Optional<Leadership> leadership() {
        return store.leader().map(leader -> new Leadership(leader.node(), leader.term()));
    }

    @Override
    public ClusterState state() {
        return store.state();
    }

    @Override
    public int kill(String node) throws IOException {
        return roster.member(node).process().kill();
    }

    @Override
    public void start(String node) throws IOException {
        Member member = roster.member(node);
        launch(member);
        if (!roster.majorityRuns()) {
            return;
        }
        // etcd answers only after it has reached a majority, and the fault that prevents it is healed by this thread.
        boolean isolated = mayBeIsolated.getAsBoolean();
        long startNanos = System.nanoTime();
        BooleanSupplier givenUp = () -> isolated && System.nanoTime() - startNanos > READY_UNDER_FAULT_WITHIN.toNanos();
        awaitAnswer(member, List.of(member), startNanos + READY_WITHIN.toNanos(),
                one -> givenUp.getAsBoolean() || store.answers(one, ANSWER_WITHIN));
        if (!givenUp.getAsBoolean()) {
            record(node, "ready", "");
        }
    }

    @Override
    public void join(String node) throws IOException {
        roster.member(node).start().joins();
        start(node);
        roster.member(node).start().joined();
    }

    @Override
    public Optional<Membership> membership() {
        return store.membership();
    }

    @Override
    public boolean takesWrites(String node) {
        return tryout.takesWrites(node, connectDirectly(node, ANSWER_WITHIN));
    }

    @Override
    public boolean answers(String node, Duration deadline) {
        return store.answers(node, deadline);
    }

    @Override
    public OptionalLong wallClock(String node) {
        return store.wallClock(node);
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        return store.put(node, key, value);
    }

    /** While there are some, what each node makes of it is tried out. */
    @Override
    public Set<String> noSpaceAlarms() {
        Set<String> full = store.full();
        if (!full.isEmpty()) {
            List<CompletableFuture<?>> tries = roster.alive().filter(roster.founders()::contains)
                    .<CompletableFuture<?>>map(member -> tryout.full(member.name(), connectDirectly(member.name(), ANSWER_WITHIN), answers(F.ALARMS))).toList();
            tries.forEach(CompletableFuture::join);
        }
        return full;
    }

    @Override
    public Operators operators() {
        return store.operators();
    }

    @Override
    public Contents.Restored restoreBeside(String node) throws IOException {
        return new RestoredNode(roster.member(node).start().program(), plan.directory().resolve("restored")).from(operators(), node);
    }

    @Override
    public Restarts restarts() {
        return restarts;
    }

    @Override
    public void recoverSpace(String ballastPrefix) throws IOException {
        store.makeRoom(ballastPrefix);
    }

    @Override
    public void recover() throws IOException {
        for (String node : nodes()) {
            if (pid(node).isEmpty()) {
                start(node);
            }
        }
        if (!store.full().isEmpty()) {
            recoverSpace(BALLAST);
        }
    }

    @Override
    public Map<String, Supplier<Stream<String>>> logs() {
        return RunLogs.of(roster.logs());
    }

    /** Logs by node, from files. */
    public static Map<String, Supplier<Stream<String>>> logs(Map<String, Path> files) {
        return RunLogs.of(files);
    }

    /** The leader last: told to stop, it hands over first, and would wait for a node that ends as well. */
    @Override
    public void stop() throws IOException {
        Optional<String> leader = leader();
        Roster.stop(roster.alive().filter(member -> !leader.equals(Optional.of(member.name()))));
        Roster.stop(roster.alive());
    }

    @Override
    public List<ObjectNode> raftLogs() throws IOException {
        if (!site.seesData()) {
            return List.of();
        }
        Map<String, Path> data = new LinkedHashMap<>();
        nodes().forEach(node -> data.put(node, site.data(node)));
        return store.raftLogs(data, plan.directory());
    }

    @Override
    public void keepData() throws IOException {
        for (String node : nodes()) {
            site.fetch(node, plan.directory().resolve(node + ".data"));
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        recorder = null;
        roster.all().parallelStream().forEach(member -> member.process().abandon());
        store.close();
        site.close();
        try {
            Runtime.getRuntime().removeShutdownHook(atShutdown);
        } catch (IllegalStateException e) {
            // the JVM is going down already, and the hook with it
        }
    }

    /** The JVM goes down, perhaps by Ctrl-C: no process may outlive it, and no disk stay mounted. */
    private void abandon() {
        roster.all().parallelStream().forEach(member -> member.process().abandon());
        try {
            site.close();
        } catch (IOException e) {
            // empty directories stay behind; there is nobody left to tell
        }
    }
}
