package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Action;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.rule.lease.LeaseWorkload;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.shape.Shapes;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.run.companion.LastingLease;
import io.minos.scenarios.run.recovery.NodeRecovery;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs ballast, long-lived and vanishing clients against a store in memory, with the bug that each is for. */
@Timeout(120)
class CompanionWorkloadsTest {
    private static final String BALLAST = "{kind: ballast, keys: 200, keysPerRange: 80, valueBytes: 20}";
    private static final String VANISHING = "{kind: vanishing, every: 20ms, releaseWithin: 300ms}";
    private static final Outcome<Answer> TIMEOUT = Outcome.of(new CallError("timeout", false, ""));

    @TempDir
    Path directory;

    @Test
    void a_correct_store_passes_and_each_node_keeps_a_watch() throws Exception {
        Judgement judgement = run(
                new MemoryCluster(MemoryCluster.Lie.BROKEN_STREAM),
                BALLAST + ", {kind: long-lived}, {kind: watch, streams: 1, old: 0}");

        assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
        assertThat(check(judgement, "ballast").reason()).startsWith("200 cold keys read back, 60 of them");
        assertThat(HistoryReader.read(Reports.history(directory.resolve("run")))
                        .watches()
                        .subList(0, 4))
                .extracting(watch -> watch.request().node())
                .containsExactlyInAnyOrder("n1", "n1", "n2", "n3");
    }

    @Test
    void a_range_that_ends_with_its_first_page_loses_ballast() throws Exception {
        MemoryCluster paging = clients(store -> request -> store.perform(request)
                .thenApply(outcome ->
                        outcome.map(answer -> answer.told() instanceof Action.Range range && range.count() > 50
                                ? new Answer(
                                        new Action.Range(
                                                range.prefix(),
                                                range.serializable(),
                                                range.kvs().subList(0, 50),
                                                50),
                                        answer.facts())
                                : answer)));

        assertThat(check(run(paging, BALLAST), "ballast").anomalies())
                .extracting(Anomaly::kind)
                .containsOnly("cold-key-lost");
    }

    @ParameterizedTest
    @CsvSource({"false, VALID", "true, INVALID"})
    void a_repeated_value_must_not_be_taken_for_a_retry(boolean skips, Verdict expected) throws Exception {
        Set<Operation> seen = ConcurrentHashMap.newKeySet();
        var cluster = new MemoryCluster() {
            @Override
            Outcome<Answer> intercept(String node, Operation request) {
                return skips && request.asked() instanceof Action.Write && !seen.add(request)
                        ? Outcome.ok(new Answer(request.asked()))
                        : null;
            }

            @Override
            public <T> Optional<T> capability(Class<T> type) {
                return type == Shapes.class
                        ? Optional.of(type.cast(Shapes.of(List.of("repeated-values"))))
                        : super.capability(type);
            }
        };

        assertThat(check(run(cluster, BALLAST), "ballast").verdict()).isEqualTo(expected);
    }

    @Test
    void an_idle_connection_that_answers_from_its_cache_is_stale() throws Exception {
        MemoryCluster caching = clients(store -> {
            Map<Operation, CompletableFuture<Outcome<Answer>>> cache = new HashMap<>();
            return request -> request.asked().firstKey().contains("idle")
                    ? cache.computeIfAbsent(request, store::perform)
                    : store.perform(request);
        });

        assertThat(check(run(caching, "{kind: long-lived}"), "linearizable-register")
                        .verdict())
                .isEqualTo(Verdict.INVALID);
    }

    @ParameterizedTest
    @CsvSource({"true, VALID", "false, INVALID"})
    @Tag("long")
    void a_key_must_not_stay_locked_by_a_vanished_client(boolean releases, Verdict expected) throws Exception {
        Set<String> locked = ConcurrentHashMap.newKeySet();

        Judgement judgement = run(clients(store -> new LockingClient(store, locked, releases)), VANISHING);

        assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(expected);
        assertThat(check(judgement, "stuck-keys").verdict()).isEqualTo(expected);
        assertThat(check(judgement, "stuck-keys").reason()).doesNotContain("no client");
    }

    @Test
    void a_lasting_lease_is_renewed_on_each_node_in_turn_and_replaced_when_it_is_gone() throws Exception {
        List<String> sent = new CopyOnWriteArrayList<>();
        var requests = new CountDownLatch(5);
        var cluster = new MemoryCluster() {
            @Override
            Outcome<Answer> intercept(String node, Operation request) {
                sent.add(node + " " + request.f());
                requests.countDown();
                return Outcome.ok(new Answer(
                        request.asked() instanceof LeaseAction.KeepAlive alive
                                ? new LeaseAction.KeepAlive(alive.lease(), sent.size() == 4 ? 0L : 8L)
                                : request.asked()));
            }
        };
        try (var history = HistoryWriter.create(directory.resolve("history"), JsonNodeFactory.instance.objectNode())) {
            var lease = new LastingLease(
                    new LeaseWorkload(),
                    cluster.nodes(),
                    new NodeRecovery(Duration.ofSeconds(1), cluster, history, new ProcessIds()).client());
            try (lease) {
                requests.await();
            }
        }

        assertThat(sent)
                .startsWith(
                        "n1 lease-grant",
                        "n2 lease-put",
                        "n3 lease-keep-alive",
                        "n1 lease-keep-alive",
                        "n2 lease-grant")
                .last()
                .asString()
                .endsWith("lease-revoke");
    }

    /** Its writes take 20 ms, and one that is aborted may leave its key locked against other writes. */
    private static final class LockingClient implements Store {
        private final Store store;
        private final Set<String> locked;
        private final boolean releases;
        private volatile CompletableFuture<Boolean> aborted = CompletableFuture.completedFuture(false);

        LockingClient(Store store, Set<String> locked, boolean releases) {
            this.store = store;
            this.locked = locked;
            this.releases = releases;
        }

        @Override
        public CompletableFuture<Outcome<Answer>> perform(Operation request) {
            if (request.readOnly()) return store.perform(request);
            String key = request.asked().firstKey();
            aborted = new CompletableFuture<Boolean>().completeOnTimeout(false, 20, TimeUnit.MILLISECONDS);
            if (aborted.join() && !releases && locked.isEmpty()) locked.add(key);
            return aborted.join() || locked.contains(key)
                    ? CompletableFuture.completedFuture(TIMEOUT)
                    : store.perform(request);
        }

        @Override
        public boolean abort() {
            return aborted.complete(true);
        }
    }

    private static MemoryCluster clients(UnaryOperator<Store> wrap) {
        return new MemoryCluster() {
            @Override
            public Store connect(String node, Duration timeout) {
                return wrap.apply(super.connect(node, timeout));
            }

            @Override
            public Store connectDirectly(String node, Duration timeout) {
                return connect(node, timeout);
            }
        };
    }

    private Judgement run(MemoryCluster cluster, String workloads) throws Exception {
        Scenario scenario = ScenarioFile.parse(
                "test",
                "name: memory\nconcurrency: 3\nrate: 300\nduration: "
                        + (workloads.equals(VANISHING) ? "1500ms" : "300ms") + "\nworkloads: [{kind: register}, "
                        + workloads
                        + "]");
        var options = new RunSpec(scenario, 1, "").in(directory.resolve("run"));
        return PlainRun.perform(options, cluster, (recorder, random) -> new RunTest.Idle(), new Progress());
    }

    private static CheckResult check(Judgement judgement, String name) {
        return judgement.checks().stream()
                .filter(check -> check.check().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
