package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Baseline;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.campaign.Suite;
import io.minos.scenarios.campaign.SuiteRun;
import io.minos.scenarios.campaign.Suites;
import io.minos.scenarios.gate.baseline.BaselineFile;
import io.minos.scenarios.launch.CampaignRuns;
import io.minos.scenarios.launch.PlannedRun;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Campaigns and their merging, with runs that take no time. */
class CampaignCommandTest {
    private static final Shard FIRST = new Shard(1, 2);
    private static final Shard SECOND = new Shard(2, 2);

    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();
    private final List<String> performed = new ArrayList<>();
    /** How runs end that are not valid; empty: the machine is lost in the middle of one. */
    private final Map<String, Optional<Verdict>> endings = new HashMap<>();

    private final Set<String> failing = new HashSet<>();
    private Suite suite;
    private Baseline baseline = Baseline.NONE;
    private int clock;

    @BeforeEach
    void readSuite() {
        suite = Suites.of(directory, "scenarios: [smoke, kills]", "targets: [reference, etcd]", "seeds: 1..2");
    }

    private static final class LostMachine extends Error {
        private static final long serialVersionUID = 1;
    }

    private PlannedRun fake(SuiteRun run) {
        return new PlannedRun() {
            @Override
            public String name() {
                return run.name();
            }

            @Override
            public Duration length() {
                return Duration.ofMinutes(1);
            }

            @Override
            public Judgement perform(Path place, PrintWriter terminal) {
                performed.add(run.name());
                write(place.resolve("history.jsonl"), "");
                write(place.resolve("report.html"), "");
                if (failing.contains(run.name())) {
                    write(place.resolve("failure.log"), "no node started");
                    throw new IllegalStateException("no node started");
                }
                Verdict verdict = endings.getOrDefault(run.name(), Optional.of(Verdict.VALID))
                        .orElseThrow(LostMachine::new);
                return judged(place, run, verdict);
            }
        };
    }

    private Judgement judged(Path place, SuiteRun run, Verdict verdict) {
        var facts = Map.<String, Object>of(
                "scenario",
                run.scenario().name(),
                "target",
                run.target(),
                "seed",
                run.seed(),
                "started",
                "moment " + clock++,
                "durationMillis",
                1000,
                "faultsLeftOut",
                run.target().equals("etcd") ? "failpoint" : "",
                "skipReasons",
                run.target().equals("etcd") ? Map.of("failpoint", "needs a build") : Map.of());
        var judgement = new Judgement(
                Judgement.FORMAT_VERSION,
                verdict,
                "as told",
                facts,
                List.of(),
                List.of(),
                new Judgement.Availability(List.of(), List.of(), List.of()),
                new Judgement.Counts(1, 1, 0, 0, Map.of()));
        write(place.resolve("result.json"), JudgementFile.toJson(judgement));
        return judgement;
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int campaign(Shard shard, String name) {
        return CampaignRuns.perform(
                suite,
                shard,
                directory.resolve(name),
                Optional.empty(),
                baseline,
                this::fake,
                1,
                new PrintWriter(out, true));
    }

    private int merge(String... arguments) {
        List<String> line = new ArrayList<>(List.of("merge"));
        List.of(arguments)
                .forEach(argument -> line.add(
                        argument.startsWith("--")
                                ? argument
                                : directory.resolve(argument).toString()));
        return Main.execute(line.toArray(String[]::new), new PrintWriter(out, true), new PrintWriter(out, true));
    }

    private String file(String name) throws IOException {
        return Files.readString(directory.resolve(name)).replaceAll("moment \\d+", "a moment");
    }

    /** The built-in scenario {@code storm} has a limit on outages. */
    @Test
    void jobs_run_side_by_side_with_their_output_apart_and_a_run_with_limits_runs_alone() {
        suite = Suites.of(directory, "scenarios: [smoke, kills, storm]", "seeds: 1..2");
        var pair = new CyclicBarrier(2);
        Set<String> running = ConcurrentHashMap.newKeySet();
        Function<SuiteRun, PlannedRun> planned = run -> new PlannedRun() {
            @Override
            public String name() {
                return run.name();
            }

            @Override
            public Duration length() {
                return Duration.ZERO;
            }

            @Override
            public Judgement perform(Path place, PrintWriter terminal) {
                running.add(name());
                terminal.print(name() + " begins, ");
                if (run.scenario().hasLimits()) {
                    assertThat(running).containsExactly(name());
                } else {
                    assertThatNoException().isThrownBy(() -> pair.await(1, TimeUnit.MINUTES));
                }
                terminal.println("and ends");
                running.remove(name());
                synchronized (pair) {
                    return fake(run).perform(place, terminal);
                }
            }
        };

        assertThat(CampaignRuns.perform(
                        suite,
                        Shard.WHOLE,
                        directory.resolve("out"),
                        Optional.empty(),
                        baseline,
                        planned,
                        2,
                        new PrintWriter(out, true)))
                .isZero();

        assertThat(suite.runs())
                .hasSize(6)
                .allSatisfy(run -> assertThat(out.toString()).contains(run.name() + " begins, and ends"));
    }

    @Test
    void jobs_are_limited_as_those_of_a_hunt() {
        String[] line = {
            "campaign",
            directory.resolve("nightly.yaml").toString(),
            "--jobs",
            "0",
            "--out",
            directory.resolve("out").toString()
        };

        assertThat(Main.execute(line, new PrintWriter(out, true), new PrintWriter(out, true)))
                .isEqualTo(254);
        assertThat(out.toString()).contains("--jobs must be from 1 to 32, not 0");
    }

    @Test
    void the_same_command_goes_on_where_the_machine_was_lost() throws Exception {
        endings.put("3-kills-reference-1", Optional.empty());
        assertThatThrownBy(() -> campaign(Shard.WHOLE, "out")).isInstanceOf(LostMachine.class);
        assertThat(file("out/campaign.json")).contains("8 runs: 2 valid, 6 missing");
        endings.clear();
        performed.clear();

        assertThat(campaign(Shard.WHOLE, "out")).isZero();
        assertThat(performed)
                .hasSize(6)
                .startsWith("3-kills-reference-1")
                .doesNotContain("1-smoke-reference-1", "2-smoke-etcd-1");
        assertThat(file("out/summary.md")).contains("# VALID", "**8 runs: 8 valid.**", "| kills | 2 valid | 2 valid |");
        assertThat(file("out/junit.xml")).contains("tests=\"8\" errors=\"0\"");
        performed.clear();
        assertThat(campaign(Shard.WHOLE, "out")).isZero();
        assertThat(performed).isEmpty();
    }

    @Test
    void skipped_faults_are_named_in_the_reports_of_the_campaign() throws Exception {
        assertThat(campaign(Shard.WHOLE, "one")).isZero();

        assertThat(file("one/summary.md"))
                .contains("- smoke on etcd: failpoint")
                .doesNotContain("on reference:");
        assertThat(file("one/junit.xml")).contains("<system-out>Skipped faults: failpoint</system-out>");
        assertThat(List.of(out.toString(), file("one/summary.md"), file("one/junit.xml")))
                .allSatisfy(text -> assertThat(text).contains("Not possible in 4 of 8 runs: failpoint needs a build."));
    }

    @Test
    void the_worst_run_decides_and_each_that_is_not_valid_is_named() throws Exception {
        endings.put("2-smoke-etcd-1", Optional.of(Verdict.UNKNOWN));
        assertThat(campaign(Shard.WHOLE, "one")).isEqualTo(2);
        endings.put("5-smoke-reference-2", Optional.of(Verdict.INVALID));
        assertThat(campaign(Shard.WHOLE, "two")).isEqualTo(1);

        assertThat(file("two/summary.md"))
                .contains(
                        "# INVALID",
                        "| invalid | [5-smoke-reference-2](runs/5-smoke-reference-2/report.html) | ",
                        "| unknown | [2-smoke-etcd-1]");
        assertThat(file("two/junit.xml"))
                .contains("errors=\"1\"", "failures=\"1\"", "<failure message=", "<error message=");
        assertThat(file("two/junit.xml"))
                .as("GitLab shows only the text")
                .contains("type=\"INVALID\">1 new, 0 known. New: ", "type=\"UNKNOWN\">No violation was found");
    }

    @Test
    void a_run_in_which_minos_fails_stops_no_other_and_is_done_again() throws Exception {
        failing.add("2-smoke-etcd-1");
        assertThat(campaign(Shard.WHOLE, "out")).isEqualTo(Main.HARNESS_FAILED);
        assertThat(performed).hasSize(8);
        assertThat(merge("out", "--out", "merged")).isEqualTo(Main.HARNESS_FAILED);
        assertThat(file("merged/summary.md"))
                .contains("| failed | 2-smoke-etcd-1 | Minos failed: see failure.log in its directory. |");
        failing.clear();
        performed.clear();

        assertThat(campaign(Shard.WHOLE, "out")).isZero();
        assertThat(performed).containsExactly("2-smoke-etcd-1");
    }

    @Test
    void what_does_not_fit_into_the_time_is_missing() {
        assertThat(CampaignRuns.perform(
                        suite,
                        Shard.WHOLE,
                        directory.resolve("out"),
                        Optional.of(Duration.ofSeconds(30)),
                        baseline,
                        this::fake,
                        1,
                        new PrintWriter(out, true)))
                .isEqualTo(2);
        assertThat(performed).isEmpty();
        assertThat(out.toString()).contains("MISSING: 8 runs: 8 missing");
    }

    @Test
    void shards_merged_in_any_order_and_number_are_the_whole() throws Exception {
        campaign(Shard.WHOLE, "whole");
        campaign(FIRST, "parts/first");
        campaign(SECOND, "parts/second");

        assertThat(merge("parts", "--out", "merged")).isZero();
        assertThat(merge("parts/second", "merged", "parts/first", "parts/second", "--out", "again"))
                .isZero();
        assertThat(merge("parts", "--out", "merged")).isZero();

        for (String result : List.of("campaign.json", "summary.md", "junit.xml")) {
            assertThat(file("merged/" + result))
                    .isEqualTo(file("whole/" + result))
                    .isEqualTo(file("again/" + result));
        }
        performed.clear();
        assertThat(campaign(Shard.WHOLE, "merged")).isZero();
        assertThat(performed).isEmpty();
    }

    @Test
    void what_is_missing_or_cannot_be_used_is_named_and_the_campaign_is_not_complete() throws Exception {
        campaign(FIRST, "parts/first");
        Path runs = directory.resolve("parts/first/runs");
        write(runs.resolve("1-smoke-reference-1/result.json"), "{\"formatVersion\" : 99}");
        Files.delete(runs.resolve("3-kills-reference-1/result.json"));

        assertThat(merge("parts", "none", "--out", "merged")).isEqualTo(2);
        assertThat(file("merged/summary.md"))
                .contains(
                        "# MISSING",
                        "**8 runs: 2 valid, 6 missing.**",
                        "## Not counted: 4",
                        "Shard 2/2 is missing; runs of its own: 4.",
                        "none: there is no campaign in it.",
                        "result format 99",
                        "3-kills-reference-1: It has no result.json");

        assertThat(campaign(Shard.WHOLE, "merged")).isZero();
    }

    @Test
    void a_violation_stays_one_when_the_run_passes_elsewhere() {
        campaign(FIRST, "one");
        endings.put("1-smoke-reference-1", Optional.of(Verdict.INVALID));
        campaign(FIRST, "two");

        assertThat(merge("one", "two", "--out", "merged")).isEqualTo(1);
        assertThat(out.toString()).contains("INVALID: 8 runs: 3 valid, 4 missing, 1 invalid");
        assertThat(merge("one", "--out", "merged")).isEqualTo(1);
    }

    @Test
    void campaigns_of_other_suites_are_kept_apart() {
        campaign(FIRST, "one");
        assertThatThrownBy(() -> campaign(SECOND, "one"))
                .isInstanceOf(ScenarioException.class)
                .hasMessage(
                        directory.resolve("one") + " has a campaign of another suite or shard; give another directory");
        suite = Suites.of(directory, "scenarios: [smoke]", "seeds: 1");
        campaign(Shard.WHOLE, "two");

        assertThat(merge("one", "two", "--out", "merged")).isEqualTo(Main.USAGE);
        assertThat(out.toString())
                .contains("these are campaigns of 2 suites, and only those of one can be merged: " + "nightly in "
                        + directory.resolve("one") + "; nightly in " + directory.resolve("two"));
    }

    @Test
    void nothing_of_others_is_touched() {
        write(directory.resolve("letter"), "mine");
        assertThatThrownBy(() -> campaign(Shard.WHOLE, ""))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("is not empty");
        assertThat(directory.resolve("letter")).hasContent("mine");
        assertThat(merge("letter", "--out", "merged")).isEqualTo(Main.USAGE);
    }

    @Test
    void a_baseline_applies_to_runs_that_ended_before_it_was_written() throws Exception {
        endings.put("1-smoke-reference-1", Optional.of(Verdict.INVALID));
        assertThat(campaign(FIRST, "parts/first")).isEqualTo(1);
        assertThat(file("parts/first/summary.md"))
                .startsWith("# INVALID\n\n**1 new, 0 known**\n\n- `judgement/invalid`");
        write(
                directory.resolve("known.yaml"),
                "accepted: [{finding: judgement/invalid, reason: old}, {finding: lost-write, reason: old}]");
        baseline = BaselineFile.read(directory.resolve("known.yaml"));

        assertThat(campaign(FIRST, "parts/first")).isZero();
        assertThat(performed).hasSize(4);
        assertThat(merge("parts", "--out", "merged", "--baseline", "known.yaml"))
                .isEqualTo(2);
        campaign(SECOND, "parts/second");
        assertThat(out.toString()).as("other runs may need the entry").doesNotContain("did not occur");
        assertThat(merge("parts", "--out", "merged", "--baseline", "known.yaml"))
                .isZero();

        assertThat(file("merged/summary.md"))
                .startsWith("# INVALID\n\n**0 new, 1 known**")
                .contains("did not occur: lost-write", "<summary>1 run with only known findings");
        assertThat(file("merged/campaign.json")).contains("\"exitCode\" : 0", "\"countsAs\" : \"valid\"");
        assertThat(merge("parts", "--out", "merged")).isEqualTo(1);
    }

    @Test
    void an_unknown_run_is_repeated_and_never_passes_and_an_invalid_one_is_not_repeated() {
        suite = Suites.of(directory, "scenarios: [smoke]", "seeds: 1", "retries: 2");
        endings.put("1-smoke-reference-1", Optional.of(Verdict.UNKNOWN));
        assertThat(campaign(Shard.WHOLE, "unknown")).isEqualTo(2);
        assertThat(performed).hasSize(3);
        assertThat(directory.resolve("unknown/runs/1-smoke-reference-1/unknown-2.html"))
                .exists();

        endings.put("1-smoke-reference-1", Optional.of(Verdict.INVALID));
        assertThat(campaign(Shard.WHOLE, "invalid")).isEqualTo(1);
        assertThat(performed).hasSize(4);
    }
}
