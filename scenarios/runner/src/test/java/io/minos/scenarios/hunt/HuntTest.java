package io.minos.scenarios.hunt;

import static io.minos.scenarios.hunt.FakeHuntRunner.KNOWN;
import static io.minos.scenarios.hunt.FakeHuntRunner.ending;
import static io.minos.scenarios.hunt.FakeHuntRunner.failing;
import static io.minos.scenarios.hunt.FakeHuntRunner.violating;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.assertion.AssertionCoverage;
import io.minos.checker.rule.linear.CrossCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.shrink.LostWriteRun;
import io.minos.scenarios.sweep.SweptPoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The course of a hunt. */
@Timeout(120)
class HuntTest extends HuntFixture {
    @Test
    void the_time_limit_and_the_first_seed_hold_across_resumptions() throws Exception {
        freshSeed = 41;
        assertThat(hunt(minutes(1, 0))).isZero();
        freshSeed = 900;
        assertThat(hunt(minutes(1, 0))).isZero();
        assertThat(runner.performed).containsExactly(41L, 42L, 43L);

        hunt(minutes(2, 0));

        assertThat(runner.performed).containsExactly(41L, 42L, 43L, 44L, 45L, 46L);
        assertThat(json().path("runsPerHour").asInt()).isEqualTo(180);
        assertThat(run(41).resolve("scenario.yaml")).hasContent(FakeHuntRunner.DRAWN.text());
        assertThat(printed())
                .contains("seed 41  VALID    20 s  swarm ", "VALID: No violation was found in 6 checked runs.");
    }

    @Test
    void a_run_that_the_time_limit_leaves_undecided_does_not_count_but_its_time_does() throws Exception {
        runner.behaviours.put(3L, ending(Verdict.UNKNOWN));

        assertThat(hunt(minutes(1, 0))).isZero();
        assertThat(hunt(minutes(1, 0))).isZero();

        assertThat(run(3)).doesNotExist();
        assertThat(runner.performed).containsExactly(1L, 2L, 3L);
        assertThat(json().path("spentMillis").asLong()).isEqualTo(60_000);
    }

    @ParameterizedTest
    @CsvSource({"all is well, 0", "panic: nil map, 1"})
    void a_run_that_overruns_the_limit_and_leaves_no_result_is_judged_by_its_files(String logged, int findings)
            throws Exception {
        runner.behaviours.put(2L, (run, seed) -> {
            Files.writeString(Files.createDirectory(run.resolve("nodes")).resolve("n1.log"), logged + "\n");
            writePhases(run);
            runner.nanos.addAndGet(Duration.ofSeconds(30).toNanos());
            new CountDownLatch(1).await();
        });

        assertThat(hunt(minutes(1, 0))).isEqualTo(findings);
        assertThat(json().path("findings"))
                .hasSize(findings)
                .allMatch(found -> found.toString().contains("nil map"));
    }

    @Test
    void a_violation_that_a_run_reports_when_the_limit_interrupts_it_is_a_finding() throws Exception {
        runner.behaviours.put(2L, (run, seed) -> {
            runner.nanos.addAndGet(Duration.ofSeconds(30).toNanos());
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException cutOff) {
                violating("gap").perform(run, seed);
            }
        });

        assertThat(hunt(minutes(1, 0))).isEqualTo(1);
        assertThat(run(2).resolve("result.json")).exists();
    }

    private static void writePhases(Path run) throws IOException {
        Files.writeString(run.resolve("history.jsonl"), """
                {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
                {"index":1,"time":2000000000,"process":"runner","type":"info","f":"phase","value":{"name":"load"}}
                {"index":2,"time":9000000000,"process":"runner","type":"info","f":"phase","value":{"name":"heal"}}
                {"index":3,"ti""");
    }

    @Test
    void the_effort_adds_up_across_resumptions_also_of_a_hunt_that_has_measured_none() throws Exception {
        hunt(runs(1));
        Files.writeString(
                out.resolve("hunt.json"),
                ((ObjectNode) json()).without("effort").toString());
        for (int count = 2; count <= 3; count++) {
            runner.behaviours.put((long) count, (run, seed) -> {
                ending(Verdict.VALID).perform(run, seed);
                writePhases(run);
            });
            hunt(runs(count));
        }

        assertThat(json().at("/effort/secondsByPhase"))
                .hasToString("{\"judging\":0.0,\"load\":14.0,\"other\":22.0,\"setup\":4.0}");
        assertThat(json().at("/effort/processorSeconds").has("minos")).isTrue();
    }

    @Test
    void the_scenario_of_a_sweep_names_the_points_of_the_sweeps_before_it() throws Exception {
        runner.sweeps = true;
        for (int count = 1; count <= 3; count++) {
            runner.behaviours.put((long) count, (run, seed) -> {
                ending(Verdict.VALID).perform(run, seed);
                new SweptPoints(List.of("p" + seed)).writeTo(run);
            });
            hunt(runs(count));
        }

        assertThat(ScenarioFile.read(run(3).resolve("scenario.yaml")).swept()).containsExactly("p1", "p2");
    }

    @Test
    void a_check_that_crashed_fails_the_hunt_however_few_runs_it_hit() throws Exception {
        runner.behaviours.put(
                2L,
                (directory, seed) -> FakeHuntRunner.judge(
                        directory,
                        seed,
                        Verdict.UNKNOWN,
                        List.of(),
                        Map.of("harnessFailures", List.of("In watch, the check itself failed"))));

        assertThat(hunt(runs(10))).isEqualTo(255);
        assertThat(printed()).contains("Minos itself failed in 1 of 10 runs");
    }

    @Test
    void a_run_in_which_knossos_contradicted_minos_is_not_replaced_when_the_hunt_goes_on() throws Exception {
        runner.behaviours.put(
                2L,
                (directory, seed) -> FakeHuntRunner.judge(
                        directory,
                        seed,
                        Verdict.UNKNOWN,
                        List.of(),
                        Map.of("harnessFailures", List.of("Two checkers disagree")),
                        new CrossCheck("Knossos", 1, 1, 1, 0, "").facts()));
        assertThat(hunt(runs(2))).isEqualTo(255);
        runner.behaviours.clear();

        assertThat(hunt(runs(3))).isEqualTo(255);
        assertThat(runner.performed).containsExactly(1L, 2L, 3L);
    }

    @Test
    void a_directory_refuses_another_seed_another_build_and_a_second_process() throws Exception {
        hunt(runs(1));
        try (Hunt first = open(runs(1))) {
            assertThatThrownBy(() -> open(runs(1))).hasMessageContaining("is running");
        }
        firstSeed = OptionalLong.of(7);
        assertThatThrownBy(() -> open(runs(1)))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("began with seed 1");
        build = "other";
        assertThatThrownBy(() -> open(runs(1)))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("has a hunt that differs in the store's build");
        out = root.resolve("second");
        hunt(runs(1));
        assertThatThrownBy(() -> HuntMerge.requireMergeable(List.of(root)))
                .hasMessageContaining("differ in the store's build");
    }

    @Test
    void an_assertion_is_met_only_by_a_run_with_a_verdict() throws Exception {
        runner.behaviours.put(1L, (run, seed) -> asserting(run, seed, Verdict.VALID, "common", "<rare>"));
        runner.behaviours.put(2L, (run, seed) -> asserting(run, seed, Verdict.UNKNOWN, "<rare>", "common"));

        hunt(runs(2));

        assertThat(json().path("assertions"))
                .map(each -> each.path("message").asText() + " " + each.path("met"))
                .containsExactly("<rare> 0", "common 1");
        assertThat(out.resolve("hunt.html")).content().contains("never met", "&lt;rare");
        assertThat(printed()).contains("The runs met 1 of 2 known assertions.");
    }

    private static void asserting(Path run, long seed, Verdict verdict, String met, String unmet) throws IOException {
        FakeHuntRunner.judge(
                run,
                seed,
                verdict,
                List.of(),
                Map.of(),
                Map.of(AssertionCoverage.MET, List.of(met), AssertionCoverage.UNMET, List.of(unmet)));
    }

    @Test
    void shards_take_disjoint_seeds_whichever_first_seed_each_has() {
        assertThat(Hunt.seeds(10, new Shard(1, 3)).limit(3)).containsExactly(10L, 13L, 16L);
        assertThat(Hunt.seeds(9, new Shard(2, 3)).limit(3)).containsExactly(11L, 14L, 17L);
        assertThat(Hunt.seeds(11, new Shard(3, 3)).limit(3)).containsExactly(12L, 15L, 18L);
    }

    @Test
    void a_finding_includes_its_consequences_and_known_bugs_are_apart() throws Exception {
        runner.behaviours.put(1L, violating(KNOWN));
        runner.behaviours.put(2L, violating("reliable", "atomic", KNOWN));
        runner.behaviours.put(3L, violating("reliable"));

        assertThat(hunt(new HuntLimits(Optional.empty(), 4, Duration.ofMinutes(1), false)))
                .isEqualTo(1);

        JsonNode findings = json().path("findings");
        assertThat(findings.findValues("fingerprints"))
                .map(JsonNode::toString)
                .containsExactly("[\"watch/none/reliable\",\"watch/none/atomic\"]");
        assertThat(findings.at("/0/foundAfterMillis").asLong()).isEqualTo(40_000);
        assertThat(json().at("/knownBugs/0/runs")).hasSize(2);
        assertThat(runner.shrinkBudgets).hasSize(1);
        String draft = "findings/" + findings.at("/0/name").asText() + "/draft.md";
        assertThat(out.resolve(draft)).hasContent("watch/none/reliable");
        assertThat(out.resolve("hunt.html")).content().contains("href=\"" + draft + "\"", "issue 1");
        assertThat(printed())
                .containsOnlyOnce("NEW FINDING")
                .contains("INVALID: 3 of 4 runs had a violation, with 1 new finding and 1 known finding.");
    }

    @Test
    void a_known_panic_does_not_hide_another_with_the_same_fingerprint() throws Exception {
        Anomaly known = new Anomaly("panic", "n1 logged an old panic", null, List.of(), List.of())
                .like(new KnownBug("issue 1", "it is wrong", List.of(), ""));
        Anomaly other = new Anomaly("panic", "n2 logged a new panic", null, List.of(), List.of());
        runner.behaviours.put(
                1L, (run, seed) -> FakeHuntRunner.judge(run, seed, Verdict.INVALID, List.of(known, other)));

        hunt(runs(1));

        assertThat(printed()).contains("NEW FINDING", "n2 logged a new panic");
    }

    @Test
    void every_panic_of_a_run_counts_and_the_stack_trace_that_they_share_is_no_finding() throws Exception {
        runner.behaviours.put(1L, (run, seed) -> LostWriteRun.crashing(run, "lease 1 is missing"));
        runner.behaviours.put(
                2L, (run, seed) -> LostWriteRun.crashing(run, "lease 22 is missing", "index out of range"));

        hunt(new HuntLimits(Optional.empty(), 2, Duration.ofMinutes(1), false));

        assertThat(json().path("findings"))
                .map(finding -> finding.path("summary").asText())
                .containsExactly("n1 logged: panic: lease 1 is missing", "n1 logged: panic: index out of range");
        assertThat(out.resolve("findings")
                        .resolve(json().at("/findings/1/name").asText())
                        .resolve("draft.md"))
                .content()
                .startsWith("node-logs/none/panic ")
                .endsWith("index out of range");
        assertThat(out.resolve("hunt.html")).content().contains("lease 1 is missing", "index out of range");
    }

    @Test
    void a_known_bug_is_invalid_but_only_a_new_finding_ends_a_hunt_that_fails_fast() throws Exception {
        runner.behaviours.put(1L, violating(KNOWN));
        runner.behaviours.put(3L, violating("gap"));

        assertThat(hunt(runs(1))).isEqualTo(1);
        assertThat(printed()).contains("no new finding and 1 known finding");
        runner.behaviours.put(2L, violating(KNOWN));
        hunt(new HuntLimits(Optional.empty(), 9, Duration.ZERO, true));

        assertThat(runner.performed).containsExactly(1L, 2L, 3L);
    }

    @Test
    void shrinking_takes_a_third_of_the_time_at_most_and_goes_on_with_a_longer_limit() throws Exception {
        LongStream.rangeClosed(1, 3).forEach(seed -> runner.behaviours.put(seed, violating("kind" + seed)));

        hunt(minutes(9, 2));
        assertThat(runner.shrinkBudgets).containsExactly(Duration.ofMinutes(2), Duration.ofMinutes(1));
        assertThat(runner.performed).hasSize(18);

        runner.shrinkingFails = true;
        hunt(minutes(12, 2));
        assertThat(runner.shrinkBudgets).hasSize(3);
        assertThat(json().at("/findings/2/shrunk/outcome").asText()).contains("could not be shrunk: no space left");
    }

    @Test
    void more_than_a_fifth_of_unknown_runs_is_no_pass() throws Exception {
        runner.behaviours.put(1L, ending(Verdict.UNKNOWN));

        assertThat(hunt(runs(1))).isEqualTo(2);
        assertThat(printed()).contains("nothing was shown");
        assertThat(hunt(runs(4))).isEqualTo(2);
        assertThat(out.resolve("junit.xml")).content().contains("errors=\"1\"");
        assertThat(hunt(runs(5))).isZero();
        assertThat(out.resolve("junit.xml")).content().contains("errors=\"0\"", "<skipped");
        assertThat(json().at("/unknown/watch/0").asText()).isEqualTo("runs/hunt-1");
    }

    @ParameterizedTest(name = "run {0}")
    @CsvSource({"1", "6"})
    void a_hunt_is_no_pass_beside_an_exit_to_confirm_even_in_its_last_run(long suspect) throws Exception {
        runner.behaviours.put(
                suspect,
                (run, seed) -> FakeHuntRunner.judge(
                        run,
                        seed,
                        Verdict.UNKNOWN,
                        List.of(),
                        Map.of(),
                        Map.of(CheckResult.TO_CONFIRM, List.of("n1 exited with status 1"))));

        assertThat(hunt(minutes(2, 0))).isEqualTo(2);
        assertThat(hunt(minutes(2, 0))).as("resumed").isEqualTo(2);

        assertThat(printed())
                .contains(
                        "A possible bug, with seed " + suspect + ". n1 exited with status 1.",
                        "1 of 6 runs had an exit or a hang that may be a bug",
                        "hunt-" + suspect + "/scenario.yaml --seed");
        assertThat(json().path("toConfirm").path("runs/hunt-" + suspect)).hasSize(1);
        assertThat(out.resolve("hunt.html")).content().contains("A possible bug");
    }

    @ParameterizedTest
    @CsvSource({"30, 2", "5, 0"})
    void a_run_that_is_cut_off_counts_only_if_it_may_have_hung(int outageSeconds, int exitCode) throws Exception {
        runner.behaviours.put(2L, (run, seed) -> {
            writeOutage(run, outageSeconds);
            runner.nanos.addAndGet(Duration.ofSeconds(30).toNanos());
            new CountDownLatch(1).await();
        });

        assertThat(hunt(minutes(1, 0))).isEqualTo(exitCode);
        assertThat(printed().contains("A possible bug, with seed 2. the cluster accepted no write for 30 s"))
                .isEqualTo(exitCode == 2);
    }

    private static void writeOutage(Path run, int seconds) throws IOException {
        List<String> lines = new ArrayList<>(
                List.of(
                        "{\"index\":0,\"time\":0,\"process\":\"runner\",\"type\":\"info\","
                                + "\"f\":\"run\",\"value\":{\"historyVersion\":1,\"target\":\"etcd\",\"concurrency\":1,\"nodes\":[\"n1\"]}}"));
        for (int second = 0; second <= seconds; second++) {
            for (String type : List.of("\"invoke\"", "\"fail\",\"error\":\"no-leader\"")) {
                lines.add("{\"index\":" + lines.size() + ",\"time\":" + (second * 1_000_000_000L + lines.size())
                        + ",\"process\":\"0\",\"node\":\"n1\",\"type\":" + type
                        + ",\"f\":\"write\",\"value\":{\"key\":\"x\",\"value\":\"1\"}}");
            }
        }
        Files.write(run.resolve("history.jsonl"), lines);
    }

    @Test
    void a_feature_is_reached_only_with_a_verdict_and_a_fault_only_with_an_effect() throws Exception {
        runner.behaviours.put(1L, ending(Verdict.UNKNOWN));
        hunt(runs(1));
        assertThat(json().path("neverReached")).hasSize(POSSIBLE.size());

        hunt(runs(3));

        assertThat(json().path("neverReached").findValuesAsText("value"))
                .containsExactly("pause", "partition", "leaderElected");
        assertThat(json().at("/faultsByWorkload/kill/register").asInt()).isEqualTo(2);
        assertThat(json().at("/faultsByWorkload/pause/register").asInt()).isZero();
        assertThat(printed()).contains("Not tested: 2 of 3 faults, 1 of 1 fault trigger.");
        assertThat(out.resolve("hunt.html")).content().contains("libfaketime is not installed");
    }

    @Test
    void a_hunt_survives_a_failure_ends_after_three_in_a_row_and_repeats_them_when_it_goes_on() throws Exception {
        LongStream.of(1, 2, 4, 5, 6).forEach(seed -> runner.behaviours.put(seed, failing()));

        assertThat(hunt(runs(7))).isEqualTo(255);
        assertThat(runner.performed).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(printed()).contains("hunt-1: n1 did not start", "failed in 3 runs in a row");

        runner.behaviours.clear();
        runner.performed.clear();
        assertThat(hunt(runs(7))).isZero();
        assertThat(runner.performed).containsExactly(1L, 2L, 4L, 5L, 6L, 7L);
    }

    @Test
    void a_run_that_hangs_is_stopped_and_the_hunt_goes_on() throws Exception {
        deadline = Duration.ofMillis(50);
        runner.behaviours.put(1L, (directory, seed) -> {
            try {
                new CountDownLatch(1).await();
            } finally {
                deadline = Duration.ofMinutes(1);
            }
        });

        assertThat(hunt(runs(2))).isEqualTo(255);

        assertThat(run(1).resolve("failure.log")).content().contains("it did not end within");
        assertThat(run(2).resolve("result.json")).exists();
    }

    @Test
    void a_run_that_cannot_be_stopped_ends_the_hunt() throws Exception {
        deadline = Duration.ofMillis(50);
        grace = Duration.ofMillis(50);
        var released = new Semaphore(0);
        runner.behaviours.put(1L, (directory, seed) -> released.acquireUninterruptibly());
        try {
            assertThat(hunt(runs(2))).isEqualTo(255);
        } finally {
            released.release();
        }
        assertThat(run(2)).doesNotExist();
        assertThat(printed()).contains("could not be stopped");
    }

    private int stopDuringSecondRun(boolean violates) throws Exception {
        var begun = new CountDownLatch(1);
        runner.behaviours.put(2L, (directory, seed) -> {
            writePhases(directory);
            begun.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException stopped) {
                if (!violates) throw stopped;
                violating("crash").perform(directory, seed);
            }
        });
        try (Hunt hunt = open(runs(3))) {
            var result = new FutureTask<>(() -> hunt.perform(1));
            new Thread(result).start();
            begun.await();
            hunt.stop();
            return result.get().exitCode();
        }
    }

    @Test
    void an_interrupted_hunt_keeps_the_run_that_has_recorded_a_violation() throws Exception {
        assertThat(stopDuringSecondRun(true)).isEqualTo(1);
        assertThat(json().path("findings")).hasSize(1);

        runner.behaviours.clear();
        assertThat(hunt(runs(3))).isEqualTo(1);
        assertThat(runner.performed).containsExactly(1L, 2L, 3L);
    }

    @Test
    void an_interrupted_run_without_a_violation_is_missing_and_is_done_again() throws Exception {
        assertThat(stopDuringSecondRun(false)).isEqualTo(2);
        assertThat(json().path("ending").asText()).isEqualTo("missing");
        assertThat(json().path("sentence").asText()).contains("lacks the result of 1 of its 2 runs");
        assertThat(out.resolve("junit.xml")).content().contains("<error");

        runner.behaviours.clear();
        assertThat(hunt(runs(3))).isZero();
        assertThat(runner.performed).containsExactly(1L, 2L, 2L, 3L);
    }

    @Test
    void a_kill_after_valid_runs_leaves_no_pass() throws Exception {
        Path killed = root.resolve("killed");
        hunt(runs(1));
        assertThat(json().path("ending").asText()).isEqualTo("valid");
        runner.behaviours.put(2L, (directory, seed) -> FileTrees.copy(out, killed));

        hunt(runs(2));
        out = killed;

        assertThat(json().path("ending").asText()).isEqualTo("missing");
    }

    @Test
    void after_a_kill_a_run_with_a_judgement_counts_and_one_without_is_done_again() throws Exception {
        Path killed = root.resolve("killed");
        runner.behaviours.put(1L, (directory, seed) -> FileTrees.copy(out, killed));
        runner.behaviours.put(2L, (directory, seed) -> {
            violating("gap").perform(directory, seed);
            FileTrees.copy(out, killed);
        });
        hunt(runs(2));
        runner.behaviours.clear();
        runner.performed.clear();
        out = killed;

        assertThat(hunt(runs(2))).isEqualTo(1);

        assertThat(runner.performed).containsExactly(1L);
        assertThat(json().at("/faultsByWorkload/kill/register").asInt()).isEqualTo(2);
    }

    @Test
    void a_violation_stays_on_record_when_its_run_is_deleted() throws Exception {
        runner.behaviours.put(1L, violating("gap"));
        hunt(runs(1));
        FileTrees.delete(run(1));

        assertThat(hunt(runs(2))).isEqualTo(1);

        assertThat(json().at("/findings/0/fingerprints/0").asText()).isEqualTo("watch/none/gap");
    }

    @Test
    void only_the_first_run_of_a_finding_keeps_data_and_only_the_first_ten_their_history() throws Exception {
        LongStream.rangeClosed(1, 11).forEach(seed -> runner.behaviours.put(seed, violating("gap")));

        hunt(runs(12));

        assertThat(run(1).resolve("nodes/n1.data")).exists();
        assertThat(run(10).resolve("nodes").toFile().list()).containsExactly("n1.log");
        assertThat(run(10).resolve("history.jsonl")).exists();
        for (long seed : List.of(11L, 12L)) {
            assertThat(run(seed).toFile().list())
                    .containsExactlyInAnyOrder(
                            "scenario.yaml",
                            "result.json",
                            "report.html",
                            "timeline.html",
                            "hunt-run.json",
                            "pruned.txt");
            assertThat(run(seed).resolve("timeline.html")).content().contains("deleted the history");
        }
    }

    @Test
    void a_valid_run_keeps_its_history_and_logs_on_request_but_not_its_data() throws Exception {
        hunt(runs(1).withKeepHistories(true));

        assertThat(run(1).resolve("history.jsonl")).exists();
        assertThat(run(1).resolve("nodes").toFile().list()).containsExactly("n1.log");
    }

    @Test
    void a_stores_text_stays_text_in_the_page_and_in_the_name_of_a_directory() throws Exception {
        runner.behaviours.put(1L, violating("../<script>"));

        hunt(minutes(3, 1));

        assertThat(out.resolve("hunt.html")).content().contains("&lt;script").doesNotContain("<script");
        assertThat(out.resolve("findings").toFile().list())
                .singleElement()
                .asString()
                .matches("[\\w-]+");
    }

    @Test
    void excused_violations_and_the_weaker_guarantees_are_reported() throws Exception {
        runner.behaviours.put(
                2L,
                (run, seed) -> FakeHuntRunner.judge(
                        run,
                        seed,
                        Verdict.VALID,
                        List.of(),
                        Map.of(
                                Judge.WEAKER_PROMISES,
                                "writes are not durable",
                                Judge.EXCUSED_VIOLATIONS,
                                List.of("set: 44 violations excused"))));

        assertThat(hunt(runs(2))).isZero();

        String sentence = "weaker guarantees: writes are not durable. 1 run had violations that these guarantees allow."
                + " To demand more, give the scenario its own promises.";
        assertThat(printed()).containsIgnoringWhitespaces(sentence).containsOnlyOnce("excused violations");
        assertThat(out.resolve("hunt.html")).content().contains(sentence);
        assertThat(json().path("excused")).map(JsonNode::asText).containsExactly("runs/hunt-2");
    }

    @Test
    void a_finding_that_an_older_hunt_has_shrunk_keeps_its_directory() throws Exception {
        runner.behaviours.put(1L, violating("reliable", "atomic", "gap"));
        hunt(runs(1));
        Path older = Files.createDirectories(out.resolve("findings/watch-none-atomic-0a1b2c"));
        Files.writeString(
                older.resolve("finding.json"),
                "{\"seed\":1,\"millis\":5,\"outcome\":\"Small.\",\"files\":{\"draft\":\"draft.md\"}}");

        hunt(new HuntLimits(Optional.empty(), 1, Duration.ofMinutes(1), false));

        assertThat(printed()).containsOnlyOnce("Shrinking").contains("Shrinking watch/gap");
        assertThat(json().at("/findings/0/name").asText()).isEqualTo("watch-none-atomic-0a1b2c");
        assertThat(out.resolve("hunt.html")).content().contains("findings/watch-none-atomic-0a1b2c/draft.md");
    }

    @Test
    void an_extended_hunt_counts_from_now_and_moves_the_hunt_of_another_build_aside() throws Exception {
        Path aside = root.resolve("previous");
        hunt(minutes(1, 0));
        assertThat(Hunt.makeRoom(out, subject(), aside)).isEmpty();
        try (Hunt hunt = open(minutes(1, 0))) {
            hunt.extend();
            hunt.perform(1);
            build = "other";
            assertThatThrownBy(() -> Hunt.makeRoom(out, subject(), aside)).hasMessageContaining("is running");
        }
        Path letter = Files.writeString(root.resolve("letter"), "mine");
        assertThatThrownBy(() -> Hunt.makeRoom(out, subject(), letter)).hasMessageContaining("cannot be moved");

        assertThat(Hunt.makeRoom(out, subject(), aside).orElseThrow()).contains("differs in the store's build");

        assertThat(aside.resolve("runs").toFile().list()).hasSize(6);
        assertThat(hunt(runs(1))).isZero();
    }

    @Test
    void a_part_outside_the_identity_tells_two_hunts_apart_only_if_both_have_recorded_it() {
        List<HuntSubject> hunts =
                List.of(Map.of("variables", "1"), Map.of("variables", "2"), Map.<String, String>of()).stream()
                        .map(parts -> new HuntSubject(
                                "kv", "kv", "same", parts, List.of(), List.of(), "", Map.of(), List.of()))
                        .toList();

        assertThat(hunts).map(hunts.get(0)::isSameAs).containsExactly(true, false, true);
    }
}
