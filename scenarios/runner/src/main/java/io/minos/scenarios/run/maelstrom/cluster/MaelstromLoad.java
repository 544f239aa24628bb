package io.minos.scenarios.run.maelstrom.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.Recorder;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.run.Progress;
import io.minos.scenarios.run.TimedLoad;
import io.minos.scenarios.run.maelstrom.Journal;
import io.minos.scenarios.run.maelstrom.workload.FinalReader;
import io.minos.scenarios.run.maelstrom.workload.Workload;
import io.minos.scenarios.scenario.Scenario;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One of Maelstrom's workloads as the load of a run: a thread for each client, which talks to one node. */
final class MaelstromLoad implements TimedLoad {
    private static final long POLL_NANOS = Duration.ofMillis(20).toNanos();
    private static final Duration RESUMED = Duration.ofSeconds(1);
    private static final double TENTHS = 10;

    /** Clients that are sending requests. */
    private record Burst(RequestPace pace, FirstFailure.Tasks clients) {}

    private final Scenario scenario;
    private final Workload workload;
    private final Duration recovery;
    private final MaelstromCluster cluster;
    private final Recorder recorder;
    private final ProcessIds ids;
    private final SplittableRandom random;
    private final Progress progress;
    private long connectedNanos;
    private @Nullable Burst burst;

    /** @param recovery how long the cluster has before its final reads count */
    MaelstromLoad(
            Scenario scenario,
            Workload workload,
            Duration recovery,
            MaelstromCluster cluster,
            Recorder recorder,
            ProcessIds ids,
            SplittableRandom random,
            Progress progress) {
        this.scenario = scenario;
        this.workload = workload;
        this.recovery = recovery.plus(cluster.network().latencyMax());
        this.cluster = cluster;
        this.recorder = recorder;
        this.ids = ids;
        this.random = random;
        this.progress = progress;
    }

    private Client client(String node) {
        return new Client(
                node, cluster, workload, scenario.timeout(), new Journal(recorder), ids, random.split(), progress);
    }

    @Override
    public void connect(RandomGenerator unused) {
        connectedNanos = System.nanoTime();
    }

    @Override
    public void workUntil(long endNanos, BooleanSupplier isOver) throws InterruptedException {
        if (burst == null) {
            List<String> nodes = cluster.nodes();
            var pace = new RequestPace(scenario.rate(), random.split());
            burst = new Burst(
                    pace,
                    withClients(
                            IntStream.range(0, scenario.concurrency())
                                    .mapToObj(i -> nodes.get(i % nodes.size()))
                                    .toList(),
                            client -> () -> client.converse(pace)));
        }
        while (endNanos - System.nanoTime() > 0 && !isOver.getAsBoolean()) {
            cluster.failure().sleep(Duration.ofNanos(Math.min(POLL_NANOS, endNanos - System.nanoTime())));
        }
    }

    private FirstFailure.Tasks withClients(List<String> nodes, Function<Client, FirstFailure.Task> task) {
        return cluster.failure().inParallel(nodes, node -> task.apply(client(node)));
    }

    @Override
    public void drain() throws InterruptedException {
        double seconds = (System.nanoTime() - connectedNanos) / 1e9;
        endBurst();
        note(F.RATE, JsonNodeFactory.instance.objectNode().put("reached", tenths(progress.invocations() / seconds)));
    }

    private void endBurst() throws InterruptedException {
        if (burst != null) {
            burst.pace().stop();
            burst.clients().await();
            burst = null;
        }
    }

    /**
     * Sends requests to each node until it responds and some node has served one. A node that redirects to a leader
     * with errors has responded.
     */
    @Override
    public boolean awaitRecovery() throws InterruptedException {
        if (scenario.allFaults().isEmpty() || scenario.rate() == 0) {
            return true;
        }
        try {
            cluster.recover();
        } catch (IOException e) {
            throw new HarnessFailure("a node cannot be started again: " + e.getMessage(), e);
        }
        Set<String> responded = ConcurrentHashMap.newKeySet();
        Set<String> served = ConcurrentHashMap.newKeySet();
        Deadline deadline = Deadline.after(recovery.multipliedBy(2));
        withClients(cluster.nodes(), client -> () -> {
                    do {
                        Event.Type outcome = client.probe();
                        if (outcome != Event.Type.INFO) responded.add(client.node());
                        if (outcome == Event.Type.OK) served.add(client.node());
                    } while ((served.isEmpty() || !responded.contains(client.node())) && !deadline.hasPassed());
                })
                .await();
        return !served.isEmpty() && responded.size() == cluster.nodes().size();
    }

    @Override
    public void resume() throws InterruptedException {
        workUntil(System.nanoTime() + RESUMED.toNanos(), () -> false);
        endBurst();
    }

    /** Reads every node, also those that had no client. */
    @Override
    public void readFinalState(boolean recovered) throws InterruptedException {
        Optional<FinalReader> any = workload.finalReader();
        if (any.isPresent()) {
            cluster.failure().sleep(any.get().needsRecovery() ? recovery : Duration.ZERO);
            withClients(cluster.nodes(), client -> {
                        FinalReader reader = workload.finalReader().orElseThrow();
                        return () -> client.read(reader, recovery.multipliedBy(2));
                    })
                    .await();
        }
        cluster.failure().rethrow();
        long messages = cluster.network().betweenNodes();
        note(
                F.MESSAGES,
                JsonNodeFactory.instance
                        .objectNode()
                        .put("messagesBetweenNodes", messages)
                        .put(
                                "messagesForEachRequest",
                                tenths((double) messages / Math.max(1, progress.invocations()))));
    }

    private static double tenths(double exact) {
        return Math.round(exact * TENTHS) / TENTHS;
    }

    private void note(String f, ObjectNode value) {
        recorder.record(Event.RUNNER, null, Event.Type.INFO, f, value, null, null);
    }

    @Override
    public void close() {
        if (burst != null) {
            burst.clients().cancel();
        }
    }
}
