package io.minos.scenarios.run.recovery;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.checker.rule.durability.Convergence;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.checker.workload.shape.draw.ScriptDraw;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.load.FinalReads;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.workload.FinalOperations;
import io.minos.scenarios.scenario.workload.RetryingClient;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads everything back from every node. By itself it is the driver of a run that has no clients of Minos. */
public final class FinalState implements LoadDriver {
    /** Beyond what the check of convergence allows a member to be behind. */
    public static final Duration ALIKE_WITHIN = Duration.ofSeconds(12);
    /** On top of their time to live; longer than the check allows them. */
    public static final Duration LEASES_END_WITHIN = Duration.ofSeconds(10);

    public static final long LOOK_MILLIS = 250;
    private static final int BALLAST_READERS_PER_NODE = 2;

    private final SystemUnderTest system;
    private final NodeRecovery recovery;
    private final ProbeClient client;
    private final boolean shared;
    private final boolean linearizable;
    private final List<String> prefixes;
    private final List<String> ballast;
    private final Map<String, Long> lastRevisions = new ConcurrentHashMap<>();
    private Duration settle = Duration.ZERO;
    private boolean nodesDiffer;

    /** @param prefixes of all keys that were written, besides those that the recovery writes */
    public FinalState(SystemUnderTest system, NodeRecovery recovery, Collection<String> prefixes) {
        this(system, recovery, prefixes, List.of(), false);
    }

    /** Also reads the scenario's ballast, whose keys are many and were written long ago. */
    public FinalState(SystemUnderTest system, NodeRecovery recovery, Collection<String> prefixes, Scenario scenario) {
        this(system, recovery, prefixes, scenario.ballastPrefixes(), LastingDifference.isProvable(scenario));
    }

    private FinalState(
            SystemUnderTest system,
            NodeRecovery recovery,
            Collection<String> prefixes,
            List<String> ballast,
            boolean linearizable) {
        this.linearizable = linearizable;
        this.ballast = ballast;
        this.system = system;
        this.recovery = recovery;
        this.client = recovery.client();
        this.shared = system.facts().containsKey(RevisionMonotonic.SHARED);
        this.prefixes = !system.answers(F.READ)
                ? List.of()
                : Stream.concat(prefixes.stream(), Stream.of(SystemUnderTest.OWN_PREFIX))
                        .toList();
    }

    /** Lets the nodes catch up for this time after their recovery, before they are read. */
    public FinalState settlingFor(Duration time) {
        settle = time;
        return this;
    }

    @Override
    public boolean awaitRecovery() throws InterruptedException {
        return recovery.awaitRecovery();
    }

    /**
     * Looks at the keys with this prefix until none is left to expire. Returns, without a complaint, when that took too long: the
     * looks are in the history, and what they mean is for the checks to say.
     *
     * @param timeToLive of the leases
     */
    public void awaitLeasesEnd(String prefix, Duration timeToLive) throws InterruptedException {
        Deadline deadline = Deadline.after(timeToLive.plus(LEASES_END_WITHIN));
        List<String> nodes = recoveredNodes();
        for (int look = 0; !nodes.isEmpty() && !recovery.hasLostQuorum() && !deadline.hasPassed(); look++) {
            Optional<Answer> answer =
                    client.attempt(nodes.get(look % nodes.size()), Operation.request(new Action.Range(prefix)));
            if (answer.isPresent()
                    && answer.get().told() instanceof Action.Range range
                    && range.kvs() != null
                    && range.kvs().stream()
                            .allMatch(kv -> kv.lease() == 0 || kv.key().startsWith(prefix + ScriptDraw.OUTLASTING))) {
                return;
            }
            Thread.sleep(LOOK_MILLIS);
        }
    }

    /** Reads everything from every node, and then again where the nodes' own states differ, until they agree or it is too late. */
    @Override
    public void readFinalState(boolean recovered) throws InterruptedException {
        try {
            if (!system.nodes().stream().allMatch(system::isCrashed)) Thread.sleep(settle.toMillis());
            long deadline = System.nanoTime() + ProbeClient.READ_WITHIN.toNanos();
            readEverywhere(false, deadline);
            awaitAgreement(readEverywhere(true, deadline));
            awaitAgreement(readBallast());
        } finally {
            client.hangUp();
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
                .filter(read -> !serializable || system.answers(read.operation()))
                .toList();
        Map<String, Map<String, Answer>> states = new ConcurrentSkipListMap<>();
        BiConsumer<FinalReads.FinalRead, Answer> keep = (read, answer) -> states.computeIfAbsent(
                        read.operation().prefix(), absent -> new ConcurrentSkipListMap<>())
                .put(read.node(), answer);
        List<CompletableFuture<Void>> ofDownNodes = recovery.down().stream()
                .map(node -> CompletableFuture.runAsync(
                        () -> readUntilSilent(
                                due.stream()
                                        .filter(read -> read.node().equals(node))
                                        .toList(),
                                keep),
                        task -> Daemons.start("final-reads", task)))
                .toList();
        for (FinalReads.FinalRead read : due) {
            if (!recovery.down().contains(read.node())) {
                Duration patience = System.nanoTime() - deadline < 0 ? recovery.bound() : Duration.ZERO;
                readUntil(read.node(), patience, () -> readOnce(read.node(), read.operation()))
                        .ifPresentOrElse(answer -> keep.accept(read, answer), () -> showService(read.node()));
            }
        }
        ofDownNodes.forEach(CompletableFuture::join);
        return states;
    }

    /**
     * Reads all nodes at the same time, and returns their own states by prefix and node. Where those are compared, one
     * linearizable read of each prefix is enough.
     */
    private Map<String, Map<String, Answer>> readBallast() throws InterruptedException {
        Map<String, Map<String, Answer>> states = new ConcurrentSkipListMap<>();
        List<String> nodes = recoveredNodes();
        boolean compared = system.answers(new Operation.FinalRead(SystemUnderTest.OWN_PREFIX, true))
                && !system.notJudged().contains(new Convergence().name());
        var turns = new ReentrantReadWriteLock(true);
        int readers = Math.min(BALLAST_READERS_PER_NODE, ballast.size());
        Concurrently.run("final-reads", readers * nodes.size(), number -> {
            int node = number / readers;
            List<String> share = IntStream.range(0, ballast.size())
                    .filter(i -> i % readers == number % readers)
                    .mapToObj(ballast::get)
                    .toList();
            for (FinalReads.FinalRead read : FinalReads.of(List.of(nodes.get(node)), share)) {
                String prefix = read.operation().prefix();
                boolean own = read.operation().serializable();
                if (own ? !compared : compared && ballast.indexOf(prefix) % nodes.size() != node) continue;
                Optional<Answer> answer = readHolding(turns.readLock(), Duration.ZERO, read);
                // The other readers may have overloaded the store, so they wait while this one tries again.
                if (answer.isEmpty()) answer = readHolding(turns.writeLock(), recovery.bound(), read);
                if (answer.isEmpty()) {
                    showService(read.node());
                    return;
                }
                if (own) {
                    states.computeIfAbsent(prefix, any -> new ConcurrentSkipListMap<>())
                            .put(read.node(), answer.get());
                }
            }
        });
        return states;
    }

    /** Tells a node that cannot read its old keys from one that answers nothing. */
    private void showService(String node) {
        if (system.isCrashed(node)) return;
        client.attempt(node, Operation.request(new Action.Read(SystemUnderTest.OWN_PREFIX + node)));
    }

    private List<String> recoveredNodes() {
        return system.nodes().stream()
                .filter(node -> !recovery.down().contains(node))
                .toList();
    }

    private Optional<Answer> readHolding(Lock lock, Duration patience, FinalReads.FinalRead read)
            throws InterruptedException {
        lock.lockInterruptibly();
        try {
            return readUntil(
                    read.node(),
                    patience,
                    () -> client.send(read.node(), system::connectDirectly, ProbeClient.READ_TIMEOUT, read.operation())
                            .join()
                            .success());
        } finally {
            lock.unlock();
        }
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
        var backoff = Backoff.ofComparisons();
        Deadline alikeDeadline = Deadline.after(ALIKE_WITHIN);
        states.values().removeIf(this::agree);
        nodesDiffer |= linearizable
                && states.entrySet()
                        .removeIf(state ->
                                LastingDifference.isShown(state.getValue().keySet(), state.getKey(), this::readOnce));
        for (boolean last = false; !states.isEmpty() && !last; states.values().removeIf(this::agree)) {
            Thread.sleep(backoff.next());
            last = alikeDeadline.hasPassed();
            states.forEach((prefix, byNode) -> byNode.replaceAll((node, before) ->
                    readOnce(node, new Operation.FinalRead(prefix, true)).orElse(before)));
        }
        nodesDiffer |= !states.isEmpty();
    }

    @Override
    public boolean sawNodesDiffer() {
        return nodesDiffer;
    }

    /** The revision of a cluster that others write to never comes to rest. */
    private boolean agree(Map<String, Answer> byNode) {
        return byNode.values().stream()
                        .map(answer -> List.of(
                                new HashSet<>(kvs(answer.told())),
                                shared ? 0L : answer.facts().revision()))
                        .distinct()
                        .count()
                <= 1;
    }

    /**
     * The patience counts from the first attempt, and the last one begins after it. Nothing starts a node that crashes
     * now, so it is not asked again.
     */
    private Optional<Answer> readUntil(String node, Duration patience, Supplier<Optional<Answer>> read)
            throws InterruptedException {
        Optional<Answer> answer = read.get();
        Deadline deadline = Deadline.after(patience);
        var backoff = Backoff.ofRequests();
        for (boolean last = patience.isZero(); answer.isEmpty() && !last && !system.isCrashed(node); ) {
            Thread.sleep(backoff.next());
            last = deadline.hasPassed();
            answer = read.get();
        }
        return answer;
    }

    private Optional<Answer> readOnce(String node, Operation.FinalRead read) {
        Optional<Answer> answer = client.askDirectly(node, read);
        answer.ifPresent(given -> kvs(given.told()).forEach(kv -> lastRevisions.merge(kv.key(), kv.mod(), Math::max)));
        return answer;
    }

    public static List<Kv> kvs(Action response) {
        return response instanceof Action.Range range && range.kvs() != null ? range.kvs() : List.of();
    }

    /** The greatest revision at which a key that is still there was written. */
    public long lastRevision(String prefix) {
        return lastRevisions.entrySet().stream()
                .filter(key -> key.getKey().startsWith(prefix))
                .mapToLong(Map.Entry::getValue)
                .max()
                .orElse(0);
    }

    /** Sends the final operations of a user's workload. */
    public void perform(FinalOperations operations) throws InterruptedException {
        List<String> nodes = system.nodes();
        for (String node : nodes) {
            Duration patience = recovery.down().contains(node) ? Duration.ZERO : ProbeClient.READ_WITHIN;
            try (var retrying = new RetryingClient(() -> client.connect(node), client::nextProcess, patience)) {
                operations.perform(retrying, nodes.indexOf(node), nodes.size());
            }
        }
    }
}
