package io.minos.scenarios.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.suite.Ending;
import java.util.List;
import org.junit.jupiter.api.Test;

class HuntFindingTest {
    private static HuntedRun panicked(long seed, String summary) {
        var violation = new HuntedRun.SeenViolation("node-logs/none/panic", summary, null);
        return new HuntedRun(seed, Ending.INVALID, "", "", List.of(violation), null, "", false);
    }

    private static HuntedRun crashLoop(long seed, String error) {
        var violation = new HuntedRun.SeenViolation("recovery/read/node-down",
                "n" + seed + " exited whenever it was started. n" + seed + " logged: " + error, null);
        return new HuntedRun(seed, Ending.INVALID, "", "", List.of(violation), null, "", false);
    }

    @Test
    void crash_loops_with_different_errors_are_different_findings() {
        List<HuntFinding> findings = HuntFinding.in(List.of(crashLoop(1, "log.12 is empty"),
                crashLoop(2, "No snapshot found"), crashLoop(3, "log.300000001 is empty")));

        assertThat(findings).map(finding -> finding.runs().stream().map(HuntedRun::seed).toList())
                .containsExactly(List.of(1L, 3L), List.of(2L));
    }

    @Test
    void the_month_and_the_role_at_the_start_of_a_line_make_no_second_finding() {
        List<HuntFinding> findings = HuntFinding.in(List.of(crashLoop(1, "358:S 31 Dec 2026 23:59:32.837 # Bad file format"),
                crashLoop(2, "25802:M 01 Jan 2027 00:01:10.412 # Bad file format")));

        assertThat(findings).singleElement().extracting(finding -> finding.symptom().message()).isEqualTo("Bad file format");
    }

    @Test
    void panics_are_one_finding_only_if_their_messages_differ_in_nothing_but_numbers() {
        List<HuntFinding> findings = HuntFinding.in(List.of(
                panicked(1, "n1 logged: panic: tocommit(12) of 8e9e05c52164694d is out of range at 0xc000a1"),
                panicked(2, "n2 logged: {\"level\":\"panic\",\"ts\":\"2026-01-01T10:00\",\"msg\":\"no snapshot\"}"),
                panicked(3, "n3 logged: panic: tocommit(3407) of d365dac30d01fec8 is out of range at 0xc0ffee"),
                panicked(4, "n1 logged: {\"level\":\"panic\",\"msg\":\"no snapshot\",\"path\":\"other\"}"),
                panicked(5, "n1 logged: panic: runtime error: invalid memory address")));

        assertThat(findings).map(finding -> finding.runs().stream().map(HuntedRun::seed).toList())
                .containsExactly(List.of(1L, 3L), List.of(2L, 4L), List.of(5L));
        assertThat(findings).map(HuntFinding::name).doesNotHaveDuplicates();
        assertThat(findings).map(HuntFinding::fingerprint).containsOnly("node-logs/none/panic");
    }
}
