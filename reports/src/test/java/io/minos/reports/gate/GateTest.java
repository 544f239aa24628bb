package io.minos.reports.gate;

import static io.minos.reports.gate.GatedRuns.check;
import static io.minos.reports.gate.GatedRuns.clean;
import static io.minos.reports.gate.GatedRuns.evidence;
import static io.minos.reports.gate.GatedRuns.policy;
import static io.minos.reports.gate.GatedRuns.runs;
import static io.minos.reports.gate.GatedRuns.stale;
import static io.minos.reports.gate.GatedRuns.unknown;
import static io.minos.reports.gate.GatedRuns.writing;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.gate.Policy.Bugs;
import io.minos.reports.gate.Policy.Performance;
import io.minos.reports.gate.Policy.Waiver;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class GateTest {
    private static final LocalDate TODAY = LocalDate.of(2026, 12, 21);
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-12-21T23:59:59Z"), ZoneOffset.UTC);
    private static final Policy NONE = policy("policy.yaml");

    private static Decision decide(Policy policy, RecordedRun... runs) {
        return Gate.decide(policy, evidence(runs(runs), writing("before", 5)), List.of(), CLOCK);
    }

    /** With the one demand that a rule has. */
    static Stream<Arguments> rules() {
        return Stream.of(
                Arguments.of(
                        "scenarios",
                        covering(Map.of("Smoke", 2), Map.of(), Map.of()),
                        covering(Map.of("smoke", 3), Map.of(), Map.of()),
                        Verdict.UNKNOWN),
                Arguments.of(
                        "scenarios",
                        covering(Map.of("smoke", 1), Map.of(), Map.of()),
                        covering(Map.of("default", 1), Map.of(), Map.of()),
                        Verdict.UNKNOWN),
                Arguments.of(
                        "targets",
                        covering(Map.of(), Map.of("etcd 3.5", 2), Map.of()),
                        covering(Map.of(), Map.of("etcd 3.5.3", 1), Map.of()),
                        Verdict.UNKNOWN),
                Arguments.of(
                        "checks",
                        covering(Map.of(), Map.of(), Map.of("watch", 2)),
                        covering(Map.of(), Map.of(), Map.of("lease", 1)),
                        Verdict.UNKNOWN),
                Arguments.of(
                        "operations", least(Amount.OPERATIONS, 200), least(Amount.OPERATIONS, 201), Verdict.UNKNOWN),
                Arguments.of("faults", least(Amount.FAULTS, 2), least(Amount.FAULTS, 3), Verdict.UNKNOWN),
                Arguments.of(
                        "leaderChanges",
                        least(Amount.LEADER_CHANGES, 2),
                        least(Amount.LEADER_CHANGES, 3),
                        Verdict.UNKNOWN),
                Arguments.of(
                        "limits",
                        limit(Measure.WITHOUT_SUCCESS, 2000),
                        limit(Measure.WITHOUT_SUCCESS, 1999),
                        Verdict.INVALID),
                Arguments.of(
                        "limits",
                        limit(Measure.NEW_LEADER, 1500),
                        limit(Measure.EVERYWHERE_AFTER_HEAL, 1500),
                        Verdict.UNKNOWN),
                Arguments.of("performance", slower(Speed.P50, 20), slower(Speed.P50, 19), Verdict.INVALID),
                Arguments.of("performance", slower(Speed.THROUGHPUT, 0), slower(Speed.P99, 10), Verdict.INVALID),
                Arguments.of("bugs", bugs(2, 0.75), bugs(2, 0.76), Verdict.UNKNOWN));
    }

    @Test
    void an_old_result_that_calls_raft_log_valid_without_having_read_a_log_does_not_count_for_it() {
        Policy policy = covering(Map.of(), Map.of(), Map.of("raft-log", 1));

        assertThat(decide(policy, withRaftLogs(3)).verdict()).isEqualTo(Verdict.VALID);
        assertThat(decide(policy, withRaftLogs(0)).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void a_run_under_weaker_promises_is_a_doubt_and_does_not_count_as_linearizable() {
        RecordedRun weaker = sequentialRun(Judge.WEAKER_PROMISES, "reads are sequential, not linearizable");
        Decision accepted = decide(covering(Map.of(), Map.of(), Map.of("sequential-reads", 1)), weaker);

        assertThat(accepted.reasons()).extracting(Finding::title).containsExactly("doubt weaker-guarantees");
        assertThat(accepted.findings())
                .filteredOn(finding -> finding.rule().equals("checks"))
                .singleElement()
                .extracting(Finding::says)
                .asString()
                .endsWith("In 1 run it checked against weaker guarantees: reads are sequential, not linearizable.");
        assertThat(decide(covering(Map.of(), Map.of(), Map.of("linearizable-register", 1)), weaker)
                        .verdict())
                .isEqualTo(Verdict.UNKNOWN);
        assertThat(decide(NONE, sequentialRun(Judge.EXCUSED_VIOLATIONS, List.of("set: one is lost")))
                        .verdict())
                .isEqualTo(Verdict.UNKNOWN);
    }

    private static RecordedRun sequentialRun(String fact, Object value) {
        Judgement clean = GatedRuns.clean("weak").judgement();
        Map<String, Object> run = new HashMap<>(clean.run());
        run.put(fact, value);
        return new RecordedRun(
                Path.of("weak"),
                new Judgement(
                        1,
                        Verdict.VALID,
                        "a reason",
                        run,
                        List.of(GatedRuns.check("sequential-reads", Verdict.VALID)),
                        clean.faults(),
                        clean.availability(),
                        clean.counts()));
    }

    private static RecordedRun withRaftLogs(int logs) {
        var check = new CheckResult(
                "raft-log", "Logs match.", Verdict.VALID, "one leader a term", List.of(), 0, Map.of("logs", logs), 1);
        return GatedRuns.run("old", "smoke", "3.5.36", Verdict.VALID, List.of(check), 5);
    }

    private static Policy covering(
            Map<String, Integer> scenarios, Map<String, Integer> targets, Map<String, Integer> checks) {
        return policy("", scenarios, targets, checks, Map.of(), 0, Map.of(), null, null, List.of());
    }

    private static Policy least(Amount amount, long count) {
        return policy("", Map.of(), Map.of(), Map.of(), Map.of(amount, count), 0, Map.of(), null, null, List.of());
    }

    private static Policy limit(Measure measure, long millis) {
        return policy(
                "",
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                0,
                Map.of(measure, Duration.ofMillis(millis)),
                null,
                null,
                List.of());
    }

    private static Policy slower(Speed speed, double percent) {
        return policy(
                "",
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                0,
                Map.of(),
                new Performance("before", Map.of(speed, percent)),
                null,
                List.of());
    }

    private static Policy bugs(long oneRunIn, double confidence) {
        return policy(
                "",
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                0,
                Map.of(),
                null,
                new Bugs(oneRunIn, confidence),
                List.of());
    }

    private static Policy allowing(int runs, Waiver... waivers) {
        return policy("", Map.of(), Map.of(), Map.of(), Map.of(), runs, Map.of(), null, null, List.of(waivers));
    }

    private static Waiver until(LocalDate day) {
        return new Waiver(GatedRuns.STALE, "known", "ana", day, "");
    }

    /** Two clean runs, with a median latency of 6 ms after 5 ms. */
    @ParameterizedTest
    @MethodSource("rules")
    void a_demand_is_met_or_not(String rule, Policy met, Policy unmet, Verdict verdict) {
        assertThat(decide(met, writing("a", 6), writing("b", 6))).satisfies(decision -> {
            assertThat(decision.verdict()).isEqualTo(Verdict.VALID);
            assertThat(decision.findings()).extracting(Finding::rule).contains(rule);
        });
        assertThat(decide(unmet, writing("a", 6), writing("b", 6)).findings())
                .filteredOn(finding -> finding.verdict() != Verdict.VALID)
                .singleElement()
                .satisfies(finding -> assertThat(finding)
                        .extracting(Finding::rule, Finding::verdict)
                        .containsExactly(rule, verdict));
    }

    @Test
    void a_violation_stays_one_however_often_a_rerun_passes() {
        assertThat(decide(NONE, clean("a"), clean("b")).words()).isEqualTo("SHIP");
        assertThat(decide(NONE, clean("a"), stale("b"), clean("c"), clean("d"), unknown("e"))
                        .words())
                .isEqualTo("DO NOT SHIP");
    }

    @Test
    void a_waiver_holds_through_its_last_day_and_for_nothing_else() {
        assertThat(decide(allowing(0, until(TODAY)), stale("a")).verdict()).isEqualTo(Verdict.VALID);
        assertThat(decide(allowing(0, until(TODAY)), stale("a", check("set", Verdict.INVALID)))
                        .verdict())
                .isEqualTo(Verdict.INVALID);
        assertThat(decide(allowing(0, until(TODAY)), stale("a", check("set", Verdict.UNKNOWN)))
                        .verdict())
                .isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void a_waiver_that_ran_out_yesterday_waives_nothing_and_is_named() {
        Decision decision = decide(allowing(0, until(TODAY.minusDays(1))), stale("a"));

        assertThat(decision.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(decision.findings().get(0).says()).contains("Its waiver has expired.");
        assertThat(decision.waivers())
                .extracting(WaiverUse::says)
                .containsExactly("It expired on 2026-12-20 and waives nothing.");
    }

    @Test
    void a_waiver_with_a_text_covers_only_the_violations_that_contain_it() {
        Waiver index = new Waiver(GatedRuns.PANIC, "known", "ana", TODAY, "bad index");
        Waiver nil = new Waiver(GatedRuns.PANIC, "known", "ana", TODAY, "nil pointer");
        RecordedRun known = GatedRuns.panicked("a", 1, "n1 logged: panic: bad index 7");
        RecordedRun both = GatedRuns.panicked("b", 2, "n1 logged: panic: bad index 7", "n2 logged: panic: nil pointer");

        assertThat(decide(allowing(0, index, nil), known).waivers())
                .extracting(WaiverUse::state)
                .containsExactly(WaiverUse.State.IN_FORCE, WaiverUse.State.IDLE);
        assertThat(decide(allowing(0, index), known).verdict()).isEqualTo(Verdict.VALID);
        assertThat(decide(allowing(0, index, nil), known, both).verdict()).isEqualTo(Verdict.VALID);
        assertThat(decide(allowing(0, index), known, both)).satisfies(decision -> {
            assertThat(decision.verdict()).isEqualTo(Verdict.INVALID);
            assertThat(decision.findings().get(0).says())
                    .endsWith("No waiver's text matches this one: n2 logged: panic: nil pointer");
            assertThat(decision.findings().get(0).places()).hasSize(1);
        });
        assertThat(decide(allowing(0, index), GatedRuns.panicked("c", 30, "n1 logged: panic: bad index 7")))
                .satisfies(decision -> {
                    assertThat(decision.verdict()).isEqualTo(Verdict.INVALID);
                    assertThat(decision.findings().get(0).says()).contains("lists only 1 of its 30 violations");
                });
    }

    @Test
    void a_waiver_does_not_clear_what_the_same_check_could_not_decide() {
        Ruling logs = new Ruling("node-logs", "No panics.", History.of(List.of()));
        logs.anomaly("panic", "n1 logged: panic: bad index", null, List.of(), List.of());
        logs.doubt("n2 exited, and its log does not say why");

        Decision decision = decide(
                allowing(0, until(TODAY), new Waiver(GatedRuns.PANIC, "known", "ana", TODAY, "")),
                stale("a", logs.result("")));

        assertThat(decision.verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void a_waiver_that_nothing_needs_is_named() {
        assertThat(decide(allowing(0, until(TODAY)), clean("a")).waivers())
                .extracting(WaiverUse::says)
                .singleElement()
                .asString()
                .startsWith("It waives nothing: no run shows this.");
    }

    @Test
    void what_is_unknown_or_unusable_takes_from_one_budget_and_is_named() {
        var runs = new RecordedRuns(
                List.of(clean("a"), unknown("b")), List.of(new RecordedRuns.Unusable(Path.of("c"), "It is torn.")), 0);

        assertThat(Gate.decide(allowing(2), evidence(runs), List.of(), CLOCK).verdict())
                .isEqualTo(Verdict.VALID);
        assertThat(Gate.decide(allowing(1), evidence(runs), List.of(), CLOCK)).satisfies(decision -> {
            assertThat(decision.verdict()).isEqualTo(Verdict.UNKNOWN);
            assertThat(decision.findings().get(0).places())
                    .containsExactly(
                            new Finding.Place("b", "watch: its reason"), new Finding.Place("c", "It is torn."));
        });
    }

    @Test
    void without_data_no_gate_passes() {
        assertThat(decide(allowing(9)).words()).isEqualTo("NOT ENOUGH EVIDENCE");
        assertThat(decide(allowing(9), unknown("a")).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(decide(allowing(9), GatedRuns.run("a", "smoke", "1", Verdict.VALID, List.of(), 1))
                        .verdict())
                .isEqualTo(Verdict.UNKNOWN);
        assertThat(Gate.decide(slower(Speed.P50, 20), evidence(runs(clean("a"))), List.of(), CLOCK)
                        .verdict())
                .isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void an_undecided_run_is_no_evidence() {
        assertThat(decide(
                                policy(
                                        "",
                                        Map.of("smoke", 2),
                                        Map.of(),
                                        Map.of(),
                                        Map.of(),
                                        1,
                                        Map.of(),
                                        null,
                                        null,
                                        List.of()),
                                clean("a"),
                                unknown("b"))
                        .verdict())
                .isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void an_invalid_run_that_names_no_violation_is_one_all_the_same() {
        assertThat(decide(NONE, GatedRuns.run("a", "smoke", "1", Verdict.INVALID, List.of(), 1))
                        .verdict())
                .isEqualTo(Verdict.INVALID);
        assertThat(decide(
                                NONE,
                                GatedRuns.run(
                                        "a", "smoke", "1", Verdict.INVALID, List.of(check("set", Verdict.INVALID)), 1))
                        .findings()
                        .get(0)
                        .subject())
                .isEqualTo("set/none/invalid");
    }

    @Test
    void an_accepted_crash_hides_no_other_with_the_same_fingerprint() {
        RecordedRun known = GatedRuns.panicked("a", 1, "n1 logged: panic: bad index 7");
        RecordedRun both = GatedRuns.panicked("b", 2, "n3 logged: panic: bad index 8", "n2 logged: panic: nil pointer");
        Policy policy = NONE.accepting(new Baseline(
                "baseline.yaml", "", Baseline.NONE.missing(RunFindings.of(known.judgement()), "reported", "")));

        assertThat(decide(policy, known).headline()).isEqualTo("SHIP WITH 1 WAIVER");
        assertThat(decide(policy, clean("c")).waivers())
                .extracting(WaiverUse::state)
                .containsExactly(WaiverUse.State.IDLE);
        assertThat(decide(policy, known, both)).satisfies(decision -> {
            assertThat(decision.sentence()).startsWith("etcd 3.5.36 failed its tests: ");
            assertThat(decision.blockingBugs()).hasSize(1);
            assertThat(decision.triage().sentence()).startsWith("1 new, 1 known. New: crash: nil pointer.");
        });
    }
}
