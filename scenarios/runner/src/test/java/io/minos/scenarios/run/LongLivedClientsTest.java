package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.WatchStream;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.lease.LeaseCheck;
import io.minos.checker.rule.lease.LeaseWorkload;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.client.Outcome;
import io.minos.client.WatchEnd;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.client.operation.WatchSink;
import io.minos.client.operation.WatchSpec;
import io.minos.client.operation.WatchedStream;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.run.companion.LastingLease;
import io.minos.scenarios.run.recovery.NodeRecovery;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The long-lived watch and the long-lived lease, each with a bug that it is for. */
@Timeout(120)
class LongLivedClientsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"false, VALID", "true, INVALID"})
    void only_a_watch_on_each_node_finds_the_node_that_repeats_events(boolean watches, Verdict expected)
            throws Exception {
        var cluster = new MemoryCluster() {
            @Override
            public Store connect(String node, Duration timeout) {
                return node.equals("n3") ? new Repeating(super.connect(node, timeout)) : super.connect(node, timeout);
            }
        };
        Scenario scenario = ScenarioFile.parse(
                "test",
                "name: memory\nconcurrency: 3\nrate: 300\nduration: 300ms\nworkloads:"
                        + " [{kind: register}, {kind: watch, streams: 1, old: 0}, {kind: long-lived, watches: "
                        + watches
                        + "}]");
        var options = new RunSpec(scenario, 1, "").in(directory.resolve("run"));

        assertThat(PlainRun.perform(options, cluster, (recorder, random) -> new RunTest.Idle(), new Progress())
                        .checks())
                .filteredOn(check -> check.check().equals("watch"))
                .extracting(CheckResult::verdict)
                .containsExactly(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_lasting_lease_finds_the_renewal_that_drops_its_key(boolean drops) throws Exception {
        var renewed = new CountDownLatch(1);
        List<Kv> keys = new CopyOnWriteArrayList<>();
        var cluster = new MemoryCluster() {
            @Override
            Outcome<Answer> intercept(String node, Operation request) {
                Action response = request.asked();
                if (response instanceof LeaseAction.Put put) {
                    keys.add(new Kv(put.key(), put.value(), 0, 0, 0, put.lease()));
                } else if (response instanceof LeaseAction.KeepAlive alive) {
                    if (drops) keys.clear();
                    renewed.countDown();
                    response = new LeaseAction.KeepAlive(alive.lease(), 600L);
                } else if (response instanceof Action.Range range) {
                    response = new Action.Range(range.prefix(), false, keys, keys.size());
                }
                return Outcome.ok(new Answer(response));
            }
        };
        ObjectNode facts = JsonNodeFactory.instance.objectNode();
        facts.putArray("notJudged").add("revision");
        Path file = directory.resolve("history");
        try (var history = HistoryWriter.create(file, facts)) {
            var lease = new LastingLease(
                    new LeaseWorkload(1, 1, 600, 1, 1),
                    cluster.nodes(),
                    new NodeRecovery(Duration.ofSeconds(1), cluster, history, new ProcessIds()).client());
            try (lease) {
                renewed.await();
            }
        }

        assertThat(new LeaseCheck()
                        .check(HistoryReader.read(file), Budget.unlimited())
                        .anomalies())
                .extracting(Anomaly::kind)
                .isEqualTo(drops ? List.of("gone") : List.of());
    }

    private record Repeating(Store store) implements Store {
        @Override
        public CompletableFuture<Outcome<Answer>> perform(Operation operation) {
            return store.perform(operation);
        }

        @Override
        public WatchedStream watch(String name, WatchSpec spec, WatchSink sink) {
            return store.watch(name, spec, new WatchSink() {
                @Override
                public void response(WatchStream.Message response, Event.Facts facts) {
                    sink.response(response, facts);
                    if (!response.events().isEmpty()) sink.response(response, facts);
                }

                @Override
                public void end(WatchEnd end) {
                    sink.end(end);
                }
            });
        }
    }
}
