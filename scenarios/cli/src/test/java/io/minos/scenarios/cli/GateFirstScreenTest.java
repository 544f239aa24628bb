package io.minos.scenarios.cli;

import static io.minos.checker.verdict.Verdict.INVALID;
import static io.minos.checker.verdict.Verdict.UNKNOWN;
import static io.minos.checker.verdict.Verdict.VALID;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The page, the summary and the console say alike what was tested, and why the decision fell. */
class GateFirstScreenTest extends GateFixture {
    private void assertAllSay(String... sentences) throws IOException {
        String page = report("gate.html");
        String top = page.substring(page.indexOf("<body"), page.indexOf("Checks and faults by scenario"));
        assertThat(List.of(printed, top, report("gate.md").replace("\\", "")))
                .allSatisfy(text -> assertThat(text).contains(sentences));
    }

    @Test
    void a_sweep_is_one_run_and_its_crashes_are_faults() throws IOException {
        run("kills", 1).in("runs/plain");
        sweep("runs/sweep", VALID, INVALID, INVALID, INVALID);

        assertThat(gate("{}", "runs")).isEqualTo(DO_NOT_SHIP);

        assertAllSay(
                "etcd 3.6.17 failed its tests: the check watch fails.",
                "It showed in 1 run.",
                "2 runs with 2,000 operations: 1 passed, 1 failed.",
                "8 faults took effect: 4 × process kill, 4 × power cut.",
                "4 times: 1 recovered, 3 failed.");
        assertThat(printed).doesNotContain("not counted");
        assertThat(report("gate.html")).contains("in 1 run of 2.", ">✗1<");
        assertThat(json("gate.json").path("runs").findValuesAsText("outcome")).containsExactly("invalid", "valid");
        assertThat(json("gate.json").path("cleanRuns").asInt()).isEqualTo(1);
    }

    @Test
    void a_state_without_a_verdict_is_no_fault_and_its_sweep_decides_whether_it_matters() throws IOException {
        sweep("passed", VALID, VALID, VALID, VALID, UNKNOWN);
        sweep("failed", INVALID, UNKNOWN);

        assertThat(gate("faults: 5", "passed")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("faults: 4", "passed")).isEqualTo(SHIP);
        assertAllSay("5 times: 4 recovered, 1 gave no verdict.");
        assertThat(gate("faults: 0" + WAIVER, "failed")).isEqualTo(NOT_ENOUGH);
        Files.delete(directory.resolve("passed/sweep.json"));
        assertThat(gate("faults: 0", "passed")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_run_that_sweeps_shows_its_power_cuts() throws IOException {
        run("smoke", 1)
                .passing("sweep", Map.of("states", 9, "recovered", 9, "powerCuts", 7, "kills", 2))
                .in("runs/1");

        assertThat(gate("{}", "runs")).isEqualTo(SHIP);

        assertAllSay("9 faults took effect: 7 × power cut, 2 × process kill.", "9 times: 9 recovered.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {failed: 0, runs: 3}   | passed 2 runs, but that may prove nothing: it failed 0 of 3 runs before the fix.
            {failed: 1, runs: 10}  | passed 2 runs, but that proves little: it failed 1 of 10 runs before the fix
            {failed: 20, runs: 20} | passed 2 runs; it failed 20 of 20 runs before the fix
            """)
    void a_ship_says_what_the_pass_of_a_regression_is_worth(String rate, String sentence) throws IOException {
        regressions("runs", rate, VALID);

        assertThat(gate("{}", "runs")).isEqualTo(sentence.contains("but") ? NOT_ENOUGH : SHIP);
        assertThat(gate(waiving("weak-regression"), "runs")).isEqualTo(SHIP);

        assertAllSay("The regression test old-bug " + sentence);
    }

    @Test
    void a_regression_without_a_recorded_rate_may_prove_nothing() throws IOException {
        run("kills", 1).in("runs/1");
        write(directory.resolve("runs/1/scenario.yaml"), "description: \"regression test for lost-write\"\n");

        gate("{}", "runs");

        assertAllSay("The regression test kills passed 1 run, but that may prove nothing");
    }

    @Test
    void the_headline_names_each_kind_of_reason_and_counts_none() throws IOException {
        run("kills", 1).verdict(INVALID).measuring(1000, 9).in("bad/1");
        run("kills", 1).in("few/1");
        run("kills", 2).verdict(UNKNOWN).in("few/2");

        gate("limits: {withoutSuccess: 5s}", "bad");
        assertAllSay(
                "failed its tests: the check watch fails; an outage lasted longer than the policy allows.",
                "The longest outage of all requests was 9 s; the policy allows 5 s.");
        gate("scenarios: {kills: 2}", "few");
        assertAllSay("not enough to decide: too many runs gave no verdict; a required scenario has too few runs.");
    }

    @Test
    void the_legend_has_no_number() throws IOException {
        run("kills", 1).verdict(INVALID).in("runs/1");

        gate("{}", "runs");

        assertThat(report("gate.html").replaceFirst("(?s).*<p class=\"key\">(.*?)</p>.*", "$1"))
                .contains("runs that violated it")
                .doesNotContainPattern("\\d");
    }

    @Test
    void a_plain_run_of_a_regression_has_its_rate() throws IOException {
        run("kills", 1).with("repeatRate", Map.of("failed", 3, "runs", 5)).in("runs/1");

        gate("{}", "runs");
        assertAllSay("it failed 3 of 5 runs before the fix");
    }

    @Test
    void after_a_violation_no_check_that_found_it_is_ok_and_no_more_runs_are_advised() throws IOException {
        run("kills", 1).verdict(INVALID).in("runs/1");
        run("kills", 2).in("runs/2");

        assertThat(gate("checks: [watch]", "runs", "--verbose")).isEqualTo(DO_NOT_SHIP);
        assertThat(printed).containsPattern("ran +checks +watch");
        assertThat(report("gate.md")).contains("### ! Check watch");
        assertThat(List.of(printed, report("gate.html"), report("gate.md")))
                .allSatisfy(text -> assertThat(text).doesNotContain("passing run", "more runs"));
    }
}
