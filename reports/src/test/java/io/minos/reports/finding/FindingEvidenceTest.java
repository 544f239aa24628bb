package io.minos.reports.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Ruling;
import io.minos.checker.finding.relaxation.RelaxationSearch;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.reports.Summary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a history to its findings, their causes, and what a baseline makes of them. */
class FindingEvidenceTest {
    @TempDir
    Path directory;

    private List<RunFinding> findings(ScriptedRun run) throws IOException {
        return RunFindings.of(run.judged(directory));
    }

    private String cause(ScriptedRun run) throws IOException {
        return String.join("\n", TriageText.causes(run.judged(directory)));
    }

    private static Baseline baseline(String finding, String... with) {
        return new Baseline("b", "", List.of(new Baseline.Accepted(finding, "", List.of(with), "why", "")));
    }

    private static ScriptedRun lossIn(String fault) {
        return new ScriptedRun().add("n1", 0, 3).fault(10, fault).members("n1", 2);
    }

    private static ScriptedRun counterAfterKill(ScriptedRun run, int value) {
        return run.call("n1", "counter-add", "'key':'c','delta':5", "")
                .fault(10, "kill")
                .call("n1", "counter-read", "'key':'c'", ",'value':" + value);
    }

    @Test
    void a_loss_leads_with_its_extent_and_blames_no_fault() throws IOException {
        ScriptedRun run = new ScriptedRun()
                .add("n1", 0, 62)
                .at(10)
                .inject("partition", "n2")
                .add("n2", 62, 95)
                .heal()
                .fault(20, "kill")
                .members("n1", 60);

        assertThat(cause(run))
                .startsWith("35 of 95 acknowledged additions were lost; n2 acknowledged 33 of them while"
                        + " n2 was cut off from the others.")
                .contains(
                        "which need not be the cause", "at 10.000 s, n2 was cut off", "; at 20.000 s, n1 was killed.");
        assertThat(Files.readString(
                        Reports.write(directory, run.judged(directory)).html()))
                .contains("<b>35 of 95 acknowledged", "<li>at 20.000 s");
    }

    @Test
    void only_a_right_read_on_the_same_node_clears_the_faults_before_it() throws IOException {
        for (String node : List.of("n1", "n2")) {
            assertThat(cause(new ScriptedRun()
                            .write("x", 1)
                            .fault(10, "pause")
                            .read(node, "x", 1)
                            .fault(20, "kill")
                            .read("n1", "x", null)
                            .fault(30, "partition")))
                    .contains(
                            node.equals("n1")
                                    ? "cause: at 20.000 s, n1 was killed."
                                    : "cause: at 10.000 s, n1 was paused; at 20.000 s");
        }
    }

    @Test
    void a_full_disk_stays_a_suspect_until_the_next_restart() throws IOException {
        assertThat(cause(new ScriptedRun()
                        .write("x", 1)
                        .fault(10, "disk-full")
                        .read("n1", "x", 1)
                        .fault(20, "kill")
                        .read("n1", "x", null)))
                .contains("killed", "left without disk space");
    }

    @Test
    void the_smallest_set_of_relaxations_names_the_findings() throws IOException {
        ScriptedRun linked = new ScriptedRun()
                .write("x", 1)
                .add("n1", 0, 3)
                .fault(10, "kill")
                .members("n1", 2)
                .read("n1", "x", null);
        assertThat(findings(linked)).extracting(RunFinding::id).containsExactly("lost-write");

        linked.at(20)
                .write("y", 1)
                .write("y", 2)
                .read("n1", "y", 1)
                .read("n1", "y", 2)
                .at(30)
                .write("z", 1)
                .read("n1", "z", -999)
                .at(40)
                .inject("partition", "n2")
                .add("n2", 3, 4)
                .heal()
                .members("n1", 2);
        assertThat(findings(linked))
                .extracting(RunFinding::id)
                .containsExactly("lost-write", "value-from-nowhere", "stale-read");
    }

    @Test
    void a_missing_key_is_a_stale_read_and_its_released_name_still_accepts_it() throws IOException {
        assertThat(findings(
                        new ScriptedRun().write("y", 1).read("n2", "y", null).read("n1", "y", 1)))
                .singleElement()
                .matches(baseline("missing-key", "missing-key in read")::accepts)
                .extracting(RunFinding::id)
                .isEqualTo("stale-read");
    }

    @Test
    void a_final_read_is_stale_only_if_the_nodes_then_agree_on_a_fresh_one() throws IOException {
        Baseline stale = baseline("stale-read", "stale-read without a fault");
        ScriptedRun run = new ScriptedRun().write("x", 1).write("x", 2).finalReads(false, 2, 1, 2);
        assertThat(findings(run)).anyMatch(finding -> !stale.accepts(finding));
        assertThat(findings(run.finalReads(true, 2, 2, 2)))
                .singleElement()
                .matches(stale::accepts)
                .extracting(RunFinding::id)
                .isEqualTo("stale-read");

        for (int agreed : List.of(1, 2)) {
            assertThat(findings(new ScriptedRun()
                            .write("x", 1)
                            .write("x", 2)
                            .write("x", 3)
                            .finalReads(false, 3, 1, 1)
                            .finalReads(true, agreed, agreed, agreed)))
                    .anyMatch(finding -> !stale.accepts(finding));
        }
    }

    @Test
    void an_accepted_stale_read_hides_no_later_lost_update_on_any_key() throws IOException {
        var run = new ScriptedRun();
        for (int key = 10; key < 50; key++) {
            run.write("k" + key, 1).write("k" + key, 2).read("n2", "k" + key, 1).read("n1", "k" + key, 2);
        }
        Baseline stale = baseline("stale-read", "stale-read in read");
        assertThat(findings(run)).singleElement().matches(stale::accepts);

        Judgement both = stale.recordIn(
                run.compareAndSet("k47", 2, 3).compareAndSet("k47", 2, 4).judged(directory));
        assertThat(Triage.of(both).sentence()).endsWith("New: lost-update. Known: stale-read.");
        assertThat(Headline.of(both).sentence())
                .startsWith("Lost update")
                .contains("k47")
                .doesNotContain("k10");
    }

    @Test
    void an_accepted_wrong_sum_hides_no_unexplained_key_beyond_the_listed_ones() throws IOException {
        ScriptedRun run = counterAfterKill(new ScriptedRun(), 7);
        for (int key = 10; key < 50; key++) {
            run.write("k" + key, 1).write("k" + key, 2).read("n2", "k" + key, 1).read("n1", "k" + key, 2);
        }
        var accepted = new Baseline("b", "", Baseline.NONE.missing(findings(run), "why", ""));

        assertThat(findings(run.compareAndSet("k47", 9, 3)))
                .filteredOn(finding -> !accepted.accepts(finding))
                .extracting(RunFinding::id)
                .containsExactly("linearizability-violation");
    }

    @Test
    void a_search_that_gives_up_leaves_a_doubt() throws IOException {
        Judgement run =
                new ScriptedRun().write("x", 1).write("x", 2).read("n2", "x", 1).judged(directory);
        History history = HistoryReader.read(directory.resolve("history.jsonl"));

        assertThat(run.checks().get(0).facts()).doesNotContainKey(Ruling.ALSO_UNKNOWN);
        assertThat(RelaxationSearch.name(run.checks(), history, Budget.ofSteps(1, 1), result -> result)
                        .get(0)
                        .facts())
                .containsEntry(
                        Ruling.ALSO_UNKNOWN, "Minos could not tell which kind of bug explains the violations of x");
    }

    @Test
    void a_loss_that_several_families_explain_is_accepted_after_a_power_loss() throws IOException {
        ScriptedRun run = new ScriptedRun()
                .add("n1", 0, 3)
                .fault(10, "pause")
                .fault(20, "power-cut")
                .members("n1", 2);

        assertThat(Baseline.NONE.missing(findings(run), "why", ""))
                .flatExtracting(Baseline.Accepted::with)
                .containsExactly("lost-write after power loss");
    }

    @Test
    void a_counter_that_is_too_high_is_a_duplicate_write() throws IOException {
        assertThat(findings(counterAfterKill(new ScriptedRun(), 10)))
                .extracting(RunFinding::id)
                .containsExactly("duplicate-write");
        assertThat(findings(counterAfterKill(new ScriptedRun(), 7)))
                .extracting(RunFinding::id)
                .containsExactly("wrong-sum");
    }

    @Test
    void the_time_is_that_of_the_violation_that_is_shown() throws IOException {
        Judgement run = new ScriptedRun()
                .fault(10, "pause")
                .write("x", 1)
                .write("x", 2)
                .read("n2", "x", 1)
                .fault(20, "kill")
                .write("y", 1)
                .read("n2", "y", null)
                .judged(directory);

        Anomaly later = run.checks().get(0).anomalies().get(1);

        assertThat(later.key()).isEqualTo("y");
        assertThat(RunFindings.cause(run, later).orElseThrow().sentences())
                .singleElement()
                .asString()
                .contains("first showed at 13.", "This violation arose between 23.");
    }

    @Test
    void the_verdict_quotes_the_violation_that_is_dated_and_drawn() throws IOException {
        Judgement run = new ScriptedRun()
                .write("x", 1)
                .write("x", 2)
                .add("n1", 0, 3)
                .fault(10, "kill")
                .read("n1", "x", 1)
                .members("n1", 2)
                .judged(directory);

        String example = RunFindings.examples(run, RunFindings.of(run).get(0))
                .get(0)
                .anomaly()
                .summary();

        assertThat(Headline.of(run).sentence())
                .startsWith("Lost write")
                .contains("guarantees: ")
                .endsWith(example);
        assertThat(Summary.markdown(run).split("## Checks", -1)[0]).doesNotContain("operations on x");
    }

    @Test
    void the_read_of_a_failed_write_is_shown_with_that_write() throws IOException {
        String request = "'key':'x','value':'2'";
        Judgement run = new ScriptedRun()
                .write("x", 1)
                .event("1", "n1", "invoke", "write", request)
                .event("1", "n1", "fail", "write", request)
                .read("n1", "x", 2)
                .judged(directory);

        assertThat(RunFindings.examples(run, RunFindings.of(run).get(0))
                        .get(0)
                        .anomaly()
                        .operations())
                .containsExactly(3L, 5L);
    }

    private static ScriptedRun staleInPause() {
        return new ScriptedRun()
                .at(10)
                .inject("pause", "n1")
                .write("x", 1)
                .write("x", 2)
                .read("n2", "x", 1)
                .read("n2", "x", 2);
    }

    @Test
    void an_accepted_stale_read_hides_no_wrong_total() throws IOException {
        Baseline stale = baseline("stale-read", "stale-read after isolation");
        for (int balance : List.of(5, 6)) {
            ScriptedRun run = staleInPause()
                    .call("n1", "open-accounts", "'accounts':['a','b'],'balance':5", "")
                    .call(
                            "n2",
                            "balances",
                            "'accounts':['a','b']",
                            ",'balances':[{'account':'a','balance':5},{'account':'b','balance':" + balance + "}]");

            assertThat(findings(run.heal()).stream().allMatch(stale::accepts)).isEqualTo(balance == 5);
        }
    }

    @Test
    void an_accepted_stale_read_passes_a_stale_transaction_but_no_fractured_one() throws IOException {
        Baseline stale = baseline("stale-read", "stale-read after isolation");
        for (int second : List.of(1, 2)) {
            ScriptedRun run = staleInPause()
                    .call("n1", "txn", "'ops':[['w','t/a','1'],['w','t/b','1']]", "")
                    .call("n1", "txn", "'ops':[['w','t/a','2'],['w','t/b','2']]", "")
                    .event("1", "n2", "invoke", "txn", "'ops':[['r','t/a',null],['r','t/b',null]]")
                    .event("1", "n2", "ok", "txn", "'ops':[['r','t/a','1'],['r','t/b','" + second + "']]");

            assertThat(findings(run.heal()).stream().allMatch(stale::accepts)).isEqualTo(second == 1);
        }
    }

    @Test
    void a_crash_is_named_without_its_timestamp_and_by_the_end_of_its_message() throws IOException {
        new ScriptedRun().write("x", 1).judged(directory);
        String wrapped = "failed to open the store: ".repeat(20);
        Function<String, Supplier<Stream<String>>> log =
                end -> () -> Stream.of("panic: [db] 2027/01/02 10:11:12.5 " + wrapped + end);
        List<RunFinding> findings = RunFindings.of(new Judge(Runnable::run, Duration.ofMinutes(1))
                .judge(
                        HistoryReader.read(directory.resolve("history.jsonl")),
                        List.of(new NodeLogs(Map.of("n1", log.apply("no meta"), "n2", log.apply("bad page"))))));

        assertThat(findings)
                .extracting(RunFinding::id)
                .hasSize(2)
                .allMatch(id -> id.matches("crash: \\[db] failed [^#]*: (no meta|bad page)"));
        assertThat(findings)
                .allMatch(baseline(("crash: [db] #/#/# #:#:#.# " + wrapped)
                        .substring(0, 127)
                        .strip())::accepts);
    }

    @Test
    void a_compare_and_set_that_contradicts_only_a_stale_read_is_no_lost_update() throws IOException {
        ScriptedRun run = new ScriptedRun()
                .write("x", 1)
                .write("x", 2)
                .read("n2", "x", 1)
                .writeAtOnce("y", 1, 2)
                .read("n2", "y", 1)
                .compareAndSet("y", 2, 3);
        assertThat(findings(run)).extracting(RunFinding::id).containsExactly("stale-read");
        assertThat(findings(run.write("z", 1).compareAndSet("z", 1, 2).compareAndSet("z", 1, 3)))
                .extracting(RunFinding::id)
                .containsExactly("lost-update", "stale-read");
    }

    @Test
    void accepting_warns_of_a_family_of_faults_that_no_run_pins_down() throws IOException {
        List<RunFinding> either = findings(new ScriptedRun()
                .write("x", 1)
                .write("x", 2)
                .at(5)
                .inject("kill", "n1")
                .heal()
                .inject("partition", "n1")
                .heal()
                .read("n2", "x", 1));
        List<RunFinding> isolated = findings(new ScriptedRun()
                .write("x", 1)
                .write("x", 2)
                .at(5)
                .inject("partition", "n1")
                .heal()
                .read("n2", "x", 1));
        List<Baseline.Accepted> added = baseline("other").missing(either, "why", "");

        assertThat(TriageText.guesses(Map.of("runs/a", either), added))
                .singleElement()
                .asString()
                .startsWith("\"stale-read after isolation\" is a guess")
                .contains("shrink runs/a");
        assertThat(TriageText.guesses(Map.of("runs/a", either, "runs/b", isolated), added))
                .isEmpty();
    }

    @Test
    void an_accepted_loss_holds_for_other_workloads_and_not_for_other_faults() throws IOException {
        List<Baseline.Accepted> entries = baseline("other").missing(findings(lossIn("kill")), "why", "");
        assertThat(entries).flatExtracting(Baseline.Accepted::with).containsExactly("lost-write after restart");
        var loss = new Baseline("b", "", entries);

        assertThat(findings(new ScriptedRun().write("x", 1).fault(10, "kill").read("n1", "x", null)))
                .singleElement()
                .matches(loss::accepts);
        assertThat(findings(counterAfterKill(new ScriptedRun(), 0)))
                .singleElement()
                .matches(loss::accepts);
        assertThat(Triage.of(Map.of("", findings(lossIn("partition"))), loss).sentence())
                .contains("New: lost-write after isolation.");
        assertThat(findings(new ScriptedRun()
                        .write("x", 1)
                        .fault(10, "kill")
                        .read("n1", "x", null)
                        .read("n1", "x", 1)))
                .isNotEmpty()
                .noneMatch(loss::accepts);
    }

    @Test
    void no_accepted_loss_hides_a_value_that_nobody_wrote() throws IOException {
        for (Baseline loss : List.of(
                baseline("lost-write", "lost-write after restart"),
                baseline("lost-write", "stale-read", "wrong-sum", "wrong-state", "linearizability-violation"))) {
            for (int value : List.of(0, -999)) {
                assertThat(
                                findings(counterAfterKill(new ScriptedRun().add("n1", 0, 3), value)
                                                .members("n1", 2))
                                        .stream()
                                        .allMatch(loss::accepts))
                        .isEqualTo(value == 0);
                assertThat(findings(new ScriptedRun()
                                        .write("x", 0)
                                        .write("x", 1)
                                        .add("n1", 0, 3)
                                        .fault(10, "kill")
                                        .members("n1", 2)
                                        .read("n1", "x", value))
                                .stream()
                                .allMatch(loss::accepts))
                        .isEqualTo(value == 0);
            }
        }
    }

    @Test
    void a_short_counter_hides_no_impossible_one_that_follows() throws IOException {
        assertThat(findings(counterAfterKill(new ScriptedRun(), 0)
                        .call("n1", "counter-read", "'key':'c'", ",'value':-999")))
                .isNotEmpty()
                .noneMatch(baseline("lost-write", "lost-write after restart")::accepts)
                .noneMatch(baseline("wrong-sum", "wrong-sum after restart")::accepts);
    }

    @Test
    void an_entry_with_facts_accepts_a_symptom_without_facts_only_on_request() throws IOException {
        List<RunFinding> undated =
                RunFindings.of(new Violating().at(12, "long-lived-keys/lost").run());
        assertThat(undated).noneMatch(baseline("lost-write", "lost-write after restart")::accepts);

        List<RunFinding> both = Stream.concat(undated.stream(), findings(lossIn("kill")).stream())
                .toList();
        var accepted = new Baseline("b", "", baseline("other").missing(both, "why", ""));
        assertThat(both).allMatch(accepted::accepts);
        assertThat(findings(lossIn("partition"))).noneMatch(accepted::accepts);
    }

    @Test
    void an_older_entry_still_accepts_what_is_now_a_finding_of_its_own() throws IOException {
        Baseline older = baseline("lost-write", "missing-key");

        assertThat(findings(lossIn("kill")
                        .at(30)
                        .write("x", 1)
                        .read("n1", "x", null)
                        .read("n1", "x", 1)))
                .hasSize(2)
                .allMatch(older::accepts);
        assertThat(findings(new ScriptedRun()
                        .fault(10, "kill")
                        .write("x", 1)
                        .read("n1", "x", null)
                        .read("n1", "x", 1)))
                .hasSize(1)
                .noneMatch(older::accepts);
    }

    @Test
    void an_accepted_stale_read_hides_no_wrong_total_and_no_lost_transfer() throws IOException {
        Baseline stale = baseline("stale-read", "stale-read in read");

        assertThat(findings(staleBank(5, 3))).isNotEmpty().allMatch(stale::accepts);
        assertThat(findings(staleBank(3, 3))).anyMatch(finding -> !stale.accepts(finding));
        assertThat(findings(staleBank(5, 5))).anyMatch(finding -> !stale.accepts(finding));
    }

    /** After a transfer of 2 between two accounts of 5, a read shows 5 in the second, and a final read the total. */
    private static ScriptedRun staleBank(int firstInRead, int firstAtEnd) {
        String accounts = "'accounts':['b/a','b/b']";
        return new ScriptedRun(",'workloadPrefixes':{'b/':'bank'}")
                .write("x", 1)
                .write("x", 2)
                .read("n2", "x", 1)
                .read("n1", "x", 2)
                .call("n1", "open-accounts", accounts + ",'balance':5", "")
                .call("n1", "transfer", "'from':'b/a','to':'b/b','amount':2", ",'succeeded':true")
                .call(
                        "n2",
                        "balances",
                        accounts,
                        ",'balances':[{'account':'b/a','balance':" + firstInRead + "},{'account':'b/b','balance':5}]")
                .at(60)
                .call(
                        "n1",
                        "final-read",
                        "'prefix':'b/'",
                        ",'count':2,'kvs':[{'key':'b/a','value':'" + firstAtEnd + "'},{'key':'b/b','value':'"
                                + (10 - firstAtEnd) + "'}]");
    }

    @Test
    void crashes_with_one_message_differ_by_their_frames() throws IOException {
        new ScriptedRun().write("x", 1).judged(directory);
        Function<String, Supplier<Stream<String>>> log = function -> () -> Stream.of(
                "panic: nil map",
                "",
                "goroutine 1 [running]:",
                "example.org/toy/wal." + function + "()",
                "\t/src/wal.go:1 +0x1");
        List<RunFinding> findings = RunFindings.of(new Judge(Runnable::run, Duration.ofMinutes(1))
                .judge(
                        HistoryReader.read(directory.resolve("history.jsonl")),
                        List.of(new NodeLogs(Map.of("n1", log.apply("Open"), "n2", log.apply("Save"))))));

        assertThat(findings)
                .extracting(RunFinding::id)
                .containsExactlyInAnyOrder("crash: nil map at wal.Open", "crash: nil map at wal.Save");
        assertThat(findings).allMatch(baseline("crash: nil map")::accepts);
        assertThat(findings)
                .filteredOn(baseline("crash: nil map at wal.Open")::accepts)
                .hasSize(1);
    }

    @Test
    void frequent_faults_do_not_hide_a_rare_one() throws IOException {
        ScriptedRun run = new ScriptedRun().write("x", 1).fault(10, "kill").fault(20, "kill");
        Stream.of(30, 40, 50, 60, 70).forEach(second -> run.fault(second, "pause"));

        assertThat(cause(run.read("n1", "x", null)))
                .contains(
                        "cause: at 20.000 s, n1 was killed; at 50.000 s",
                        "at 70.000 s, n1 was paused; and 3 other faults (1 × kill, 2 × pause).");
    }
}
