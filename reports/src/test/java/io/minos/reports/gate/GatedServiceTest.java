package io.minos.reports.gate;

import static io.minos.reports.gate.GatedRuns.evidence;
import static io.minos.reports.gate.GatedRuns.policy;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Availability;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.ServiceLevels;
import io.minos.checker.verdict.ServiceLevels.LongestOutage;
import io.minos.checker.verdict.ServiceLevels.Period;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Headline;
import io.minos.reports.Summary;
import io.minos.reports.runs.RecordedRun;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reports and the gate read the same figures of a run's service. */
class GatedServiceTest {
    private static final long MILLI = 1_000_000;
    private static final Period STEADY =
            new Period(4000 * MILLI, 500, 0, 500, 300, 200, 2 * MILLI, 9 * MILLI, Map.of(), Map.of());
    private static final Period FAILING = new Period(
            4000 * MILLI,
            100,
            60,
            40,
            40,
            0,
            3 * MILLI,
            1000 * MILLI,
            Map.of("timeout", 50L, "no-leader", 10L),
            Map.of("n1", 60L));
    private static final Period SLOW =
            new Period(4000 * MILLI, 40, 0, 40, 20, 20, 600 * MILLI, 700 * MILLI, Map.of(), Map.of());

    private static RecordedRun with(ServiceLevels service) {
        RecordedRun clean = GatedRuns.clean("run");
        Judgement old = clean.judgement();
        return new RecordedRun(
                clean.directory(),
                new Judgement(
                        1,
                        old.verdict(),
                        old.reason(),
                        old.run(),
                        old.checks(),
                        old.faults(),
                        new Availability(List.of(), List.of(), List.of(), service),
                        old.counts()));
    }

    private static List<Finding> findings(String rule, RecordedRun run) {
        var policy = policy(
                "",
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                0,
                Map.of(Measure.WRITES_AGAIN, Duration.ofSeconds(1)),
                null,
                null,
                List.of());
        return Gate.decide(policy, evidence(GatedRuns.runs(run)), List.of(), Clock.systemUTC()).findings().stream()
                .filter(finding -> finding.title().startsWith(rule))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            VALID,   WRITES_AGAIN,    900,  1000, false, The longest outage of writes was 1 s
            INVALID, WRITES_AGAIN,    1001, 1100, false, The longest outage of writes was
            INVALID, WRITES_AGAIN,    9000, 9000, true,  The longest outage of writes was 9 s
            UNKNOWN, WRITES_AGAIN,    900,  1100, false, The longest outage of writes was between 900 ms and
            UNKNOWN, WRITES_AGAIN,    500,  500,  true,  had not ended when its run did
            UNKNOWN, WITHOUT_SUCCESS, 10,   10,   false, No counted run measured the outage of writes
            """)
    void a_limit_of_one_second_is_met_only_by_an_upper_bound(
            Verdict expected, Measure measured, long least, long most, boolean open, String says) {
        var longest = Map.of(measured, new LongestOutage(least * MILLI, most * MILLI, open));

        List<Finding> findings = findings(
                "limits", with(new ServiceLevels(longest, List.of(), null, null, null, null, List.of(), null, null)));

        assertThat(findings).extracting(Finding::verdict).containsExactly(expected);
        assertThat(findings.get(0).says()).contains(says);
    }

    @Test
    void a_degraded_store_is_named_by_the_last_line_and_by_the_gate() {
        RecordedRun slow =
                with(new ServiceLevels(Map.of(), List.of(), STEADY, FAILING, SLOW, SLOW, List.of(), null, null));
        RecordedRun recovered =
                with(new ServiceLevels(Map.of(), List.of(), STEADY, FAILING, STEADY, null, List.of(), null, null));

        String figures =
                "10 requests a second at a median of 600 ms, against 125 requests a second at a median of 2.0 ms";
        assertThat(Headline.of(slow.judgement()).line()).contains(figures);
        assertThat(findings("doubt degraded", slow))
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .contains(figures);
        assertThat(Headline.of(recovered.judgement()).line()).doesNotContain("steady state");
        assertThat(findings("doubt degraded", recovered)).isEmpty();
        assertThat(findings("doubt", slow)).extracting(Finding::verdict).containsExactly(Verdict.UNKNOWN);
    }

    @Test
    void a_summary_shows_the_periods_side_by_side_with_errors_and_members_that_did_not_recover() {
        RecordedRun run =
                with(new ServiceLevels(Map.of(), List.of(), STEADY, FAILING, SLOW, SLOW, List.of("n1"), null, null));

        assertThat(Summary.markdown(run.judgement()))
                .contains(
                        "| Before the faults | During the faults | After the last heal | At the end |",
                        "(60 of 100) | none | none |",
                        "timeout: 50, no-leader: 10",
                        "n1 was not seen to recover");
    }
}
