package io.minos.junit.harness;

import io.minos.checker.history.Action;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.junit.CallFailedException;
import io.minos.junit.StoreClient;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A test's client.
 *
 * @param nodes whom it asks, in turn
 * @param runs whether a node's process lives: what is sent to a dead one may end as if it had arrived
 */
record OwnClient(Callers callers, List<String> nodes, Predicate<String> runs, AtomicInteger turn)
        implements StoreClient {
    /** Longer than an election, on a busy machine too. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    OwnClient(Callers callers, List<String> nodes, Predicate<String> runs) {
        this(callers, List.copyOf(nodes), runs, new AtomicInteger());
    }

    @Override
    public void put(String key, String value) {
        told(key, Operation.request(new Action.Write(key, value)));
    }

    @Override
    public Optional<String> get(String key) {
        return Optional.ofNullable(Objects.requireNonNull(
                        ((Action.Read) told(key, Operation.request(new Action.Read(key)))).seen())
                .value());
    }

    @Override
    public boolean delete(String key) {
        Long deleted = ((Action.Delete) told(key, Operation.request(new Action.Delete(key)))).deleted();
        return deleted != null && deleted > 0;
    }

    @Override
    public boolean compareAndSet(String key, String expected, String value) {
        return succeeded(key, Operation.request(new Action.Cas(key, expected, value)));
    }

    @Override
    public boolean create(String key, String value) {
        return succeeded(key, Operation.request(new Action.Cas(key, null, value)));
    }

    private boolean succeeded(String key, Operation cas) {
        return Boolean.TRUE.equals(((Action.Cas) told(key, cas)).succeeded());
    }

    private Action told(String key, Operation operation) {
        boolean repeatable = operation.readOnly() || operation.asked() instanceof Action.Write;
        boolean mayHaveHappened = false;
        Deadline deadline = Deadline.after(PATIENCE);
        while (true) {
            String node = node();
            Outcome<Answer> outcome = callers.ask(node, key, operation);
            if (outcome instanceof Outcome.Ok<Answer> ok) {
                return ok.value().told();
            }
            turn.incrementAndGet(); // it may be away for long
            boolean unknown = outcome instanceof Outcome.Info && !operation.readOnly();
            mayHaveHappened |= unknown;
            if (unknown && !repeatable || nodes.size() == 1 || deadline.hasPassed()) {
                throw failed(node, operation, outcome.problem().orElseThrow(), mayHaveHappened);
            }
            rest();
        }
    }

    private String node() {
        return IntStream.range(0, nodes.size())
                .mapToObj(ahead -> nodes.get(Math.floorMod(turn.get() + ahead, nodes.size())))
                .filter(runs)
                .findFirst()
                .orElse(nodes.get(0));
    }

    private static CallFailedException failed(
            String node, Operation operation, CallError error, boolean mayHaveHappened) {
        return new CallFailedException(
                operation.asked().says() + " on " + node + ": " + error
                        + (mayHaveHappened ? "; it may have happened" : "; it did not happen"),
                mayHaveHappened);
    }

    private static void rest() {
        try {
            Waits.sleepBriefly();
        } catch (IOException interrupted) {
            throw new UncheckedIOException(interrupted);
        }
    }
}
