package io.minos.scenarios.shrink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.profile.OlderProfiles;
import io.minos.checker.rule.set.SetWorkload;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.reports.Reports;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.RunFindings;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a recorded run to the files of the result, with a runner that writes histories and starts nothing. */
class ShrinkingTest {
    @TempDir
    private Path temporary;

    private final AtomicLong nanos = new AtomicLong();

    private Path original(String value, String scenario) throws IOException {
        Path run = temporary.resolve("run");
        LostWriteRun.write(run, true, value, "");
        Files.writeString(run.resolve(ScenarioCopy.FILE), scenario);
        return run;
    }

    private ShrinkResult shrink(Path run, Duration budget, ScenarioRunner runner) {
        return Shrinking.ofFinding(run, "lost-write")
                .within(budget)
                .withClock(nanos::get)
                .into(temporary.resolve("out"), (file, directory, end) -> {
                    nanos.addAndGet(
                            ScenarioFile.read(file).duration().plusSeconds(3).toNanos());
                    return runner.run(file, directory, end);
                });
    }

    private ShrinkResult shrink(ScenarioRunner runner) throws IOException {
        return shrink(original("e1", LostWriteRun.SCENARIO), Duration.ofMinutes(3), runner);
    }

    private static Judgement losesUnderPartitions(Path file, Path directory, EarlyEnd end) {
        Scenario scenario = ScenarioFile.read(file);
        return LostWriteRun.write(
                directory,
                scenario.faultKinds().contains(FaultKind.PARTITION)
                        && scenario.workloads(SetWorkload.class).findAny().isPresent(),
                "e1",
                "");
    }

    private String draft(String value, String scenario) throws IOException {
        return Files.readString(shrink(original(value, scenario), Duration.ZERO, ShrinkingTest::losesUnderPartitions)
                .issue());
    }

    @Test
    void a_run_shows_its_faults_on_the_clock_of_the_scenario_and_the_workloads_involved() throws IOException {
        Path run = original("e1", LostWriteRun.SCENARIO);
        Observation observed = FailingRun.of(
                        run,
                        ScenarioFile.read(run.resolve(ScenarioCopy.FILE)),
                        Shrinking.judgement(run),
                        LostWriteRun.LOST)
                .orElseThrow()
                .observation();
        assertThat(observed.injections())
                .extracting(each -> each.kind() + " " + each.at() + " " + each.end())
                .containsExactly("PAUSE PT1S PT2S", "PARTITION PT10S PT14S");
        assertThat(observed.seen()).contains(Duration.ofMillis(13_100));
        assertThat(observed.workloads()).containsExactly("set");
    }

    @Test
    void the_result_has_the_scenario_one_failing_run_of_it_and_the_repeat_rate() throws IOException {
        ShrinkResult result = shrink(ShrinkingTest::losesUnderPartitions);
        Scenario small = ScenarioFile.read(result.scenario());
        assertThat(small.allFaults()).map(FaultSpec::kind).containsExactly(FaultKind.PARTITION);
        assertThat(small.workloads()).extracting(WorkloadDefinition::kind).containsExactly("set");
        assertThat(result.after()).isEqualTo(ScenarioSize.of(small));
        assertThat(result.repeatRate().failed())
                .isEqualTo(result.repeatRate().runs())
                .isGreaterThanOrEqualTo(5);
        assertThat(result.report()).hasContent("the report of " + result.failingRun());
        try (Stream<Path> runs = Files.list(result.directory().resolve("runs"))) {
            assertThat(runs.filter(Files::isDirectory)).containsExactly(result.failingRun());
        }
        JsonNode json = new ObjectMapper()
                .readTree(result.directory().resolve(ShrinkResult.FILE).toFile());
        assertThat(json.at("/repeatRate/runs").asInt())
                .isEqualTo(result.repeatRate().runs());
        assertThat(json.at("/before/faults").asInt()).isEqualTo(3);
        assertThat(json.path("attempts")).hasSize(result.runs());
        assertThat(json.path("neededFamilies")).hasToString("[\"isolation\"]");
        assertThat(Files.readString(result.issue()))
                .contains(
                        "recurred in **" + result.repeatRate().text() + "**",
                        "is lost after the leader is partitioned",
                        "It needs a partition of the leader: ",
                        "It is not the run that first showed the bug")
                .doesNotContain("not established");
    }

    @Test
    void a_violation_that_never_recurs_is_reported_as_such() throws IOException {
        ShrinkResult result = shrink((file, directory, end) -> LostWriteRun.write(directory, false, "e1", ""));
        assertThat(result.repeated()).isFalse();
        assertThat(result.after()).isEqualTo(result.before());
        assertThat(result.failingRun().resolve(Reports.HISTORY)).exists();
        assertThat(Files.readString(result.issue()))
                .contains("has not been run again", "tried " + result.runs() + " runs with other faults")
                .doesNotContain("did not recur");
    }

    @Test
    void an_interrupted_search_keeps_its_steps_and_a_last_run_that_has_shown_the_violation() throws IOException {
        var runs = new AtomicInteger();
        Thread caller = Thread.currentThread();
        ShrinkResult result;
        try {
            result = shrink((file, directory, end) -> {
                Judgement judgement = losesUnderPartitions(file, directory, end);
                if (runs.incrementAndGet() == 3) {
                    caller.interrupt();
                }
                return judgement;
            });
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(runs).hasValue(3);
        assertThat(result.runs()).isEqualTo(3);
        assertThat(ScenarioFile.read(result.scenario()).allFaults()).hasSize(1);
        assertThat(result.failingRun()).endsWith(Path.of("runs", "3"));
    }

    @Test
    void failures_of_the_harness_end_the_search_and_are_no_runs_without_the_violation() throws IOException {
        ShrinkResult result = shrink((file, directory, end) -> {
            throw new IllegalStateException("no port is free");
        });
        assertThat(result.failure()).contains("no port is free");
        assertThat(result.repeatRate().runs()).isZero();
        assertThat(result.runs()).isZero();
    }

    @Test
    void the_draft_tells_the_events_in_the_words_of_the_store() throws IOException {
        assertThat(draft("e1", LostWriteRun.SCENARIO))
                .startsWith("# etcd 3.6.1: an acknowledged write is lost\n")
                .contains("""
                        1. **14.000 s** n1 (the leader) is cut off from the other nodes; clients still reach it.
                        2. **14.500 s** Client 0 sends `write s/0/1=e1` (Put) to n1. It succeeds at 14.600 s, \
                        header revision 2.
                        3. **16.000 s** n2 is first seen as the new leader.
                        4. **17.000 s** Client 1 sends `range s/0/*` (Range) to n2.""")
                .contains(
                        "`snapshot-count=200`",
                        "etcd \\\n  --name=n1",
                        "n1 is `8e9e`",
                        "15.500 s  2026-01-01 10:00:15.500 I | raft: 8e9e became follower at term 2",
                        "5. **18.000 s** The partition of n1 ends.",
                        "omits 1 earlier fault",
                        "the run that showed the bug",
                        "minos run scenario.yaml")
                .containsOnlyOnce("failed to reach")
                .doesNotContain("before the load", "SIGKILL")
                .doesNotContainPattern("#\\d");
    }

    @Test
    void the_draft_of_a_watch_has_the_responses_before_the_wrong_one() throws IOException {
        Path run = Files.createDirectory(temporary.resolve("watch"));
        String kv = "{\"key\":\"r/1\",\"value\":\"v\",\"create\":2,\"mod\":2,\"version\":1}";
        String response =
                "\"process\":\"0\",\"node\":\"n1\",\"type\":\"info\",\"f\":\"watch-response\",\"value\":{\"watch\":\"w0\",";
        Judgement judgement =
                LostWriteRun.judged(run, """
                0 "process":"runner","type":"info","f":"run","value":{"historyVersion":1,"target":"etcd"}
                10 "process":"0","node":"n1","type":"invoke","f":"watch","value":{"watch":"w0","prefix":"r/","startRevision":0,"prevKv":false}
                20 RESPONSE"revision":1,"created":true,"events":[]}
                30 "process":"1","node":"n1","type":"invoke","f":"write","value":{"key":"r/1","value":"v"}
                40 "process":"1","node":"n1","type":"ok","f":"write","value":{"key":"r/1","value":"v"},"facts":{"revision":2,"raftTerm":2}
                50 RESPONSE"revision":2,"progress":true,"events":[]}
                60 RESPONSE"revision":2,"events":[{"type":"put","kv":KV}]}
                """.replace("RESPONSE", response).replace("KV", kv));
        FailingRun failing = FailingRun.of(
                        run,
                        ScenarioFile.parse("f", LostWriteRun.SCENARIO),
                        judgement,
                        new Symptom(Fingerprint.of("watch/watch/progress-out-of-step"), ""))
                .orElseThrow();
        assertThat(new EventSequence(failing).markdown())
                .containsSubsequence(
                        "`watch r/*",
                        "its confirmation",
                        "a progress notification from n1, header revision 2",
                        "`put r/1=v (mod 2)`",
                        "shows the violation");
    }

    @Test
    void the_draft_of_a_crash_at_a_system_call_has_the_crash_and_the_restart() throws IOException {
        Path run = Files.createDirectory(temporary.resolve("crash"));
        Judgement judgement =
                LostWriteRun.judged(run, """
                0 "process":"runner","type":"info","f":"run","value":{"historyVersion":1,"target":"etcd"}
                10 NEMESIS"fault-inject","value":{"id":"f1","kind":"io-point","target":["n1"],"parameters":{"call":"ftruncate"}}
                20 "process":"0","node":"n1","type":"invoke","f":"add","value":{"key":"s/0/1","value":"e"}
                30 "process":"0","node":"n1","type":"ok","f":"add","value":{"key":"s/0/1","value":"e"}
                40 "process":"runner","type":"info","f":"node-state","value":{"node":"n1","state":"exited","detail":"wanted"}
                50 NEMESIS"fault-active","value":{"id":"f1","evidence":[{"what":"system-call","detail":"n1: killed before ftruncate on log"}]}
                60 NEMESIS"fault-heal","value":{"id":"f1"}
                70 NEMESIS"fault-healed","value":{"id":"f1","evidence":[],"effective":true}
                80 "process":"1","node":"n1","type":"invoke","f":"members","value":{"prefix":"s/0/"}
                90 "process":"1","node":"n1","type":"ok","f":"members","value":{"prefix":"s/0/","kvs":[],"count":0}
                """.replace("NEMESIS", "\"process\":\"nemesis\",\"type\":\"info\",\"f\":"));
        FailingRun failing = FailingRun.of(
                        run, ScenarioFile.parse("f", LostWriteRun.SCENARIO), judgement, LostWriteRun.LOST)
                .orElseThrow();

        assertThat(new EventSequence(failing).markdown())
                .containsSubsequence(
                        "are traced.",
                        "`write s/0/1=e`",
                        "**0.040 s** n1 crashes: `n1: killed before ftruncate on log`",
                        "n1 is started again",
                        "`range s/0/*`");
        assertThat(new FaultWords(failing.events().index())
                        .brief(failing.injected().get(0), "the leader"))
                .isEqualTo("a crash of the leader at ftruncate");
    }

    @Test
    void a_fault_of_the_learning_run_is_described_by_what_it_does_to_the_node() throws IOException {
        Path run = Files.createDirectory(temporary.resolve("learning"));
        Judgement.FaultRecord fault = LostWriteRun.judged(
                        run, """
                0 "process":"runner","type":"info","f":"run","value":{"historyVersion":1,"target":"mine"}
                10 NEMESIS"fault-inject","value":{"id":"f1","kind":"io-point","target":["n1"],"parameters":{"action":"record","during":"start"}}
                20 NEMESIS"fault-healed","value":{"id":"f1","evidence":[{"what":"system-call","detail":"n1: calls were only recorded"}]}
                """.replace("NEMESIS", "\"process\":\"nemesis\",\"type\":\"info\",\"f\":"))
                .faults()
                .get(0);
        var words = new FaultWords(
                RunEvents.read(run.resolve("history.jsonl"), Set.of()).index());

        assertThat(words.injected(fault, "n1")).isEqualTo("From now on the system calls of n1 are traced.");
        assertThat(words.brief(fault, "the only node")).isEqualTo("the only node is killed");
    }

    @Test
    void steps_count_from_the_start_of_the_run_and_show_the_restart_that_heals_a_fault() throws IOException {
        Path run = Files.createDirectory(temporary.resolve("slow"));
        Judgement judgement =
                LostWriteRun.judged(run, """
                0 "process":"runner","type":"info","f":"run","value":{"historyVersion":1,"target":"mine"}
                1000 "process":"runner","type":"info","f":"phase","value":{"name":"load"}
                12000 "process":"0","node":"n1","type":"invoke","f":"add","value":{"key":"s/0/1","value":"e"}
                12100 "process":"0","node":"n1","type":"ok","f":"add","value":{"key":"s/0/1","value":"e"}
                14000 NEMESIS"fault-inject","value":{"id":"f1","kind":"read-only-disk","target":["n1"],"parameters":{}}
                14000 NEMESIS"fault-active","value":{"id":"f1","evidence":[]}
                15000 NEMESIS"fault-heal","value":{"id":"f1"}
                15100 "process":"runner","type":"info","f":"node-state","value":{"node":"n1","state":"exited","detail":"wanted, exit status 137"}
                15200 "process":"runner","type":"info","f":"node-state","value":{"node":"n1","state":"started","detail":"pid 1"}
                15300 NEMESIS"fault-healed","value":{"id":"f1","evidence":[],"effective":true}
                16000 "process":"1","node":"n1","type":"invoke","f":"members","value":{"prefix":"s/0/"}
                16100 "process":"1","node":"n1","type":"ok","f":"members","value":{"prefix":"s/0/","kvs":[],"count":0}
                """.replace("NEMESIS", "\"process\":\"nemesis\",\"type\":\"info\",\"f\":"));
        FailingRun failing = FailingRun.of(
                        run, ScenarioFile.parse("f", LostWriteRun.SCENARIO), judgement, LostWriteRun.LOST)
                .orElseThrow();

        assertThat(failing.observation().injections())
                .extracting(each -> each.at().toString())
                .containsExactly("PT2S");
        assertThat(new EventSequence(failing).markdown())
                .containsSubsequence(
                        "**12.000 s** Client 0",
                        "**14.000 s** The fault",
                        "**15.100 s** n1 is killed with SIGKILL.",
                        "**15.200 s** n1 is started.");
    }

    @Test
    void a_crash_is_not_shrunk_to_another_crash() throws IOException {
        Path run = temporary.resolve("run");
        LostWriteRun.crashing(run, "lease 7 is missing", "open " + run + "/wal/12.log: no such file");
        Files.writeString(run.resolve(ScenarioCopy.FILE), LostWriteRun.SCENARIO);
        Symptom symptom = Symptom.of(
                Fingerprint.of("node-logs/none/panic"), "n1 logged: panic: open /any/wal/3.log: no such file");

        // Every run has the first panic, and only a kill causes the second.
        ShrinkResult result = Shrinking.of(run, symptom)
                .within(Duration.ofMinutes(20))
                .withClock(nanos::get)
                .into(temporary.resolve("out"), (file, directory, end) -> {
                    Scenario scenario = ScenarioFile.read(file);
                    nanos.addAndGet(scenario.duration().plusSeconds(3).toNanos());
                    return scenario.faultKinds().contains(FaultKind.KILL)
                            ? LostWriteRun.crashing(
                                    directory, "lease 8 is missing", "open " + directory + "/wal/5.log: no such file")
                            : LostWriteRun.crashing(directory, "lease 9 is missing");
                });

        assertThat(result.repeated()).isTrue();
        assertThat(ScenarioFile.read(result.scenario()).faultKinds()).containsExactly(FaultKind.KILL);
        assertThat(Files.readString(result.issue()).lines().findFirst().orElseThrow())
                .contains("panic: open")
                .doesNotContain("#.log");
        assertThat(result.directory().resolve(ShrinkResult.FILE))
                .content()
                .contains("\"instead\" : \"n1 logged: panic: lease 9");
    }

    @Test
    void an_error_has_the_message_of_its_own_store() {
        assertThat(OlderProfiles.of("etcd").terms("etcd").error("compacted"))
                .isEqualTo("etcdserver: mvcc: required revision has been compacted");
        assertThat(OlderProfiles.of("redis").terms("redis").error("key-not-found"))
                .isEqualTo("key-not-found");
    }

    @Test
    void the_text_of_a_store_stays_text_and_passwords_stay_out() throws IOException {
        String draft = draft(
                "`<b>@all</b>\n# x",
                LostWriteRun.SCENARIO.replace("target: etcd", "target: redis, flags: {requirepass: hunter2}"));
        assertThat(draft)
                .contains("`` write s/0/1=`<b>@all</b>", "````text\n", "requirepass: MINOS_SECRET_")
                .doesNotContain("hunter2", "\n# x");
        assertThat(DraftText.prose("ask @all about #12")).isEqualTo("`ask @all about #12`");
        assertThat(DraftText.prose("[a](b) <i>")).isEqualTo("\\[a\\](b) \\<i\\>");
    }

    @Test
    void a_scenario_is_saved_without_its_password_and_gets_it_back_when_it_is_read() throws IOException {
        ScenarioCopy.write(
                temporary,
                ScenarioFile.parse("f", LostWriteRun.SCENARIO.replace("etcd", "redis, flags: {requirepass: tiger}")),
                1);

        assertThat(temporary.resolve(ScenarioCopy.FILE)).content().doesNotContain("tiger");
        assertThat(ScenarioFile.read(temporary.resolve(ScenarioCopy.FILE))
                        .cluster()
                        .flags())
                .containsValue("tiger");
        assertThat(ScenarioFile.read(temporary.resolve(ScenarioCopy.FILE)).seed())
                .hasValue(1);
    }

    @Test
    void a_run_that_outlasts_the_time_limit_is_abandoned_and_the_result_says_so() throws IOException {
        Path run = original("e1", LostWriteRun.SCENARIO);
        ShrinkResult result = Shrinking.ofFinding(run, "lost-write")
                .within(Duration.ofMinutes(3))
                .withClock(nanos::get)
                .into(temporary.resolve("out"), (file, directory, end) -> {
                    nanos.addAndGet(Duration.ofMinutes(3).toNanos());
                    try {
                        new CountDownLatch(1).await(1, TimeUnit.MINUTES);
                        throw new AssertionError("the run was not interrupted");
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                });

        assertThat(Thread.interrupted()).isFalse();
        assertThat(result.runs()).isZero();
        assertThat(result.directory().resolve(ShrinkResult.FILE)).content().contains("abandoned");
        assertThat(result.issue()).content().contains("ran out of its time limit of 180s");
    }

    @Test
    void runs_are_performed_side_by_side_if_there_is_room() throws IOException {
        var both = new CountDownLatch(2);
        ShrinkResult result = Shrinking.ofFinding(original("e1", LostWriteRun.SCENARIO), "lost-write")
                .within(Duration.ofMinutes(3))
                .withClock(nanos::get)
                .sideBySide(running -> running < 2)
                .into(temporary.resolve("out"), (file, directory, end) -> {
                    both.countDown();
                    await().until(() -> both.getCount() == 0);
                    nanos.addAndGet(Duration.ofSeconds(20).toNanos());
                    return losesUnderPartitions(file, directory, end);
                });

        assertThat(result.failure()).isEmpty();
        assertThat(result.repeated()).isTrue();
    }

    @Test
    void a_wrong_compare_and_set_does_not_recur_as_a_wrong_read() {
        Function<String, RunFinding> shownBy = operation -> RunFinding.ofFingerprint(
                "mine",
                Fingerprint.of("linearizable-register/" + operation + "/nonlinearizable"),
                "no order explains it");

        assertThat(shownBy.apply("cas").recursAs(shownBy.apply("read"))).isTrue();
        assertThat(FailingRun.isSameKind(shownBy.apply("cas"), shownBy.apply("read")))
                .isFalse();
        assertThat(FailingRun.isSameKind(shownBy.apply("cas"), shownBy.apply("cas")))
                .isTrue();
    }

    @Test
    void a_stale_read_that_may_be_a_loss_recurs_as_a_loss_and_not_the_other_way() {
        RunFinding stale = RunFindings.of(LostWriteRun.judged(temporary.resolve("stale"), """
                0 "process":"runner","type":"info","f":"run","value":{"historyVersion":1,"target":"mine"}
                10 "process":"0","node":"n1","type":"invoke","f":"write","value":{"key":"r/1","value":"a"}
                20 "process":"0","node":"n1","type":"ok","f":"write","value":{"key":"r/1","value":"a"}
                30 "process":"0","node":"n1","type":"invoke","f":"write","value":{"key":"r/1","value":"b"}
                40 "process":"0","node":"n1","type":"ok","f":"write","value":{"key":"r/1","value":"b"}
                50 "process":"0","node":"n1","type":"invoke","f":"read","value":{"key":"r/1"}
                60 "process":"0","node":"n1","type":"ok","f":"read","value":{"key":"r/1","kv":{"key":"r/1","value":"a"}}
                """))
                .get(0);
        RunFinding lost = RunFindings.of(LostWriteRun.write(temporary.resolve("lost"), true, "e1", ""))
                .get(0);

        assertThat(stale.recursAs(lost)).isFalse();
        assertThat(FailingRun.isSameKind(stale, lost)).isTrue();
        assertThat(FailingRun.isSameKind(RunFinding.ofFingerprint("mine", LostWriteRun.LOST.fingerprint(), ""), stale))
                .isFalse();
    }

    @Test
    void a_draft_quotes_what_the_other_nodes_and_passing_runs_do_not_log() throws IOException {
        Path run = original("e1", LostWriteRun.SCENARIO);
        String at = "2026-01-01 10:00:15.000 ";
        String everywhere = at + "INFO election of 7 begins\n";
        String underPartitions = IntStream.range(0, 26)
                .mapToObj(i -> at + "INFO step x" + (char) ('a' + i) + "\n")
                .collect(Collectors.joining());
        Files.writeString(
                run.resolve("nodes/n1.log"),
                everywhere + (at + "WARN retrying\n").repeat(50) + underPartitions + at
                        + "INFO skipping the journal\njava.io.IOException: torn\n\tat a.B.c(B.java:1)\n");
        Files.writeString(run.resolve("nodes/n2.log"), everywhere.replace("7", "0x1f"));
        LostWriteRun.write(temporary.resolve("passed"), false, "e1", "");
        Files.writeString(temporary.resolve("passed/nodes/n1.log"), underPartitions);
        var logs = new LogExcerpt(FailingRun.ofFinding(
                        run, ScenarioFile.parse("f", LostWriteRun.SCENARIO), Shrinking.judgement(run), "lost-write")
                .orElseThrow());
        var passing = new PassingLogs();

        assertThat(logs.entries(passing).toString())
                .contains("step xa")
                .doesNotContain("election", "retrying", "skipping");
        passing.add(temporary.resolve("passed"));
        assertThat(logs.entries(passing).get("n1"))
                .map(LogEntry::quoted)
                .endsWith("15.000 s  " + at + "INFO skipping the journal\njava.io.IOException: torn");
    }

    @Test
    void the_title_is_the_worst_consequence_and_the_steps_lead_to_it() throws IOException {
        Path run = temporary.resolve("diverged");
        LostWriteRun.judged(run, """
                0 "process":"runner","type":"info","f":"run","value":{"historyVersion":1,"target":"mine"}
                10 "process":"0","node":"n1","type":"invoke","f":"add","value":KV
                20 "process":"0","node":"n1","type":"ok","f":"add","value":KV
                30 "process":"1","node":"n2","type":"invoke","f":"members","value":{"prefix":"s/0/"}
                40 "process":"1","node":"n2","type":"ok","f":"members","value":{"prefix":"s/0/","kvs":[],"count":0}
                20000 "process":"2","node":"n1","type":"invoke",FINAL}
                20010 "process":"2","node":"n1","type":"ok",FINAL,"kvs":[KV],"count":1},"facts":{"revision":2}
                20020 "process":"2","node":"n2","type":"invoke",FINAL}
                20030 "process":"2","node":"n2","type":"ok",FINAL,"kvs":[],"count":0},"facts":{"revision":2}
                """.replace("KV", "{\"key\":\"s/0/1\",\"value\":\"e\"}")
                .replace("FINAL", "\"f\":\"final-read\",\"value\":{\"prefix\":\"s/\",\"serializable\":true"));

        ShrinkResult result = Shrinking.ofFinding(run, "divergence", ScenarioFile.parse("f", LostWriteRun.SCENARIO))
                .within(Duration.ZERO)
                .into(temporary.resolve("out"), ShrinkingTest::losesUnderPartitions);

        assertThat(result.issue())
                .content()
                .startsWith("# mine: members ")
                .containsSubsequence("`write s/0/1=e`", "shows the violation", "The damage remains.", "## Expected");
    }

    @Test
    void a_loss_is_documented_only_if_a_fault_before_it_is_outside_the_guarantees() throws IOException {
        Path run = original("e1", LostWriteRun.SCENARIO);
        FailingRun failing = FailingRun.ofFinding(
                        run, ScenarioFile.parse("f", LostWriteRun.SCENARIO), Shrinking.judgement(run), "lost-write")
                .orElseThrow();

        assertThat(failing.beyond(Guarantees.UNSTATED.without("partition"))).isPresent();
        assertThat(failing.beyond(Guarantees.UNSTATED.without("kill"))).isEmpty();
    }
}
