package io.minos.scenarios.cluster.program;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.client.CallError;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.nemesis.fault.OperatorActions;
import io.minos.nemesis.network.DirectAccess;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.cluster.node.AddressFollower;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.Leader;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.support.AdapterStarts;
import io.minos.scenarios.store.support.LeaderRedirect;
import io.minos.scenarios.store.support.RunKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The nodes that a scenario's commands have started, as adapters and other commands tell of them. */
final class ProgramNodes implements StoreNodes, RunKeys.Clients, AdapterStarts, AddressFollower {
    private static final Duration TRY_WITHIN = Duration.ofSeconds(3);
    private static final Duration PUT_WITHIN = Duration.ofMillis(2500);
    /** What is written at once, whether the adapter reads it or not. */
    private static final int PUT_BYTES_MAX = 32 * 1024;
    /** How long a node that listens is tried, by what its adapter does: whoever wrote it waits for the reason. */
    private static final Duration ENDS_MAX = Duration.ofSeconds(5);

    private static final Duration HANGS_MAX = Duration.ofSeconds(15);
    private static final Duration FAILS_MAX = Duration.ofSeconds(30);

    /** How long followers must refuse before that counts as the store's habit, and not as a slow start. */
    private static final Duration REFUSES_MIN = Duration.ofSeconds(5);

    private final Programs programs;
    private final Map<String, NodePlace> places;
    private final Journal journal;
    private final Adapters adapters;
    private final NodeCommands commands;
    /** The nodes that form the cluster, without the backends and a spare one. */
    private final List<String> founders;

    private final LeaderRedirect redirect;
    private final Written written = new Written();
    private final Set<String> unsupported = ConcurrentHashMap.newKeySet();
    private final Map<String, String> reasons = new ConcurrentHashMap<>();
    private final Map<String, Long> troubledSince = new ConcurrentHashMap<>();
    private final AtomicLong tried = new AtomicLong();
    /** The nodes that refused their last trial as temporarily unavailable. */
    private final Set<String> refusing = ConcurrentHashMap.newKeySet();

    private volatile boolean leaderOnly;
    private volatile Optional<RunKeys> runKeys = Optional.empty();
    private volatile Supplier<List<Operation>> probes = List::of;
    /** The nodes that have ever passed a trial. */
    private final Set<String> served = ConcurrentHashMap.newKeySet();

    private volatile DirectAccess direct = DirectAccess.UNWATCHED;

    ProgramNodes(Programs programs, List<NodePlace> places, Predicate<String> runs, Journal journal, Path directory)
            throws IOException {
        this.programs = programs;
        this.places = places.stream()
                .collect(Collectors.toMap(NodePlace::name, place -> place, (one, other) -> one, LinkedHashMap::new));
        this.journal = journal;
        this.founders = NodeValues.tier(places.get(0), "n1");
        this.redirect = new LeaderRedirect(founders, ErrorCode.TEMPORARILY_UNAVAILABLE.text());
        this.adapters = new Adapters(programs, directory.resolve("adapters"));
        this.commands = new NodeCommands(programs, places, runs, () -> direct, directory);
        this.leaderOnly = programs.leaderOnly();
    }

    @Override
    public void announceDirectAccess(Supplier<DirectAccess> to) {
        direct = to.get();
    }

    @Override
    public void follow(UnaryOperator<NodePlace> current) {
        commands.follow(current);
    }

    @Override
    public void useProbes(Supplier<List<Operation>> ofWorkloads) {
        probes = ofWorkloads;
    }

    @Override
    public void useFlags(Map<String, String> flags) {
        Map<String, String> settings = new DescribedProgram(programs).namedSettings(flags);
        adapters.useSettings(settings);
        commands.useSettings(settings);
    }

    @Override
    public Optional<OperatorActions> operatorActions() {
        return Optional.of(new OperatorCommands(programs, commands, places));
    }

    @Override
    public Optional<Duration> lastAdapterStart() {
        return adapters.lastStart();
    }

    private NodePlace place(String node) {
        NodePlace place = places.get(node);
        if (place == null) {
            throw new IllegalArgumentException("there is no node " + node);
        }
        return place;
    }

    @Override
    public Store connect(String node, Map<String, InetSocketAddress> entrances, Duration timeout) {
        Function<String, Store> connect = one -> connect(one, entrances.get(one), timeout);
        return leaderOnly ? redirect.client(node, connect) : connect.apply(node);
    }

    private Store connect(String node, InetSocketAddress entrance, Duration timeout) {
        if (Backends.includes(node)) { // A write that probes a backend's disk can reach it only through the service.
            return connect("n1", place("n1").client(), timeout);
        }
        DirectAccess access = entrance.equals(place(node).client()) ? direct : DirectAccess.UNWATCHED;
        Store client = access.during(
                () -> new AdapterStore(programs, adapters, written, place(node), entrance, access, timeout));
        return runKeys.map(keys -> keys.confine(client)).orElse(client);
    }

    @Override
    public void confineTo(RunKeys keys) {
        runKeys = Optional.of(keys);
        commands.omitSetup();
    }

    @Override
    public void resume(List<Action> earlier, Optional<RunKeys> keys) {
        runKeys = keys;
        commands.omitSetup();
        String speech = programs.speaks().contains(Programs.LIN_KV) ? Programs.LIN_KV : Programs.TXN_RW_REGISTER;
        for (Action request : earlier) {
            if (request instanceof Action.Write write) {
                written.by(speech, write.key());
                written.sent(write.key(), write.value());
            }
        }
        tried.set(2L * earlier.size()); // A trial has taken at most two values for each request.
    }

    @Override
    public Optional<String> tearDown(String node) {
        NodePlace place = place(node);
        return runKeys.flatMap(keys -> keys.remove(
                prefix -> commands.run("teardown", programs.commands().get("teardown"), place, Map.of("prefix", prefix))
                        .failure(),
                new AdapterStore(programs, adapters, written, place, place.client(), direct, TRY_WITHIN)));
    }

    @Override
    public boolean answers(Operation operation) {
        return Requests.hasMessage(operation.asked(), written) && !unsupported.contains(operation.f());
    }

    @Override
    public boolean serves(String node) {
        if (Backends.includes(node)) {
            reasons.remove(node);
            return isOver(node, commands.awaitReady(place(node)));
        }
        return isOver(node, commands.awaitSetup())
                && servesClients(node)
                && isOver(node, commands.awaitLeaderCommand(place(node)));
    }

    /** Returns whether nothing is awaited any more, and else keeps it as the reason why the node does not serve. */
    private boolean isOver(String node, Optional<String> awaited) {
        awaited.ifPresent(reason -> reasons.put(node, reason));
        return awaited.isEmpty();
    }

    private boolean servesClients(String node) {
        Optional<String> problem = direct.during(() -> problem(node));
        if (problem.isPresent() && refusing.contains(node) && isLeaderOnly(node)) {
            troubledSince.remove(node);
            reasons.put(node, "it refuses requests as a follower, so its clients are redirected to the leader");
            return true;
        }
        problem.ifPresentOrElse(reason -> reasons.put(node, reason), () -> reasons.remove(node));
        if (problem.isEmpty()) {
            troubledSince.remove(node);
        }
        return problem.isEmpty();
    }

    /** Whether exactly one other node serves, while all the rest refuse as this one has done for a while. */
    private boolean isLeaderOnly(String follower) {
        if (!leaderOnly && (served.size() > 1 || troubledFor(follower).compareTo(REFUSES_MIN) < 0)) {
            return false;
        }
        List<String> others =
                founders.stream().filter(node -> !node.equals(follower)).toList();
        long serving = others.stream()
                .filter(node -> direct.during(() -> problem(node)).isEmpty())
                .count();
        leaderOnly |= serving == 1 && refusing.size() == others.size();
        return leaderOnly && serving > 0;
    }

    private Duration troubledFor(String node) {
        return Duration.ofNanos(System.nanoTime() - troubledSince.computeIfAbsent(node, any -> System.nanoTime()));
    }

    @Override
    public String reason(String node) {
        return reasons.getOrDefault(node, "");
    }

    private Optional<String> problem(String node) {
        refusing.remove(node);
        Optional<String> awaited = commands.awaitReady(place(node));
        if (awaited.isPresent()) {
            return awaited;
        }
        Optional<CallError> error = tryOut(node);
        if (error.isEmpty()) {
            served.add(node);
        } else if (ErrorCode.TEMPORARILY_UNAVAILABLE.is(error.get())) {
            refusing.add(node);
        }
        return error.map(failure -> told(node, failure));
    }

    /** Asks for a bit of everything, so that an adapter which cannot speak is found out before the load. */
    private Optional<CallError> tryOut(String node) {
        String key = SystemUnderTest.OWN_PREFIX + "first-" + node;
        String value = "w" + tried.incrementAndGet();
        Store store = connect(node, place(node).client(), TRY_WITHIN);
        for (Operation operation : !Requests.hasKeys(programs.speaks())
                ? probes.get()
                : List.of(
                        Operation.request(new Action.Write(key, value)),
                        Operation.request(new Action.Read(key)),
                        Operation.request(new Action.Cas(key, value, "w" + tried.incrementAndGet())))) {
            Optional<CallError> error = isAsked(operation)
                    ? journal.perform(node, store, operation).join().problem()
                    : Optional.empty();
            if (error.filter(ErrorCode.NOT_SUPPORTED::is).isPresent()
                    && operation.f().equals(F.CAS)) {
                unsupported.add(F.CAS);
            } else if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }

    private boolean isAsked(Operation operation) {
        return answers(operation)
                && (!operation.f().equals(F.CAS) || programs.speaks().contains(Programs.LIN_KV));
    }

    /** @throws HarnessFailure this has been so for too long */
    private String told(String node, CallError error) {
        boolean silent = AdapterStore.isSilence(error);
        String did = silent ? error.detail() : "answers " + error;
        Duration patience = error.name().equals(Adapter.TIMEOUT) ? HANGS_MAX : silent ? ENDS_MAX : FAILS_MAX;
        if (!(leaderOnly && refusing.contains(node)) && troubledFor(node).compareTo(patience) > 0) {
            throw adapters.complaint(node, did);
        }
        return "its adapter " + did;
    }

    /** Only what listens can answer: an adapter may well have an error to tell of a node that is dead. */
    @Override
    public boolean answers(String node, Duration within) {
        if (!commands.listens(place(node).client())) {
            return false;
        }
        // A backend has no adapter, and an adapter that routes its requests may ask another node.
        Optional<Boolean> ready = Backends.includes(node) || new DescribedProgram(programs).clientRouting()
                ? commands.isReady(place(node), within)
                : Optional.empty();
        if (ready.isPresent()) {
            return ready.get();
        }
        Optional<Operation> probe = !Requests.hasKeys(programs.speaks())
                ? probes.get().stream().reduce((write, read) -> read)
                : Optional.of(Operation.request(new Action.Read(SystemUnderTest.OWN_PREFIX + "first-" + node)));
        return probe.flatMap(request -> connect(node, place(node).client(), within)
                        .perform(request)
                        .join()
                        .problem())
                .filter(AdapterStore::isSilence)
                .isEmpty();
    }

    @Override
    public boolean answersAlone(String node) {
        return false;
    }

    /** A request in a protocol that the store does not speak could crash it, so the skew is read from its memory. */
    @Override
    public OptionalLong wallClock(String node) {
        return OptionalLong.empty();
    }

    @Override
    public Optional<Leader> leader() {
        return programs.leader().flatMap(one -> leaders().stream().findFirst()).map(node -> new Leader(node, 0));
    }

    @Override
    public List<String> leaders() {
        return commands.leaders();
    }

    @Override
    public Optional<String> put(String node, String key, byte[] value) {
        if (value.length > PUT_BYTES_MAX) {
            return Optional.of("the store has no quota that could be filled");
        }
        return connect(node, place(node).client(), PUT_WITHIN)
                .perform(Operation.request(new Action.Write(key, "x".repeat(value.length))))
                .join()
                .problem()
                .map(CallError::toString);
    }

    @Override
    public Optional<String> shellCommand(String node, InetSocketAddress address, Operation read) {
        if (Backends.includes(node) || runKeys.isPresent()) return Optional.empty();
        List<ObjectNode> bodies = new ArrayList<>();
        try {
            new Requests(
                            body -> {
                                bodies.add(body);
                                throw new Unanswered(
                                        new CallError(Adapter.TIMEOUT, true, "the request is only written down"));
                            },
                            programs.speaks(),
                            written)
                    .told(read);
        } catch (Unanswered expected) {
            // The first message is the one that asks for the key.
        }
        return bodies.stream().findFirst().map(body -> adapters.shellCommand(place(node), address, body));
    }

    @Override
    public void close() {
        adapters.close();
    }
}
