package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.Seen;
import io.minos.checker.history.index.RunEnd;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.run.MemoryCluster.Lie;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole runs against a store in memory, which keeps its promises or does not. */
@Timeout(120)
class RunTest {
    private static final String WORKLOADS = """
            name: memory
            workloads: [{kind: register, keys: 3}, {kind: set}, {kind: txn, groups: 2}, {kind: sessions, clients: 2, rate: 60}, {kind: watch, streams: 6, old: 2, restartEvery: 300ms}]
            concurrency: 5
            rate: 1200
            duration: 1200ms
            compactEvery: 400ms
            """;

    @TempDir
    Path directory;

    private boolean failFast;

    @Test
    void a_store_that_keeps_its_promises_is_valid() throws Exception {
        Judgement judgement = run(new MemoryCluster());

        assertThat(judgement.checks()).allSatisfy(check -> assertThat(check.verdict()).as(check.toString()).isEqualTo(Verdict.VALID));
        assertThat(judgement.verdict()).isEqualTo(Verdict.VALID);
        assertThat(judgement.checks()).extracting(CheckResult::check).contains("serializable-reads", "session", "compaction", "membership");
        assertThat(directory.resolve("run")).isDirectoryContaining(file -> file.endsWith(Reports.HTML));
        assertMissingLogsAreTold();
    }

    @Test
    void a_load_that_awaits_its_evidence_goes_on_after_its_duration() throws Exception {
        Scenario brief = scenario("duration: 1ms\n", "name: brief\nworkloads: [{kind: register}, {kind: set}, {kind: txn}]\nrate: 100\n");

        Judgement judgement = run(brief, new MemoryCluster(), (recorder, random) -> new Idle());

        assertThat(judgement.checks()).filteredOn(check -> check.check().equals("evidence")).singleElement()
                .satisfies(check -> assertThat(check.verdict()).as(check.reason()).isEqualTo(Verdict.VALID));
    }

    @ParameterizedTest
    @CsvSource({"100, VALID", "1000000, UNKNOWN"})
    @Tag("long")
    void the_load_waits_within_a_bound_for_a_workload_that_a_fault_has_stopped(int refused, Verdict verdict)
            throws Exception {
        var refusals = new AtomicInteger();
        var cluster = new MemoryCluster() {
            @Override
            Outcome<Answer> intercept(String node, Operation operation) {
                boolean refuses = operation.f().equals(F.ADD) && refusals.getAndDecrement() > 0;
                return refuses ? Outcome.of(new CallError("busy", true, "")) : null;
            }
        };
        Scenario scenario = scenario("faults: [{kind: pause, target: n1, at: 100ms, for: 100ms}]",
                "name: two\nworkloads: [{kind: register}, {kind: set}]\nconcurrency: 6\nduration: 1s\n");

        Judgement judgement = run(scenario, cluster, (recorder, random) -> new Idle() {
            {
                note(F.FAULT_INJECT);
            }

            @Override
            public void healAll() {
                refusals.set(refused);
                note(F.FAULT_HEALED);
            }

            private void note(String f) {
                var fault = JsonNodeFactory.instance.objectNode().put("id", "f1").put("kind", "pause")
                        .put("effective", true);
                recorder.record(Event.NEMESIS, null, Event.Type.INFO, f, fault, null, null);
            }
        });

        assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(verdict);
        assertThat(judgement.reason().contains("no write of the workload set")).isEqualTo(verdict == Verdict.UNKNOWN);
    }

    @Test
    void a_store_whose_answers_get_lost_is_valid_and_fail_fast_lets_its_load_end() throws Exception {
        failFast = true;
        Judgement judgement = run(new MemoryCluster(Lie.LOST_ANSWER));
        History history = HistoryReader.read(directory.resolve("run").resolve(Reports.HISTORY));
        assertThat(history.notes(F.FAIL_FAST)).isEmpty();
        assertTellsPhasesAndKeepsRules(history);

        assertThat(judgement.counts().info()).isPositive();
        assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
    }

    /** A log that is missing or empty when the run is judged again is not taken for a good one. */
    private void assertMissingLogsAreTold() throws Exception {
        Path run = directory.resolve("run");
        Path nodes = Files.createDirectory(run.resolve(RunLogs.NODES));
        Files.writeString(nodes.resolve("n1.log"), "raft: n1 became leader at term 2\n");
        Files.createFile(nodes.resolve("n2.log"));

        Judgement again = Run.judge(run, RunLogs.in(run), Duration.ofSeconds(60));

        assertThat(again.checks()).filteredOn(check -> check.verdict() != Verdict.VALID).singleElement().satisfies(check -> {
            assertThat(check.verdict()).isEqualTo(Verdict.UNKNOWN);
            assertThat(check.reason()).startsWith("the log of n2 is empty (a node must print at least one line), there is no log of n3; 1 line of 2 nodes without a panic");
        });
        Files.delete(nodes.resolve("n1.log"));
        Files.delete(nodes.resolve("n2.log"));
        assertThat(Run.judge(run, RunLogs.in(run), Duration.ofSeconds(60)).reason()).contains("there is no log of n1, there is no log of n2, there is no log of n3");
        Files.delete(nodes);
        assertThat(Run.judge(run, RunLogs.in(run), Duration.ofSeconds(60)).verdict()).as("a history alone").isEqualTo(Verdict.VALID);
    }

    /** The last two are the harness's: a timeout recorded as a failure, and a request sent twice, condemn a store that did nothing wrong. */
    @ParameterizedTest
    @CsvSource({
        "STALE_READ,linearizable-register", "LOST_WRITE,linearizable-register", "LOST_ELEMENT,set", "STALE_TXN,linearizable-txn",
        "STALE_READ,session", "REUSED_ID,membership",
        "DROPPED_EVENT,watch", "DOUBLED_EVENT,watch", "DIVERGED_NODE,convergence serializable-reads versions",
        "TIMEOUT_AS_FAILURE,linearizable-register", "RETRY,linearizable-register"
    })
    @Tag("long")
    void a_lie_is_found_out_by_the_check_it_is_for(Lie lie, String check) throws Exception {
        Judgement judgement = run(new MemoryCluster(lie));

        assertThat(judgement.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(judgement.checks().stream().filter(c -> c.verdict() == Verdict.INVALID).map(CheckResult::check)).contains(check.split(" "));
    }

    @Test
    void a_failure_to_save_the_data_does_not_hide_a_violation() throws Exception {
        var cluster = new MemoryCluster(Lie.STALE_READ) {
            @Override
            public void keepData() throws IOException {
                throw new IOException("n1.sock: No such device or address");
            }
        };

        assertThat(run(cluster).verdict()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_node_that_panics_at_its_start_is_invalid_in_the_run_and_when_it_is_judged_again() throws Exception {
        MemoryCluster cluster = failingToStart("panic: runtime error: index out of range");

        Judgement first = run(cluster);
        Judgement again = Run.judge(directory.resolve("run"), cluster.logs(), Duration.ofSeconds(60));

        assertThat(first.verdict()).isEqualTo(Verdict.INVALID).isEqualTo(again.verdict());
        assertThat(first.reason()).contains("A node panicked while the cluster started").isEqualTo(again.reason());
    }

    @Test
    void a_reference_node_that_breaks_an_invariant_at_its_start_is_invalid() throws Exception {
        MemoryCluster cluster = failingToStart("2026-01-01T00:00:00.000 ERROR n1 cannot go on, it stops at once: two leaders");

        assertThat(run(cluster).verdict()).isEqualTo(Verdict.INVALID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"level\":\"fatal\",\"msg\":\"invalid flag\"}", "panic: listen tcp: bind: address already in use"})
    void a_node_that_refuses_to_start_is_no_verdict_on_the_store(String line) throws Exception {
        MemoryCluster cluster = failingToStart(line);

        assertThatThrownBy(() -> run(cluster)).isInstanceOf(IOException.class).hasMessage("n1 ended instead of serving");
        assertThat(Run.judge(directory.resolve("run"), cluster.logs(), Duration.ofSeconds(60)).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    private static MemoryCluster failingToStart(String lastLine) {
        return new MemoryCluster() {
            @Override
            public void start(Recorder recorder, ProcessIds ids) throws IOException {
                throw new IOException("n1 ended instead of serving");
            }

            @Override
            public Map<String, Supplier<Stream<String>>> logs() {
                return Map.of("n1", () -> Stream.of(lastLine));
            }
        };
    }

    @ParameterizedTest
    @CsvSource({"LOST_WRITE,linearizable-register", "DROPPED_EVENT,watch", "SERVED_COMPACTED,compaction"})
    @Tag("long")
    void with_fail_fast_the_load_ends_at_the_first_violation(Lie lie, String check) throws Exception {
        failFast = true;
        Judgement judgement = run(scenario("duration: 100s\n", WORKLOADS.replace("duration: 1200ms\n", "")), new MemoryCluster(lie), (recorder, random) -> new Idle());

        assertThat(judgement.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(judgement.reason()).contains("The load was ended there");
        History history = HistoryReader.read(directory.resolve("run").resolve(Reports.HISTORY));
        assertThat(history.notes(F.FAIL_FAST)).singleElement().satisfies(note -> assertThat(note.value().path("check").asText()).isEqualTo(check));
        assertThat(history.notes(F.PHASE)).extracting(note -> note.value().path("name").asText()).endsWith("heal", "recovery", "final", "done");
    }

    @Test
    void with_fail_fast_a_check_that_the_scenario_leaves_out_does_not_end_the_load() throws Exception {
        failFast = true;
        Judgement judgement = run(scenario("checks: [set]\n"), new MemoryCluster(Lie.DROPPED_EVENT), (recorder, random) -> new Idle());

        assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
        assertThat(HistoryReader.read(directory.resolve("run").resolve(Reports.HISTORY)).notes(F.FAIL_FAST)).isEmpty();
    }


    @Test
    @Tag("long")
    void a_nemesis_that_does_nothing_does_not_pass() throws Exception {
        Judgement judgement = run(scenario("faults: [{kind: pause, target: n1, at: 100ms, for: 200ms}]"), new MemoryCluster(),
                (recorder, random) -> new Idle());

        assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(judgement.reason()).contains("no fault was injected");
    }


    @ParameterizedTest
    @ValueSource(strings = {F.WRITE, F.READ})
    @Tag("long")
    void a_fault_that_awaits_recovery_comes_after_a_recorded_probe_has_succeeded_on_the_last_node(String f) throws Exception {
        var refusals = new AtomicInteger(5);
        var cluster = new MemoryCluster() {
            @Override
            Outcome<Answer> intercept(String node, Operation operation) {
                boolean refuses = operation.f().equals(f) && operation.asked().firstKey().equals(OWN_PREFIX + "n3")
                        && refusals.getAndDecrement() > 0;
                return refuses ? Outcome.of(new CallError("no-leader", true, "")) : null;
            }
        };
        List<Integer> leftAtInjection = new ArrayList<>();
        var idle = new Idle() {
            @Override
            public Injected inject(FaultSpec spec) {
                leftAtInjection.add(refusals.get());
                return super.inject(spec);
            }
        };
        run(scenario("faults: [{kind: kill, target: n2, when: {recovered: true}, for: 100ms}]"), cluster, (recorder, random) -> idle);

        assertThat(leftAtInjection).containsExactly(-1);
        assertThat(HistoryReader.read(directory.resolve("run").resolve(Reports.HISTORY)).operations())
                .filteredOn(operation -> "no-leader".equals(operation.error())).hasSize(5);
    }

    private static void assertTellsPhasesAndKeepsRules(History history) {
        assertThat(history.notes(F.PHASE)).extracting(event -> event.value().get("name").asText())
                .filteredOn(phase -> !phase.equals("resumed")) // A busy machine may need it.
                .containsExactly("setup", "load", "heal", "recovery", "final", "done");
        assertThat(history.run().get("seed").asLong()).isEqualTo(42);
        assertThat(history.run().get("scenarioSha256").asText()).matches("[0-9a-f]{64}");
        assertThat(history.watches().size()).isGreaterThan(6);
        assertEveryInfoRetiresItsProcess(history.events());
    }

    private static void assertEveryInfoRetiresItsProcess(List<Event> events) {
        Set<String> retired = new HashSet<>();
        Map<String, Event> open = new HashMap<>();
        for (Event event : events) {
            if (!event.process().matches("\\d+") || event.f().startsWith(F.WATCH)) {
                continue;
            }
            assertThat(retired).doesNotContain(event.process());
            if (event.type() == Event.Type.INVOKE) {
                assertThat(open.put(event.process(), event)).isNull();
            } else {
                assertThat(open.remove(event.process())).isNotNull();
            }
            if (event.type() == Event.Type.INFO) {
                retired.add(event.process());
            }
        }
        assertThat(retired).isNotEmpty();
        assertThat(open).isEmpty();
    }

    @Test
    void a_broken_stream_goes_on_after_the_last_event_it_told_of() throws Exception {
        // A compaction would make a stream start elsewhere.
        String workloads = WORKLOADS.replace("old: 2", "old: 0").replace("compactEvery: 400ms\n", "");
        Judgement judgement = run(scenario("", workloads), new MemoryCluster(Lie.BROKEN_STREAM), (recorder, random) -> new Idle());

        assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
        Map<String, Long> toldOf = new HashMap<>();
        List<String> due = new ArrayList<>();
        int resumed = 0;
        for (Event event : HistoryReader.read(directory.resolve("run").resolve(Reports.HISTORY)).events()) {
            if (event.f().equals(F.WATCH_RESPONSE)) {
                event.value().get("events").forEach(e -> toldOf.put(event.process(), e.at("/kv/mod").asLong()));
            } else if (event.f().equals(F.WATCH) && event.type() == Event.Type.INFO) {
                due.add(prefix(event) + (toldOf.get(event.process()) + 1));
            } else if (event.f().equals(F.WATCH) && event.type() == Event.Type.INVOKE && event.value().get("startRevision").asLong() != 0) {
                assertThat(due.remove(prefix(event) + event.value().get("startRevision").asLong())).as(event.toString()).isTrue();
                resumed++;
            }
        }
        assertThat(resumed).isGreaterThan(3);
        // Only a stream that had caught up as the run ended is not opened again.
        long last = toldOf.values().stream().mapToLong(Long::longValue).max().orElseThrow();
        assertThat(due).allSatisfy(start -> assertThat(Long.parseLong(start.substring(start.lastIndexOf('/') + 1))).as(start).isGreaterThan(last / 2));
    }

    private static String prefix(Event event) {
        return event.value().get("prefix").asText();
    }

    @Test
    void a_run_judged_again_gives_the_same_verdicts() throws Exception {
        Judgement first = run(new MemoryCluster(Lie.STALE_READ));
        Judgement again = Run.judge(directory.resolve("run"), new MemoryCluster().logs(), Duration.ofSeconds(60));

        assertThat(again.verdict()).isEqualTo(first.verdict());
        assertThat(again.checks()).extracting(CheckResult::check, CheckResult::verdict, CheckResult::reason)
                .isEqualTo(first.checks().stream().map(c -> org.assertj.core.groups.Tuple.tuple(c.check(), c.verdict(), c.reason())).toList());
    }

    @Test
    void limits_are_kept_in_the_history_and_judged_again() throws Exception {
        var slow = new MemoryCluster() {
            /** Only a request that waits shows an outage; a gap between the requests does not. */
            @Override
            Outcome<Answer> intercept(String node, Operation operation) {
                java.util.concurrent.locks.LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
                return null;
            }
        };
        Judgement first = run(scenario("limits: {withoutSuccess: 1ms, newLeader: 1s}"), slow, (recorder, random) -> new Idle());
        assertThat(first.checks()).filteredOn(check -> check.check().equals("availability")).singleElement().satisfies(check -> {
            assertThat(check.verdict()).isEqualTo(Verdict.INVALID);
            assertThat(check.reason()).contains("no operation succeeded;", "the limit withoutSuccess is 1 ms");
        });

        Judgement again = Run.judge(directory.resolve("run"), new MemoryCluster().logs(), Duration.ofSeconds(60));
        assertThat(again.checks()).extracting(check -> check.in(0)).isEqualTo(first.checks().stream().map(check -> check.in(0)).toList());
    }

    @Test
    void a_client_that_fails_ends_the_run_and_says_so() {
        assertThatThrownBy(() -> run(new MemoryCluster() {
            @Override
            public io.minos.client.operation.Store connect(String node, Duration timeout) {
                throw new IllegalStateException("no client today");
            }
        })).isInstanceOf(IllegalStateException.class).hasMessageContaining("no client today");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void what_was_recorded_before_a_failure_of_minos_is_judged_and_reported(boolean violates) throws Exception {
        var reads = new AtomicInteger();
        var cluster = new MemoryCluster() {
            @Override
            Outcome<Answer> intercept(String node, Operation operation) {
                if (!(operation.asked() instanceof Action.Read read)) return null;
                if (reads.incrementAndGet() > 20) throw new IllegalStateException("a bug of Minos");
                return !violates ? null : Outcome.ok(new Answer(
                        new Action.Read(read.key(), read.serializable(), new Seen(new Kv(read.key(), "invented")))));
            }
        };

        if (violates) {
            assertThat(run(cluster).verdict()).isEqualTo(Verdict.INVALID);
        } else {
            assertThatThrownBy(() -> run(cluster)).hasMessageContaining("a bug of Minos");
        }

        assertThat(directory.resolve("run").resolve(Reports.HTML)).content().contains("a bug of Minos");
        Judgement again = Run.judge(directory.resolve("run"), cluster.logs(), Duration.ofSeconds(60));
        assertThat(again.verdict()).as(again.reason()).isEqualTo(violates ? Verdict.INVALID : Verdict.UNKNOWN);
        assertThat(again.harnessFailures()).singleElement().asString().contains("a bug of Minos");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void what_was_recorded_before_an_interrupt_is_judged_and_reported(boolean violates) throws Exception {
        var reads = new AtomicInteger();
        Thread caller = Thread.currentThread();
        var cluster = new MemoryCluster() {
            @Override
            Outcome<Answer> intercept(String node, Operation operation) {
                if (!(operation.asked() instanceof Action.Read read)) return null;
                if (reads.incrementAndGet() == 40) caller.interrupt();
                return !violates ? null : Outcome.ok(new Answer(
                        new Action.Read(read.key(), read.serializable(), new Seen(new Kv(read.key(), "invented")))));
            }
        };

        if (violates) {
            assertThat(run(cluster).verdict()).isEqualTo(Verdict.INVALID);
            assertThat(Thread.interrupted()).isTrue();
        } else {
            assertThatThrownBy(() -> run(cluster)).isInstanceOf(InterruptedException.class);
        }

        Judgement reported = JudgementFile.read(directory.resolve("run").resolve(Reports.RESULT));
        assertThat(reported.verdict()).isEqualTo(violates ? Verdict.INVALID : Verdict.UNKNOWN);
        assertThat(reported.run()).containsEntry(RunEnd.UNFINISHED, "The run was interrupted.");
    }

    @Test
    void a_history_passes_only_with_its_closing_record() throws Exception {
        var cluster = new MemoryCluster();
        assertThat(run(cluster).verdict()).isEqualTo(Verdict.VALID);
        Path history = directory.resolve("run").resolve(Reports.HISTORY);
        List<String> lines = Files.readAllLines(history);
        Files.write(history, lines.subList(0, lines.size() - 1));

        Judgement again = Run.judge(directory.resolve("run"), cluster.logs(), Duration.ofSeconds(60));

        assertThat(again.checks()).allMatch(check -> check.verdict() == Verdict.VALID);
        assertThat(again.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(again.reason()).contains("no closing record");
    }

    /** Who also writes is soon stuck at a node that is cut off: these never write. */
    @Test
    void at_each_node_a_process_does_nothing_but_read_what_others_have_changed() throws Exception {
        MemoryCluster cluster = new MemoryCluster();
        run(scenario("", WORKLOADS.replace("{kind: set}", "{kind: readers, rate: 50}, {kind: set}")), cluster, (recorder, random) -> new Idle());

        Map<String, Set<String>> done = new HashMap<>();
        Map<String, String> nodes = new HashMap<>();
        Set<String> changed = new HashSet<>();
        History history = HistoryReader.read(directory.resolve("run").resolve(Reports.HISTORY));
        for (Event event : history.events()) {
            boolean byRunner = event.value().path("key").asText().startsWith("p/");
            if (event.type() == Event.Type.INVOKE && !byRunner && !event.f().startsWith(F.WATCH) && !event.f().equals(F.FINAL_READ)) {
                done.computeIfAbsent(event.process(), process -> new HashSet<>()).add(event.f());
                nodes.put(event.process(), event.node());
            }
            if (event.f().equals(F.WRITE) || event.f().equals(F.CAS) || event.f().equals(F.DELETE)) {
                changed.add(event.value().get("key").asText());
            }
        }
        List<String> readers = done.entrySet().stream().filter(process -> process.getValue().equals(Set.of(F.READ))).map(Map.Entry::getKey).toList();
        assertThat(readers).extracting(nodes::get).containsExactlyInAnyOrderElementsOf(cluster.nodes());
        assertThat(history.events()).filteredOn(event -> event.f().equals(F.READ) && readers.contains(event.process()))
                .hasSizeGreaterThan(50).allSatisfy(event -> assertThat(changed).contains(event.value().get("key").asText()));
    }

    private Judgement run(MemoryCluster cluster) throws Exception {
        return run(scenario(""), cluster, (recorder, random) -> new Idle());
    }

    private Judgement run(Scenario scenario, MemoryCluster cluster, BiFunction<Recorder, RandomGenerator, Faults> faults) throws Exception {
        var options = new RunSpec(scenario, 42, "./minos run").in(directory.resolve("run")).with(RunOption.FAIL_FAST, failFast);
        return PlainRun.perform(options, cluster, faults, new Progress());
    }

    private static Scenario scenario(String more) {
        return scenario(more, WORKLOADS);
    }

    private static Scenario scenario(String more, String workloads) {
        return ScenarioFile.parse("test", workloads + more);
    }

    /** Notes what it is told, and does nothing. */
    static class Idle implements Faults {
        final List<String> calls = new ArrayList<>();

        @Override
        public boolean hasTarget(FaultSpec spec) {
            return !calls.contains("heal pause [gone]");
        }

        @Override
        public Injected inject(FaultSpec spec) {
            String name = spec.kind().text() + " " + ((io.minos.nemesis.fault.Target.Named) spec.target()).nodes();
            calls.add("inject " + name);
            return new Injected() {
                @Override
                public String describe() {
                    return name;
                }

                @Override
                public void heal() {
                    calls.add("heal " + name);
                }
            };
        }

        @Override
        public void observe() {}

        @Override
        public void healAll() {
            calls.add("heal all");
        }
    }
}
