package io.minos.scenarios.run.recovery;

import io.minos.checker.history.Recorder;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.Store;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/** Sends and records single requests, each under a new process id. */
public final class ProbeClient {
    public static final Duration READ_WITHIN = Duration.ofSeconds(30);
    public static final long REST_MILLIS = 100;
    static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    /** For a request that needs nodes which are dead for good. */
    private static final Duration HOPELESS_TIMEOUT = Duration.ofSeconds(1);

    private final Duration timeout;
    private final SystemUnderTest system;
    private final Recorder recorder;
    private final ProcessIds ids;
    private final BiPredicate<String, Operation> isHopeless;
    /** By node, the direct connection on which the last request succeeded. Connecting costs more than most requests. */
    private final Map<String, RecordedStore> connections = new ConcurrentHashMap<>();

    ProbeClient(
            Duration timeout,
            SystemUnderTest system,
            Recorder recorder,
            ProcessIds ids,
            BiPredicate<String, Operation> isHopeless) {
        this.timeout = timeout;
        this.system = system;
        this.recorder = recorder;
        this.ids = ids;
        this.isHopeless = isHopeless;
    }

    /** Opens a connection by the way clients go, for a series of requests. The caller closes the connection. */
    public RecordedStore connect(String node) {
        return new RecordedStore(recorder, system.connect(node, READ_TIMEOUT), node);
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
        Duration within = isHopeless.test(node, operation) ? HOPELESS_TIMEOUT : timeout;
        var client = new RecordedStore(recorder, connection.apply(node, within), node);
        String process = ids.next();
        // A client that blocks would wait out each probe of a dead node in turn, and so put off that node's restarts.
        CompletableFuture<Outcome<Answer>> sent = client.mayBlock() && hasSeenCrash()
                ? CompletableFuture.completedFuture(operation)
                        .thenComposeAsync(request -> client.perform(process, request), ProbeClient::inBackground)
                : client.perform(process, operation);
        return sent.whenComplete((outcome, failure) -> client.disconnect());
    }

    private boolean hasSeenCrash() {
        return system.nodes().stream()
                .anyMatch(node -> !system.crashesNanos(node).isEmpty());
    }

    private static void inBackground(Runnable request) {
        var thread = new Thread(request, "probe");
        thread.setDaemon(true);
        thread.start();
    }

    public Optional<Answer> askDirectly(String node, Operation operation) {
        return sendDirectly(node, operation).success();
    }

    public Outcome<Answer> sendDirectly(String node, Operation operation) {
        if (isHopeless.test(node, operation)) {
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
