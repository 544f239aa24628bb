package io.minos.scenarios.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.index.ExitFacts;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.history.index.RestartFacts;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.members.StuckMembers;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.cluster.node.PolicyRestarts;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.StoreNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts and kills the nodes of one cluster, waits until they answer, and records their states. Thread-safe. */
final class NodeLifecycle implements Processes {

    private static final Duration READY_WITHIN = Duration.ofSeconds(90);
    private static final Duration READY_UNDER_FAULT_WITHIN = Duration.ofSeconds(5);
    /** A storm goes on beside a node that takes so many times its usual start, and the calm waits for the node. */
    private static final int STARTS_AWAITED_IN_STORM = 3;
    /** A wiped member waits forever for peers that have been replaced since it first started. */
    private static final Duration DAMAGED_READY_WITHIN = Duration.ofSeconds(15);

    private static final Duration UNREACHABLE_AFTER = Duration.ofSeconds(3);
    private static final Duration EXPLAINED_AFTER = Duration.ofSeconds(5);
    private static final Duration BOOTSTRAP_WITHIN = Duration.ofSeconds(2);
    private static final long BOOTSTRAP_POLL_MILLIS = 5;
    private static final Duration ANSWER_WITHIN = Duration.ofMillis(700);

    private final Roster roster;
    private final StoreNodes store;
    private final Placement placement;
    /** A node that is given up before the bound of its recovery could not be shown to be stuck. */
    private final Supplier<Duration> recoveryBound;

    private final Map<String, List<Long>> crashesNanos = new ConcurrentHashMap<>();
    private final StuckMembers stuckMembers = new StuckMembers();
    private final PolicyRestarts policyRestarts = new PolicyRestarts(this, this::launchUnlessHeld);
    private volatile BiPredicate<String, Runnable> unlessHeld = (node, launch) -> {
        launch.run();
        return true;
    };
    private volatile @Nullable Recorder recorder;
    private volatile Consumer<String> delays = cause -> {};
    private volatile BooleanSupplier mayBeIsolated = () -> false;
    private volatile BooleanSupplier isStormy = () -> false;
    /** How long each node usually takes to answer after its start. */
    private final Map<String, Long> startsNanos = new ConcurrentHashMap<>();

    NodeLifecycle(Roster roster, StoreNodes store, Placement placement, Supplier<Duration> recoveryBound) {
        this.recoveryBound = recoveryBound;
        this.roster = roster;
        this.store = store;
        this.placement = placement;
    }

    /** Starts all nodes and returns when each of them serves. */
    void startAll(Recorder to) throws IOException {
        recorder = to;
        boolean launched = placement.startsNodes(delays);
        List<Member> started = new ArrayList<>();
        for (List<Member> tier : roster.tiers()) {
            if (launched) {
                tier.forEach(this::recordStart);
            } else {
                launchFounders(tier, started.isEmpty());
            }
            started.addAll(tier);
            long deadline = System.nanoTime() + READY_WITHIN.toNanos();
            for (Member member : tier) {
                awaitAnswer(member, started, deadline, new FirstStart());
                startsNanos.put(member.name(), System.nanoTime() - deadline + READY_WITHIN.toNanos());
                record(member.name(), "ready", store.reason(member.name()));
            }
        }
    }

    private interface Readiness {
        boolean test(String node) throws IOException;
    }

    /** Tests whether a new node serves, and finds out every few seconds why it does not. */
    private final class FirstStart implements Readiness {
        private final long startNanos = System.nanoTime();
        private long diagnosisNanos = startNanos + UNREACHABLE_AFTER.toNanos();

        @Override
        public boolean test(String node) throws IOException {
            if (store.serves(node)) {
                return true;
            }
            if (System.nanoTime() - diagnosisNanos > 0
                    && roster.member(node).process().isAlive()) {
                diagnose(node);
                diagnosisNanos = System.nanoTime() + UNREACHABLE_AFTER.toNanos();
            }
            return false;
        }

        private void diagnose(String node) throws IOException {
            Optional<String> hopeless = store.diagnose(node);
            if (hopeless.isPresent()) {
                throw new IOException(node + " " + hopeless.get());
            }
            String reason = store.reason(node);
            if (!reason.isEmpty() && System.nanoTime() - startNanos > EXPLAINED_AFTER.toNanos()) {
                delays.accept("waiting up to " + READY_WITHIN.toSeconds() + " s for " + node + ": " + reason);
            }
        }
    }

    /** Starts the nodes that form the cluster, and keeps them apart while they would only wait for each other. */
    private void launchFounders(List<Member> tier, boolean first) throws IOException {
        boolean apart = first && placement.seesData() && tier.stream().anyMatch(this::isBootstrapping);
        placement.refusePeers(apart);
        try {
            for (Member member : tier) {
                launch(member);
            }
            Deadline deadline = Deadline.after(BOOTSTRAP_WITHIN);
            while (apart && !deadline.hasPassed() && roster.alive().anyMatch(this::isBootstrapping)) {
                Waits.sleep(BOOTSTRAP_POLL_MILLIS);
            }
        } finally {
            placement.refusePeers(false);
        }
    }

    private boolean isBootstrapping(Member member) {
        return member.start().program().isBootstrapping(placement.data(member.name()));
    }

    void explainSlowStart(Consumer<String> to) {
        delays = to;
    }

    void continueIn(Recorder to) {
        recorder = to;
        roster.alive().forEach(member -> record(member.name(), "started", "in an earlier segment"));
    }

    StuckMembers stuckMembers() {
        return stuckMembers;
    }

    void stopRecording() {
        recorder = null;
    }

    /** Sets the query for whether a fault in force may keep a running node from a majority. */
    void mayBeIsolatedWhile(BooleanSupplier faultInForce) {
        mayBeIsolated = faultInForce;
    }

    void stormyWhile(BooleanSupplier storm) {
        isStormy = storm;
    }

    /** Sets what keeps a restart policy from starting a node that a fault has down. */
    void restartThrough(BiPredicate<String, Runnable> launchUnlessHeld) {
        unlessHeld = launchUnlessHeld;
    }

    PolicyRestarts policyRestarts() {
        return policyRestarts;
    }

    private boolean launchUnlessHeld(String node) {
        return unlessHeld.test(node, () -> {
            try {
                launch(roster.member(node));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    void launch(Member member) throws IOException {
        if (member.process().start()) {
            recordStart(member);
        }
    }

    private void recordStart(Member member) {
        OptionalLong pid = member.process().pid();
        ObjectNode value = state(member.name(), "started", pid.isPresent() ? "pid " + pid.getAsLong() : "");
        String command = member.start().described();
        record(command.isEmpty() ? value : value.put("command", command));
    }

    /** @param needed those of whom none may end meanwhile */
    private void awaitAnswer(Member member, Collection<Member> needed, long deadlineNanos, Readiness answers)
            throws IOException {
        long lookNanos = System.nanoTime() + UNREACHABLE_AFTER.toNanos();
        while (!answers.test(member.name())) {
            if (System.nanoTime() - lookNanos > 0) {
                lookNanos = System.nanoTime() + UNREACHABLE_AFTER.toNanos();
                Optional<String> why = placement.unreachable(member.place());
                if (why.isPresent()) {
                    throw new ScenarioException(member.name() + " " + why.get());
                }
            }
            for (Member one : needed) {
                if (!one.process().isAlive()) {
                    throw one.complaint("ended instead of serving");
                }
            }
            if (System.nanoTime() > deadlineNanos) {
                String reason = store.reason(member.name());
                throw member.complaint(
                        "does not serve" + (reason.isEmpty() ? "" : ": " + reason) + placement.suspicion());
            }
            Waits.sleepBriefly();
        }
    }

    void exited(String node, int status, boolean wanted) {
        ObjectNode value = ExitFacts.of(wanted, status)
                .writeTo(JsonNodeFactory.instance.objectNode().put("node", node));
        String logged = wanted ? "" : roster.member(node).process().lastError();
        Optional<Placement.Restart> restart = wanted ? Optional.empty() : placement.restartAfter(node, status);
        restart.ifPresent(due -> new RestartFacts(due.policy(), placement.dependencies(node)).writeTo(value));
        Event exit = record(logged.isEmpty() ? value : value.put(NodeExit.LOGGED, logged));
        if (exit != null && !wanted) {
            crashesNanos.merge(
                    node,
                    List.of(exit.timeNanos()),
                    (earlier, last) ->
                            Stream.concat(earlier.stream(), last.stream()).toList());
        }
        // Any other node stays down until the heal, since faults take its exit for their evidence.
        if (restart.isPresent() && !placement.dependencies(node).isEmpty()) {
            policyRestarts.schedule(node, restart.get().delay());
        }
    }

    List<Long> crashesNanos(String node) {
        return crashesNanos.getOrDefault(node, List.of());
    }

    private static ObjectNode state(String node, String state, String detail) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("node", node)
                .put("state", state)
                .put("detail", detail);
    }

    private void record(String node, String state, String detail) {
        record(state(node, state, detail));
    }

    private @Nullable Event record(ObjectNode value) {
        Recorder to = recorder;
        return to == null ? null : to.record(Event.RUNNER, null, Event.Type.INFO, F.NODE_STATE, value, null, null);
    }

    @Override
    public OptionalLong pid(String node) {
        return roster.member(node).process().pid();
    }

    @Override
    public boolean hasCrashed(String node) {
        return roster.member(node).process().hasCrashed();
    }

    @Override
    public int kill(String node) throws IOException {
        return roster.member(node).process().kill();
    }

    @Override
    public void start(String node) throws IOException {
        stuckMembers.await(node, () -> start(node, restartWithin()));
    }

    @Override
    public void startDamaged(String node) throws IOException {
        start(node, DAMAGED_READY_WITHIN);
    }

    private void start(String node, Duration within) throws IOException {
        Member member = roster.member(node);
        launch(member);
        if (!roster.quorumRuns()) {
            return;
        }
        // etcd answers only after it has reached a majority, and the fault that prevents it is healed by this thread.
        // A fault that waits for an event may also begin meanwhile.
        long startNanos = System.nanoTime();
        long patienceNanos = Math.min(
                READY_UNDER_FAULT_WITHIN.toNanos(),
                !isStormy.getAsBoolean()
                        ? Long.MAX_VALUE
                        : STARTS_AWAITED_IN_STORM * startsNanos.getOrDefault(node, READY_UNDER_FAULT_WITHIN.toNanos()));
        BooleanSupplier givenUp =
                () -> (isStormy.getAsBoolean() || mayBeIsolated.getAsBoolean() || !roster.quorumRuns())
                        && System.nanoTime() - startNanos > patienceNanos;
        awaitAnswer(
                member,
                List.of(member),
                startNanos + within.toNanos(),
                one -> givenUp.getAsBoolean() || store.answers(one, ANSWER_WITHIN));
        if (!givenUp.getAsBoolean()) {
            startsNanos.merge(node, System.nanoTime() - startNanos, (usual, last) -> (3 * usual + last) / 4);
            record(node, "ready", "");
        }
    }

    @Override
    public void join(String node) throws IOException {
        roster.member(node).start().joins();
        start(node);
        roster.member(node).start().joined();
    }

    /** A member is called stuck only after the bound, so a restart waits for longer. */
    private Duration restartWithin() {
        return recoveryBound.get().multipliedBy(3).dividedBy(2);
    }
}
