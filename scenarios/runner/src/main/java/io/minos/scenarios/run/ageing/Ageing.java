package io.minos.scenarios.run.ageing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.facts.AgedStore;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.shape.Shapes;
import io.minos.nemesis.disk.crash.RecordedDisk;
import io.minos.nemesis.disk.crash.RecordedDisks;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultJournal;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.cluster.node.NodeStates;
import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.run.segment.Handover;
import io.minos.scenarios.run.segment.Segmentation;
import io.minos.scenarios.scenario.Scenario;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives one run a store that has lived. The nodes start on a kept state if the run has one, and otherwise the run
 * ages them itself. Only the second is evidence against the store: what a copy does before it has shown the old keys
 * may be the fault of the copying.
 */
public final class Ageing {
    /** The nodes are killed after these rounds of writes, the last of which leaves the state that is kept. */
    private static final Set<Integer> RESTARTS_AFTER = Set.of(1, OldKeyWriter.ROUNDS - 1);
    /** Each generation lengthens the history with which a run begins. */
    private static final int GENERATIONS_MAX = 4;

    private static final Duration EXITS_WITHIN = Duration.ofMillis(300);
    private static final Duration COPY_SERVES_WITHIN = Duration.ofSeconds(20);

    private final Scenario scenario;
    private final SystemUnderTest system;
    private final NodeStates nodes;
    private final Optional<StartingState> start;
    private final HistoryWriter history;
    private final ProcessIds ids;
    private final Consumer<String> notices;
    private final OldKeys keys = new OldKeys();
    private KeptState.Life life = new KeptState.Life(1, 0, 0, List.of(), false, false);
    private volatile boolean observes = true;
    private boolean isShown;
    private boolean keepsEnd;

    private Ageing(
            Scenario scenario,
            SystemUnderTest system,
            HistoryWriter history,
            ProcessIds ids,
            Consumer<String> notices) {
        this.scenario = scenario;
        this.system = system;
        this.history = history;
        this.ids = ids;
        this.notices = notices;
        nodes = system.capability(NodeStates.class).orElseThrow();
        start = system.capability(StartingState.class);
        history.tell(event -> {
            if (observes) keys.observe(event);
        });
    }

    /** Returns nothing if the scenario starts from an empty store, or Minos does not start the cluster's nodes. */
    public static Optional<Ageing> of(
            Scenario scenario,
            ClusterLifecycle cluster,
            HistoryWriter history,
            ProcessIds ids,
            Consumer<String> notices) {
        if (!scenario.aged() || cluster.capability(NodeStates.class).isEmpty()) return Optional.empty();
        return cluster.capability(SystemUnderTest.class)
                .map(system -> new Ageing(scenario, system, history, ids, notices));
    }

    /**
     * Starts the cluster, and returns when it has lived. A store that fails meanwhile is left to the checks.
     *
     * @param activity is told what takes the time
     * @throws StartingState.Refused if the nodes have started on a copy, and do not serve the old keys
     */
    public void startCluster(long seed, Consumer<String> activity) throws IOException, InterruptedException {
        Optional<KeptState> state = start.flatMap(StartingState::state);
        if (state.isPresent()) {
            activity.accept("starting from a kept state");
            startOnCopy(start.orElseThrow(), state.get());
        } else {
            system.start(history, ids);
            start.map(StartingState::whyUnused)
                    .filter(why -> !why.isEmpty())
                    .ifPresent(why -> notices.accept(
                            "The run ages its own store, and does not use the kept state: " + why + "."));
            activity.accept("ageing the store");
            isShown = age();
        }
        // Megabytes of live data slow every snapshot and restart, of which storms and sweeps need many.
        int keptOfFour = scenario.hasStorm() || !scenario.sweep().isZero() ? 1 : 2;
        if (isShown && new SplittableRandom(seed).nextInt(4) >= keptOfFour) {
            writer(history).dropLargeValues();
        }
        observes = false;
        if (isShown) recordAge(state.isPresent());
    }

    private OldKeyWriter writer(Recorder recorder) {
        return new OldKeyWriter(scenario, system, keys, recorder, ids);
    }

    private void startOnCopy(StartingState origin, KeptState state) throws IOException, InterruptedException {
        life = state.life();
        OldKeys.replay(origin.opening(), history, ids);
        try {
            system.start(history, ids);
        } catch (IOException | HarnessFailure e) {
            if (Thread.currentThread().isInterrupted() || GracePeriod.hasBegun()) throw e;
            throw origin.refuse(
                    String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
        OldKeyWriter reader = writer(history);
        if (!reader.awaitService(COPY_SERVES_WITHIN)) throw origin.refuse("not every node answered a read");
        Optional<String> wrong = reader.differences().entrySet().stream()
                .findFirst()
                .map(node -> node.getKey() + " did not show " + node.getValue().get(0) + " as it was kept");
        if (wrong.isPresent()) throw origin.refuse(wrong.get());
        origin.confirm();
        isShown = true;
    }

    /** Returns whether the store has been aged, and shows the old keys as they were left. */
    private boolean age() throws InterruptedException {
        OldKeyWriter writer = writer(history);
        int valueBytes = valueBytes(writer);
        Optional<KeptState> written = Optional.empty();
        try {
            for (int round = 0; round < OldKeyWriter.ROUNDS; round++) {
                writer.writeRound(round, valueBytes);
                boolean isLast = round == OldKeyWriter.ROUNDS - 1;
                boolean restarts = RESTARTS_AFTER.contains(round) && survives(FaultKind.KILL);
                life = new KeptState.Life(1, valueBytes, life.restarts() + (restarts ? 1 : 0), List.of(), false, false);
                if (restarts) {
                    String fault = kill();
                    if (isLast) written = write();
                    if (!restart(fault, writer)) return false;
                }
                if (!isLast) writer.compact();
            }
            if (keys.isEmpty() || !showsOldKeys(writer)) return false;
            written.ifPresent(this::addUnlessOutside);
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            written.ifPresent(this::deleteUnfinished);
        }
    }

    /**
     * Returns the largest size of a value that the store takes. What it has not declared is tried outside the
     * history, since its adapter may rightly know nothing but numbers, and so a crash of that is no finding either.
     */
    private int valueBytes(OldKeyWriter writer) throws InterruptedException {
        int declared = system.capability(Shapes.class).map(Shapes::valueBytes).orElse(0);
        int refused = start.map(StartingState::fatalValueBytes).orElse(Integer.MAX_VALUE);
        List<Integer> sizes = OldKeyWriter.sizes(declared).stream()
                .filter(size -> size < refused)
                .toList();
        for (int i = 0; i < sizes.size(); i++) {
            if (declared > 0 ? writer.takes(i, sizes.get(i)) : writer.returnsIntact(sizes.get(i))) return sizes.get(i);
            if (declared == 0 && start.isPresent() && hasNodeExited(writer)) {
                throw start.get().refuseValues(sizes.get(i));
            }
        }
        return 0;
    }

    /** A node may take seconds to exit after it has dropped a request, so only its answer shows that it lives. */
    private boolean hasNodeExited(OldKeyWriter writer) throws InterruptedException {
        writer.awaitService(system.recoveryBound());
        return Deadline.await(EXITS_WITHIN, () -> system.nodes().stream().anyMatch(system::isCrashed));
    }

    private boolean survives(FaultKind kind) {
        return scenario.promises().covers(kind.text()) && !scenario.promises().allowsLossUnder(kind.text());
    }

    /** The kill is a fault of the history, so that whatever a profile excuses under a kill is excused here too. */
    private String kill() throws IOException {
        String id = EventIndex.AGEING + life.restarts();
        var journal = new FaultJournal(history);
        journal.injecting(id, FaultSpec.of(FaultKind.KILL, new Target.All()), system.nodes());
        nodes.killNodes();
        journal.active(id, List.of(Evidence.proof("process", "all nodes were killed while the store was aged")));
        for (RecordedDisk disk : recordedDisks()) {
            disk.startOver(); // A store that has lived has long had its old files written back.
            disk.outside().watchReads();
        }
        return id;
    }

    private List<RecordedDisk> recordedDisks() {
        return system.capability(RecordedDisks.class).map(RecordedDisks::all).orElse(List.of());
    }

    /** Returns whether every node serves again. */
    private boolean restart(String fault, OldKeyWriter writer) throws InterruptedException {
        var journal = new FaultJournal(history);
        journal.healing(fault);
        try {
            nodes.restartNodes();
            return writer.awaitService(system.recoveryBound());
        } catch (IOException e) {
            return false; // The node's exit is in the history, and the load goes on without it.
        } finally {
            journal.healed(fault, List.of(), true);
        }
    }

    /** A wrong key is left as it is, for the final reads to prove. */
    private boolean showsOldKeys(OldKeyWriter writer) throws InterruptedException {
        Map<String, List<String>> wrong = writer.differences();
        wrong.forEach((node, names) ->
                notices.accept("After the ageing, " + node + " does not show " + names.get(0) + " as it was left."));
        return wrong.isEmpty();
    }

    /** Writes the files of the nodes, which are down, if a collection can use them. */
    private Optional<KeptState> write() {
        Optional<StateCollection> collection = start.flatMap(StartingState::collection);
        if (collection.isEmpty() || nodes.directories().isEmpty()) return Optional.empty();
        var description = new KeptState.Description(start.get().layout(), nodes, scenario, life);
        Optional<KeptState> begun = Optional.empty();
        try {
            begun = Optional.of(new KeptState(collection.get().unfinishedFile(), description));
            return Optional.of(KeptState.write(begun.get().file(), description, nodes.directories(), keys.events()));
        } catch (StateFiles.Unmovable e) {
            start.get().withCollection(kept -> kept.close(String.valueOf(e.getMessage())));
        } catch (IOException | HarnessFailure e) {
            notices.accept("The aged store is not kept: " + e.getMessage() + ".");
        }
        begun.ifPresent(this::deleteUnfinished);
        return Optional.empty();
    }

    private void deleteUnfinished(KeptState state) {
        start.orElseThrow().withCollection(any -> Files.deleteIfExists(state.file()));
    }

    private void addUnlessOutside(KeptState state) {
        Optional<Path> outside = recordedDisks().stream()
                .flatMap(disk -> disk.outside().neededForRecovery().stream())
                .findFirst();
        StartingState origin = start.orElseThrow();
        origin.lease(nodes.addresses());
        origin.withCollection(kept -> {
            if (outside.isPresent()) kept.close("the store keeps " + outside.get() + " outside its data directory");
            else kept.add(state);
        });
    }

    private void recordAge(boolean isCopy) {
        ObjectNode figures = keys.figures()
                .put("restarts", life.restarts())
                .put("generation", life.generation())
                .put("from", isCopy ? "kept-state" : "this-run");
        life.faults().forEach(figures.putArray("earlierFaults")::add);
        if (!isCopy && scenario.age().state().isPresent()) {
            start.ifPresent(origin -> figures.put(AgedStore.STATE_UNUSED, origin.whyUnused()));
        }
        nodes.directories().values().stream()
                .mapToLong(Ageing::fileBytes)
                .max()
                .ifPresent(bytes -> figures.put("bytesOnDisk", bytes));
        history.record(Event.RUNNER, null, Event.Type.INFO, F.AGED, figures, null, null);
    }

    /** The node runs, so a file may be gone by the time that it is measured. */
    private static long fileBytes(Path file) {
        File[] entries = Files.isSymbolicLink(file) ? null : file.toFile().listFiles();
        return entries == null
                ? file.toFile().length()
                : Stream.of(entries)
                        .mapToLong(entry -> fileBytes(entry.toPath()))
                        .sum();
    }

    /**
     * Readies the store for later runs if this one ends in a new kind of state. It changes the store, so it comes
     * after the last request that is judged.
     *
     * @param soFar judges the history up to now
     */
    public void prepareEnd(Supplier<Judgement> soFar) throws InterruptedException {
        Optional<StateCollection> collection = start.flatMap(StartingState::collection);
        if (collection.isEmpty()
                || !canContinue()
                || !collection
                        .get()
                        .lacks(start.get().layout(), FaultFamilies.after(life.faults(), scenario.faultKinds()))) {
            return;
        }
        Judgement judged = soFar.get();
        List<String> faults = FaultFamilies.after(
                life.faults(),
                judged.faults().stream()
                        .filter(Judgement.FaultRecord::effective)
                        .map(fault -> FaultKind.parse(fault.kind()))
                        .toList());
        if (judged.verdict() == Verdict.INVALID
                || faults.equals(life.faults())
                || !collection.get().claims(start.get().layout(), faults)) {
            return;
        }
        boolean hasLeftovers = nodes.canRenameKeys();
        life = new KeptState.Life(
                life.generation() + 1,
                life.valueBytes(),
                life.restarts(),
                faults,
                hasLeftovers,
                life.hasSharedSet() || (hasLeftovers && start.get().hasSharedSet()));
        keys.forgetOthers();
        keepsEnd = ageFurther(hasLeftovers);
    }

    private boolean canContinue() {
        return isShown
                && life.restarts() > 0
                && life.generation() < GENERATIONS_MAX
                && !nodes.directories().isEmpty()
                && scenario.sweep().isZero()
                && !scenario.hasUsers()
                && scenario.faultKinds().stream().allMatch(kind -> survives(kind) && FaultFamilies.keepsCluster(kind))
                && (nodes.canRenameKeys()
                        || Segmentation.whyImpossible(
                                        scenario.withEpisodes(List.of()),
                                        start.orElseThrow().program())
                                .isEmpty());
    }

    /** Writes the later rounds again, and removes the run's own keys unless later runs can use other names. */
    private boolean ageFurther(boolean hasLeftovers) throws InterruptedException {
        var handover = new Handover(scenario.withAged(false), system);
        if (!hasLeftovers && handover.clear(life.generation()).isPresent()) return false;
        handover.open(keys, ids);
        OldKeyWriter writer = writer(keys);
        for (int round = 0; round < OldKeyWriter.ROUNDS; round++) {
            // With few writes for their volume, the log grows by as much again.
            if (round > 1 || OldKeyWriter.isLargest(life.valueBytes())) {
                writer.writeRound(Math.max(2, round), life.valueBytes());
            }
        }
        keys.allowForRevisionsOfOthers();
        return writer.differences().isEmpty();
    }

    /** Tells the collection that the nodes have stopped, so that the next run may wait for their addresses. */
    public void noteStopped() {
        start.ifPresent(StartingState::noteStopped);
    }

    /** Adds the files of the stopped nodes to the collection, if they were readied and the run has passed. */
    public void keepEnd(Verdict verdict) {
        if (keepsEnd && verdict == Verdict.VALID) {
            write().ifPresent(state -> start.orElseThrow().withCollection(kept -> kept.add(state)));
        }
    }
}
