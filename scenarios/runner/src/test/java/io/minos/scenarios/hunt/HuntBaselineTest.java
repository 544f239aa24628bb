package io.minos.scenarios.hunt;

import static io.minos.scenarios.hunt.FakeHuntRunner.KNOWN;
import static io.minos.scenarios.hunt.FakeHuntRunner.violating;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Ruling;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.os.FileTrees;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HuntBaselineTest extends HuntFixture {
    private static HuntLimits failingFast(int runs) {
        return new HuntLimits(Optional.empty(), runs, Duration.ofMinutes(1), true);
    }

    @Test
    void an_accepted_finding_is_not_shrunk_and_ends_nothing_until_its_entry_is_removed() throws Exception {
        runner.behaviours.put(1L, violating("gap"));
        runner.behaviours.put(2L, violating("gap"));
        accept("watch/gap", "lost-write");

        assertThat(hunt(failingFast(3))).isZero();

        assertThat(runner.performed).hasSize(3);
        assertThat(runner.shrinkBudgets).isEmpty();
        assertThat(printed()).contains("Known: watch/gap, in 2 runs.", "did not occur: lost-write");
        assertThat(json().path("ending").asText()).isEqualTo("invalid");
        assertThat(json().at("/triage/unused/0").asText()).isEqualTo("lost-write");
        assertThat(out.resolve("junit.xml")).content().contains("errors=\"0\" skipped=\"2\" failures=\"0\"");
        assertThat(out.resolve("hunt.html")).content().contains("<summary>Known: watch/gap</summary>");
        assertThat(run(1).resolve("nodes").toFile().list()).containsExactly("n1.log");
        assertThat(run(2).resolve("history.jsonl")).doesNotExist();

        accept();
        assertThat(hunt(failingFast(3))).isEqualTo(1);
        assertThat(runner.shrinkBudgets).hasSize(1);
    }

    @Test
    void an_accepted_finding_hides_neither_a_further_symptom_nor_a_bug_of_the_profile() throws Exception {
        runner.behaviours.put(1L, violating("reliable"));
        runner.behaviours.put(2L, violating("reliable", "atomic", KNOWN));
        accept("lost-watch-event");

        assertThat(hunt(failingFast(9))).isEqualTo(1);

        assertThat(runner.performed).containsExactly(1L, 2L);
        assertThat(json().at("/triage/new").findValuesAsText("id")).containsOnly("watch/atomic", "issue 1");
        assertThat(run(2).resolve("nodes/n1.data")).exists();
    }

    @Test
    void an_accepted_run_is_no_pass_if_it_was_cut_short_or_minos_failed_or_its_result_is_gone() throws Exception {
        List<Anomaly> gap = List.of(new Anomaly("gap", "A gap.", null, List.of(), List.of()));
        runner.behaviours.put(
                1L,
                (run, seed) -> FakeHuntRunner.judge(
                        run, seed, Verdict.INVALID, gap, Map.of(), Map.of(Ruling.ALSO_UNKNOWN, "it ran out of time")));
        runner.behaviours.put(
                2L,
                (run, seed) -> FakeHuntRunner.judge(
                        run,
                        seed,
                        Verdict.INVALID,
                        gap,
                        Map.of(Judgement.HARNESS_FAILURES, List.of("A check crashed"))));
        accept("watch/gap");

        assertThat(hunt(runs(1))).isEqualTo(2);
        assertThat(out.resolve("summary.md")).content().contains("no pass: watch: it ran out of time");
        FileTrees.delete(run(1));
        assertThat(hunt(runs(1))).isEqualTo(2);
        assertThat(hunt(runs(2))).isEqualTo(255);
    }
}
