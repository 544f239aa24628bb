package io.minos.scenarios.cli;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.campaign.Suite;
import io.minos.scenarios.campaign.SuiteFile;
import io.minos.scenarios.campaign.SuiteRun;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Oversights in handling runs, policies and the command line, none of which may end in a SHIP. */
class GateOversightsTest extends GateFixture {
    private static Scenario own(String name, String faults) {
        return ScenarioFile.parse("file", "{name: " + name + ", workloads: [{kind: set}], faults: [" + faults + "]}");
    }

    @Test
    void a_copy_that_was_judged_before_does_not_hide_the_violation_of_a_recheck() {
        run("kills", 1).in("runs/a-backup").verdict(Verdict.INVALID).in("runs/b-rechecked");

        assertThat(gate("{}", "runs")).isEqualTo(DO_NOT_SHIP);
    }

    @Test
    void a_run_in_the_directory_of_another_run_is_seen() {
        run("smoke", 1).in("runs");
        run("kills", 1).verdict(Verdict.INVALID).in("runs/later");

        assertThat(gate("{}", "runs")).isEqualTo(DO_NOT_SHIP);
    }

    @Test
    void an_invalid_run_that_is_deleted_from_a_campaign_is_missed_although_a_rerun_passes() throws IOException {
        campaign("all/first", Shard.WHOLE, run -> run.verdict(Verdict.INVALID));
        for (Path run : runsOf("all/first")) {
            FileTrees.delete(run);
        }
        campaign("all/again", Shard.WHOLE, identity());

        assertThat(gate("{}", "all")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("the campaign recorded it as invalid, and that run is not here");
    }

    @Test
    void resuming_a_campaign_does_not_replace_an_invalid_run_that_was_deleted() throws IOException {
        campaign("night", Shard.WHOLE, run -> run.verdict(Verdict.INVALID));
        FileTrees.delete(runsOf("night").get(0));
        assertThat(minos("compare", "night", "night")).isEqualTo(Main.USAGE);
        assertThat(printed).contains("as invalid, and that run is gone");
        FileTrees.delete(directory.resolve("night/runs"));
        campaign("night", Shard.WHOLE, identity());
        run("smoke", 9).in("night/by-hand");

        assertThat(gate("{}", "night")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("Restore the run that was invalid");
    }

    /** Begins the campaign's first run as a Minos does that is then killed, and returns the run's directory. */
    private Path interrupted(String place) {
        Suite suite = SuiteFile.read(
                write(directory.resolve("suite.yaml"), "{scenarios: [smoke, kills], targets: [etcd], seeds: 1..2}"));
        try (var campaign = CampaignDirectory.open(directory.resolve(place), suite.campaign(Shard.WHOLE))) {
            return campaign.begin(suite.runs().get(0).name());
        }
    }

    @Test
    void a_run_that_was_started_and_has_disappeared_is_not_replaced() throws IOException {
        interrupted("kept");
        campaign("kept", Shard.WHOLE, identity());
        assertThat(gate("{}", "kept")).isEqualTo(SHIP);

        FileTrees.delete(interrupted("gone"));
        assertThat(gate("{}", "gone", "kept")).isEqualTo(NOT_ENOUGH);
        minos("merge", "gone", "kept", "--out=" + directory.resolve("whole"));
        assertThat(gate("{}", "whole")).isEqualTo(NOT_ENOUGH);
        campaign("gone", Shard.WHOLE, identity());
        assertThat(gate("unknown: 9", "gone")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("lacks 1 of its 4 runs", "it was started and has disappeared");
    }

    @Test
    void a_deleted_pass_is_repeated_and_a_deleted_undecided_run_is_not() throws IOException {
        campaign("passed", Shard.WHOLE, identity());
        campaign("undecided", Shard.WHOLE, run -> run.verdict(Verdict.UNKNOWN));
        for (String place : List.of("passed", "undecided")) {
            FileTrees.delete(runsOf(place).get(0));
            campaign(place, Shard.WHOLE, identity());
        }

        assertThat(gate("{}", "passed")).isEqualTo(SHIP);
        assertThat(gate("unknown: 9", "undecided")).isEqualTo(NOT_ENOUGH);
        assertThat(runsOf("undecided")).hasSize(3);
    }

    @Test
    void an_interrupted_run_is_repeated_unless_its_history_has_a_violation() {
        String history = """
                {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
                {"index":1,"time":1,"process":"0","type":"invoke","f":"write","value":{"key":"r/0","value":"a"}}
                {"index":2,"time":2,"process":"0","type":"ok","f":"write","value":{"key":"r/0","value":"a"}}
                {"index":3,"time":3,"process":"0","type":"invoke","f":"read","value":{"key":"r/0"}}
                {"index":4,"time":4,"process":"0","type":"ok","f":"read","value":{"key":"r/0","kv":%s}}
                """;
        for (String read : List.of("a", "b")) {
            String kv = "{'key':'r/0','value':'" + read + "','create':2,'mod':2,'version':1}";
            write(interrupted(read).resolve("history.jsonl"), history.formatted(kv.replace('\'', '"')));
            campaign(read, Shard.WHOLE, identity());
            campaign(read, Shard.WHOLE, identity());
        }

        assertThat(gate("{}", "a")).isEqualTo(SHIP);
        assertThat(gate("unknown: 9", "b")).isEqualTo(NOT_ENOUGH);
        assertThat(directory.resolve("b/summary.md")).content().startsWith("# INVALID");
    }

    @Test
    void copies_of_a_campaigns_runs_without_its_record_must_be_complete_too() throws IOException {
        campaign("night", Shard.WHOLE, identity());
        Files.move(directory.resolve("night/runs"), directory.resolve("artifact"));
        try (var files = Files.walk(directory.resolve("artifact"))) {
            for (Path file :
                    files.filter(each -> each.endsWith("suite-run.json")).toList()) {
                Files.delete(file);
            }
        }
        assertThat(gate("{}", "artifact")).isEqualTo(SHIP);
        try (var runs = Files.list(directory.resolve("artifact"))) {
            FileTrees.delete(runs.sorted().toList().get(2));
        }

        assertThat(gate("{}", "artifact")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("of the suite suite", "lacks 1 of its 4 runs", "run 3 of the suite");
    }

    @Test
    void a_violation_in_an_upgrade_that_began_on_the_candidate_is_not_set_aside() {
        run("kills", 1).in("runs/plain");
        run("kills", 2)
                .with("upgradedTo", List.of("3.6.17"))
                .with("finalTarget", "etcd")
                .with("finalTargetVersion", "3.6.17")
                .with("finalTargetSha256", REBUILD)
                .verdict(Verdict.INVALID)
                .in("runs/upgrade");

        assertThat(gate("targets: [etcd@aaaaaaaa]", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("targets: [etcd@bbbbbbbb]", "runs")).isEqualTo(DO_NOT_SHIP);
    }

    @Test
    void a_mistyped_option_leaves_no_earlier_ship_behind() {
        run("kills", 1).in("runs/a");
        assertThat(gate("{}", "runs")).isEqualTo(SHIP);

        assertThat(gate("{}", "runs", "--candiate=etcd")).isEqualTo(Main.USAGE);
        assertThat(directory.resolve("out/gate.json")).doesNotExist();
    }

    @Test
    void no_policy_is_drafted_for_targets_without_a_common_scenario() {
        run("kills", 1).in("runs/a");
        run("smoke", 1).of("3.5.36", REBUILD).in("runs/b");

        assertThat(minos("gate", "--init", "runs")).isEqualTo(Main.USAGE);
        assertThat(printed).contains("no scenario that every target has run");
    }

    @Test
    void the_placeholders_of_a_drafted_waiver_waive_nothing() {
        run("kills", 1).verdict(Verdict.INVALID).in("runs/a");

        assertThat(gate(WAIVER.replace("ana", "WHO"), "runs")).isEqualTo(Main.USAGE);
    }

    @Test
    void a_comparison_with_an_incomplete_campaign_is_not_green() throws IOException {
        campaign("old", Shard.WHOLE, identity());
        campaign("new/1", new Shard(1, 2), run -> run.of("3.6.18", REBUILD));

        assertThat(minos("compare", "old", "new")).as(printed).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("The campaign plans this run, and it is missing.");

        campaign("new/2", new Shard(2, 2), run -> run.of("3.6.18", REBUILD));
        assertThat(minos("compare", "old", "new")).as(printed).isZero();

        FileTrees.delete(runsOf("new/2").get(0));
        assertThat(minos("compare", "old", "new")).as(printed).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void no_allowance_for_unknown_runs_covers_a_failure_of_minos() {
        run("kills", 1).in("runs/a");
        run("kills", 2)
                .verdict(Verdict.UNKNOWN)
                .with("harnessFailures", List.of("In watch, the check itself failed"))
                .in("runs/b");

        assertThat(gate("unknown: 1", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("Minos itself failed in 1 run");
        assertThat(minos("compare", "runs", "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_run_of_an_older_minos_whose_faults_were_all_skipped_does_not_ship() {
        run(Catalogue.scenario("kills").withFaults(List.of()), 1)
                .with("faultsLeftOut", "kill")
                .in("runs/a");

        assertThat(gate("{}", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("its scenario plans faults, and none was injected");
    }

    @Test
    void a_part_of_a_campaign_is_not_the_campaign() throws IOException {
        campaign("shards/1", new Shard(1, 2), identity());
        campaign("shards/2", new Shard(2, 2), identity());

        assertThat(gate("{}", "shards")).isEqualTo(SHIP);
        assertThat(gate("{}", "shards/1")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("{}", "shards/1/runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("{}", "shards/2", runsOf("shards/1").get(0).toString())).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_campaign_whose_record_is_damaged_is_not_known_to_be_complete() {
        campaign("nightly", Shard.WHOLE, identity());

        assertThat(List.of("{\"formatVersion\": 1, \"ru", "{\"formatVersion\": 1}"))
                .allSatisfy(record -> {
                    write(directory.resolve("nightly/campaign.json"), record);
                    assertThat(gate("unknown: 9", "nightly")).isEqualTo(NOT_ENOUGH);
                });
    }

    @Test
    void the_runs_of_the_build_before_do_not_complete_a_campaign() throws IOException {
        campaign("resumed", Shard.WHOLE, identity());
        FileTrees.delete(runsOf("resumed").get(3));
        campaign("resumed", Shard.WHOLE, run -> run.of("3.6.17", REBUILD));
        campaign("nights/monday", Shard.WHOLE, identity());
        campaign("nights/tuesday", new Shard(1, 2), run -> run.of("3.6.17", REBUILD));

        assertThat(gate("{}", "resumed", "--candidate=@bbbbbbbb")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("lacks 3 of its 4 runs", "it was run on another build");
        assertThat(gate("{}", "nights", "--candidate=@bbbbbbbb")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("{}", "nights", "--candidate=@aaaaaaaa")).isEqualTo(SHIP);
    }

    @Test
    void a_campaign_that_broke_off_before_its_first_run_is_incomplete() throws IOException {
        campaign("nights/monday", Shard.WHOLE, run -> run.of("3.6.16", REBUILD));
        campaign("nights/tuesday", Shard.WHOLE, identity());
        FileTrees.delete(directory.resolve("nights/tuesday/runs"));
        run("smoke", 9).in("nights/by-hand");

        assertThat(gate("targets: [etcd 3.6.17]", "nights")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("lacks 4 of its 4 runs");
    }

    @Test
    void a_directory_without_runs_is_not_one_run_that_may_be_unknown() {
        run("kills", 1).in("first-job/a");
        write(directory.resolve("second-job/download.log"), "failed");

        assertThat(gate("unknown: 1", "first-job", "second-job")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_scenario_file_that_was_edited_between_runs_is_two_scenarios() throws IOException {
        run(own("mine", "{kind: kill, at: 1s}"), 1).in("runs/a");
        run(own("mine", ""), 2).in("runs/b");

        assertThat(gate("scenarios: {mine: 2}", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("Different scenarios have this name: mine@");
        String pinned = json("gate.json").at("/runs/0/scenario").asText();
        assertThat(gate("scenarios: {" + pinned + ": 2}", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("scenarios: {" + pinned + ": 1}", "runs")).isEqualTo(SHIP);
    }

    @Test
    void a_renamed_scenario_file_with_the_same_seed_is_no_new_evidence() {
        run(own("mine", ""), 1).in("runs/a");
        run(own("mine-2", ""), 1).in("runs/b");

        assertThat(gate("{faults: 0, bugs: {oneRunIn: 2, confidence: 70%}}", "runs"))
                .isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_violation_counts_although_its_run_is_old_short_or_repeated() {
        run("kills", 1).in("good");
        run("kills", 2).daysAgo(30).verdict(Verdict.INVALID).in("old");
        run("kills", 3).with("durationMillis", 1000).verdict(Verdict.INVALID).in("short");
        run("kills", 1).verdict(Verdict.INVALID).in("same-seed");

        assertThat(List.of("old", "short", "same-seed"))
                .allSatisfy(other -> assertThat(gate("{maxAge: 7d, minDuration: 30s}", "good", other))
                        .isEqualTo(DO_NOT_SHIP));
    }

    @Test
    void a_violation_that_may_be_the_candidates_is_not_dropped_by_picking_a_digest() {
        run("kills", 1).in("good");
        run("kills", 2).without("targetSha256").verdict(Verdict.INVALID).in("no-digest");
        run("kills", 2)
                .of("3.5.36", REBUILD)
                .with("upgradedTo", List.of("3.6.17"))
                .with("finalTarget", "etcd")
                .with("finalTargetVersion", "3.5.36")
                .verdict(Verdict.INVALID)
                .in("rolled-back");
        run("kills", 2).of("3.6.17", REBUILD).verdict(Verdict.INVALID).in("before-the-fix");

        assertThat(gate("targets: [etcd@aaaaaaaa]", "good", "no-digest")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("targets: [etcd@aaaaaaaa]", "good", "rolled-back")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("targets: [etcd@aaaaaaaa]", "good", "before-the-fix")).isEqualTo(SHIP);
        assertThat(gate("targets: [etcd@aaaaaaaa]" + WAIVER, "good", "no-digest"))
                .isEqualTo(SHIP);
        assertThat(printed).contains("SHIP WITH 1 WAIVER");
    }

    @Test
    void a_waiver_does_not_make_a_whole_run_of_one_that_ended_early() {
        run("kills", 1)
                .verdict(Verdict.INVALID)
                .with("command", "./minos run kills --fail-fast --seed 1")
                .in("fast");
        run("kills", 1).verdict(Verdict.INVALID).aborted().in("aborted");

        assertThat(gate(WAIVER, "fast")).isEqualTo(NOT_ENOUGH);
        assertThat(gate(WAIVER, "aborted")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_cluster_of_two_versions_counts_for_neither() {
        run("kills", 1).with("mixedVersions", "true").in("runs/a");

        assertThat(gate("targets: [etcd 3.6]", "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_run_from_a_machine_whose_clock_is_ahead_does_not_stay_recent() {
        run("kills", 1).daysAgo(-400).in("runs/a");

        assertThat(gate("maxAge: 7d", "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_baseline_that_holds_the_candidates_own_runs_compares_nothing() {
        run("kills", 1).in("all/new/a");
        String policy = "performance: {baseline: '" + directory.resolve("all") + "', p50: 10%}";

        assertThat(gate(policy, "all/new")).isEqualTo(NOT_ENOUGH);
        run("kills", 1).of("3.6.16", REBUILD).in("all/old/a");
        assertThat(gate(policy, "all/new")).isEqualTo(SHIP);
        run("kills", 2).in("all/old/b");
        assertThat(gate(policy, "all/new")).isEqualTo(NOT_ENOUGH);
        assertThat(gate(policy + waiving("own-baseline"), "all/new")).isEqualTo(SHIP);
    }

    @Test
    void a_program_that_was_built_again_after_the_runs_does_not_ship() {
        run("kills", 1).in("runs/a");
        Path program = write(directory.resolve("bin/etcd"), BUILD);

        assertThat(gate("targets: [etcd]", "runs", "--candidate=" + program)).isEqualTo(SHIP);
        write(program, "built again");
        assertThat(gate("targets: [etcd]", "runs", "--candidate=" + program)).isEqualTo(NOT_ENOUGH);
        assertThat(gate("targets: [etcd]", "runs")).isEqualTo(SHIP);
        write(program(BUILD), "built again");
        assertThat(gate("targets: [etcd]", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("etcd has changed since");
        assertThat(gate("targets: [etcd@aaaaaaaa]", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(minos("gate", "--init", "runs")).isZero();
    }

    @Test
    void a_build_that_is_not_here_ships_only_by_its_digest() throws IOException {
        run("kills", 1).in("runs/a");
        FileTrees.delete(directory.resolve("builds"));

        assertShipsOnlyWith("unchecked-build", "", "Files of the build of 1 run are not here");
        assertThat(gate("{}", "runs", "--candidate=etcd@aaaaaaaa")).isEqualTo(SHIP);
    }

    @Test
    void a_candidate_is_unchecked_if_its_runs_have_used_only_the_system_of_another_machine() {
        Path file = write(
                directory.resolve("mine.yaml"),
                "{name: mine, cluster: {start: 'sh -c kv', adapter: sh}, workloads: [{kind: register}]}");
        run("kills", 1)
                .with("target", "mine")
                .with(Provenance.SETTINGS, Map.of("values", Map.of("cluster.start", "sh -c kv")))
                .with(
                        Provenance.BUILD,
                        Map.of("home", "/work", "machine", "other", "system", List.of("1@2 /usr/lib/kv")))
                .in("runs/a");

        assertThat(gate("{}", "runs", "--candidate=" + file)).isEqualTo(NOT_ENOUGH);
        assertThat(gate(waiving("unchecked-build"), "runs", "--candidate=" + file))
                .as(printed)
                .isEqualTo(SHIP);
    }

    @Test
    void a_violation_blocks_a_copy_of_its_build_although_the_original_has_changed() {
        run("kills", 1).verdict(Verdict.INVALID).in("runs/red");
        run("kills", 2)
                .with(Provenance.BUILD, record(write(directory.resolve("copy/etcd"), BUILD)))
                .in("runs/green");
        write(program(BUILD), "fixed");

        assertThat(gate("{}", "runs")).isEqualTo(DO_NOT_SHIP);
    }

    @Test
    void a_violation_is_found_at_any_depth_and_behind_links_that_form_a_loop() throws IOException {
        run("kills", 1).in("runs/a");
        Files.createSymbolicLink(directory.resolve("runs/loop"), Path.of("."));
        assertThat(gate("{}", "runs")).isEqualTo(SHIP);

        campaign("runs" + "/deep".repeat(40), Shard.WHOLE, run -> run.verdict(Verdict.INVALID));
        assertThat(gate("{}", "runs")).isEqualTo(DO_NOT_SHIP);
        FileTrees.delete(directory.resolve("runs" + "/deep".repeat(40) + "/runs"));
        assertThat(gate("{}", "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_run_without_its_history_is_a_doubt_unless_a_hunt_has_deleted_that_with_this_verdict() throws IOException {
        run("kills", 1)
                .verdict(Verdict.INVALID)
                .in("edited")
                .verdict(Verdict.VALID)
                .in("runs/a");
        assertThat(gate("{}", "runs")).isEqualTo(SHIP);

        Files.delete(directory.resolve("runs/a/pruned.txt"));
        assertShipsOnlyWith("missing-history", "", "The history of 1 run is gone");
        Files.copy(directory.resolve("edited/pruned.txt"), directory.resolve("runs/a/pruned.txt"));
        assertThat(gate("{}", "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_file_that_only_the_crash_states_of_a_sweep_have_used_is_of_the_build() throws IOException {
        sweep("runs", Verdict.VALID);
        Path repair = write(program(BUILD).resolveSibling("repair"), "tested");
        write(directory.resolve("runs/recording/build.json"), new ObjectMapper().writeValueAsString(record(repair)));
        assertThat(gate("{}", "runs")).as(printed).isEqualTo(SHIP);

        write(repair, "changed");

        assertThat(gate("{}", "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_waiver_names_one_doubt_and_nothing_else() {
        run("kills", 1).verdict(Verdict.INVALID).in("runs/a");

        assertThat(gate(waiving("degraded"), "runs")).isEqualTo(DO_NOT_SHIP);
        assertThat(gate(waiving("degradde"), "runs")).isEqualTo(Main.USAGE);
        assertThat(printed).contains("degraded").hasLineCount(1);
        assertThat(gate(waiving("degraded, finding: x"), "runs")).isEqualTo(Main.USAGE);
    }

    @Test
    void a_candidate_that_is_empty_or_not_the_policys_does_not_ship_whatever_is_there() {
        run("kills", 1).in("runs/a");
        run("kills", 1).of("3.4.23", REBUILD).in("runs/b");

        assertThat(gate("targets: [etcd 3.6]", "runs", "--candidate=etcd 3.4")).isEqualTo(NOT_ENOUGH);
        assertThat(List.of("", "etcd 3.6@", "@aaa")).allSatisfy(unset -> {
            assertThat(gate("targets: [etcd 3.6]", "runs", "--candidate=" + unset))
                    .isEqualTo(Main.USAGE);
            assertThat(printed).contains("--candidate must be").hasLineCount(1);
        });
    }

    @Test
    void a_gate_that_fails_does_not_leave_the_last_ship_in_its_reports() {
        run("kills", 1).in("runs/a");

        assertThat(gate("{}", "runs")).isEqualTo(SHIP);
        assertThat(gate("scenarioz: [kills]", "runs")).isEqualTo(Main.USAGE);
        assertThat(directory.resolve("out")).isEmptyDirectory();
    }

    @Test
    void no_policy_is_drafted_from_runs_that_do_not_count_because_it_would_demand_nothing() {
        run("kills", 1).verdict(Verdict.UNKNOWN).in("runs/a");

        assertThat(minos("gate", "--init", "runs")).isEqualTo(Main.USAGE);
        assertThat(printed).contains("--init found no run that counts").hasLineCount(1);
    }

    @Test
    void a_check_that_ran_as_demanded_says_that_it_found_a_violation() {
        run("kills", 1).verdict(Verdict.INVALID).in("runs/a");
        run("kills", 2).in("runs/b");

        assertThat(gate("checks: [watch]", "runs")).isEqualTo(DO_NOT_SHIP);
        assertThat(printed).contains("the policy demands 1. The check found violations in 1 run.");
    }

    @Test
    void no_digest_is_made_up_for_a_build_that_has_not_run() {
        Path file = write(
                directory.resolve("mine.yaml"),
                "{name: mine, cluster: {start: 'sh store.sh {port}', adapter: sh}, workloads: [{kind: register}]}");
        Path script = write(directory.resolve("store.sh"), "new");
        run("kills", 1)
                .with("target", "mine")
                .without("targetVersion")
                .with(Provenance.BUILD, Map.of("files", List.of(Map.of("path", script.toString(), "sha256", BUILD))))
                .in("runs/a");

        assertThat(gate("{}", "runs", "--candidate=" + file)).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("No run tested mine as it is now.").doesNotContain("No run tested mine@");
    }

    @Test
    void a_described_store_ships_only_while_its_files_are_those_that_were_tested() throws IOException {
        Path script = write(directory.resolve("store.sh"), "fixed");
        Path file = write(
                directory.resolve("mine.yaml"),
                "{name: mine, cluster: {start: 'sh store.sh {port}', adapter: sh}, workloads: [{kind: register}]}");
        Path suite = write(
                directory.resolve("all.yaml"), "{scenarios: [mine.yaml], targets: ['program:" + file + "'], seeds: 1}");
        FakeRun tested = run("kills", 1).with("target", "mine").without("targetVersion");
        tested.with(Provenance.BUILD, record(script))
                .with(Provenance.SETTINGS, Map.of("values", Map.of("cluster.start", "sh store.sh {port}")));
        tested.in("runs/a").with("target", "alias").verdict(Verdict.INVALID).in("same-files");
        run("kills", 1)
                .with("target", "mine")
                .of("", REBUILD)
                .verdict(Verdict.INVALID)
                .in("before-the-fix");

        assertThat(gate("{}", "runs", "before-the-fix", "--candidate=" + file))
                .as(printed)
                .isEqualTo(SHIP);
        assertThat(gate("{}", "runs", "same-files", "--candidate=" + file)).isEqualTo(NOT_ENOUGH);
        for (Object candidate : List.of(file, suite, "program:" + file)) {
            write(script, "fixed");
            assertThat(gate("{}", "runs", "--candidate=" + candidate))
                    .as(printed)
                    .isEqualTo(SHIP);
            write(script, "broken again");
            assertThat(gate("{}", "runs", "--candidate=" + candidate)).isEqualTo(NOT_ENOUGH);
        }
        assertThat(gate("{}", "runs", "--candidate=" + script)).isEqualTo(NOT_ENOUGH);
        assertThat(gate("{}", "runs", "--candidate=absent.yaml")).isEqualTo(Main.USAGE);
        assertThat(gate("{}", "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_stored_run_whose_digest_is_of_a_shell_or_an_interpreter_does_not_ship() {
        run("kills", 1).older().with("targetFiles", "sh").in("shell");
        run("kills", 1).older().with("targetFiles", "java, kv.properties").in("java");
        run("kills", 1).older().with("targetFiles", "java, kv.jar").in("jar");
        String policy = "targets: [etcd@aaaaaaaa]" + waiving("older-minos");

        assertThat(gate(policy, "jar")).isEqualTo(SHIP);
        assertThat(gate(policy, "java")).isEqualTo(NOT_ENOUGH);
        assertThat(gate(policy, "shell")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("Its digest covers only sh, and not the store.");
    }

    @Test
    void a_stored_run_whose_digest_is_of_a_wrapper_does_not_ship_the_program_behind_it() {
        String wrapper = "#!/bin/sh\nexec python3 -m kv\n";
        run("kills", 1).older().of("3.6.17", Sha256.ofText(wrapper)).in("runs/a");

        assertThat(gate("{}", "runs", "--candidate=" + write(directory.resolve("run"), wrapper)))
                .isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("doubt: older-minos");
    }

    @Test
    void the_digest_of_the_declared_files_ties_an_older_violation_to_a_build() {
        run("kills", 1).of("3.6.17", REBUILD).in("observed");
        run("kills", 2)
                .older()
                .of("3.6.17", Sha256.ofText(REBUILD))
                .verdict(Verdict.INVALID)
                .in("older");

        assertThat(gate("targets: [etcd@bbbbbbbb]", "observed")).isEqualTo(SHIP);
        assertThat(gate("targets: [etcd@bbbbbbbb]", "observed", "older")).isEqualTo(DO_NOT_SHIP);
    }

    @Test
    void runs_without_a_fault_ship_only_if_the_policy_says_so() {
        run(own("mine", ""), 1).in("runs/a");
        run("smoke", 1).in("runs/b");

        assertThat(gate("{}", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("scenarios: [smoke, mine]", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("scenarios: [smoke]", "runs")).isEqualTo(SHIP);
        assertThat(gate("faults: 0", "runs")).isEqualTo(SHIP);
    }

    @Test
    void a_draft_warns_of_an_incomplete_campaign() {
        campaign("half", new Shard(1, 2), identity());

        assertThat(minos("gate", "--init", "half")).isZero();
        assertThat(printed).contains("minos: warning: The campaign", "# Warning: The campaign", "lacks 1 of its 4");
    }

    @Test
    void a_sweep_does_not_ship_on_its_recorded_run_alone() {
        Path file = directory.resolve("sweep/sweep.json");
        String result = """
                {"verdict": "%s", "finished": %s, "states": [{"verdict": "%1$s", "directory": "states/1"}]}""";
        run("kills", 1).in("sweep/recording");
        run("kills", 1).of("3.6.17", REBUILD).in("fixed");

        write(file, result.formatted("valid", true));
        assertThat(gate("{}", "sweep")).isEqualTo(SHIP);
        for (String text : List.of("{", result.formatted("unknown", true), result.formatted("unknown", false))) {
            write(file, text);
            assertThat(gate("{}", "sweep")).isEqualTo(NOT_ENOUGH);
        }
        write(file, result.formatted("invalid", true));
        assertThat(gate("unknown: 9", "sweep")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("{}", "sweep", "fixed", "--candidate=@bbbbbbbb")).isEqualTo(SHIP);
        run("kills", 1)
                .verdict(Verdict.INVALID)
                .withCheckFact("alsoUnknown", "no load")
                .in("sweep/states/1");
        assertThat(gate("{}", "sweep/recording")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("{}", "sweep")).isEqualTo(DO_NOT_SHIP);
        assertThat(gate(WAIVER, "sweep")).isEqualTo(SHIP);
    }

    @Test
    void runs_of_two_builds_differ_in_their_names_unless_their_campaign_was_begun_without() {
        Suite suite = SuiteFile.read(write(
                directory.resolve("two.yaml"),
                "{scenarios: [smoke], targets: ['etcd:/opt/etcd-3.5/etcd', 'etcd:/opt/new/etcd', redis], seeds: 7}"));
        Path out = directory.resolve("two");

        assertThat(suite.namedFor(out).runs())
                .extracting(SuiteRun::name)
                .containsExactly("1-smoke-etcd-3.5-7", "2-smoke-etcd-new-7", "3-smoke-redis-7");
        CampaignDirectory.open(out, suite.campaign(Shard.WHOLE)).close();
        assertThat(suite.namedFor(out)).isEqualTo(suite);
    }
}
