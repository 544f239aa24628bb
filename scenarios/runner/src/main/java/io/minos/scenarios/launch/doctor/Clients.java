package io.minos.scenarios.launch.doctor;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends single requests through the proxies, as the clients of a run do, and records them. Thread-safe. */
final class Clients {
    private static final long REST_MILLIS = 200;

    private final SystemUnderTest cluster;
    private final Recorder recorder;
    private final ProcessIds ids;
    private final Duration timeout;
    private final AtomicLong values = new AtomicLong();

    Clients(SystemUnderTest cluster, Recorder recorder, ProcessIds ids, Duration timeout) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.ids = ids;
        this.timeout = timeout;
    }

    RecordedStore at(String node) {
        return new RecordedStore(recorder, cluster.connect(node, timeout), node);
    }

    String nextProcess() {
        return ids.next();
    }

    Outcome<Answer> send(String node, Operation operation) {
        RecordedStore client = at(node);
        try {
            return client.perform(nextProcess(), operation).join();
        } finally {
            client.disconnect(); // A database may allow only 100 connections.
        }
    }

    /** Returns a write of a new value to one of the doctor's own keys. */
    Action.Write write(String name) {
        return new Action.Write(key(name), nextValue());
    }

    String nextValue() {
        return "v" + values.incrementAndGet();
    }

    static String key(String name) {
        return SystemUnderTest.OWN_PREFIX + "doctor-" + name;
    }

    /** Returns whether this is the response to a read that saw the value; null stands for a missing key. */
    static boolean saw(Outcome<Answer> outcome, @Nullable String value) {
        return outcome.success()
                .filter(answer -> answer.told() instanceof Action.Read read
                        && read.seen() != null
                        && (value == null
                                ? read.seen().missing()
                                : value.equals(read.seen().value())))
                .isPresent();
    }

    /** Returns what the store or the adapter made of a request, for a person. */
    static String describe(Outcome<Answer> outcome) {
        return outcome.success()
                .map(answer -> "returned \"" + answer.told().says() + "\"")
                .orElseGet(() -> "failed with " + outcome.problem().orElseThrow());
    }

    /**
     * Returns why the node has accepted no write within this time; empty once it has accepted one. A store without keys
     * gets a probe of its own workloads instead, if they have one.
     */
    Optional<String> awaitWrite(String node, Duration limit) throws InterruptedException {
        return retry(limit, () -> tryWrite(node), Optional::isEmpty)
                .map(error ->
                        "a write at " + node + " still fails with " + error + " after " + limit.toSeconds() + " s");
    }

    Optional<CallError> tryWrite(String node) {
        return (cluster.answers(F.WRITE)
                        ? Optional.of(Operation.request(write(node)))
                        : cluster.probes().stream().findFirst())
                .flatMap(request -> send(node, request).problem());
    }

    /** Returns the first result that is good, or the last one when the time is over. */
    static <T> T retry(Duration limit, Supplier<T> attempt, Predicate<T> good) throws InterruptedException {
        Deadline deadline = Deadline.after(limit);
        T result = attempt.get();
        while (!good.test(result) && !deadline.hasPassed()) {
            TimeUnit.MILLISECONDS.sleep(REST_MILLIS);
            result = attempt.get();
        }
        return result;
    }
}
