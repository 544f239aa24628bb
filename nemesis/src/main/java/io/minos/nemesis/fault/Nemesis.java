package io.minos.nemesis.fault;

import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Messages;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.fault.definition.BypassCheck;
import io.minos.nemesis.fault.definition.ClientRequests;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.LastingKeys;
import io.minos.nemesis.fault.definition.NodeHolds;
import io.minos.nemesis.fault.trigger.MomentSources;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.HostProcess;
import io.minos.nemesis.threads.Daemons;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Injects and heals faults and records them. Several threads may do so, each with faults of its own. No call throws for
 * what goes wrong with a fault: that is recorded, and the fault is not effective.
 */
public final class Nemesis {
    private static final Logger log = LoggerFactory.getLogger(Nemesis.class);
    private static final int LAST_HEAL_ATTEMPTS = 3;

    private final Capabilities cluster;
    private final FaultJournal journal;
    private final RandomGenerator random;
    private final Targets targets;
    private final NodeHolds holds;
    private final List<ActiveFault> faults = new CopyOnWriteArrayList<>();
    private final List<ActiveFault> unhealed = new CopyOnWriteArrayList<>();
    private final MomentSources moments;
    /** The leader that {@link #hasTarget} has found for each thread's next injection. */
    private final Map<Thread, List<String>> leadersToHit = new ConcurrentHashMap<>();
    /** The faults that may outlast the run, and whose heal has begun and is not confirmed. They bar all others. */
    private final Set<ActiveFault> inDoubt = ConcurrentHashMap.newKeySet();
    /** The faults that still show after their heal, perhaps because of another fault that is in force. */
    private final Set<ActiveFault> masked = ConcurrentHashMap.newKeySet();
    private volatile List<String> leadersSeen = List.of();
    private int nodesMax = Integer.MAX_VALUE;

    /** @param random chooses targets */
    public Nemesis(Capabilities cluster, Recorder recorder, RandomGenerator random) {
        moments = new MomentSources(cluster);
        var lastingKeys = new LastingKeys();
        var requests = new ClientRequests(System::nanoTime);
        if (recorder instanceof HistoryWriter history) {
            history.tell(requests::observe);
            history.tell(moments::observe);
            history.tell(lastingKeys::observe);
        }
        Capabilities observed = cluster.with(MomentSources.class, moments).with(LastingKeys.class, lastingKeys)
                .with(ClientRequests.class, requests).with(BypassCheck.Coverage.class, new BypassCheck.Coverage());
        this.cluster = cluster.find(MomentSources.Reporter.class).map(more -> more.stackOn(observed)).orElse(observed);
        journal = new FaultJournal(recorder);
        holds = new NodeHolds(this.cluster);
        this.random = random;
        targets = new Targets(cluster, (kind, node) -> unhealed.stream().anyMatch(active -> active.spec().kind() == kind && active.targets().contains(node)), this::allowed);
    }

    /** From now on no more nodes than these are under faults at a time: a fault that would take more has no target. */
    public void keepTo(int nodes) {
        nodesMax = nodes;
    }

    private boolean allowed(Collection<String> nodes) {
        return Stream.concat(nodes.stream(), unhealed.stream().flatMap(active -> active.targets().stream())).distinct().count() <= nodesMax;
    }

    /** Whether there is somebody now whom it would hit. One that is injected all the same may have no target, and then no effect. */
    public boolean hasTarget(FaultSpec spec) {
        if (!inDoubt.isEmpty() || faults.stream().anyMatch(active -> active.healed() && active.fault().lingers())) {
            return false;
        }
        List<String> leaders = spec.target().needsLeader() ? cluster.leaders() : List.of();
        leadersToHit.compute(Thread.currentThread(), (thread, earlier) -> leaders.isEmpty() ? null : leaders);
        return targets.any(spec, leaders) || endsStart(spec);
    }

    /** An episode may end a process that the heal of a crash has only just started. */
    private boolean endsStart(FaultSpec spec) {
        return spec.trigger().moment().filter(Moment.InEpisode.class::isInstance).isPresent()
                && (spec.facts().has(FaultTrait.CRASHES) || spec.stopsAtOnce())
                && spec.target() instanceof Target.Named named && allowed(named.nodes())
                && named.nodes().stream().allMatch(node -> cluster.pid(node).isPresent())
                && unhealed.stream().filter(active -> !Collections.disjoint(active.targets(), named.nodes()))
                        .filter(active -> active.spec().kind().definition().breaks(FaultDefinition.Part.PROCESS))
                        .allMatch(active -> active.spec().facts().has(FaultTrait.CRASHES));
    }

    /** Returns a sensor for the events that begin this moment. The caller closes it. */
    public MomentSensor sensor(Moment.OnEvent moment) {
        rehearse(moment);
        return new MomentSensor(moments.sensor(moment));
    }

    /** Runs the harmless part of an injection. The first one in a JVM takes longer than most moments last. */
    private void rehearse(Moment.OnEvent moment) {
        Trigger trigger = new Trigger.When(moment, new Trigger.After(Duration.ZERO));
        FaultSpec kill = new FaultSpec(FaultKind.KILL, new Target.Any(), Map.of(), trigger, Duration.ZERO)
                .at(new Moment.Seen(Optional.empty(), "", cluster.names().stream().findFirst()));
        try {
            targets.any(kill, leadersFor(kill));
            List<String> hit = targets.choose(kill, List.of(), new SplittableRandom(0));
            NodeHolds.Hold hold = hold(kill, hit);
            new ActiveFault("", kill, hit, create("", kill, hit, hold), hold).describe();
            HostProcess.of(Host.HERE, ProcessHandle.current().pid());
        } catch (IOException | RuntimeException e) {
            log.debug("the rehearsal of an injection failed", e);
        }
    }

    /** Injects and looks for evidence; a few seconds at most. */
    public ActiveFault inject(FaultSpec spec) {
        return inject(spec, List.of());
    }

    /** @param known what was seen before, and is to be written down with it */
    public ActiveFault inject(FaultSpec spec, List<Evidence> known) {
        List<Evidence> seen = new ArrayList<>(known);
        ActiveFault active = register(spec, leadersFor(spec), seen);
        try {
            journal.injectingFor(active.id(), spec, active.targets());
            log.info("{} injecting {}", active.id(), active.describe());
            active.hold().acquire();
            long injectedNanos = System.nanoTime();
            guarded("inject", active.fault()::inject, seen);
            moments.evidence(injectedNanos).ifPresent(exact ->
                    seen.replaceAll(one -> one.what().equals(exact.what()) ? exact : one));
            active.add(seen);
            journal.active(active.id(), seen);
        } finally {
            active.lock().unlock();
        }
        log.info("{} {}: {}", active.id(), active.effective() ? "active" : "without effect", seen);
        return active;
    }

    /** The leader may have stepped down since {@link #hasTarget} found it: then that one is hit. */
    private List<String> leadersFor(FaultSpec spec) {
        List<String> found = Objects.requireNonNullElse(leadersToHit.remove(Thread.currentThread()), List.of());
        // Asking the nodes takes longer than the moment of an event lasts, or a brief fault.
        boolean hurries = spec.trigger().event().isPresent() || spec.isOfStorm() || Injection.isBrief(spec.duration());
        if (hurries && (!found.isEmpty() || !spec.target().needsLeader())) {
            return found;
        }
        try {
            List<String> now = cluster.leaders();
            leadersSeen = now.isEmpty() ? found : now;
            return leadersSeen;
        } catch (RuntimeException e) {
            log.warn("the leader cannot be found: {}", e.getMessage());
            return found;
        }
    }

    /** Runs a start of the node, such as a supervisor's, unless a fault has it down. Returns whether it has run. */
    public boolean launchUnlessHeld(String node, Runnable launch) {
        return holds.launchUnlessHeld(node, launch);
    }

    /** Chooses the targets and lists the fault in one step, so that no other thread takes them. Returns it locked. */
    private synchronized ActiveFault register(FaultSpec spec, List<String> leaders, List<Evidence> seen) {
        String id = "f" + (faults.size() + 1);
        ActiveFault active;
        try {
            if (!inDoubt.isEmpty()) {
                throw new IllegalStateException("the heal of an earlier fault is not confirmed");
            }
            if (spec.optional() && spec.trigger().repetition().isPresent() && !targets.any(spec, leaders)) {
                throw new IllegalStateException("another fault has just taken the last free node");
            }
            List<String> hit = targets.choose(spec, leaders, random);
            NodeHolds.Hold hold = hold(spec, hit);
            active = new ActiveFault(id, spec, hit, create(id, spec, hit, hold), hold);
        } catch (RuntimeException e) {
            active = new ActiveFault(id, spec, List.of(), new NoFault(), holds.of(List.of()));
            seen.add(Evidence.against("exception", "no target: " + message(e)));
        }
        active.lock().lock();
        faults.add(active);
        unhealed.add(active);
        return active;
    }

    /** A store's backends are other programs than its nodes, so a probe of one says nothing about the other. */
    private boolean isProbed(FaultKind kind, List<String> hit) {
        List<String> backends = cluster.nodes().backends();
        Set<Boolean> unprobed = new HashSet<>(hit.stream().map(backends::contains).toList());
        faults.stream().takeWhile(any -> !unprobed.isEmpty())
                .filter(earlier -> earlier.spec().kind() == kind && earlier.showsMechanism())
                .forEach(earlier -> earlier.targets().forEach(node -> unprobed.remove(backends.contains(node))));
        return unprobed.isEmpty();
    }

    private NodeHolds.Hold hold(FaultSpec spec, List<String> hit) {
        FaultDefinition definition = spec.kind().definition();
        boolean takesDown = definition.breaks(FaultDefinition.Part.PROCESS)
                && definition.facts(spec.parameters()).traits().contains(FaultTrait.ENDS_PROCESS);
        return holds.of(takesDown || spec.stopsAtOnce() ? hit : List.of());
    }

    private Fault create(String id, FaultSpec spec, List<String> hit, NodeHolds.Hold hold) {
        FaultKind kind = spec.kind();
        var injection = new Injection(id, spec.parameters(), spec.trigger(), spec.duration(), spec.optional(), hit,
                kind.definition().reach().ways(spec.parameters(), cluster.names(), hit), hold.cluster(), random,
                overlapOfNext(), () -> cutByOthers(id), isProbed(kind, hit));
        if (cluster.find(Messages.class).isPresent() && MessageFault.covers(kind)) return new MessageFault(spec, injection);
        Fault fault = kind.definition().making().fault(injection);
        return kind.isBetweenNodes() ? new BypassCheck(fault, injection) : fault;
    }

    private List<Way> cutByOthers(String id) {
        return unhealed.stream()
                .filter(active -> !active.id().equals(id) && !active.targets().isEmpty())
                .filter(active -> active.spec().kind().definition().uses(Mechanism.BLOCKED_LINKS))
                .flatMap(active -> active.spec().ways(cluster.names(), active.targets()).stream()).toList();
    }

    /** Returns whether the fault that is injected next has had company, whenever it is asked while it is in force. */
    private BooleanSupplier overlapOfNext() {
        boolean earlier = unhealed.stream().anyMatch(active -> !active.targets().isEmpty());
        int later = faults.size() + 1;
        return () -> earlier || faults.stream().skip(later).anyMatch(active -> !active.targets().isEmpty());
    }

    /** To be called about every second while a fault is in force: gathers evidence, for instance that the leader changed. */
    public void observe() {
        confirmMasked();
        List<ActiveFault> lasting = unhealed.stream().filter(active -> !Injection.isBrief(active.spec().duration())).toList();
        if (lasting.isEmpty() && !unhealed.isEmpty()) return;
        List<String> leaders = cluster.leaders();
        for (ActiveFault active : lasting) {
            if (active.lock().tryLock()) { // otherwise another thread is injecting or healing it
                try {
                    observe(active, leaders);
                } finally {
                    active.lock().unlock();
                }
            }
        }
        if (leaders.size() >= leadersSeen.size()) {
            leadersSeen = leaders;
        }
    }

    private void observe(ActiveFault active, List<String> leaders) {
        if (active.healed()) {
            return;
        }
        List<Evidence> seen = new ArrayList<>();
        leaderChange(active, leaders).ifPresent(seen::add);
        guarded("observe", active.fault()::observe, seen);
        if (!seen.isEmpty()) {
            active.add(seen);
            journal.active(active.id(), seen);
        }
    }

    private Optional<Evidence> leaderChange(ActiveFault active, List<String> leaders) {
        List<String> before = leadersSeen;
        return before.stream().filter(old -> active.targets().contains(old) && !leaders.contains(old)).findFirst()
                .flatMap(old -> leaders.stream().filter(next -> !before.contains(next)).findFirst()
                        .map(next -> Evidence.note("leader-change", old + " → " + next)));
    }

    /**
     * Heals; does nothing when it is healed already. Starting a killed node is part of it. When it cannot be healed that is
     * noted, and it can be tried again.
     */
    public void heal(ActiveFault active) {
        active.lock().lock();
        try {
            if (!active.healed() && !masked.contains(active)) {
                journal.healing(active.id());
                log.info("{} healing {}", active.id(), active.describe());
                heal(active, false);
            }
        } finally {
            active.lock().unlock();
        }
        confirmMasked();
    }

    private void confirmMasked() {
        for (ActiveFault active : unhealed) {
            if (masked.contains(active) && active.lock().tryLock()) {
                try {
                    if (!active.healed()) {
                        confirm(active, new ArrayList<>(), false);
                    }
                } finally {
                    active.lock().unlock();
                }
            }
        }
    }

    private void heal(ActiveFault active, boolean last) {
        heal(active, active.fault()::heal, last);
    }

    private void heal(ActiveFault active, Step heal, boolean last) {
        if (active.fault().outlivesMinos() || cluster.find(Processes.class).isEmpty()) {
            inDoubt.add(active);
        }
        List<Evidence> seen = new ArrayList<>();
        Optional<String> error = attempt("heal", heal, seen)
                .or(() -> attempt("heal", unused -> active.hold().release(), seen));
        if (error.isEmpty()) {
            confirm(active, seen, last);
            return;
        }
        // That it stays broken says nothing against its having been at work.
        seen.add(Evidence.note("heal-failed", "heal: " + error.get()).stating(EvidenceFacts.healFailed(error.get())));
        active.fault().remedies().forEach(line ->
                seen.add(Evidence.note("remedy", line).stating(EvidenceFacts.of(EvidenceKind.REMEDY))));
        record(active, seen, last);
    }

    /** Ends a fault whose heal has succeeded, unless another fault keeps Minos from seeing whether it is gone. */
    private void confirm(ActiveFault active, List<Evidence> seen, boolean last) {
        boolean decides = last || unhealed.stream()
                .allMatch(other -> other == active || other.targets().isEmpty() || masked.contains(other));
        List<Evidence> doubts = active.fault().doubtsAboutHeal(decides);
        if (!doubts.isEmpty() && !decides) {
            masked.add(active);
            record(active, seen, false);
            return;
        }
        seen.addAll(doubts);
        record(active, seen, true);
        masked.remove(active);
        if (doubts.isEmpty()) {
            inDoubt.remove(active);
        }
    }

    private void record(ActiveFault active, List<Evidence> seen, boolean over) {
        active.add(seen);
        if (over) {
            active.markHealed();
            unhealed.remove(active);
            journal.healed(active.id(), seen, active.effective());
        } else if (!seen.isEmpty()) {
            journal.active(active.id(), seen);
        }
    }

    /**
     * Heals all that is not healed, side by side, each attempted whatever happens to the others; to be called at every end of
     * a run, by an interrupted thread too. After it every fault counts as healed: one that could not be is recorded so.
     */
    public void healAll() {
        boolean interrupted = Thread.interrupted();
        Daemons.runSideBySide("heal", unhealed.stream().<Runnable>map(active -> () -> heal(active)).toList());
        for (int attempt = 2; attempt <= LAST_HEAL_ATTEMPTS; attempt++) {
            for (ActiveFault active : unhealed) {
                heal(active, attempt == LAST_HEAL_ATTEMPTS);
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Heals the faults that would outlive Minos, and records the outcome. This is for a shutdown hook, so it does not
     * wait for the threads that inject and heal.
     */
    public void healAtExit() {
        unhealed.stream().filter(active -> active.fault().outlivesMinos())
                .forEach(active -> heal(active, active.fault()::healAtExit, true));
    }

    /** Takes the tracers of the faults in force off the nodes. No other thread may inject or heal any more. */
    public void detach() {
        for (ActiveFault active : unhealed) {
            List<Evidence> seen = new ArrayList<>();
            attempt("detach", active.fault()::detach, seen);
            record(active, seen, false);
        }
    }

    /**
     * Ends the faults in force of a cluster whose nodes were killed for good, and records nothing. Their heals remove
     * what they have set up beside the nodes, and then fail wherever they need a node.
     */
    public void dismiss() {
        for (ActiveFault active : unhealed) {
            try {
                if (!active.spec().kind().definition().breaks(FaultDefinition.Part.MEMBERSHIP)) {
                    active.fault().heal(unused -> { });
                }
            } catch (IOException | RuntimeException e) {
                log.debug("{} ends with its nodes", active.id(), e);
            }
            active.markHealed();
            unhealed.remove(active);
        }
    }

    /** Every fault injected so far, in order. */
    public List<ActiveFault> faults() {
        return List.copyOf(faults);
    }

    public boolean isStormy() {
        return unhealed.stream().anyMatch(active -> active.spec().isOfStorm());
    }

    /** Returns whether a fault is in force that may keep a running node from reaching a majority. */
    public boolean maySeparateNodes() {
        // A node that reaches its I/O point is frozen until this thread, which may be healing another fault, kills it.
        boolean mayBeFrozen = unhealed.size() > 1
                && unhealed.stream().anyMatch(active -> active.spec().kind().definition().has(FaultTrait.CONDITIONAL));
        return mayBeFrozen || unhealed.stream().map(ActiveFault::spec).anyMatch(spec ->
                spec.kind().needsPacketFilter() || spec.kind().definition().freezesProcess());
    }

    private interface Step {
        void run(Consumer<Evidence> seen) throws IOException;
    }

    /** A failure is the last evidence, against the fault. */
    private static void guarded(String what, Step step, List<Evidence> seen) {
        attempt(what, step, seen).ifPresent(error -> seen.add(Evidence.against("exception", what + ": " + error)));
    }

    /** Returns the step's error. This is the interpreter's catch-all: a fault that goes wrong must not end the run. */
    private static Optional<String> attempt(String what, Step step, List<Evidence> seen) {
        try {
            step.run(seen::add);
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            log.warn("{} failed: {}", what, e.getMessage());
            log.debug("{} failed", what, e);
            return Optional.of(message(e));
        }
    }

    private static String message(Exception e) {
        return e.getMessage() == null ? e.toString() : e.getMessage();
    }

    /** Aimed at nothing, because no target was found. */
    private static final class NoFault implements Fault {
        @Override
        public void inject(Consumer<Evidence> seen) {}

        @Override
        public void heal(Consumer<Evidence> seen) {}
    }
}
