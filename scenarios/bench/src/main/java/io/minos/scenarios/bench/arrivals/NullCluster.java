package io.minos.scenarios.bench.arrivals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.Seen;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A store inside this JVM that acknowledges every write and finds no key.
 *
 * @param delay how long it takes to respond
 * @param blocks whether a client waits for the response in its own thread, as those of JDBC do
 */
record NullCluster(Duration delay, boolean blocks) implements SystemUnderTest, Store {
    @Override
    public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
        Outcome<Answer> response = Outcome.ok(new Answer(
                operation.asked() instanceof Action.Read read
                        ? new Action.Read(read.key(), read.serializable(), Seen.MISSING)
                        : operation.asked()));
        if (delay.isZero()) return CompletableFuture.completedFuture(response);
        CompletableFuture<Outcome<Answer>> later = new CompletableFuture<Outcome<Answer>>()
                .completeOnTimeout(response, delay.toNanos(), TimeUnit.NANOSECONDS);
        if (blocks) later.join();
        return later;
    }

    @Override
    public boolean mayBlock() {
        return blocks;
    }

    @Override
    public boolean answers(String f) {
        return f.equals(F.READ) || f.equals(F.WRITE);
    }

    @Override
    public Store connect(String node, Duration timeout) {
        return this;
    }

    @Override
    public Store connectDirectly(String node, Duration timeout) {
        return this;
    }

    @Override
    public List<String> nodes() {
        return List.of("n1", "n2", "n3");
    }

    @Override
    public Map<String, String> facts() {
        return Map.of("target", ArrivalBench.STORE);
    }

    @Override
    public Optional<Leadership> leadership() {
        return Optional.empty();
    }

    @Override
    public Map<String, Supplier<Stream<String>>> logs() {
        return Map.of();
    }

    @Override
    public List<ObjectNode> raftLogs() {
        return List.of();
    }

    @Override
    public void start(Recorder recorder, ProcessIds ids) {}

    @Override
    public void recover() {}

    @Override
    public void stop() {}

    @Override
    public void keepData() {}

    @Override
    public void close() {}
}
