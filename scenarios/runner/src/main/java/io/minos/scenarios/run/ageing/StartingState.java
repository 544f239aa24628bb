package io.minos.scenarios.run.ageing;

import io.minos.checker.history.Event;
import io.minos.checker.history.Quantity;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.network.PortLedger;
import io.minos.reports.FileProblem;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.cluster.node.NodeStates;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.section.StoreAge;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.support.RunKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Decides what one cluster of an aged run starts from: the state that its scenario names, one from a hunt's
 * collection, or nothing. The thread that opens it must create the cluster.
 */
public final class StartingState implements AutoCloseable {
    /** A state's nodes need its addresses again, so the runs of this process that name one state take turns. */
    private static final Map<String, Semaphore> TURNS_BY_ADDRESSES = new ConcurrentHashMap<>();

    private static final Duration TURN_WITHIN = Duration.ofMinutes(10);

    private final Scenario scenario;
    private final ClusterSpec spec;
    private final Path run;
    private final Optional<StateCollection> collection;
    private final KeptState.Layout layout;
    private Optional<KeptState> state = Optional.empty();
    private List<Event> opening = List.of();
    private String whyUnused = "";
    private int fatalValueBytes = Integer.MAX_VALUE;
    private Optional<String> leased = Optional.empty();
    private @Nullable PortLedger ledger;
    private @Nullable Semaphore turn;

    /** Ends the setup of a run for a cause that says nothing against the store, so that the run begins again. */
    public static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        /** No value of this size is sent again. */
        final int fatalValueBytes;

        Refused(String sentence, int fatalValueBytes) {
            super(sentence);
            this.fatalValueBytes = fatalValueBytes;
        }
    }

    private StartingState(Scenario scenario, ClusterSpec spec, Path run, Optional<StateCollection> collection) {
        this.scenario = scenario;
        this.spec = spec;
        this.run = run;
        this.collection = collection;
        layout = new KeptState.Layout(
                spec.program().name(),
                List.of(
                        spec.cluster().nodes() + " nodes",
                        spec.program().backends(spec.cluster().nodes()) + " backends"),
                network(spec),
                spec.cluster().diskBytes());
    }

    private static String network(ClusterSpec spec) {
        Predicate<Capability> needs = capability ->
                spec.faults().stream().anyMatch(kind -> kind.needs().contains(capability));
        boolean isLocal = spec.cluster().hosts().isEmpty();
        // On this machine, a spare node takes ports before the proxies do.
        return (isLocal ? "loopback" : "hosts")
                + (spec.cluster().connections().tls() ? ", TLS" : "")
                + (needs.test(Capability.NAMES) ? ", names" : "")
                + (isLocal && needs.test(Capability.SPARE_NODE) ? ", a spare node" : "");
    }

    /**
     * Chooses the state, and lets the next cluster of this thread ask for its addresses.
     *
     * @param run the run's directory, which gets the state once the nodes have served it
     * @param earlier what has ended the last attempt at this run, after which no state is copied
     * @throws ScenarioException if the scenario names a file that is no kept state
     */
    public static StartingState open(
            Scenario scenario,
            ClusterSpec spec,
            Path run,
            Optional<StateCollection> collection,
            Optional<Refused> earlier)
            throws InterruptedException {
        var start = new StartingState(scenario, spec, run, collection);
        earlier.ifPresent(refused -> start.fatalValueBytes = refused.fatalValueBytes);
        if (earlier.isEmpty()) {
            start.choose();
            start.awaitTurn();
        } else if (scenario.age().state().isPresent()) {
            start.whyUnused = "the nodes did not serve a copy of it";
        }
        start.state.ifPresent(
                chosen -> start.ledger = new PortLedger(chosen.description().ports()));
        return start;
    }

    private void choose() throws InterruptedException {
        Optional<KeptState> named = scenario.age().state().map(this::read);
        if (named.isPresent()) {
            whyUnused = whyUnfit(named.get()).orElse("");
            state = named.filter(any -> whyUnused.isEmpty());
        } else if (collection.isPresent()) {
            state = collection
                    .get()
                    .take(
                            kept -> whyUnfit(kept).isEmpty()
                                    && kept.description()
                                            .guarantees()
                                            .equals(scenario.promises().toString()),
                            scenario.cluster().flags());
            leased = state.map(kept -> kept.description().addresses());
        }
    }

    private void awaitTurn() throws InterruptedException {
        if (state.isEmpty()) return;
        Semaphore next = TURNS_BY_ADDRESSES.computeIfAbsent(
                state.get().description().addresses(), any -> new Semaphore(1, true));
        if (next.tryAcquire(TURN_WITHIN.toNanos(), TimeUnit.NANOSECONDS)) turn = next;
    }

    private KeptState read(Path file) {
        try {
            return KeptState.read(file);
        } catch (IOException e) {
            throw new ScenarioException(scenario.name() + ": " + StoreAge.FIELD + " names " + file + ", which "
                    + (Files.exists(file) ? "is no kept state (" + e.getMessage() + ")" : "does not exist")
                    + "; copy it from the run's directory, or write '" + StoreAge.FIELD + ": true'");
        }
    }

    private Optional<String> whyUnfit(KeptState kept) {
        KeptState.Layout its = kept.description().layout();
        if (!its.store().equals(layout.store())) {
            return Optional.of("it is of the store " + its.store() + ", and this store is named " + layout.store());
        } else if (!its.nodes().equals(layout.nodes())) {
            return Optional.of("its cluster had " + String.join(" and ", its.nodes()) + ", and this one has "
                    + String.join(" and ", layout.nodes()));
        } else if (!its.network().equals(layout.network())) {
            return Optional.of("its nodes had other addresses (" + its.network() + ")");
        } else if (its.diskBytes() > layout.diskBytes()) {
            return Optional.of("its nodes had larger disks");
        } else if (spec.fillsQuota() && kept.life().generation() > 1) {
            return Optional.of("it may not fit into the quota that a fault fills");
        } else if (kept.life().hasLeftovers()
                && (!canRenameKeys() || (kept.life().hasSharedSet() && hasSharedSet()))) {
            return Optional.of("it has keys of an earlier run, from which those of these workloads cannot be kept");
        }
        return Optional.empty();
    }

    private boolean canRenameKeys() {
        return scenario.workloads().stream()
                .allMatch(workload -> workload.missing(RunKeys::isConfinable).isEmpty());
    }

    /** Returns whether a workload writes to an object that the store keeps under no key. */
    boolean hasSharedSet() {
        return spec.program() instanceof RunKeys.Confinable store
                && scenario.workloads().stream()
                        .anyMatch(
                                workload -> !workload.missing(store::getsKeyOf).isEmpty());
    }

    /**
     * Puts the state's files into a cluster that has not started, and lets the run find this object there.
     *
     * @throws Refused if they could not be copied
     */
    public void prepare(ManagedCluster cluster) {
        closeLedger();
        cluster.attach(StartingState.class, this);
        NodeStates nodes = cluster.capabilities().get(NodeStates.class);
        if (state.filter(kept -> !kept.description().addresses().equals(nodes.addresses()))
                .isPresent()) {
            whyUnused = "another process has the addresses of its nodes";
            state = Optional.empty();
            release();
        }
        if (state.isEmpty()) return;
        try {
            opening = state.get()
                    .restore(
                            nodes.directories(),
                            spec.faults().stream()
                                    .anyMatch(kind -> kind.definition().uses(Mechanism.SMALL_DISKS)));
        } catch (IOException e) {
            // The store has not seen the files, so the collection learns nothing about it.
            withCollection(kept -> kept.drop(state.get()));
            throw new Refused(
                    "Minos could not copy the kept state (" + FileProblem.in(e).orElse(String.valueOf(e.getMessage()))
                            + ").",
                    fatalValueBytes);
        }
        KeptState.Life life = state.get().life();
        nodes.resume(
                OldKeys.requests(opening), life.hasLeftovers() ? "g" + life.generation() + "/" : "", OldKeys.PREFIX);
    }

    Optional<KeptState> state() {
        return state;
    }

    List<Event> opening() {
        return opening;
    }

    /** Returns why the run does not start from a state that it was given; empty if there is nothing to tell. */
    String whyUnused() {
        return whyUnused;
    }

    KeptState.Layout layout() {
        return layout;
    }

    StoreProgram program() {
        return spec.program();
    }

    /** Returns the collection to which this run may add. */
    Optional<StateCollection> collection() {
        return collection.filter(StateCollection::isOpen);
    }

    /** Notes that the copy serves, and gives the run's directory the state and a scenario that names it. */
    void confirm() throws IOException {
        collection.ifPresent(StateCollection::noteMoved);
        if (collection.isPresent() && scenario.age().state().isEmpty()) {
            ScenarioCopy.startFrom(run, state.orElseThrow().file());
        }
    }

    /** Returns the exception that ends the run, after the collection has learned from it. */
    Refused refuse(String why) {
        withCollection(
                kept -> kept.refuse(state.orElseThrow(), scenario.cluster().flags(), why));
        return new Refused(
                "The nodes do not serve a copy of the kept state, which may be due to the copying (" + why + ").",
                fatalValueBytes);
    }

    /** Returns the exception that ends a run in which a node has exited on a value of an undeclared size. */
    Refused refuseValues(int bytes) {
        collection.ifPresent(kept -> kept.noteFatalValue(bytes));
        return new Refused(
                "A node exited on a value of " + Quantity.of(bytes, "byte")
                        + ", a size that the store does not declare under accepts.",
                bytes);
    }

    int fatalValueBytes() {
        return Math.min(
                fatalValueBytes,
                collection.map(StateCollection::fatalValueBytes).orElse(Integer.MAX_VALUE));
    }

    /** Keeps other runs from a state that this cluster is about to leave, while it has the addresses. */
    void lease(String addresses) {
        collection.ifPresent(kept -> kept.lease(addresses));
        leased = Optional.of(addresses);
    }

    void noteStopped() {
        collection.ifPresent(kept -> leased.ifPresent(kept::noteStopped));
    }

    /** Returns the scenario as it was run. */
    public Scenario played() {
        return scenario.withAge(state.map(kept -> StoreAge.from(kept.file())).orElse(StoreAge.AGED_IN_RUN));
    }

    interface Change {
        void apply(StateCollection collection) throws IOException;
    }

    /** A collection that cannot be changed only makes later runs slower. */
    void withCollection(Change change) {
        try {
            if (collection.isPresent()) change.apply(collection.get());
        } catch (IOException e) {
            LoggerFactory.getLogger(StartingState.class).info("The kept states were not changed: {}", e.toString());
        }
    }

    private void closeLedger() {
        if (ledger != null) ledger.close();
        ledger = null;
    }

    private void release() {
        collection.ifPresent(kept -> leased.ifPresent(kept::release));
        leased = Optional.empty();
        if (turn != null) turn.release();
        turn = null;
    }

    /** Call it once the cluster is closed. It may be called again. */
    @Override
    public void close() {
        closeLedger();
        release();
    }
}
