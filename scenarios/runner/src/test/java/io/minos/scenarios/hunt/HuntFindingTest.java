package io.minos.scenarios.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.Triage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HuntFindingTest {
    private static RunFinding panicked(String summary) {
        return finding("node-logs", "panic", summary);
    }

    private static RunFinding crashLoop(String error) {
        return finding("recovery", "node-down", "n1 exited whenever it was started. n1 logged: " + error);
    }

    private static RunFinding finding(String check, String kind, String summary) {
        var result = new CheckResult(
                check,
                "",
                Verdict.INVALID,
                summary,
                List.of(new Anomaly(kind, summary, null, List.of(), List.of())),
                1,
                Map.of(),
                0);
        return RunFindings.of(new Judgement(
                        Judgement.FORMAT_VERSION,
                        Verdict.INVALID,
                        summary,
                        Map.of(),
                        List.of(result),
                        List.of(),
                        new Judgement.Availability(List.of(), List.of(), List.of()),
                        new Judgement.Counts(1, 1, 0, 0, Map.of())))
                .get(0);
    }

    /** Returns the findings of the runs 1, 2 and so on. */
    private static List<HuntFinding> hunted(List<RunFinding> oneForEachRun) {
        Map<String, List<RunFinding>> runs = new LinkedHashMap<>();
        oneForEachRun.forEach(finding -> runs.put(String.valueOf(runs.size() + 1), List.of(finding)));
        return Triage.of(runs, Baseline.NONE).fresh().stream()
                .map(item -> new HuntFinding(item, List.of(), List.of()))
                .toList();
    }

    @Test
    void crash_loops_with_different_errors_are_different_findings() {
        List<HuntFinding> findings = hunted(List.of(
                crashLoop("log.12 is empty"), crashLoop("No snapshot found"), crashLoop("log.300000001 is empty")));

        assertThat(findings).map(finding -> finding.item().runs()).containsExactly(List.of("1", "3"), List.of("2"));
    }

    @Test
    void the_month_and_the_role_at_the_start_of_a_line_make_no_second_finding() {
        List<HuntFinding> findings = hunted(List.of(
                crashLoop("358:S 31 Dec 2026 23:59:32.837 # Bad file format"),
                crashLoop("25802:M 01 Jan 2027 00:01:10.412 # Bad file format")));

        assertThat(findings).singleElement().extracting(HuntFinding::id).isEqualTo("crash: Bad file format");
    }

    @Test
    void panics_are_one_finding_only_if_their_messages_differ_in_nothing_but_numbers() {
        List<HuntFinding> findings = hunted(List.of(
                panicked("n1 logged: panic: tocommit(12) of 8e9e05c52164694d is out of range at 0xc000a1"),
                panicked("n2 logged: {\"level\":\"panic\",\"ts\":\"2026-01-01T10:00\",\"msg\":\"no snapshot\"}"),
                panicked("n3 logged: panic: tocommit(3407) of d365dac30d01fec8 is out of range at 0xc0ffee"),
                panicked("n1 logged: {\"level\":\"panic\",\"msg\":\"no snapshot\",\"path\":\"other\"}"),
                panicked("n1 logged: panic: runtime error: invalid memory address")));

        assertThat(findings)
                .map(finding -> finding.item().runs())
                .containsExactly(List.of("1", "3"), List.of("2", "4"), List.of("5"));
        assertThat(findings).map(HuntFinding::name).doesNotHaveDuplicates();
    }
}
