package io.minos.scenarios.run.recovery;

import io.minos.checker.check.CrashLoop;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.client.operation.Operation;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Waits until the nodes serve, and knows which of them never did. */
public final class NodeRecovery {
    private static final long POLL_MILLIS = 5;
    private static final int OTHER_KEYS_PER_BOUND = 6;

    private final SystemUnderTest system;
    private final Duration bound;
    private final ProbeClient client;
    private final RecoveryProbe recovery = new RecoveryProbe(this::serves);
    private final RecoveryProbe reads = new RecoveryProbe(this::answersRead);
    /** A node that fails its probes gets some on new keys too, which tell a stuck key from a dead node. */
    private final RecoveryProbe otherKeys = new RecoveryProbe(this::servesNewKey);
    /** The nodes that have not served since the heal. Nothing waits for them a second time. */
    private final Set<String> down = recovery.down();
    /** How often each node had crashed when the recovery began. */
    private final Map<String, Integer> crashesBefore = new HashMap<>();
    /** Whether the recovery has ended with a node in a crash loop. */
    private volatile boolean hasDeadNode;
    /** By node, when the first probe after its last successful one had failed. */
    private final Map<String, Long> failingSinceNanos = new ConcurrentHashMap<>();

    /** The nodes that have answered no probe since the recovery began, not even a read. */
    private final Set<String> silent = ConcurrentHashMap.newKeySet();
    /** Whether the recovery has waited for the whole bound. */
    private volatile boolean hasTimedOut;

    private int written;
    private BooleanSupplier givesUp = () -> false;

    /** @param timeout of a request that goes by the way clients go */
    public NodeRecovery(Duration timeout, SystemUnderTest system, Recorder recorder, ProcessIds ids) {
        this.system = system;
        bound = system.recoveryBound();
        client = new ProbeClient(timeout, system, recorder, ids, this::isHopeless);
    }

    public ProbeClient client() {
        return client;
    }

    /** Returns how long the store may take to serve again. */
    public Duration bound() {
        return bound;
    }

    public Set<String> down() {
        return down;
    }

    /**
     * Writes and reads through each node, by the way clients go, until that has succeeded everywhere or has failed for longer
     * than the check {@code recovery} allows, which is less for nodes that exit whenever they are started.
     *
     * @return whether every node served
     */
    public boolean awaitRecovery() throws InterruptedException {
        return awaitRecovery(OptionalLong.empty());
    }

    /** @param probedSinceNanos since when {@link #pollRecovery} has failed with all faults healed, which counts too */
    public boolean awaitRecovery(OptionalLong probedSinceNanos) throws InterruptedException {
        hasDeadNode = false;
        hasTimedOut = false;
        reads.settle();
        recovery.begin(system.nodes());
        silent.addAll(down);
        Map<String, Long> failing = Map.copyOf(failingSinceNanos);
        down.forEach(node -> crashesBefore.put(node, system.crashesNanos(node).size()));
        var starts = Backoff.ofStarts();
        helpOut();
        var requests = Backoff.ofRequests();
        recovery.send();
        // The bound counts from the first attempt, and the last one has to begin after it.
        long beganNanos = System.nanoTime();
        Predicate<String> hasTime = node -> System.nanoTime() - bound.toNanos()
                < Math.max(probedSinceNanos.orElse(beganNanos), failing.getOrDefault(node, beganNanos));
        long otherKeyNanos = beganNanos + bound.toNanos() / OTHER_KEYS_PER_BOUND;
        Deadline nextStart = Deadline.after(starts.next());
        if (probedSinceNanos.isPresent() && system.answers(F.READ)) otherKeys.pollRound(down);
        while (collect(requests.next()) && down.stream().anyMatch(hasTime) && !cannotRecover()) {
            if (nextStart.hasPassed()) {
                helpOut();
                nextStart = Deadline.after(starts.next());
            }
            recovery.send();
            if (System.nanoTime() - otherKeyNanos > 0 && system.answers(F.READ)) {
                otherKeys.collect();
                otherKeys.pollRound(down);
                otherKeyNanos += bound.toNanos() / OTHER_KEYS_PER_BOUND;
            }
        }
        if (!down.isEmpty() && !cannotRecover()) {
            helpOut();
            recovery.sendAgain();
            hasTimedOut = true;
        }
        otherKeys.settle();
        recovery.settle().forEach(this::readBack);
        hasDeadNode = down.stream().anyMatch(this::isInCrashLoop);
        return down.isEmpty();
    }

    /** Writes and reads through these nodes until each has served or one has crashed. It starts no node. */
    public boolean awaitService(List<String> nodes, Duration within) throws InterruptedException {
        recovery.settle();
        var probe = new RecoveryProbe(this::serves);
        probe.begin(nodes);
        probe.send();
        probe.settle();
        // The time counts from the first attempt, and the last one has to begin after it.
        Deadline deadline = Deadline.after(within);
        var backoff = Backoff.ofRequests();
        for (boolean last = false; !probe.down().isEmpty() && !last; probe.settle()) {
            Thread.sleep(backoff.next());
            last = deadline.hasPassed() || nodes.stream().anyMatch(system::isCrashed);
            probe.send();
        }
        return probe.down().isEmpty();
    }

    /** Makes the probes' values differ from those of an earlier recovery in the same history. */
    void numberWritesFrom(int first) {
        written = first;
    }

    /** Lets {@link #awaitRecovery} end early, with a history that proves no outage. */
    void giveUpWhen(BooleanSupplier condition) {
        givesUp = condition;
    }

    /** Returns whether every node serves during the load, as {@link RecoveryProbe#pollRound} finds out. */
    public boolean pollRecovery() {
        return recovery.pollRound(system.nodes());
    }

    /** As {@link #pollRecovery}, but without writing anything. */
    public boolean pollReads() {
        return !system.answers(F.READ) || reads.pollRound(system.nodes());
    }

    private CompletableFuture<Boolean> answersRead(String node) {
        return client.send(node, Operation.request(new Action.Read(SystemUnderTest.OWN_PREFIX + node)))
                .thenApply(outcome -> outcome.success().isPresent());
    }

    /** Sends a write and a read together, so that the history shows for how long each of them has failed. */
    private CompletableFuture<Boolean> serves(String node) {
        return serves(node, SystemUnderTest.OWN_PREFIX + node).thenApply(served -> {
            if (served) {
                failingSinceNanos.remove(node);
            } else {
                failingSinceNanos.putIfAbsent(node, System.nanoTime());
            }
            return served;
        });
    }

    private CompletableFuture<Boolean> servesNewKey(String node) {
        return serves(node, SystemUnderTest.OWN_PREFIX + node + "-" + written);
    }

    private CompletableFuture<Boolean> serves(String node, String key) {
        List<Operation> probes = !system.answers(F.READ)
                ? system.probes()
                : List.of(
                        Operation.request(new Action.Write(key, "recovered-" + written++)),
                        Operation.request(new Action.Read(key)));
        return probes.stream()
                .map(probe -> client.send(node, probe).thenApply(outcome -> {
                    if (outcome.success().isPresent()) silent.remove(node);
                    return outcome.success().isPresent();
                }))
                .reduce(
                        CompletableFuture.completedFuture(true),
                        (one, other) -> one.thenCombine(other, Boolean::logicalAnd));
    }

    /**
     * Takes the responses of one rest, so that a node that hangs does not delay the restarts of the others.
     *
     * @return whether a node is still down
     */
    private boolean collect(Duration rest) throws InterruptedException {
        Deadline until = Deadline.after(rest);
        while (!down.isEmpty() && !until.hasPassed()) {
            Thread.sleep(POLL_MILLIS);
            recovery.collect().forEach(this::readBack);
        }
        return !down.isEmpty();
    }

    private void readBack(String node) {
        if (system.answers(F.READ)) {
            client.attempt(node, Operation.request(new Action.Read(SystemUnderTest.OWN_PREFIX + node)));
        }
    }

    /** Returns whether all nodes that are still down, or too many for a quorum, are in a crash loop. */
    private boolean cannotRecover() {
        return givesUp.getAsBoolean() || hasLostQuorum() || down.stream().allMatch(this::isInCrashLoop);
    }

    /** Returns whether the quorum is lost for good, so that nothing is left to wait for. */
    public boolean hasLostQuorum() {
        return RecoveryCheck.leaveNoQuorum(
                down.stream().filter(this::isInCrashLoop).count(),
                system.nodes().size());
    }

    /** Returns whether a request is sent only for the record, because nodes that it needs are dead or hung for good. */
    private boolean isHopeless(String node, boolean isSerializable) {
        if (hasTimedOut && silent.contains(node)) return true;
        boolean isGivenUp = hasDeadNode && down.contains(node);
        return isSerializable ? isGivenUp && isInCrashLoop(node) : isGivenUp || hasLostQuorum();
    }

    private boolean isInCrashLoop(String node) {
        List<Long> crashes = system.crashesNanos(node);
        return CrashLoop.isShownBy(crashes.subList(crashesBefore.getOrDefault(node, crashes.size()), crashes.size()));
    }

    public void helpOut() {
        try {
            system.recover();
        } catch (IOException e) {
            // tried again until the deadline; the node's log and the missing final reads tell the rest
        }
    }
}
