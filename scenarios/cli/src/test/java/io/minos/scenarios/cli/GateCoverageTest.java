package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.Verdict;
import io.minos.client.coverage.CoverageRows;
import io.minos.scenarios.campaign.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the gate and a campaign make of the coverage tables of their runs. */
class GateCoverageTest extends GateFixture {
    /** Returns a table in which these rows were sent 100 times and answered 60 times, 5 of them under the fault. */
    private static ApiCoverage answered(String kind, List<String> names) {
        Map<String, ApiCoverage.Row> rows = new LinkedHashMap<>();
        CoverageRows.names()
                .forEach(name -> rows.put(
                        name,
                        names.contains(name)
                                ? new ApiCoverage.Row(100, 60, Map.of(kind, 9L), Map.of(kind, 5L), "")
                                : new ApiCoverage.Row(0, 0, Map.of(), Map.of(), CoverageRows.reason(name))));
        return new ApiCoverage(rows);
    }

    private void twoRuns() {
        run("kills", 1)
                .covering(answered("kill", List.of("Range", "Range.limit")))
                .in("runs/1");
        run("pauses", 1).covering(answered("pause", List.of("Range", "Put"))).in("runs/2");
    }

    @Test
    void the_runs_of_the_candidate_meet_a_demand_together() {
        twoRuns();

        assertThat(gate(
                        "coverage: [range.LIMIT, Put, {answered: Range, times: 120}, "
                                + "{answered: [Range], times: 5, under: [kill, pause]}]",
                        "runs"))
                .isEqualTo(SHIP);
        assertThat(printed).contains("Range: It was answered 120 times; the policy demands 120.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Range.keys_only                              | Range.keys_only: It was never sent; the policy demands 1.
            {answered: Range, times: 121}                | It was sent 200 times and answered 120 times
            {answered: Range, times: 6, under: kill}     | under kill: It was sent 9 times and answered 5 times
            {answered: Put, under: [kill, pause]}        | rarely: Put under kill (never sent); the
            {answered: Put, under: partition}            | No counted run sent anything under an effective partition
            Put.*                                        | Put.key (never sent), Put.value
            all                                          | more; the policy demands 1.
            RangeStream.*                                | No workload sends RangeStream. The workloads send
            """)
    void missing_coverage_is_not_enough_evidence(String demand, String says) {
        twoRuns();

        assertThat(gate("coverage: [" + demand + "]", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains(says);
    }

    @Test
    void all_means_what_the_workloads_can_get_answered() {
        run("kills", 1)
                .covering(answered(
                        "kill",
                        CoverageRows.names().stream()
                                .filter(CoverageRows::isAnswerable)
                                .toList()))
                .in("runs/1");

        assertThat(gate("coverage: [{answered: all, under: kill}]", "runs")).isEqualTo(SHIP);
    }

    @Test
    void runs_that_do_not_count_cover_nothing() {
        run("kills", 1).in("runs/old");
        run("kills", 2)
                .covering(answered("kill", List.of("Put")))
                .verdict(Verdict.UNKNOWN)
                .in("runs/unknown");
        run("kills", 3)
                .covering(answered("kill", List.of("Put")))
                .of("3.5.1", REBUILD)
                .in("runs/other");

        assertThat(gate("{targets: [etcd 3.6], unknown: 1}", "runs")).isEqualTo(SHIP);
        assertThat(gate("{targets: [etcd 3.6], unknown: 1, coverage: [Put]}", "runs"))
                .isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("There is no coverage table in 1 counted run");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [Range.limt]                     | (did you mean Range.limit?)
            [keys_only]                      | (did you mean Range.keys_only?)
            [KV/Put]                         | (did you mean Put?)
            [Rnage.*]                        | (did you mean Range?)
            [{answered: Put, under: kil}]    | (did you mean kill?)
            [{answered: Put, under: []}]     | coverage[0].under is empty
            [{answered: Put, under: }]       | coverage[0].under is missing
            [{answered: Put, times: 0}]      | coverage[0].times must be a whole number of at least 1
            [{answered: Put, times: }]       | coverage[0].times has no value
            [{under: kill}]                  | coverage[0].answered is missing
            [null]                           | coverage[0] must be a plain value
            Put                              | coverage must be a list
            """)
    void a_wrong_demand_is_refused_in_one_line(String demands, String says) {
        twoRuns();

        assertThat(gate("coverage: " + demands, "runs")).isEqualTo(Main.USAGE);
        assertThat(printed.strip()).contains(says).hasLineCount(1);
    }

    @Test
    void a_draft_demands_the_rpcs_that_were_answered_often() {
        twoRuns();

        assertThat(minos("gate", "--init", "runs")).isZero();
        String draft = printed;
        assertThat(draft).contains("coverage: [Range]");
        assertThat(gate(draft, "runs")).isEqualTo(SHIP);
    }

    @Test
    void the_summary_of_a_campaign_merges_its_runs_also_after_it_was_resumed() throws IOException {
        var rpcs = List.of("Range", "Put", "Txn", "Range").iterator();
        campaign("night", Shard.WHOLE, run -> run.covering(answered("kill", List.of(rpcs.next()))));
        String summary = Files.readString(directory.resolve("night/summary.md"));
        campaign("night", Shard.WHOLE, run -> run);

        assertThat(summary)
                .contains("## Coverage of all runs on etcd", "Answered: 3 RPCs")
                .isEqualTo(Files.readString(directory.resolve("night/summary.md")));
    }
}
