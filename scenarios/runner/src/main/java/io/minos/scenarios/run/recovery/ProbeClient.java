package io.minos.scenarios.run.recovery;

import io.minos.checker.history.Recorder;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.Store;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/** Sends and records single requests, each under a new process id. */
public final class ProbeClient {
    public static final Duration READ_WITHIN = Duration.ofSeconds(30);
    public static final long REST_MILLIS = 100;
    static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    /** For a request that needs nodes which are dead or hung for good. */
    private static final Duration HOPELESS_TIMEOUT = Duration.ofSeconds(1);

    private static final Executor THREADS = Executors.newCachedThreadPool(Daemons.named("probe"));

    private final Duration timeout;
    private final SystemUnderTest system;
    private final Recorder recorder;
    private final ProcessIds ids;
    /** Takes a node, and whether it can answer the request by itself. */
    private final BiPredicate<String, Boolean> isHopeless;
    /** By node, the direct connection on which the last request succeeded. Connecting costs more than most requests. */
    private final Map<String, RecordedStore> connections = new ConcurrentHashMap<>();

    ProbeClient(
            Duration timeout,
            SystemUnderTest system,
            Recorder recorder,
            ProcessIds ids,
            BiPredicate<String, Boolean> isHopeless) {
        this.timeout = timeout;
        this.system = system;
        this.recorder = recorder;
        this.ids = ids;
        this.isHopeless = isHopeless;
    }

    /** Opens a connection by the way clients go, for a series of requests. The caller closes the connection. */
    public RecordedStore connect(String node) {
        Duration within = isHopeless.test(node, false) ? HOPELESS_TIMEOUT : READ_TIMEOUT;
        return new RecordedStore(recorder, system.connect(node, within), node);
    }

    public String nextProcess() {
        return ids.next();
    }

    /** Sends a request by the way clients go, and returns the response if it succeeded. */
    public Optional<Answer> attempt(String node, Operation operation) {
        return send(node, operation).join().success();
    }

    CompletableFuture<Outcome<Answer>> send(String node, Operation operation) {
        return send(node, system::connect, timeout, operation);
    }

    CompletableFuture<Outcome<Answer>> send(
            String node, BiFunction<String, Duration, Store> connection, Duration timeout, Operation operation) {
        Duration within = isHopeless.test(node, operation.asked().serializable()) ? HOPELESS_TIMEOUT : timeout;
        Store store = connection.apply(node, within);
        return new RecordedStore(recorder, store.mayBlock() ? new InBackground(store) : store, node)
                .perform(ids.next(), operation)
                .whenComplete((outcome, failure) -> store.disconnect());
    }

    /**
     * Keeps the caller from waiting for a store that blocks, so that all probes time out side by side. The caller's
     * thread still records the invocation.
     */
    private record InBackground(Store store) implements Store {
        @Override
        public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
            return CompletableFuture.completedFuture(operation).thenComposeAsync(store::perform, THREADS);
        }
    }

    public Optional<Answer> askDirectly(String node, Operation operation) {
        return sendDirectly(node, operation).success();
    }

    public Outcome<Answer> sendDirectly(String node, Operation operation) {
        if (isHopeless.test(node, operation.asked().serializable())) {
            return send(node, system::connectDirectly, READ_TIMEOUT, operation).join();
        }
        Outcome<Answer> outcome = connections
                .computeIfAbsent(node, to -> new RecordedStore(recorder, system.connectDirectly(to, READ_TIMEOUT), to))
                .perform(ids.next(), operation)
                .join();
        if (outcome.success().isEmpty()) {
            Optional.ofNullable(connections.remove(node)).ifPresent(RecordedStore::disconnect);
        }
        return outcome;
    }

    /** Closes the direct connections. A later request connects again. */
    public void hangUp() {
        connections.values().forEach(RecordedStore::disconnect);
        connections.clear();
    }
}
