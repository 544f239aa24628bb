package io.minos.reports.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.finding.relaxation.Relaxation;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.reports.text.AnomalyText;
import io.minos.reports.text.PassLimit;
import io.minos.reports.text.Sighting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a finding is called, and what it shows of its numbers. */
class FindingNamesTest {
    private static final int SEEDS = Integer.getInteger("minos.histories", Boolean.getBoolean("minos.deep") ? 30 : 3);
    private static final String NOT_DURABLE = ",'promises':{'reads':'linearizable','isolation':'strict-serializable',"
            + "'durable':false,'settleMillis':1000%s}";

    @TempDir
    Path directory;

    private static Stream<Anomaly> anomalies(Judgement run) {
        return run.checks().stream().flatMap(check -> check.anomalies().stream());
    }

    private static List<String> ids(Judgement run) {
        return RunFindings.of(run).stream().map(RunFinding::id).toList();
    }

    /** Adds each positive number to a counter, and reads each other one as the negated sum. */
    private static ScriptedRun counter(int... numbers) {
        var run = new ScriptedRun(",'workloadPrefixes':{'n/':'counter'}");
        for (int number : numbers) {
            if (number > 0) run.call("n1", "counter-add", "'key':'n/1','delta':" + number, "");
            else run.call("n1", "counter-read", "'key':'n/1'", ",'value':" + -number);
        }
        return run;
    }

    private static ScriptedRun endingAt(ScriptedRun run, int... sums) {
        for (int node = 0; node < sums.length; node++) {
            run.call(
                    "n" + (node + 1),
                    "final-read",
                    "'prefix':'n/'",
                    ",'count':1,'kvs':[{'key':'n/1','value':'" + sums[node] + "'}]");
        }
        return run;
    }

    /** Clients cannot tell some bugs apart. A name must then come with the true one as a further explanation. */
    @Tag("long")
    @Tag("oracle")
    @ParameterizedTest
    @CsvSource({
        "stale-read, r/, true",
        "stale-read, n/, true",
        "stale-read, s/, true",
        "stale-read, r/ n/ s/, true",
        "lost-write, n/, true",
        "lost-write, s/, true",
        "lost-write, r/ n/ s/, true",
        "lost-write, r/, false",
        "duplicate-write, r/ n/ s/, true",
        "failed-write-applied, s/, true",
        "failed-write-applied, r/ n/ s/, false",
        "lost-update, r/, true",
        "wrong-refusal, r/, true"
    })
    void a_store_with_one_deviation_gets_that_name_or_a_symptom(String deviation, String prefixes, boolean isDistinct)
            throws IOException {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < SEEDS; i++) {
            long seed = 7919 * (Long.getLong("minos.seed", 1) + i);
            Judgement run = new DeviatingStore(seed, deviation, List.of(prefixes.split(" ")))
                    .run()
                    .judged(directory);
            assertThat(run.harnessFailures()).isEmpty();
            List<String> own = ids(run).stream().filter(Relaxation::isName).toList();
            boolean isAdmitted = !isDistinct
                    && anomalies(run)
                            .map(one -> one.prelude().origin())
                            .map(Origin::explanations)
                            .flatMap(List::stream)
                            .anyMatch(facts -> facts.stream().allMatch(fact -> fact.startsWith(deviation)));
            assertThat(own).as("seed %d", seed).allMatch(name -> name.equals(deviation) || isAdmitted);
            List<RunFinding> findings = RunFindings.of(run);
            assertThat(findings).allMatch(new Baseline("b", "", Baseline.NONE.missing(findings, "why", ""))::accepts);
            names.addAll(own);
        }
        assertThat(names).contains(deviation);
    }

    /** The search for losses alone gives up on this counter, and stale reads and losses together explain it. */
    @Test
    void a_relaxation_that_only_a_failed_search_needs_names_no_other_key() throws IOException {
        var store = new DeviatingStore(8_342_649_711_720L, "lost-write", List.of("r/", "n/", "s/"));
        assertThat(ids(store.run().judged(directory))).contains("lost-write").doesNotContain("stale-read");
    }

    @Test
    void a_sum_that_is_too_low_is_never_a_duplicate_write() throws IOException {
        // The leap from 1 to 4 takes a duplicate, although the sum stays far below what was acknowledged.
        Judgement run = endingAt(counter(100, 1, -1, 2, -5, 2, -7), 7).judged(directory);
        assertThat(ids(run)).contains("lost-write").doesNotContain("duplicate-write");
        assertThat(anomalies(run))
                .anyMatch(one -> one.prelude().origin().relaxations().contains("duplicate-write"))
                .anyMatch(one -> one.summary()
                        .equals("The counter n/1 ended at 7, although additions of 105 were acknowledged."));
    }

    @Test
    void a_sum_that_falls_back_after_a_duplicate_is_no_lost_write() throws IOException {
        assertThat(ids(endingAt(counter(5, -10, -5), 5).judged(directory))).containsExactly("duplicate-write");
    }

    @Test
    void a_final_read_that_lags_is_neither_a_duplicate_nor_a_loss() throws IOException {
        Judgement run = new ScriptedRun()
                .write("x", 1)
                .write("x", 2)
                .read("n2", "x", 1)
                .read("n1", "x", 2)
                .finalReads(false, 2, 1, 2)
                .judged(directory);
        assertThat(ids(run)).containsExactly("stale-read", "linearizability-violation");
        assertThat(RunFindings.of(run).get(1).summary()).startsWith("The final reads disagree on x");
        Judgement counted = endingAt(counter(5, 3, -8), 8, 5).judged(directory);
        assertThat(ids(counted)).containsExactly("wrong-sum");
        assertThat(Headline.of(counted).sentence()).startsWith("Impossible counter value");
    }

    @Test
    void a_relaxation_whose_order_the_verifier_rejects_is_no_name() throws IOException {
        // The new value is read before the expected one is written, so the comparison has seen no earlier state.
        String request = "'key':'x','expect':'2','value':'3'";
        Judgement run = new ScriptedRun()
                .write("x", 1)
                .event("1", "n1", "invoke", "cas", request)
                .read("n1", "x", 3)
                .write("x", 2)
                .event("1", "n1", "ok", "cas", request + ",'succeeded':true")
                .read("n1", "x", 2)
                .judged(directory);
        assertThat(anomalies(run))
                .anyMatch(one -> one.prelude().origin().explanations().stream()
                        .anyMatch(List.of("lost-update without a fault")::equals));
        assertThat(ids(run)).containsExactly("linearizability-violation");
    }

    @Test
    void a_guess_from_the_last_response_is_no_name_and_its_baseline_still_holds() throws IOException {
        // Where a fault excuses violations, there is no search for relaxations.
        Judgement run = new ScriptedRun(",'promises':{'reads':'linearizable','isolation':'strict-serializable',"
                        + "'durable':true,'settleMillis':1000,'except':['pause']}")
                .write("x", 1)
                .compareAndSet("x", 1, 2)
                .compareAndSet("x", 1, 3)
                .fault(10, "pause")
                .judged(directory);
        var entry = new Baseline.Accepted("lost-update", "", List.of("lost-update without a fault"), "why", "");
        assertThat(RunFindings.of(run))
                .singleElement()
                .matches(new Baseline("b", "", List.of(entry))::accepts)
                .extracting(RunFinding::id)
                .isEqualTo("linearizability-violation");
    }

    @Test
    void a_sum_that_a_failed_addition_explains_too_is_no_duplicate_write() throws IOException {
        String addition = "'key':'n/1','delta':5";
        ScriptedRun run = counter(5)
                .event("1", "n1", "invoke", "counter-add", addition)
                .event("1", "n1", "fail", "counter-add", addition);
        Judgement judged = endingAt(run, 10).judged(directory);
        assertThat(ids(judged)).containsExactly("wrong-sum");
        var entry = new Baseline.Accepted("duplicate-write", "", List.of("duplicate-write without a fault"), "why", "");
        assertThat(RunFindings.of(judged)).allMatch(new Baseline("b", "", List.of(entry))::accepts);
        assertThat(AnomalyText.of(anomalies(judged).findFirst().orElseThrow(), AnomalyText.WIDTH))
                .anyMatch(line -> line.startsWith("The clients would have seen the same if")
                        && line.contains("failed writes had taken effect")
                        && line.contains("effect twice"));
    }

    @Test
    void a_wrong_sum_shows_the_last_right_read_and_the_latest_additions() throws IOException {
        Judgement run = counter(4, -4, 1, 1, 1, 1, 1, 1, 2, 3, -20).judged(directory);
        Anomaly anomaly = anomalies(run).findFirst().orElseThrow();
        assertThat(Sighting.of(anomaly))
                .isEqualTo("A client of n1 read 20 in the counter n/1, although additions of"
                        + " only 15 can have succeeded by then.");
        assertThat(anomaly.calls()).extracting(Call::index).containsExactly(3L, 9L, 11L, 13L, 15L, 17L, 19L, 21L);
        assertThat(AnomalyText.of(anomaly, AnomalyText.WIDTH))
                .contains(
                        "Before #21 began, the store had acknowledged 9 additions of 15 in all.",
                        "From #3, which read 4, to #21, which read 20, the sum changed by 16, while clients made 8 additions"
                                + " of 11 in all.",
                        "The picture leaves out 2 earlier additions.");
        assertThat(Files.readString(Reports.write(directory, run).html()))
                .contains("<b>add 3 to n/1</b>", "<p>Before #21 began");
    }

    @Test
    void a_read_that_only_a_concurrent_addition_makes_look_right_is_not_the_last_right_one() throws IOException {
        String slow = "'key':'n/1','delta':5";
        ScriptedRun run = counter(1, -1)
                .event("1", "n1", "invoke", "counter-add", slow)
                .call("n1", "counter-add", "'key':'n/1','delta':2", "")
                .call("n1", "counter-read", "'key':'n/1'", ",'value':5")
                .event("1", "n1", "ok", "counter-add", slow)
                .call("n1", "counter-read", "'key':'n/1'", ",'value':10");
        assertThat(anomalies(run.judged(directory)).findFirst().orElseThrow().steps())
                .anyMatch(step -> step.startsWith("From #3, which read 1,")
                        && step.contains("by 9, while clients made 2 additions of 7"));
    }

    private static String limits(Judgement run) {
        return PassLimit.of(run).stream().map(PassLimit::text).collect(Collectors.joining());
    }

    private Judgement lossUnder(String lostUnder, String... faults) throws IOException {
        ScriptedRun run = new ScriptedRun(NOT_DURABLE.formatted(lostUnder))
                .add("n1", 0, 3)
                .fault(10, faults[0])
                .members("n1", 2);
        if (faults.length > 1) run.fault(20, faults[1]).members("n1", 2);
        return run.judged(directory);
    }

    @Test
    void a_loss_that_no_crash_excuses_is_unknown_until_the_guarantees_name_its_fault() throws IOException {
        for (Judgement run : List.of(lossUnder("", "latency"), lossUnder("", "latency", "kill"))) {
            assertThat(run.checksWithLostWrites())
                    .extracting(CheckResult::verdict)
                    .doesNotContain(Verdict.VALID);
            assertThat(run.checks())
                    .extracting(CheckResult::reason)
                    .anyMatch(reason ->
                            reason.contains("latency, which ends no process") && reason.contains("[kill, power-cut]"));
        }
        assertThat(lossUnder(",'lostUnder':['kill','power-cut']", "latency").verdict())
                .isEqualTo(Verdict.INVALID);
        for (Judgement run :
                List.of(lossUnder("", "kill", "latency"), lossUnder(",'lostUnder':['latency']", "latency"))) {
            assertThat(limits(run)).contains("lost at least 1 write").doesNotContain("lostUnder");
        }
    }
}
