package io.minos.scenarios.cli;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.verdict.Performance;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.cli.common.FileFormat;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A gate decides about one candidate, from that candidate's own runs. */
class GateCandidateTest extends GateFixture {
    private static final Scenario TWO_SECONDS =
            ScenarioFile.parse("kills", "{name: kills, duration: 2s, workloads: [{kind: register}]}");

    @Test
    void an_honest_campaign_ships_and_the_reports_begin_with_what_is_shipped() throws IOException {
        campaign("runs/nightly", Shard.WHOLE, identity());
        run("kills", 1).of("3.4.23", REBUILD).verdict(Verdict.INVALID).in("runs/last-year");

        assertThat(gate("""
                targets: [etcd 3.6]
                scenarios: {kills: 2, smoke: 2}
                maxAge: 2d
                minDuration: {kills: 42s}
                checks: [watch]
                faults: 8
                limits: {withoutSuccess: 5s}
                bugs: {oneRunIn: 2, confidence: 90%}
                """, "runs", "--candidate=@aaaaaaaa")).isEqualTo(SHIP);

        assertThat(printed).contains("is complete, with 4 runs").doesNotContain("doubt");
        assertThat(report("gate.html"))
                .containsSubsequence(
                        "SHIP</h1>",
                        "etcd 3.6.17",
                        "What was tested",
                        " UTC",
                        BUILD,
                        "1 further run does not count, of which 1 failed.",
                        ">watch<",
                        ">kill<",
                        ">kills<",
                        ">42 s<",
                        ">8<",
                        "Counted: 4 runs",
                        "Not counted: 1 run",
                        "It tested etcd 3.4.23@bbbbbbbbbbbb, another build.",
                        "are met");
        assertThat(report("gate.md"))
                .containsSubsequence(
                        "# SHIP\n",
                        "etcd 3.6.17",
                        "tested ",
                        BUILD,
                        "| Scenario | kills | smoke |",
                        "| check watch | 2 | 2 |",
                        "| fault kill | 8 | · |",
                        "Counted: 4 runs",
                        "last-year | INVALID |",
                        "It tested etcd 3.4.23@");
        assertThat(json("gate.json").at("/candidates/0/sha256").asText()).isEqualTo(BUILD);
        assertThat(json("gate.json").path("runs").findValuesAsText("counted"))
                .containsExactly("true", "true", "true", "true", "false");
    }

    @Test
    void runs_of_another_version_meet_no_demand() {
        run("kills", 1).of("3.4.23", REBUILD).in("runs/a");
        run("kills", 2).of("3.4.23", REBUILD).in("runs/b");
        run("smoke", 1).in("runs/c");

        assertThat(gate("{targets: [etcd 3.6], scenarios: {kills: 2}, faults: 8}", "runs"))
                .isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("kills: It was tested in 0 runs", "0 faults took effect; the policy demands 8");
        assertThat(gate("{targets: [etcd 3.4], scenarios: {kills: 2}, faults: 8}", "runs"))
                .isEqualTo(SHIP);
    }

    @Test
    void an_interrupted_run_holds_back_only_the_build_that_it_may_be_of() {
        String first = """
                {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1,%s}}
                """;
        run("kills", 1).in("good");
        write(directory.resolve("redis/history.jsonl"), first.formatted("\"target\":\"redis\""));
        write(directory.resolve("etcd/history.jsonl"), first.formatted("\"target\":\"etcd\""));
        write(directory.resolve("torn/history.jsonl"), "{\"index\":0,");

        assertThat(gate("targets: [etcd]", "good", "redis")).isEqualTo(SHIP);
        assertThat(gate("targets: [etcd]", "good", "etcd")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("targets: [etcd]", "good", "torn")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_violation_in_a_killed_run_blocks_although_no_result_and_no_record_of_the_build_were_written() {
        String history = """
                {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1,\
                "awaitsEnd":true,"target":"etcd","targetVersion":"3.6.17","targetSettings":{"values":{}},\
                "targetSha256":"%s"}}
                {"index":1,"time":1,"process":"0","type":"invoke","f":"read","value":{"key":"r/0"}}
                {"index":2,"time":2,"process":"0","type":"ok","f":"read","value":{"key":"r/0","kv":%s}}
                """;
        String unwritten = "{\"key\":\"r/0\",\"value\":\"b\",\"create\":2,\"mod\":2,\"version\":1}";
        run("kills", 1).in("good");
        write(directory.resolve("clean/history.jsonl"), history.formatted(BUILD, "null"));
        write(directory.resolve("red/history.jsonl"), history.formatted(BUILD, unwritten));
        write(directory.resolve("other-path/history.jsonl"), history.formatted(REBUILD, unwritten));

        assertThat(gate("unknown: 1", "good", "clean")).isEqualTo(SHIP);
        assertThat(gate("unknown: 1", "good", "red")).isEqualTo(DO_NOT_SHIP);
        assertThat(printed).doesNotContain("older-minos");
        assertThat(gate("unknown: 1", "good", "other-path")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void each_of_several_targets_must_meet_each_demand() {
        String policy = "{targets: [etcd 3.4, etcd 3.6], scenarios: [kills]}";
        run("kills", 1).of("3.4.23", REBUILD).in("runs/a");
        run("smoke", 1).in("runs/b");

        assertThat(gate(policy, "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed)
                .contains("kills on etcd 3.6: It was tested in 0 runs", "kills on etcd 3.4: It was tested in 1 run");
        assertThat(gate(policy, "runs", "--candidate=etcd 3.4")).isEqualTo(NOT_ENOUGH);
        run("kills", 1).in("runs/c");
        assertThat(gate(policy, "runs")).isEqualTo(SHIP);
    }

    @Test
    void a_merged_campaign_with_a_missing_shard_is_not_enough() {
        campaign("shards/1", new Shard(1, 2), identity());
        minos("merge", "shards", "--out=" + directory.resolve("whole"));

        assertThat(gate("unknown: 9", "whole")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("lacks 1 of its 4 runs", "2-kills-etcd-1");
        campaign("shards/2", new Shard(2, 2), identity());
        minos("merge", "shards", "--out=" + directory.resolve("whole"));
        assertThat(gate("{}", "whole")).isEqualTo(SHIP);
        assertThat(gate("scenarios: {kills: 3}", "whole", "shards")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void of_two_programs_with_one_version_one_must_be_picked() {
        run("kills", 2).of("3.6.17", REBUILD).in("runs/b");
        run("kills", 1).in("runs/a");

        assertThat(gate("targets: [etcd 3.6.17]", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("Pick one; the one tested last is --candidate 'etcd 3.6.17@aaaaaaaaaaaa'.");
        assertThat(gate("{}", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("{}", "runs", "--candidate=etcd 3.6.17@bbbbbbbbbbbb")).isEqualTo(SHIP);
        assertThat(gate("targets: [etcd@AAAAAAAA]", "runs")).isEqualTo(SHIP);
        assertThat(gate("scenarios: {kills: 2}", "runs", "--candidate=@aaaaaaaa"))
                .isEqualTo(NOT_ENOUGH);
    }

    @Test
    void old_runs_do_not_count_under_a_max_age_and_are_a_doubt_without_one() {
        run("kills", 1).daysAgo(730).in("runs/a");

        assertThat(gate("maxAge: 14d", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("It is 730 days old; maxAge is 14 days.");
        assertShipsOnlyWith("old-runs", "", "1 run began more than 30 days ago");
        assertThat(gate("maxAge: 999d", "runs")).isEqualTo(SHIP);
    }

    @Test
    void runs_with_one_seed_and_copies_of_one_run_count_once() throws IOException {
        List.of("a", "b", "c").forEach(name -> run("kills", 7).in("runs/" + name));
        run("kills", 7).in("runs/d").in("runs/copy-of-d");

        assertThat(gate("bugs: {oneRunIn: 2, confidence: 90%}", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed)
                .contains("1 run without a violation would", "of 50%", "It repeats the scenario and seed of", "a copy");
        assertThat(json("gate.json").path("runs")).hasSize(5);
        assertThat(gate("scenarios: {kills: 2}", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("faults: 5", "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_file_that_shares_the_name_of_a_built_in_scenario_is_not_that_scenario() {
        run(TWO_SECONDS, 1).in("runs/a");
        run(TWO_SECONDS, 2).with("scenario", "Kills").in("runs/b");
        run(TWO_SECONDS, 3).without("scenarioSha256").in("runs/of-an-older-minos");

        assertThat(gate("scenarios: [kills]", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("A changed scenario had this name in 3 runs");
    }

    @Test
    void a_lower_rate_is_a_doubt_for_any_scenario() {
        run("kills", 1).with("lowered", "the rate is 8 instead of 80").in("runs/a");

        assertShipsOnlyWith("weakened-scenario", "scenarios: [kills]", "the rate is 8 instead of 80");
    }

    @Test
    void a_workload_that_was_left_out_is_a_doubt_only_for_a_scenario_of_the_users() {
        run("kills", 1).with("partsLeftOut", "the workload watch needs watch").in("runs/a");
        assertThat(gate("faults: 1", "runs")).isEqualTo(SHIP);

        run("kills", 2)
                .with("scenario", "mine")
                .with("scenarioSha256", "ab".repeat(32))
                .with("partsLeftOut", "the workload watch needs watch")
                .in("runs/b");
        assertShipsOnlyWith("weakened-scenario", "faults: 1", "the workload watch needs watch");
    }

    @Test
    void a_request_that_the_store_no_longer_supports_is_a_doubt() {
        run("kills", 1)
                .measuring(Map.of("not-supported", 1L), operations("write", 200, 1000), operations("cas", 0, 0))
                .in("runs/a");

        assertShipsOnlyWith("unsupported-requests", "faults: 1", "(cas)");
    }

    @ParameterizedTest
    @CsvSource({"85, 1000, 0", "85, 400000, 1", "5, 400000, 2"})
    void an_operation_that_has_become_rare_is_still_compared(long successes, long nanos, int decision) {
        Performance reads = operations("read", 200, 1000);
        run("kills", 1)
                .of("3.6.16", REBUILD)
                .measuring(Map.of(), reads, operations("write", 200, 1000))
                .in("old/a");
        run("kills", 1)
                .measuring(Map.of(), reads, operations("write", successes, nanos))
                .in("runs/a");

        assertThat(gate("performance: {baseline: '" + directory.resolve("old") + "', p50: 100%}", "runs"))
                .as(printed)
                .isEqualTo(decision);
    }

    private static Performance operations(String f, long successes, long nanos) {
        return new Performance(f, 200, successes, 200 - successes, 0, 50, nanos, nanos, nanos);
    }

    @Test
    void a_run_with_skipped_faults_counts_only_for_a_pinned_scenario_and_the_gate_names_them() throws IOException {
        run("kills", 1)
                .with("scenario", "mine")
                .with("scenarioSha256", "ab".repeat(32))
                .with("faultsLeftOut", "power-cut")
                .in("runs/a");

        assertThat(gate("scenarios: [mine]", "runs")).isEqualTo(NOT_ENOUGH);
        assertShipsOnlyWith("skipped-faults", "scenarios: [mine@abababababab]", "(power-cut)");
        assertThat(report("gate.html")).contains("The cluster cannot have some faults of 1 run", "power-cut");
    }

    @Test
    void the_gate_names_the_checks_that_a_scenario_turned_off() throws IOException {
        run("kills", 1)
                .with("scenarioSha256", REBUILD)
                .skipping(
                        new SkippedCheck("set", CheckSelection.NOT_LISTED),
                        new SkippedCheck("raft-log", "the logs cannot be read"))
                .in("runs/a");

        assertShipsOnlyWith("unlisted-checks", "", "(set)");
        assertThat(gate("checks: [set]" + waiving("unlisted-checks"), "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(report("gate.html")).contains("does not list it under checks. Add it there.");
    }

    @Test
    void the_gate_names_a_check_that_passed_by_bounds_alone() {
        run("kills", 1).withCheckFact("boundsOnly", 1).in("runs/a");
        run("smoke", 1).withCheckFact("boundsOnly", 0).in("runs/b");

        assertShipsOnlyWith("unfinished-search", "scenarios: [kills]", "In 1 run, a check could not finish");
    }

    @Test
    void a_shortened_run_counts_only_if_the_policy_gives_a_length() throws IOException {
        run("kills", 1).with("durationMillis", 8000).in("runs/a");
        run("kills", 1)
                .with("scenario", "mine")
                .with("scenarioDurationMillis", 50_000)
                .in("own/a");

        assertThat(gate("scenarios: [mine]", "own")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("scenarios: [kills]", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(report("gate.html")).contains(">8 s<", "give the policy a minDuration");
        assertThat(minos("gate", "--init", "runs")).isZero();
        assertThat(gate(printed, "runs")).isEqualTo(SHIP);
        assertThat(gate("{scenarios: [kills], minDuration: 8s}", "runs")).isEqualTo(SHIP);
        assertThat(gate("{scenarios: [kills], minDuration: 30s}", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("{scenarios: [kills], minDuration: {kills: 9s}}", "runs"))
                .isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("Its load lasted 8 s; minDuration is 9 s.");
    }

    @Test
    void an_upgrade_run_counts_for_the_version_that_it_ends_on() {
        run("kills", 1)
                .of("3.5.36", REBUILD)
                .with("upgradedTo", List.of("3.6.17"))
                .with("finalTarget", "etcd")
                .with("finalTargetVersion", "3.6.17")
                .with("finalTargetSha256", BUILD)
                .in("runs/upgrade");
        run("kills", 1).in("runs/plain");
        run("kills", 2)
                .of("3.5.36", REBUILD)
                .with("upgradedTo", List.of("3.6.17"))
                .in("older/upgrade");

        assertThat(gate("{targets: [etcd 3.6], scenarios: {kills: 2}}", "runs")).isEqualTo(SHIP);
        assertThat(gate("targets: [etcd 3.5]", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("targets: [etcd 3.5]", "older")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("targets: [etcd 3.6]", "older")).isEqualTo(SHIP);
    }

    @Test
    void runs_with_a_planted_bug_count_neither_for_nor_against_the_clean_build() {
        run("kills", 1)
                .with("target", "reference")
                .of("0.2.0 with the planted bug x", BUILD)
                .in("runs/a");
        run("kills", 2)
                .with("target", "reference")
                .of("0.2.0", BUILD)
                .with("mutant", "x")
                .in("runs/b");
        run("kills", 3)
                .with("target", "reference")
                .of("0.2.0", BUILD)
                .verdict(Verdict.INVALID)
                .with("command", "./minos run --target 'reference:./minos --mutant x node'")
                .in("runs/c");

        assertThat(gate("targets: [reference 0.2.0]", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("{}", "runs")).isEqualTo(NOT_ENOUGH);
        run("smoke", 1).with("target", "reference").of("0.2.0", BUILD).in("runs/clean");
        assertThat(gate("faults: 0", "runs")).isEqualTo(SHIP);
        assertThat(gate("scenarios: [kills]", "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void simulated_runs_count_only_where_the_simulator_is_asked_for() {
        run("kills", 1)
                .with("target", "simulator")
                .with("version", "0.2.0 (abc)")
                .in("runs/a");

        assertThat(gate("{}", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("targets: [simulator]", "runs")).isEqualTo(SHIP);
        assertThat(printed).contains("No run found a bug in simulator");
    }

    @Test
    void an_existing_cluster_is_a_build_without_a_digest() {
        run("smoke", 1)
                .without("targetSha256")
                .with("attached", "http://a:2379")
                .in("runs/attached");

        assertShipsOnlyWith("existing-cluster", "scenarios: [smoke]", "(http://a:2379)");
        run("kills", 1).in("runs/started");
        assertThat(gate("scenarios: [smoke, kills]" + waiving("existing-cluster"), "runs", "--candidate=etcd@none"))
                .isEqualTo(NOT_ENOUGH);
        assertThat(gate("scenarios: [smoke]" + waiving("existing-cluster"), "runs", "--candidate=etcd@none"))
                .isEqualTo(SHIP);
    }

    @Test
    void an_older_run_counts_only_with_waivers_for_what_it_lacks() throws IOException {
        run("kills", 1)
                .older()
                .without("targetSha256", "scenarioSha256", "started")
                .in("runs/a");
        String waivers = waiving("older-minos", "unchecked-build");

        assertThat(gate("{}", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("scenarios: {kills: 1}\ntargets: {etcd: 1}\nfaults: 4" + waivers, "runs"))
                .isEqualTo(SHIP);
        assertThat(List.of(printed, report("gate.md"), report("gate.html")))
                .allSatisfy(text ->
                        assertThat(text).contains("SHIP WITH 2 WAIVERS", "lacks the files that the nodes opened"));
        assertThat(gate("maxAge: 14d" + waivers, "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("targets: [etcd@aaaaaaaa]" + waivers, "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void the_drafted_policy_is_met_by_the_next_campaign_on_the_next_build_and_by_nothing_less() {
        campaign("first", Shard.WHOLE, identity());
        campaign("next", Shard.WHOLE, run -> run.of("3.6.18", REBUILD).measuring(800, 4));
        campaign("short", Shard.WHOLE, run -> run.with("durationMillis", 2000));
        campaign("other-line", Shard.WHOLE, run -> run.of("3.5.36", REBUILD));
        campaign("stale", Shard.WHOLE, run -> run.daysAgo(60));

        assertThat(minos("gate", "--init", "first")).isZero();
        String policy = printed;

        assertThat(gate(policy, "first")).isEqualTo(SHIP);
        assertThat(gate(policy, "next")).isEqualTo(SHIP);
        assertThat(List.of("short", "other-line", "stale"))
                .allSatisfy(runs -> assertThat(gate(policy, runs)).isEqualTo(NOT_ENOUGH));
    }

    @Test
    void a_policy_that_is_drafted_from_two_stores_is_met_by_each() {
        run("kills", 1).in("runs/a");
        run("smoke", 1).in("runs/b");
        run("kills", 1).with("target", "redis").measuring(10, 30).in("runs/c");

        assertThat(minos("gate", "--init", "runs")).isZero();
        assertThat(gate(printed, "runs")).isEqualTo(SHIP);
    }

    @Test
    void a_ship_that_rests_on_a_waiver_says_so_and_the_waived_run_is_not_clean() throws IOException {
        run("kills", 1).in("runs/a");
        run("kills", 2).verdict(Verdict.INVALID).in("runs/b");

        assertThat(gate(WAIVER, "runs")).isEqualTo(SHIP);
        assertThat(printed).contains("\nSHIP WITH 1 WAIVER: ", "1 passed, 1 had only waived bugs");
        assertThat(report("gate.html")).contains("SHIP WITH 1 WAIVER</h1>", ">WAIVED<");
        assertThat(report("gate.md")).startsWith("# SHIP WITH 1 WAIVER\n").contains("1 held, 1 waived");
        assertThat(json("gate.json").path("decision").asText()).isEqualTo("ship");
        assertThat(json("gate.sarif").at("/runs/0/results")).isEmpty();
        assertThat(gate(WAIVER + "bugs: {oneRunIn: 2, confidence: 70%}", "runs"))
                .isEqualTo(NOT_ENOUGH);
    }

    @Test
    void each_sarif_alert_has_its_own_rule_line_and_hash_which_outlast_a_new_build() throws IOException {
        String policy = "# a policy\nscenarios:\n  kills: 2\n  pauses: 1\nfaults: 99\n";
        run("kills", 1).verdict(Verdict.INVALID).in("old/a");
        run("kills", 2).of("3.6.18", REBUILD).verdict(Verdict.INVALID).in("new/a");

        gate(policy, "old");
        JsonNode before = json("gate.sarif").at("/runs/0");
        gate(policy, "new");
        JsonNode after = json("gate.sarif").at("/runs/0");

        assertThat(before.findValuesAsText("ruleId"))
                .isEqualTo(before.findValuesAsText("id"))
                .containsExactly("violations/watch/none/invalid", "scenarios/kills", "scenarios/pauses", "faults");
        assertThat(before.findValuesAsText("startLine")).containsExactly("1", "3", "4", "5");
        assertThat(before.findValuesAsText("primaryLocationLineHash"))
                .hasSize(4)
                .doesNotHaveDuplicates()
                .isEqualTo(after.findValuesAsText("primaryLocationLineHash"));
    }

    @Test
    void a_drafted_waiver_and_a_baseline_both_accept_a_finding_by_its_id() throws IOException {
        run("kills", 1).verdict(Verdict.INVALID).in("runs/a");
        String baseline = "--baseline=" + directory.resolve("baseline.yaml");
        minos("gate", "--init", "runs");
        String policy = printed.substring(printed.indexOf("# waivers:"))
                .replace("# ", "")
                .replaceAll("WH[OY]", "x");

        assertThat(gate(policy.replace("YYYY-MM-DD", "9999-12-31"), "runs"))
                .as(printed)
                .isEqualTo(SHIP);
        assertThat(gate(policy.replace("YYYY-MM-DD", "2020-12-31"), "runs")).isEqualTo(DO_NOT_SHIP);
        assertThat(printed).startsWith("  AGAINST  bug ").contains("It expired on 2020-12-31");
        assertThat(gate(policy.replace("until", "matching"), "runs")).isEqualTo(Main.USAGE);
        assertThat(minos("accept", "runs", baseline, "--reason=reported"))
                .as(printed)
                .isZero();
        assertThat(gate("{}", "runs", baseline)).isEqualTo(SHIP);
        assertThat(report("gate.md")).containsSubsequence("SHIP WITH 1 WAIVER", "Waived: ", "<details>");
        assertThat(json("gate.json").at("/triage/known")).hasSize(1);
    }

    @Test
    void a_new_baseline_and_a_drafted_policy_point_to_their_schemas() throws IOException {
        run("kills", 1).verdict(Verdict.INVALID).in("runs/a");
        Path ours = Files.writeString(directory.resolve("minos-policy.schema.json"), "ours");

        minos("accept", "runs", "--baseline=" + directory.resolve("ci/baseline.yaml"), "--reason=reported");
        minos("gate", "--init", "runs", "--out=" + directory.resolve("ci/drafted.yaml"));
        assertThat(minos("gate", "--init", "runs", "--out=" + directory.resolve("drafted.yaml")))
                .as(printed)
                .isZero();

        String pointer = "# yaml-language-server: $schema=minos-%s.schema.json\n";
        assertThat(directory.resolve("ci/baseline.yaml")).content().startsWith(pointer.formatted("baseline"));
        assertThat(directory.resolve("ci/minos-baseline.schema.json")).hasContent(FileFormat.BASELINE.schema());
        assertThat(directory.resolve("ci/drafted.yaml")).content().startsWith(pointer.formatted("policy"));
        assertThat(directory.resolve("ci/minos-policy.schema.json")).hasContent(FileFormat.POLICY.schema());
        assertThat(ours).hasContent("ours");
    }
}
