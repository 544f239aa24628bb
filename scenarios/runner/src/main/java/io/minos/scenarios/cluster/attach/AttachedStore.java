package io.minos.scenarios.cluster.attach;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.rule.register.ReadersWorkload;
import io.minos.client.CallError;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.Store;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.LeaderQuery;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.reports.Caveats;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest.Leadership;
import io.minos.scenarios.cluster.node.StoreLeaders;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.plan.Place;
import io.minos.scenarios.scenario.section.StoreUrls;
import io.minos.scenarios.scenario.workload.WorkloadProbes;
import io.minos.scenarios.store.AttachableStore;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.ReplicatedProgram;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.profile.ProgramProfile;
import io.minos.scenarios.store.support.LeaderRedirect;
import io.minos.scenarios.store.support.RunKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An existing cluster of an {@link AttachableStore} or a user's store. Thread-safe. */
public final class AttachedStore extends AttachedCluster {
    /** A connection may break during the setup, and a replica takes a while to show what the setup has created. */
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(10);

    private static final int ATTEMPTS_ON_ONE_NODE = 3;
    /** Beside the load, Minos asks each node for its status and sends it a write and a read. */
    private static final int OWN_CLIENTS_PER_NODE = 3;

    private static final Duration LEFT_WITHIN = Duration.ofSeconds(15);
    /** A pod that is replaced gets a new address, and its old one may go to any other pod. */
    private static final boolean IN_POD = System.getenv("MINOS_IN_POD") != null;

    private final Scenario scenario;
    private final StoreProgram program;
    private final Map<String, InetSocketAddress> addresses = new LinkedHashMap<>();
    private final Map<String, Host> hosts = new HashMap<>();
    private final StoreNodes store;
    private final LeaderRedirect redirect;
    private final WorkloadProbes probes;
    private final Map<String, String> imposed;
    private final Optional<RunKeys> keys;
    private volatile Journal journal = (node, client, operation) -> client.perform(operation);
    private boolean entered;
    private boolean served;
    private volatile boolean left;
    private Optional<String> remains = Optional.empty();

    /** @param directory the run's own */
    public AttachedStore(Scenario scenario, Endpoints endpoints, StoreProgram program, Path directory)
            throws IOException {
        super(endpoints, directory);
        this.scenario = scenario;
        this.program = program;
        program.refusal(scenario.cluster().flags()).ifPresent(why -> {
            throw new ScenarioException(why);
        });
        keys = endpoints.client().isEmpty() ? Optional.empty() : Optional.of(new RunKeys());
        Map<String, List<InetSocketAddress>> reached = new LinkedHashMap<>();
        for (String node : nodes()) {
            InetSocketAddress named = StoreUrls.address(endpoints.url(node));
            var resolved = keys.isEmpty() ? named : new InetSocketAddress(named.getHostString(), named.getPort());
            if (keys.isPresent() && resolved.isUnresolved()) {
                throw new ScenarioException("the host " + named.getHostString() + " of " + node + " is unknown");
            }
            addresses.put(node, IN_POD ? named : resolved);
            keys.ifPresent(any -> reached.put(node, List.of(addresses.get(node))));
        }
        for (Hosts.Place place : scenario.cluster().hosts().map(Hosts::places).orElse(List.of())) {
            hosts.put(nodes().get(hosts.size()), Host.through(place.words()));
        }
        List<NodePlace> places = nodes().stream()
                .map(node ->
                        new NodePlace(node, directory, List.of(), addresses.get(node), reached, OptionalLong.empty()))
                .toList();
        store = program.nodes(
                places, node -> true, (node, client, operation) -> journal.perform(node, client, operation), directory);
        keys.ifPresent(own -> ((RunKeys.Clients) store).confineTo(own)); // The plan has refused any other store.
        imposed = program.imposedSettings(places.get(0), scenario.cluster().flags());
        Map<String, String> flags = new TreeMap<>(program.flagsWhenJudged());
        flags.putAll(scenario.cluster().flags());
        store.useFlags(flags);
        probes = new WorkloadProbes(scenario.workloads());
        store.useProbes(probes);
        redirect = new LeaderRedirect(nodes(), LeaderRedirect.REFUSED);
        openProxies(scenario);
    }

    @Override
    protected InetSocketAddress address(String node) {
        return Objects.requireNonNull(addresses.get(node));
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = facts(program.name(), program.version());
        keys.ifPresent(own -> facts.put(RunKeys.FACT, own.prefix()));
        if (ClusterShape.of(program).clientRouting()) {
            facts.put(RunHeader.CLIENT_ROUTING, "true");
        }
        if (!ClusterShape.of(program).isStateless() && !ClusterShape.of(program).readsOwnCopies()) {
            facts.put(RunHeader.HIDDEN_COPIES, "true");
        }
        facts.putAll(store.facts());
        if (!imposed.isEmpty()) {
            facts.put(
                    Caveats.IMPOSED_SETTINGS,
                    imposed.entrySet().stream().map(Object::toString).collect(Collectors.joining(", ")));
        }
        return facts;
    }

    @Override
    public Optional<JsonNode> profile() {
        return program.profile()
                .map(file -> ProgramProfile.of(Optional.of(file)).whole().copy());
    }

    @Override
    public synchronized void start(Recorder recorder, ProcessIds ids) throws IOException {
        entered = true;
        journal = (node, client, operation) -> new RecordedStore(recorder, client, node).perform(ids.next(), operation);
        Deadline deadline = Deadline.after(SERVES_WITHIN);
        List<String> waiting = new ArrayList<>(nodes());
        waiting.removeIf(node -> !left && store.serves(node));
        // A replica that was asked before the primary gets a second turn, however long the setup took.
        for (int attempts = 1;
                !waiting.isEmpty()
                        && !left
                        && (attempts == 1 || !deadline.hasPassed())
                        && (nodes().size() > 1 || attempts < ATTEMPTS_ON_ONE_NODE);
                attempts++) {
            Waits.sleep(500);
            waiting.removeIf(store::serves);
        }
        if (!waiting.isEmpty()) {
            Map<String, String> urlsByReason = waiting.stream()
                    .collect(Collectors.groupingBy(
                            store::reason, LinkedHashMap::new, Collectors.mapping(this::url, Collectors.joining(","))));
            throw new ScenarioException(urlsByReason.entrySet().stream()
                    .map(same -> same.getValue() + " does not serve: " + same.getKey())
                    .collect(Collectors.joining("; ")));
        }
        served = true;
        if (answers(F.READ) && keys.isEmpty()) {
            requireRoomForClients();
        }
        nodes().forEach(node -> recordReady(recorder, node));
    }

    /** If the load took the last connections that the store allows, Minos's own requests would report an outage. */
    private void requireRoomForClients() {
        int steadyStateProbes = scenario.allFaults().isEmpty() ? 0 : 1;
        int readers = scenario.workloads(ReadersWorkload.class).toList().size();
        int own = (OWN_CLIENTS_PER_NODE + steadyStateProbes + readers) * nodes().size();
        Operation read = Operation.request(new Action.Read(OWN_PREFIX + "setup"));
        List<Store> clients = new ArrayList<>();
        try {
            while (clients.size() < scenario.concurrency() + own) {
                Store client = connect(nodes().get(clients.size() % nodes().size()), SERVES_WITHIN);
                clients.add(client);
                Supplier<Optional<CallError>> attempt =
                        () -> client.perform(read).join().problem();
                attempt.get().flatMap(first -> attempt.get()).ifPresent(error -> {
                    throw new ScenarioException("the store serves only " + (clients.size() - 1) + " clients at once,"
                            + " and the run needs " + scenario.concurrency() + " for its load and " + own
                            + " more; allow more connections, or lower --concurrency: " + error);
                });
            }
        } finally {
            clients.forEach(Store::disconnect);
        }
    }

    @Override
    protected String url(String node) {
        return keys.isEmpty()
                ? StoreUrls.decoded(endpoints.url(node))
                : endpoints.url(node).getRawAuthority();
    }

    @Override
    public boolean answers(String f) {
        return Place.ATTACHED.supports(f)
                && program.answers(f)
                && (keys.isEmpty() || (program instanceof RunKeys.Confinable own && RunKeys.allow(own, f)));
    }

    @Override
    public boolean answers(Operation operation) {
        return operation.asked() instanceof CustomAction
                ? answers(F.CUSTOM)
                : answers(operation.f()) && store.answers(operation);
    }

    @Override
    public List<Operation> probes() {
        return probes.get();
    }

    @Override
    public List<String> notJudged() {
        return Stream.concat(program.notJudged().stream(), Place.ATTACHED.notJudged().stream())
                .distinct()
                .toList();
    }

    @Override
    public Store connect(String node, Duration timeout) {
        Map<String, InetSocketAddress> entrances = new LinkedHashMap<>(addresses);
        entrances.replaceAll((one, own) -> proxies().entrance(one).orElse(own));
        return connect(node, entrances, timeout);
    }

    private Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
        Function<String, Store> connect = one -> store.connect(one, entrances, timeout);
        return ReplicatedProgram.isLeaderOnly(program) ? redirect.client(node, connect) : connect.apply(node);
    }

    @Override
    public Store connectDirectly(String node, Duration timeout) {
        return connect(node, addresses, timeout);
    }

    @Override
    public Optional<Leadership> leadership() {
        return store.leader().map(leader -> new Leadership(leader.node(), leader.term()));
    }

    @Override
    public Capabilities capabilities() {
        return capabilities(hosts, store::answers, store::answersAlone)
                .with(LeaderQuery.class, new StoreLeaders(store));
    }

    /** A fault may just have been healed, so this keeps trying for a while. */
    @Override
    public synchronized Optional<String> leave() {
        Deadline deadline = Deadline.after(LEFT_WITHIN);
        Map<String, String> errors = new TreeMap<>();
        for (int attempt = 0; hasWritten() && !left; attempt++) {
            String node = nodes().get(attempt % nodes().size());
            remains = store.tearDown(node).map(why -> {
                errors.put(node, why);
                return data() + " may be left for you to delete: "
                        + errors.values().stream().distinct().collect(Collectors.joining("; "));
            });
            // A node that hangs must not use up the turn of the one that can delete.
            boolean late = deadline.hasPassed() && errors.size() == nodes().size();
            left = remains.isEmpty() || late || !Deadline.pause(250);
        }
        left = true;
        return remains;
    }

    @Override
    protected synchronized Optional<String> footprint() {
        return hasWritten() ? Optional.of(data()) : Optional.empty();
    }

    private boolean hasWritten() {
        return entered && (served || keys.map(RunKeys::areUsed).orElse(true));
    }

    private String data() {
        if (keys.isPresent()) return "the run's keys under " + keys.get().prefix();
        return "the run's data"
                + (store.facts().isEmpty()
                        ? ""
                        : store.facts().entrySet().stream()
                                .map(fact -> fact.getKey() + ": " + fact.getValue())
                                .collect(Collectors.joining("; ", " (", ")")));
    }

    @Override
    public void close() {
        leave();
        store.close();
        proxies().close();
    }
}
