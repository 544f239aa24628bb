package io.minos.scenarios.bench.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.scenario.ScenarioException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which findings count, which hunts are still due, and what the table says about them. */
class DetectionScoresTest {
    private static final SearchMethod HUNT = new SearchMethod(false, 1, List.of());
    private static final DetectionSubject BUG = DetectionSubject.planted("some-bug", false);
    private static final DetectionSubject NODE = DetectionSubject.UNCHANGED_NODE;
    private static final String DEFRAGMENTATION = "etcd issue 14685";
    private static final Duration LIMIT = Duration.ofMinutes(10);

    @Test
    void a_planted_bug_counts_only_by_a_finding_that_clients_see_and_the_control_lacks() {
        HuntLedger hunt = ledger(BUG, violates(1, "raft-log/none/two-votes"), violates(2, "lease/lease/gone"));
        HuntLedger control = ledger(NODE, violates(1, "lease/lease/gone"), valid(4));
        DetectionPlan plan = new DetectionPlan(HUNT, List.of(BUG), List.of(), LIMIT);

        assertThat(row("some-bug", hunt, control))
                .isEqualTo(
                        "| some-bug | planted | hunt | \\> 2.0 | \\> 2 | not found |  | by raft-log after 1.0 min, which does not count |");
        assertThat(plan.due(List.of(hunt, control))).containsExactly(hunt);

        HuntLedger later = hunt.with(violates(3, "set/read/lost"));
        assertThat(row("some-bug", later, control)).contains("| 3.0 | 3 | set | reference: clean in 4.0 min, 2 runs |");
        assertThat(plan.due(List.of(later, control))).isEmpty();
    }

    @Test
    void a_vote_that_the_nodes_own_logs_show_to_be_lost_counts() {
        HuntLedger hunt =
                ledger(BUG, violates(1, "raft-log/none/vote-lost"), violates(2, "raft-log/none/vote-forgotten"));

        assertThat(row("some-bug", hunt, ledger(NODE, valid(4)))).contains("| 2.0 | 2 | raft-log |");
    }

    @Test
    void a_control_goes_on_until_it_has_been_judged_for_as_long_as_the_finding_took() {
        HuntLedger hunt = ledger(BUG, violates(6, "set/read/lost"));
        HuntLedger control = ledger(NODE, valid(5)).huntedFor(minutes(7));
        DetectionPlan plan = new DetectionPlan(HUNT, List.of(BUG), List.of(), LIMIT);

        assertThat(row("some-bug", hunt, control)).contains("reference: incomplete, 5.0 min, 1 run");
        assertThat(plan.due(List.of(hunt, control))).containsExactly(control);
        assertThat(plan.due(List.of(hunt, control.with(violates(8, "set/read/lost")))))
                .as("the finding is void")
                .containsExactly(hunt);
        assertThat(row(
                        "some-bug",
                        hunt,
                        ledger(NODE, new ObservedRun("r", minutes(9), Verdict.UNKNOWN, List.of(), Map.of()))))
                .contains("incomplete");
    }

    @Test
    void a_miss_is_hunted_again_only_with_a_larger_time_limit() {
        List<HuntLedger> ledgers = List.of(ledger(BUG, valid(10)), ledger(NODE, valid(5)));

        assertThat(new DetectionPlan(HUNT, List.of(BUG), List.of(), LIMIT).due(ledgers))
                .isEmpty();
        assertThat(new DetectionPlan(HUNT, List.of(BUG), List.of(), LIMIT.plusMinutes(1)).due(ledgers))
                .containsExactly(ledgers.get(0));
    }

    @Test
    void the_control_of_a_published_bug_is_the_nearest_release_with_the_fix() {
        HuntLedger faulty = ledger(etcd("3.5.5"), valid(1), shows(3, DEFRAGMENTATION));
        HuntLedger[] all = {
            ledger(etcd("3.4.23"), valid(9)),
            ledger(etcd("3.5.0"), valid(10)),
            faulty,
            ledger(etcd("3.5.36"), valid(9)),
            ledger(etcd("3.5.9"), valid(4))
        };

        assertThat(row(DEFRAGMENTATION, all))
                .isEqualTo(
                        "| etcd issue 14685 | published | hunt | 3.0 | 2 | convergence "
                                + "| etcd 3.5.9: clean in 4.0 min, 1 run | found in etcd 3.5.5; not in 10.0 min of etcd 3.5.0 |");
        assertThat(row(DEFRAGMENTATION, faulty)).contains("no fixed release given");
    }

    @Test
    void a_symptom_that_the_fixed_release_shows_too_does_not_count() {
        DetectionTable table = DetectionTable.of(List.of(
                ledger(etcd("3.5.5"), shows(3, DEFRAGMENTATION)), ledger(etcd("3.5.9"), shows(5, DEFRAGMENTATION))));

        assertThat(table.bugs()).noneMatch(BugScore::counts);
        assertThat(table.consoleLines())
                .anyMatch(line -> line.contains("etcd 3.5.9: SHOWS IT TOO"))
                .contains("etcd issue 14685 does not count: run-5 has its symptom too.");
    }

    @Test
    void a_release_is_hunted_only_for_bugs_that_no_other_hunt_serves() {
        List<DetectionSubject> releases = List.of(etcd("3.5.5"), etcd("3.5.7"), etcd("3.5.16"), etcd("3.5.36"));
        List<HuntLedger> ledgers =
                releases.stream().map(release -> ledger(release)).toList();

        assertThat(new DetectionPlan(HUNT, releases, List.of(), LIMIT).due(ledgers))
                .as("only 3.5.16 can show issue 19179")
                .extracting(ledger -> ledger.subject().version())
                .containsExactly("3.5.5", "3.5.16");
        assertThatThrownBy(() -> new DetectionPlan(HUNT, releases, List.of("etcd issue 13766"), LIMIT))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("no given release can show etcd issue 13766");
    }

    @Test
    void methods_have_rows_and_controls_of_their_own() {
        SearchMethod fixed = new SearchMethod(true, 1, List.of("--a|b"));
        DetectionTable table = DetectionTable.of(List.of(
                ledger(BUG, violates(1, "set/read/lost")),
                ledger(NODE, valid(2)),
                HuntLedger.empty(fixed, BUG).with(violates(1, "set/read/lost"))));

        assertThat(table.markdown())
                .contains(
                        "- planted, fixed --a\\|b: 1 of 1 found, 0 with a clean control.",
                        "- planted, hunt: 1 of 1 found, 1 with a clean control.");
    }

    @Test
    void a_bug_that_was_not_hunted_is_not_taken_for_a_miss() {
        assertThat(DetectionTable.of(List.of(ledger(BUG))).markdown()).contains("0 of 1 found", "Not hunted yet: 1.");
        assertThat(DetectionTable.of(List.of(ledger(BUG, valid(10)))).markdown())
                .doesNotContain("Not hunted yet");
    }

    @Test
    void a_finding_that_does_not_count_is_mentioned_only_if_it_came_first() {
        HuntLedger hunt = ledger(BUG, violates(1, "set/read/lost"), violates(2, "raft-log/none/two-votes"));

        assertThat(row("some-bug", hunt, ledger(NODE, valid(2)))).doesNotContain("does not count");
    }

    private static String row(String bug, HuntLedger... ledgers) {
        return DetectionTable.of(List.of(ledgers))
                .markdown()
                .lines()
                .filter(line -> line.startsWith("| " + bug + " |"))
                .findFirst()
                .orElseThrow();
    }

    private static DetectionSubject etcd(String version) {
        return new DetectionSubject(DetectionSubject.Kind.RELEASE, "etcd", version, "etcd:" + version);
    }

    private static HuntLedger ledger(DetectionSubject subject, ObservedRun... runs) {
        return Arrays.stream(runs).reduce(HuntLedger.empty(HUNT, subject), HuntLedger::with, (one, other) -> other);
    }

    private static ObservedRun valid(int minute) {
        return new ObservedRun("run-" + minute, minutes(minute), Verdict.VALID, List.of(), Map.of());
    }

    private static ObservedRun violates(int minute, String fingerprint) {
        return new ObservedRun(
                "run-" + minute, minutes(minute), Verdict.INVALID, List.of(Fingerprint.of(fingerprint)), Map.of());
    }

    private static ObservedRun shows(int minute, String bug) {
        return new ObservedRun(
                "run-" + minute, minutes(minute), Verdict.INVALID, List.of(), Map.of(bug, "convergence"));
    }

    private static long minutes(int count) {
        return Duration.ofMinutes(count).toMillis();
    }
}
