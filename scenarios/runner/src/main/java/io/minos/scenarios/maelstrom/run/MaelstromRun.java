package io.minos.scenarios.maelstrom.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.interop.Recording;
import io.minos.scenarios.maelstrom.Message;
import io.minos.scenarios.maelstrom.network.Caller;
import io.minos.scenarios.maelstrom.network.Network;
import io.minos.scenarios.maelstrom.network.NodeProgram;
import io.minos.scenarios.maelstrom.network.Services;
import io.minos.scenarios.maelstrom.network.Traffic;
import io.minos.scenarios.maelstrom.workload.FinalReader;
import io.minos.scenarios.maelstrom.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Starts the nodes, lets clients ask them while the network is cut, and reads what is left in the end. */
public final class MaelstromRun {
    private static final Duration BEGINS_WITHIN = Duration.ofSeconds(20);

    /**
     * What came of it.
     *
     * @param recording for the judge, {@code history} for people
     * @param messages that nodes sent to nodes
     * @param letters all messages, those of clients and services too
     * @param events the history as it is stored, for {@link MaelstromJudge}
     */
    public record Result(Recording recording, History history, long messages, List<Traffic.Letter> letters, List<Event> events) {
        public Result(Recording recording, History history, long messages, List<Traffic.Letter> letters) {
            this(recording, history, messages, letters, history.events());
        }
    }

    private interface Task {
        void run() throws InterruptedException;
    }

    private final Plan plan;
    private final Workload workload;
    private final List<String> nodes;
    private final Journal journal;
    private final Traffic traffic;
    private final Network network;
    private final SplittableRandom random;
    private final AtomicInteger processes = new AtomicInteger();
    private final AtomicInteger callers = new AtomicInteger();
    private final CompletableFuture<Void> failure = new CompletableFuture<>();

    /** @param facts what the history is to say of itself */
    public MaelstromRun(Plan plan, Workload workload, ObjectNode facts) {
        this.plan = plan;
        this.workload = workload;
        nodes = plan.names();
        random = new SplittableRandom(plan.seed());
        journal = new Journal(facts);
        traffic = new Traffic(journal::nanos);
        network = new Network(nodes, plan.weather(), random.nextLong(), traffic);
    }

    /** The messages of this run, to be watched before it is performed. */
    public Traffic traffic() {
        return traffic;
    }

    /** @throws HarnessFailure a node ended, or does not speak the protocol; one line */
    public Result perform() throws IOException, InterruptedException {
        Files.createDirectories(plan.directory());
        List<NodeProgram> programs = new ArrayList<>();
        try (network) {
            Services.join(network, random.nextLong());
            for (String node : nodes) {
                programs.add(new NodeProgram(node, plan.command(), plan.directory().resolve(node + ".log"), network, failure::completeExceptionally));
            }
            phase("setup");
            begin();
            load();
            phase(MaelstromHistory.FINAL_PHASE);
            end();
            phase("done");
            MaelstromHistory decoded = MaelstromHistory.of("history", journal.events(), workload);
            return new Result(decoded.recording(), decoded.history(), network.betweenNodes(), traffic.letters(), journal.events());
        } finally {
            for (NodeProgram program : programs) {
                program.close();
            }
        }
    }

    private void phase(String name) {
        journal.record(Event.RUNNER, null, Event.Type.INFO, F.PHASE, JsonNodeFactory.instance.objectNode().put("name", name), null, null);
    }

    private Caller caller() {
        Caller caller = new Caller("c" + callers.getAndIncrement(), network);
        failure.whenComplete((nothing, why) -> caller.giveUp());
        return caller;
    }

    /** All nodes at once, so that none hears from another before its own {@code init}. */
    private void begin() throws InterruptedException {
        inParallel(nodes, node -> {
            ObjectNode init = Message.body("init").put("node_id", node);
            nodes.forEach(init.putArray("node_ids")::add);
            return greeting(node, init);
        });
        Optional<ObjectNode> first = workload.first(nodes);
        if (first.isPresent()) {
            inParallel(nodes, node -> greeting(node, first.get()));
        }
    }

    private Task greeting(String node, ObjectNode body) {
        Caller caller = caller();
        return () -> caller.ask(node, body, BEGINS_WITHIN).problem().ifPresent(error -> {
            throw new HarnessFailure("node " + node + " does not answer " + body.path("type").asText() + " as it should: " + error + "; does it flush what it prints?");
        });
    }

    /** Runs a task for each of these nodes, until all are done or a node has failed. */
    private void inParallel(List<String> targets, Function<String, Task> task) throws InterruptedException {
        List<Thread> threads = targets.stream().map(node -> thread(node, task.apply(node))).toList();
        threads.forEach(Thread::start);
        failure.whenComplete((nothing, why) -> threads.forEach(Thread::interrupt));
        try {
            for (Thread thread : threads) {
                thread.join();
            }
            healthy();
        } finally {
            threads.forEach(Thread::interrupt);
        }
    }

    private Thread thread(String node, Task task) {
        return new Thread(() -> {
            try {
                task.run();
            } catch (InterruptedException e) {
                // the run is over
            } catch (RuntimeException e) {
                failure.completeExceptionally(e instanceof HarnessFailure ? e : new HarnessFailure("the client of node " + node + " failed: " + e, e));
            }
        }, "client-of-" + node);
    }

    /** Throws what a node did wrong, if any did. */
    private void healthy() {
        if (failure.isCompletedExceptionally()) {
            awaitFailure(Duration.ZERO);
        }
    }

    /** Returns after this time, unless a node fails before. */
    private void awaitFailure(Duration within) {
        try {
            failure.get(within.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            // all are well
        } catch (ExecutionException e) {
            throw (HarnessFailure) e.getCause();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HarnessFailure("interrupted", e);
        }
    }

    private void load() throws InterruptedException {
        boolean partitioned = !plan.partitions().isZero() && nodes.size() > 1;
        Thread partitions = new Thread(partitioned ? new Partitions(network, plan, journal, new Random(random.nextLong())) : () -> { }, "partitions");
        phase("load");
        long endNanos = System.nanoTime() + plan.load().toNanos();
        RequestPace pace = new RequestPace(plan.rate(), plan.load(), random.split());
        partitions.start();
        try {
            inParallel(IntStream.range(0, plan.concurrency()).mapToObj(i -> nodes.get(i % nodes.size())).toList(), node -> {
                Client client = client(node);
                return () -> client.converse(pace);
            });
            awaitFailure(Duration.ofNanos(endNanos - System.nanoTime()));
        } finally {
            partitions.interrupt();
            partitions.join();
        }
    }

    private Client client(String node) {
        return new Client(node, caller(), workload, plan.timeout(), journal, () -> Integer.toString(processes.getAndIncrement()), random.split());
    }

    /** Reads every node, also those that had no client. */
    private void end() throws InterruptedException {
        Optional<FinalReader> any = workload.finalReader();
        if (any.isEmpty()) {
            return;
        }
        Duration recovery = plan.recovery().plus(network.latencyMax());
        if (any.get().needsRecovery()) {
            awaitFailure(recovery);
        }
        inParallel(nodes, node -> {
            Client client = client(node);
            FinalReader reader = workload.finalReader().orElseThrow();
            return () -> client.read(reader, recovery.multipliedBy(2));
        });
    }
}
