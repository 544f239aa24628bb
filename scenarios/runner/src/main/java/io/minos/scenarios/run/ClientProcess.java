package io.minos.scenarios.run;

import io.minos.checker.check.facts.ServiceErrors;
import io.minos.checker.history.Recorder;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.client.operation.Store;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.run.load.Attempt;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A client that performs one operation at a time against one node, or against several in turn. A process whose
 * operation was indeterminate never comes back: the client goes on as a new process, over new connections. It has a
 * thread of its own only if its store {@linkplain Store#mayBlock may block}.
 */
final class ClientProcess implements AutoCloseable {
    /** An operation that ended, after so long; {@code failure} is the harness's own, and then there is no outcome. */
    record Completion(ClientProcess by, Operation operation, long nanos, @Nullable Outcome<Answer> outcome, @Nullable Throwable failure) {}

    private final List<String> nodes;
    private final Recorder recorder;
    private final ProcessIds ids;
    private final Function<String, Store> connect;
    private final Consumer<Completion> done;
    /** It starts when it is first needed. */
    private final ExecutorService thread;
    private String process;
    private volatile List<RecordedStore> stores;
    private int turn;
    private boolean indeterminate;
    private volatile boolean disconnected;
    private @Nullable KnownLeader leader;
    /** The nodes that it is connected to, which are its own unless it follows a leader. */
    private List<String> current;
    private boolean failed;

    /**
     * @param nodes one, or those it goes to in turn
     * @param connect to a node
     * @param done called on any thread, once for each operation
     */
    ClientProcess(List<String> nodes, Recorder recorder, ProcessIds ids, Function<String, Store> connect, Consumer<Completion> done) {
        this.nodes = List.copyOf(nodes);
        this.current = this.nodes;
        this.recorder = recorder;
        this.ids = ids;
        this.connect = connect;
        this.done = done;
        this.process = ids.next();
        this.stores = connected();
        String name = "client-" + process;
        this.thread = Executors.newSingleThreadExecutor(Daemons.named(name));
    }

    private List<RecordedStore> connected() {
        List<RecordedStore> clients = current.stream().map(node -> new RecordedStore(recorder, connect.apply(node), node)).toList();
        clients.forEach(RecordedStore::keepSession);
        return clients;
    }

    /** Returns the node of a client that has only one. */
    String node() {
        return nodes.get(0);
    }

    /** Makes a client of one node leave it for the leader, once that is known. */
    void follow(KnownLeader known) {
        leader = known;
    }

    /** Closes its connections while it has nothing to do. It continues as a new process. */
    void hangUp() {
        if (!disconnected) {
            stores.forEach(RecordedStore::disconnect);
        }
        disconnected = true;
    }

    /** Only while it has nothing to do. */
    void perform(Operation operation) {
        perform(operation, null, () -> {});
    }

    /**
     * @param attempt null unless the operation belongs to an open loop
     * @param takenOver runs in the client's own thread, if it has one, when that thread gets to the operation
     */
    void perform(Operation operation, @Nullable Attempt attempt, Runnable takenOver) {
        if (anyStore(RecordedStore::mayBlock)) {
            thread.execute(() -> {
                takenOver.run();
                send(operation, attempt);
            });
        } else {
            send(operation, attempt);
        }
    }

    /** This runs twice for each operation, where a stream would cost more than the test. */
    private boolean anyStore(Predicate<RecordedStore> test) {
        for (RecordedStore store : stores) {
            if (test.test(store)) {
                return true;
            }
        }
        return false;
    }

    private void send(Operation operation, @Nullable Attempt attempt) {
        long startNanos = System.nanoTime();
        try {
            List<String> next = leader == null ? current : List.of(leader.next(current.getFirst(), failed));
            if (disconnected || indeterminate || anyStore(RecordedStore::lostSession) || !next.equals(current)) {
                hangUp();
                current = next;
                process = ids.next();
                stores = connected();
                disconnected = false;
            }
            RecordedStore store = stores.get(turn++ % stores.size());
            (attempt == null ? store.perform(process, operation)
                    : store.perform(process, operation, attempt.arrivedNanos(), attempt.number()))
                    .whenComplete((outcome, failure) -> ended(operation, startNanos, outcome, failure));
        } catch (RuntimeException | Error e) {
            // perhaps a thread root: the failure goes to the scheduling thread, which ends the run
            ended(operation, startNanos, null, e);
        }
    }

    private void ended(Operation operation, long startNanos, @Nullable Outcome<Answer> outcome,
            @Nullable Throwable failure) {
        indeterminate = outcome instanceof Outcome.Info;
        if (leader != null && outcome != null) {
            failed = outcome.problem().filter(error -> !ServiceErrors.isCausedByRequest(error.name())).isPresent();
            leader.observe(current.getFirst(), operation, outcome);
        }
        done.accept(new Completion(this, operation, System.nanoTime() - startNanos, outcome, failure));
    }

    @Override
    public void close() {
        thread.shutdownNow();
        hangUp();
    }
}
