package io.minos.reports.gate;

import static io.minos.reports.gate.GatedRuns.clean;
import static io.minos.reports.gate.GatedRuns.evidence;
import static io.minos.reports.gate.GatedRuns.policy;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.measure.plan.PlanAccount.Stretch;
import io.minos.checker.measure.plan.PlanAccount.Tally;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Caveats;
import io.minos.reports.Headline;
import io.minos.reports.Summary;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The reports and the gate read the same account of a run's plan. */
class GatedPlansTest {

    private static final PlanAccount KEPT = new PlanAccount(
            new Tally(9, 9),
            Map.of("kill", new Tally(22, 22)),
            0,
            List.of(),
            new Tally(10, 10),
            new Tally(20_000, 20_000),
            List.of());
    private static final PlanAccount MISSED = new PlanAccount(
            new Tally(9, 1),
            Map.of("kill", new Tally(22, 3)),
            2,
            List.of(new Stretch("f1 (kill of n1)", 200, 14_000)),
            new Tally(10, 2),
            new Tally(20_000, 4_000),
            List.of("n3"));

    private static RecordedRun with(PlanAccount account) {
        Judgement old = clean("run").judgement();
        Map<String, Object> facts = new HashMap<>(old.run());
        facts.put("durationMillis", 20_000);
        account.addTo(facts);
        return new RecordedRun(
                clean("run").directory(),
                new Judgement(
                        1,
                        old.verdict(),
                        old.reason(),
                        facts,
                        old.checks(),
                        old.faults(),
                        old.availability(),
                        old.counts()));
    }

    private static List<Finding> findings(String rule, RecordedRun... runs) {
        return Gate.decide(policy("policy.yaml"), evidence(GatedRuns.runs(runs)), List.of(), Clock.systemUTC())
                .findings()
                .stream()
                .filter(finding -> finding.title().startsWith(rule))
                .toList();
    }

    @Test
    void a_pass_says_in_its_last_line_how_it_departed_from_its_plan() {
        Judgement judgement = with(MISSED).judgement();

        assertThat(Headline.of(judgement).line())
                .endsWith("The run departed from its plan: 1 of 9 episodes completed,"
                        + " 3 of 22 planned faults took effect, 2 faults lasted far longer, Minos saw 2 of 10 recoveries, the load"
                        + " lasted 4 s of 20 s. It was not shown that n3 caught up.");
        assertThat(Caveats.of(judgement).toString())
                .contains("kill 3 of 22", "took 14 s in place of 200 ms; and 1 more");
        assertThat(Summary.markdown(judgement))
                .contains("| Episodes completed | 9 | 1 |")
                .doesNotContain("Plan account");
        assertThat(Summary.markdown(judgement)).contains("| 20 s | 4 s |");
        assertThat(Summary.markdown(with(KEPT).judgement())).contains("| 20 s | at least 20 s |");
        assertThat(Headline.of(with(KEPT).judgement()).line()).doesNotContain("plan");
    }

    @Test
    void the_gate_counts_the_load_that_happened_and_lists_the_departures() {
        assertThat(new Provenance(with(MISSED)).duration()).contains(Duration.ofSeconds(4));
        assertThat(new Provenance(with(KEPT)).duration()).contains(Duration.ofSeconds(20));
        assertThat(findings("doubt departed-from-plan", with(MISSED)))
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .containsOnlyOnce("3 of 22 planned faults");
        assertThat(findings("doubt departed-from-plan", with(KEPT))).isEmpty();
        assertThat(findings("doubt", with(MISSED)))
                .allMatch(doubt -> doubt.verdict() == Verdict.UNKNOWN)
                .extracting(Finding::subject)
                .containsExactly("departed-from-plan", "unproved-recovery");
        assertThat(findings(
                        "doubt",
                        with(new PlanAccount(
                                KEPT.episodes(),
                                KEPT.injections(),
                                2,
                                MISSED.mostStretched(),
                                KEPT.recoveries(),
                                KEPT.loadMillis(),
                                List.of()))))
                .as("longer faults are no less evidence")
                .isEmpty();
    }

    @Test
    void no_allowance_for_undecided_runs_covers_an_exit_that_may_be_a_bug() {
        var logs = new CheckResult(
                "node-logs",
                "No panics.",
                Verdict.UNKNOWN,
                "n1 exited",
                List.of(),
                0,
                Map.of(CheckResult.TO_CONFIRM, List.of("n1 exited")),
                1);
        RecordedRun exited = GatedRuns.run("exited", "hunt", "3.5.36", Verdict.UNKNOWN, List.of(logs), 5);

        assertThat(findings("toConfirm", clean("run"), exited))
                .extracting(Finding::verdict)
                .containsExactly(Verdict.UNKNOWN);
        assertThat(findings("toConfirm", clean("run"), GatedRuns.unknown("short")))
                .isEmpty();
    }
}
