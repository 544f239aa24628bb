package io.minos.scenarios.runner;

import io.minos.checker.check.CrashLoop;
import io.minos.checker.history.Action;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.checker.history.MaintenanceAction;
import io.minos.checker.history.MemberAttributes;
import io.minos.checker.history.Recorder;
import io.minos.checker.internal.liveness.RecoveryCheck;
import io.minos.checker.internal.revision.RevisionMonotonic;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.Store;
import io.minos.nemesis.internal.threads.Daemons;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.generator.Audit;
import io.minos.scenarios.load.FinalReads;
import io.minos.scenarios.load.LoadPlan;
import io.minos.scenarios.workload.internal.FinalOperations;
import io.minos.scenarios.workload.internal.RetryingClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** After the heal: waits until every node serves again, then reads everything from every node. Each attempt is recorded. */
final class FinalPhase implements LoadDriver {
    private static final Duration READ_WITHIN = Duration.ofSeconds(30);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    /** For a request that needs a quorum, when a majority is dead for good. */
    private static final Duration NO_QUORUM_TIMEOUT = Duration.ofSeconds(1);
    /** Beyond what the check of convergence allows a member to be behind. */
    private static final Duration ALIKE_WITHIN = Duration.ofSeconds(12);
    /** A port that is nobody's to listen on. */
    private static final String NOBODYS_URL = "http://127.0.0.1:1";
    private static final String NOBODYS_OTHER_URL = "http://127.0.0.1:2";
    /** etcd takes no change of members before each of them has been connected for five seconds. */
    private static final Duration HEALTHY_WITHIN = Duration.ofSeconds(20);
    private static final long REST_MILLIS = 100;
    private static final long POLL_MILLIS = 5;
    /** On top of their time to live; longer than the check allows them. */
    private static final Duration LEASES_END_WITHIN = Duration.ofSeconds(10);
    private static final long LOOK_MILLIS = 250;
    private static final long REREAD_MILLIS = 1_000;

    private final Duration timeout;
    private final SystemUnderTest system;
    private final boolean shared;
    private final Recorder recorder;
    private final ProcessIds ids;
    private final List<String> prefixes;
    private final Map<String, Long> lastRevisions = new ConcurrentHashMap<>();
    /** By node, the direct connection on which the last request succeeded. Connecting costs more than most requests. */
    private final Map<String, RecordedStore> connections = new ConcurrentHashMap<>();
    private final RecoveryProbe recovery = new RecoveryProbe(this::serves);
    private final RecoveryProbe reads = new RecoveryProbe(this::answersRead);
    /** The nodes that have not served since the heal. Nothing waits for them a second time. */
    private final Set<String> down = recovery.down();
    /** How often each node had crashed when the recovery began. */
    private final Map<String, Integer> crashesBefore = new HashMap<>();
    private int written;
    private boolean nodesDiffer;

    /**
     * @param timeout of an operation that goes by the way clients go
     * @param prefixes of all keys that were written, besides those that this phase writes
     */
    FinalPhase(Duration timeout, SystemUnderTest system, Recorder recorder, ProcessIds ids, Collection<String> prefixes) {
        this.timeout = timeout;
        this.system = system;
        this.shared = system.facts().containsKey(RevisionMonotonic.SHARED);
        this.recorder = recorder;
        this.ids = ids;
        this.prefixes = !system.answers(F.READ) ? List.of()
                : Stream.concat(prefixes.stream(), Stream.of(SystemUnderTest.OWN_PREFIX)).toList();
    }

    /**
     * Writes and reads through each node, by the way clients go, until that has succeeded everywhere or has failed for longer
     * than the check {@code recovery} allows, which is less for nodes that exit whenever they are started.
     *
     * @return whether every node served
     */
    @Override
    public boolean awaitRecovery() throws InterruptedException {
        reads.settle();
        recovery.begin(system.nodes());
        down.forEach(node -> crashesBefore.put(node, system.crashesNanos(node).size()));
        probe();
        // The bound counts from the first attempt, and the last one has to begin after it.
        long deadline = System.nanoTime() + RecoveryCheck.BOUND.toNanos();
        while (collect() && System.nanoTime() - deadline < 0 && !cannotRecover()) {
            probe();
        }
        recovery.settle().forEach(this::readBack);
        if (!down.isEmpty() && !cannotRecover()) {
            probe();
            recovery.settle().forEach(this::readBack);
        }
        return down.isEmpty();
    }

    /** Writes and reads through these nodes until each has served or one has crashed. It starts no node. */
    boolean awaitService(List<String> nodes, Duration within) throws InterruptedException {
        recovery.settle();
        var probe = new RecoveryProbe(this::serves);
        probe.begin(nodes);
        probe.send();
        probe.settle();
        // The time counts from the first attempt, and the last one has to begin after it.
        long deadline = System.nanoTime() + within.toNanos();
        for (boolean last = false; !probe.down().isEmpty() && !last; probe.settle()) {
            Thread.sleep(REST_MILLIS);
            last = System.nanoTime() - deadline > 0 || nodes.stream().anyMatch(system::isCrashed);
            probe.send();
        }
        return probe.down().isEmpty();
    }

    /** Writes a key before a restart and reads it afterwards, and returns whether every node serves again. */
    boolean writeAcross(Runnable restart) throws InterruptedException {
        String key = SystemUnderTest.OWN_PREFIX + "restart";
        Optional<String> node = system.nodes().stream().findFirst().filter(any -> system.answers(F.READ));
        node.ifPresent(one -> attempt(one, system::connect, READ_TIMEOUT,
                Operation.request(new Action.Write(key, "recovered-" + written++))));
        restart.run();
        boolean recovered = awaitRecovery();
        node.ifPresent(one -> attempt(one, system::connect, timeout, Operation.request(new Action.Read(key))));
        return recovered;
    }

    /** Sends new audits to each node that has recovered, by the way clients go, where users have their certificates. */
    void audit(Supplier<List<Audit>> audits) throws InterruptedException {
        for (String node : system.nodes().stream().filter(node -> !down.contains(node)).toList()) {
            for (Audit audit : audits.get()) {
                var client = new RecordedStore(recorder, system.connect(node, READ_TIMEOUT), node);
                try {
                    perform(audit, client);
                } finally {
                    client.disconnect();
                }
            }
        }
    }

    /** Gives the audit up if one of its requests stays undecided. The check then has its doubts. */
    private void perform(Audit audit, RecordedStore client) throws InterruptedException {
        long deadline = System.nanoTime() + READ_WITHIN.toNanos();
        while (audit.pending().isPresent() && System.nanoTime() - deadline < 0) {
            if (LoadPlan.advance(audit, client.perform(ids.next(), audit.pending().get()).join())) {
                deadline = System.nanoTime() + READ_WITHIN.toNanos();
            } else {
                Thread.sleep(REST_MILLIS);
            }
        }
    }

    /** Returns whether every node serves during the load, as {@link RecoveryProbe#pollRound} finds out. */
    boolean pollRecovery() {
        return recovery.pollRound(system.nodes());
    }

    /** As {@link #pollRecovery}, but without writing anything. */
    boolean pollReads() {
        return !system.answers(F.READ) || reads.pollRound(system.nodes());
    }

    private CompletableFuture<Boolean> answersRead(String node) {
        return send(node, system::connect, timeout,
                Operation.request(new Action.Read(SystemUnderTest.OWN_PREFIX + node)))
                .thenApply(outcome -> outcome.success().isPresent());
    }

    /** Sends a write and a read together, so that the history shows for how long each of them has failed. */
    private CompletableFuture<Boolean> serves(String node) {
        String key = SystemUnderTest.OWN_PREFIX + node;
        List<Operation> probes = !system.answers(F.READ) ? system.probes() : List.of(
                Operation.request(new Action.Write(key, "recovered-" + written++)),
                Operation.request(new Action.Read(key)));
        return probes.stream()
                .map(probe -> send(node, system::connect, timeout, probe)
                        .thenApply(outcome -> outcome.success().isPresent()))
                .reduce(CompletableFuture.completedFuture(true),
                        (one, other) -> one.thenCombine(other, Boolean::logicalAnd));
    }

    /** Restarts what is dead, and probes the nodes that are down. */
    private void probe() {
        helpOut();
        recovery.send();
    }

    /**
     * Takes the responses of one rest, so that a node that hangs does not delay the restarts of the others.
     *
     * @return whether a node is still down
     */
    private boolean collect() throws InterruptedException {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(REST_MILLIS);
        while (!down.isEmpty() && System.nanoTime() - until < 0) {
            Thread.sleep(POLL_MILLIS);
            recovery.collect().forEach(this::readBack);
        }
        return !down.isEmpty();
    }

    private void readBack(String node) {
        if (system.answers(F.READ)) {
            attempt(node, system::connect, timeout,
                    Operation.request(new Action.Read(SystemUnderTest.OWN_PREFIX + node)));
        }
    }

    /** Returns whether all nodes that are still down, or a majority of the cluster, are in a crash loop. */
    private boolean cannotRecover() {
        return hasLostQuorum() || down.stream().allMatch(this::isInCrashLoop);
    }

    /** Returns whether a majority is dead for good, so that nothing is left to wait for. */
    boolean hasLostQuorum() {
        return down.stream().filter(this::isInCrashLoop).count() > system.nodes().size() / 2;
    }

    private boolean isInCrashLoop(String node) {
        List<Long> crashes = system.crashesNanos(node);
        return CrashLoop.isShownBy(crashes.subList(crashesBefore.getOrDefault(node, crashes.size()), crashes.size()));
    }

    void helpOut() {
        try {
            system.recover();
        } catch (IOException e) {
            // tried again until the deadline; the node's log and the missing final reads tell the rest
        }
    }

    /**
     * Looks at the keys with this prefix until none hangs on a lease. Returns, without a complaint, when that took too long: the
     * looks are in the history, and what they mean is for the checks to say.
     *
     * @param timeToLive of the leases
     */
    void awaitLeasesEnd(String prefix, Duration timeToLive) throws InterruptedException {
        long deadline = System.nanoTime() + timeToLive.plus(LEASES_END_WITHIN).toNanos();
        List<String> nodes = system.nodes();
        for (int look = 0; !hasLostQuorum() && System.nanoTime() < deadline; look++) {
            Optional<Answer> answer = attempt(nodes.get(look % nodes.size()), system::connect, timeout, Operation.request(new Action.Range(prefix)));
            if (answer.isPresent() && answer.get().told() instanceof Action.Range range && range.kvs() != null && range.kvs().stream().allMatch(kv -> kv.lease() == 0)) {
                return;
            }
            Thread.sleep(LOOK_MILLIS);
        }
    }

    /** Reads everything from every node, and then again where the nodes' own states differ, until they agree or it is too late. */
    @Override
    public void readFinalState(boolean recovered) throws InterruptedException {
        try {
            long deadline = System.nanoTime() + READ_WITHIN.toNanos();
            readEverywhere(false, deadline);
            awaitAgreement(readEverywhere(true, deadline));
        } finally {
            hangUp();
        }
    }

    /**
     * Returns the responses by prefix and node. The nodes that have recovered are read in turn, since the order is
     * evidence. Those that are down are read meanwhile, so that their timeouts do not add up.
     */
    private Map<String, Map<String, Answer>> readEverywhere(boolean serializable, long deadline)
            throws InterruptedException {
        List<FinalReads.FinalRead> due = FinalReads.of(system.nodes(), prefixes).stream()
                .filter(read -> read.operation().serializable() == serializable)
                .filter(read -> !serializable || system.answers(read.operation())).toList();
        Map<String, Map<String, Answer>> states = new ConcurrentSkipListMap<>();
        BiConsumer<FinalReads.FinalRead, Answer> keep = (read, answer) -> states
                .computeIfAbsent(read.operation().prefix(), absent -> new ConcurrentSkipListMap<>())
                .put(read.node(), answer);
        List<CompletableFuture<Void>> ofDownNodes = down.stream().map(node -> CompletableFuture.runAsync(
                () -> readUntilSilent(due.stream().filter(read -> read.node().equals(node)).toList(), keep),
                task -> Daemons.start("final-reads", task))).toList();
        for (FinalReads.FinalRead read : due) {
            if (!down.contains(read.node())) {
                readUntil(deadline, read.node(), read.operation()).ifPresent(answer -> keep.accept(read, answer));
            }
        }
        ofDownNodes.forEach(CompletableFuture::join);
        return states;
    }

    private void readUntilSilent(List<FinalReads.FinalRead> ofNode, BiConsumer<FinalReads.FinalRead, Answer> keep) {
        for (FinalReads.FinalRead read : ofNode) {
            Optional<Answer> answer = readOnce(read.node(), read.operation());
            if (answer.isEmpty()) {
                return;
            }
            keep.accept(read, answer.get());
        }
    }

    private void awaitAgreement(Map<String, Map<String, Answer>> states) throws InterruptedException {
        long restMillis = REST_MILLIS;
        long alikeDeadline = System.nanoTime() + ALIKE_WITHIN.toNanos();
        states.values().removeIf(this::agree);
        for (boolean last = false; !states.isEmpty() && !last; states.values().removeIf(this::agree)) {
            Thread.sleep(restMillis);
            restMillis = Math.min(REREAD_MILLIS, 2 * restMillis);
            last = System.nanoTime() > alikeDeadline;
            states.forEach((prefix, byNode) -> byNode.replaceAll((node, before) -> readOnce(node, new Operation.FinalRead(prefix, true)).orElse(before)));
        }
        nodesDiffer = !states.isEmpty();
    }

    @Override
    public boolean sawNodesDiffer() {
        return nodesDiffer;
    }

    /** Sends the final operations of a user's workload. */
    void perform(FinalOperations operations) throws InterruptedException {
        List<String> nodes = system.nodes();
        for (String node : nodes) {
            Duration patience = down.contains(node) ? Duration.ZERO : READ_WITHIN;
            try (var client = new RetryingClient(
                    () -> new RecordedStore(recorder, system.connect(node, READ_TIMEOUT), node), ids::next, patience)) {
                operations.perform(client, nodes.indexOf(node), nodes.size());
            }
        }
    }

    /** Reads all keys of each key space from every node. */
    void readKeySpaces(List<String> spaces) throws InterruptedException {
        long deadline = System.nanoTime() + READ_WITHIN.toNanos();
        for (String node : system.nodes()) {
            for (String space : spaces) {
                while (askDirectly(node, FinalReads.ofKeySpace(space)).isEmpty()
                        && !down.contains(node) && System.nanoTime() < deadline) {
                    Thread.sleep(REST_MILLIS);
                }
            }
        }
    }

    /** The revision of a cluster that others write to never comes to rest. */
    private boolean agree(Map<String, Answer> byNode) {
        return byNode.values().stream().map(answer -> List.of(new HashSet<>(kvs(answer.told())), shared ? 0L : answer.facts().revision())).distinct().count() <= 1;
    }

    private Optional<Answer> readUntil(long deadline, String node, Operation.FinalRead read) throws InterruptedException {
        Optional<Answer> answer = readOnce(node, read);
        while (answer.isEmpty() && System.nanoTime() < deadline) {
            Thread.sleep(REST_MILLIS);
            answer = readOnce(node, read);
        }
        return answer;
    }

    private Optional<Answer> readOnce(String node, Operation.FinalRead read) {
        Optional<Answer> answer = askDirectly(node, read);
        answer.ifPresent(given -> kvs(given.told()).forEach(kv -> lastRevisions.merge(read.prefix(), kv.mod(), Math::max)));
        return answer;
    }

    private static List<Kv> kvs(Action response) {
        return response instanceof Action.Range range && range.kvs() != null ? range.kvs() : List.of();
    }

    private Optional<Answer> askDirectly(String node, Operation operation) {
        return sendDirectly(node, operation).success();
    }

    private Outcome<Answer> sendDirectly(String node, Operation operation) {
        if (hasLostQuorum()) {
            return send(node, system::connectDirectly, READ_TIMEOUT, operation).join();
        }
        Outcome<Answer> outcome = connections
                .computeIfAbsent(node, to -> new RecordedStore(recorder, system.connectDirectly(to, READ_TIMEOUT), to))
                .perform(ids.next(), operation).join();
        if (outcome.success().isEmpty()) {
            Optional.ofNullable(connections.remove(node)).ifPresent(RecordedStore::disconnect);
        }
        return outcome;
    }

    /** Closes the direct connections. A later request connects again. */
    void hangUp() {
        connections.values().forEach(RecordedStore::disconnect);
        connections.clear();
    }

    private Optional<Answer> attempt(String node, BiFunction<String, Duration, Store> connection, Duration timeout, Operation operation) {
        return send(node, connection, timeout, operation).join().success();
    }

    private CompletableFuture<Outcome<Answer>> send(String node, BiFunction<String, Duration, Store> connection,
            Duration timeout, Operation operation) {
        Duration within = !operation.asked().serializable() && hasLostQuorum() ? NO_QUORUM_TIMEOUT : timeout;
        var client = new RecordedStore(recorder, connection.apply(node, within), node);
        return client.perform(ids.next(), operation).whenComplete((outcome, failure) -> client.disconnect());
    }

    /**
     * What the nodes list besides keys, asked until all say the same, or for longer than the check of convergence allows; whether
     * it was too late is for the check to say.
     */
    void list() throws InterruptedException {
        long deadline = System.nanoTime() + ALIKE_WITHIN.toNanos();
        for (Operation list : List.of(Operation.request(new Action.Administration.MemberList()), Operation.request(new Action.Administration.Alarms()), Operation.request(new Action.Administration.Leases()))) {
            while (system.answers(list.f()) && listed(list).size() > 1 && System.nanoTime() < deadline) {
                Thread.sleep(REST_MILLIS);
            }
        }
    }

    /** The different answers of all nodes; one that has none counts as different. */
    private Set<Optional<Set<?>>> listed(Operation list) {
        Set<Optional<Set<?>>> answers = new HashSet<>();
        for (String node : system.nodes()) {
            answers.add(askDirectly(node, list).flatMap(answer -> ((Action.Administration) answer.told()).listed()));
        }
        return answers;
    }

    /**
     * A learner that never starts comes and goes, twice, each time asked of other nodes. It has no vote, so it makes no
     * difference to anybody; that its id is new each time, and nothing else changes, is for the check of members to see.
     */
    void changeMembers() throws InterruptedException {
        if (!List.of(F.MEMBER_LIST, F.MEMBER_ADD, F.MEMBER_REMOVE).stream().allMatch(system::answers)) {
            return;
        }
        List<String> nodes = system.nodes();
        long deadline = System.nanoTime() + HEALTHY_WITHIN.toNanos();
        for (int turn = 0; turn < 2; turn++) {
            listed(Operation.request(new Action.Administration.MemberList()));
            Optional<Answer> added = addLearner(nodes.get(turn % nodes.size()));
            while (added.isEmpty() && System.nanoTime() < deadline) {
                Thread.sleep(REST_MILLIS);
                added = addLearner(nodes.get(turn % nodes.size()));
            }
            listed(Operation.request(new Action.Administration.MemberList()));
            String remover = nodes.get((turn + 1) % nodes.size());
            added.map(answer -> ((Action.Administration.MemberAdd) answer.told()).id())
                    .ifPresent(id -> askDirectly(remover,
                            Operation.request(new Action.Administration.MemberRemove(id))));
        }
    }

    /** Asks every node for its status and its hash, and removes any learner that the workload {@code maintenance} has left. */
    void endMaintenance() {
        for (String node : system.nodes()) {
            Function<Action, Optional<Action>> ask = request ->
                    askDirectly(node, Operation.request(request)).map(Answer::told);
            ask.apply(new MaintenanceAction.Status());
            ask.apply(new MaintenanceAction.HashKv(0));
            ask.apply(new Action.Administration.MemberList()).map(list -> ((Action.Administration.MemberList) list).attributes())
                    .orElse(List.of()).stream().filter(MemberAttributes::neverStarts)
                    .forEach(learner -> ask.apply(new Action.Administration.MemberRemove(learner.id())));
        }
    }

    /** Reads who is first in a lock or an election until nobody is, or for longer than its leases may last. */
    void awaitNoLeader(String name, Duration timeToLive) throws InterruptedException {
        long deadline = System.nanoTime() + timeToLive.plus(LEASES_END_WITHIN).toNanos();
        Operation read = Operation.request(new ElectionAction.Leader(name, null));
        for (String node : system.nodes()) {
            while (attempt(node, system::connect, timeout, read).isPresent() && System.nanoTime() < deadline) {
                Thread.sleep(LOOK_MILLIS);
            }
        }
    }

    private Optional<Answer> addLearner(String node) {
        Outcome<Answer> added = addLearner(node, NOBODYS_URL);
        // etcd derives the id from the URL and the second, and rightly refuses that of the learner that has just left.
        boolean idIsTaken = added.problem().filter(error -> error.definite() && error.name().equals("members")).isPresent();
        return (idIsTaken ? addLearner(node, NOBODYS_OTHER_URL) : added).success();
    }

    private Outcome<Answer> addLearner(String node, String url) {
        return sendDirectly(node, new Operation.Administration.MemberAdd(url, true));
    }

    /** The greatest revision at which a key that is still there was written. */
    long lastRevision(String prefix) {
        return lastRevisions.getOrDefault(prefix, 0L);
    }
}
