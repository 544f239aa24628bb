package io.minos.checker.finding.known;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Check;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.judge.Judge;
import io.minos.checker.rule.durability.Convergence;
import io.minos.checker.rule.durability.Durability;
import io.minos.checker.rule.lease.LeaseCheck;
import io.minos.checker.rule.linear.LinearizableRegister;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bugs that damage a member's data are told apart by what happened to that member. */
class CorruptionTest {
    private static final Instant STARTED = Instant.parse("2026-01-01T00:00:00Z");
    private static final String DIVERGED = "0:n1 sfinal * x=2~3 @3 | 0:n2 sfinal * x=1~2 @3";
    private static final String N2_CRASHES = "nodes n1 n2 n3 | +5000 | node n2 exited | +5000 | ";
    private static final String STALE_READ = "leader n1 2 | 0 w y 1 @2 | leader n3 3 | 0 w y 2 @3 | 1:n2 r y 1~2 @2";
    private static final Map<String, String> LINES = Map.of(
            "defrag", "\"msg\":\"starting defragment\"",
            "done", "\"msg\":\"finished defragment\"",
            "ahead",
                    "\"msg\":\"compaction encountered error\",\"error\":\"mvcc: required revision is a future revision\"",
            "resumed", "\"msg\":\"resume scheduled compaction\",\"scheduled-compact-revision\":7",
            "diff", "\"msg\":\"Getting a diff from the leader 0x500000091\"",
            "elected", "\"msg\":\"LEADING - LEADER ELECTION TOOK - 256 MS\"",
            "first", "\"msg\":\"Getting a diff from the leader 0x0\"",
            "snapshot", "\"msg\":\"restoring auth store\"",
            "alarm", "\"msg\":\"alarm raised\",\"alarm\":\"NOSPACE\"");

    /** n2 crashes after 5 s, and differs from n1 after 10 s. Its log has these lines at these milliseconds. */
    @ParameterizedTest(name = "{0} with {2}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            3.5.5;  14685; defrag@4990
            3.5.5;  14685; defrag@2000
            3.5.5;  14685; defrag@4900 done@4950
            3.5.5;  -;     defrag@2000 done@2050
            3.5.5;  -;     defrag@7000
            3.5.6;  -;     defrag@4990
            3.4.23; -;     defrag@4990
            3.5.2;  14685; defrag@4990
            3.5.2;  13766; defrag@2000 done@2050
            3.5.3;  -;     defrag@2000 done@2050
            3.5.13; 17780; ahead@6000 resumed@6001
            3.5.13; -;     resumed@6001
            3.5.13; -;     ahead@60000
            3.5.14; -;     ahead@6000 resumed@6001
            3.5.5;  -;     snapshot@7000
            """)
    void a_member_that_differs_is_explained_by_what_happened_to_it_before(String version, String issues, String log) {
        assertThat(issues(new Run(version, N2_CRASHES + DIVERGED, 137, log).judged()))
                .isEqualTo(issues);
    }

    @Test
    void one_damaged_member_is_not_counted_as_a_narrow_and_a_broad_bug() {
        String history = "nodes n1 n2 n3 | +1000 | node n1 exited | +1000 | " + STALE_READ
                + " | +3000 | node n2 exited | +5000 | ";

        assertThat(issues(new Run("3.5.2", history + DIVERGED, 137, "defrag@4990").judged()))
                .contains("14685")
                .doesNotContain("13766");
    }

    @Test
    void an_orderly_shutdown_or_the_crash_of_another_member_explains_nothing() {
        assertThat(issues(new Run("3.5.0", N2_CRASHES + DIVERGED, 143, "defrag@4990").judged()))
                .isEqualTo("-");
        String other = "nodes n1 n2 n3 | +5000 | node n3 exited | +5000 | " + DIVERGED;
        assertThat(issues(new Run("3.5.0", other, 137, "defrag@4990").judged())).isEqualTo("-");
    }

    @Test
    void a_stale_read_is_a_consequence_only_if_the_member_is_seen_to_be_damaged() {
        assertThat(issues(new Run("3.5.5", N2_CRASHES + STALE_READ, 137, "defrag@4990").judged()))
                .isEqualTo("20418");
        assertThat(issues(new Run("3.5.5", N2_CRASHES + STALE_READ + " | " + DIVERGED, 137, "defrag@4990").judged()))
                .isEqualTo("14685");
    }

    @Test
    void an_earlier_operation_is_a_consequence_if_the_member_went_back_behind_its_revision() {
        String line =
                "nodes n1 n2 n3 | " + STALE_READ + " | +5000 | node n2 exited | +5000 | 2:n2 sr z - @1 | " + DIVERGED;

        assertThat(issues(new Run("3.5.5", line, 137, "defrag@4990").judged())).isEqualTo("14685");
    }

    @Test
    void what_was_seen_before_the_crash_is_no_consequence() {
        String line = "nodes n1 n2 n3 | " + STALE_READ + " | +5000 | node n2 exited | +5000 | " + DIVERGED;

        assertThat(issues(new Run("3.5.5", line, 137, "defrag@4990").judged())).isEqualTo("20418 14685");
    }

    @ParameterizedTest
    @CsvSource({
        "3.5.5, Range, snapshot@2000, 14571",
        "3.5.5, Range, defrag@2000, -",
        "3.5.6, Range, snapshot@2000, -",
        "3.5.5, Watch, snapshot@2000, 12385",
        "3.5.0, Watch, defrag@2000, 12385"
    })
    void a_wrong_denial_is_told_by_its_request_and_by_a_snapshot_before_it(
            String version, String rpc, String log, String issues) {
        Anomaly denied = new Anomaly("wrongly-denied", "#9 was denied by n2.", null, List.of(2L), List.of());

        assertThat(issues(judgedByAuth(version, log, rpc, denied))).isEqualTo(issues);
    }

    @ParameterizedTest
    @CsvSource({
        "3.5.35, alarm@2000, 22386",
        "3.4.45, alarm@2000, 22386",
        "3.5.35, alarm@4000, -",
        "3.5.35, defrag@2000, -",
        "3.5.36, alarm@2000, -"
    })
    void a_request_that_is_allowed_after_the_alarm_explains_wrong_users_too(String version, String log, String issues) {
        Anomaly allowed = new Anomaly("unauthorized", "#9 was allowed by n2.", null, List.of(9L), List.of());
        Anomaly wrongUser =
                new Anomaly("wrong-response", "#9 lists a role that ann does not have.", null, List.of(9L), List.of());

        List<CheckResult> both = judgedByAuth(version, log, "Range", allowed, wrongUser);

        assertThat(issues(both)).isEqualTo(issues);
        assertThat(both.get(0).anomalies().get(1).looksLike())
                .isEqualTo(both.get(0).anomalies().get(0).looksLike());
        assertThat(issues(judgedByAuth(version, log, "Range", wrongUser))).isEqualTo("-");
    }

    /** Each anomaly is seen at n2 after 3 s. */
    private static List<CheckResult> judgedByAuth(String version, String log, String rpc, Anomaly... anomalies) {
        Run run = new Run(version, "nodes n1 n2 n3", 0, log);
        List<Event> events = new ArrayList<>(run.history().events());
        ObjectNode change = JsonNodeFactory.instance.objectNode().put("rpc", "AuthEnable");
        change.putObject("request");
        events.add(new Event(1, 1_000_000_000, "0", "n1", Event.Type.INVOKE, AuthCall.CHANGE, change, null, null));
        ObjectNode probe = change.deepCopy().put("rpc", rpc);
        events.add(new Event(2, 3_000_000_000L, "1", "n2", Event.Type.INVOKE, AuthCall.PROBE, probe, null, null));
        events.add(new Event(
                3, 3_100_000_000L, "1", "n2", Event.Type.FAIL, AuthCall.PROBE, probe, "permission-denied", null));
        List<Call> calls =
                List.of(new Call(9, 10L, "1", "n2", "request", Call.Outcome.FAIL, 3_000_000_000L, 3_100_000_000L, 0));
        CheckResult auth = new CheckResult(
                "auth",
                "",
                Verdict.INVALID,
                "",
                Stream.of(anomalies).map(one -> one.with(calls)).toList(),
                anomalies.length,
                Map.of(),
                0);

        return KnownBugs.of("etcd", version)
                .namedIn(List.of(auth), new Circumstances(() -> History.of(events), run.logs()));
    }

    @ParameterizedTest
    @CsvSource({"3.5.4, n1, 14370", "3.4.20, n1, 14370", "3.5.5, n1, -", "3.5.4, n1 n2 n3, -"})
    void a_write_that_is_lost_in_a_crash_is_known_only_of_a_single_member(String version, String nodes, String issues) {
        String line = "nodes " + nodes + " | 0 add s/a @2 | node n1 exited | 0 final s/ @1";

        assertThat(issues(new Run(version, line, 137, "").judged())).isEqualTo(issues);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            3.7.2; 4785; diff@2000 elected@3000
            3.8.4; 4785; diff@2000 elected@3000
            3.8.5; -;    diff@2000 elected@3000
            3.9.1; 4785; diff@2000 elected@3000
            3.9.2; -;    diff@2000 elected@3000
            3.9.3; 4925; diff@2000 elected@3000
            3.9.4; -;    diff@2000 elected@3000
            3.8.4; -;    elected@2000 diff@3000
            3.8.4; -;    first@2000 elected@3000
            3.8.4; -;    diff@2000 elected@60000
            """)
    void a_loss_of_zookeeper_and_its_consequences_need_an_election_after_a_diff_sync(
            String version, String issues, String log) {
        List<CheckResult> results =
                new Run("zookeeper", version, N2_CRASHES + STALE_READ + " | " + DIVERGED, 137, log).judged();

        assertThat(issues(results)).isEqualTo(issues);
        assertThat(issues(results.subList(0, 1))).as("the stale read").isEqualTo(issues);
    }

    @ParameterizedTest
    @CsvSource({"diff@2000 elected@3000, 4785", "elected@2000 diff@3000, -"})
    void the_lost_transaction_may_be_the_end_of_a_session(String log, String issues) {
        Run run = new Run(
                "zookeeper",
                "3.8.0",
                "nodes n1 n2 n3 | 0 grant 7 60 | 0 put 7 l/a 1 @5 | 0 revoke 7 @6 | +5000"
                        + " | 0:n2 range l/ l/a=1~5^7 @9",
                0,
                log);

        assertThat(issues(run.judged(List.of(new LeaseCheck())))).isEqualTo(issues);
    }

    @Test
    void a_symptom_is_recognised_in_a_fixed_release_if_its_bug_is_suspected() {
        Run run = new Run("3.5.36", N2_CRASHES + DIVERGED, 137, "defrag@4990");
        Circumstances circumstances = new Circumstances(run::history, run.logs());
        KnownBugs fixed = KnownBugs.of("etcd", "3.5.36");

        assertThat(issues(run.judged())).isEqualTo("-");
        assertThat(issues(fixed.suspecting("etcd issue 14685").namedIn(run.judged(), circumstances)))
                .isEqualTo("14685");
        assertThat(issues(fixed.suspecting("etcd issue 17780").namedIn(run.judged(), circumstances)))
                .isEqualTo("-");
    }

    @Test
    void of_two_bugs_with_one_symptom_a_release_shows_the_first_and_is_no_control_for_either() {
        assertThat(KnownBugs.of("etcd", "3.5.5").distinguishable())
                .extracting(KnownBug::name)
                .contains("etcd issue 18089", "etcd issue 14685", "etcd issue 17780")
                .doesNotContain("etcd issue 19179");
        assertThat(KnownBugs.of("etcd", "3.5.16").distinguishable())
                .extracting(KnownBug::name)
                .contains("etcd issue 19179");
        assertThat(KnownBugs.of("etcd", "3.5.16").isFreeOf("etcd issue 18089")).isFalse();
        assertThat(KnownBugs.of("etcd", "3.5.18").isFreeOf("etcd issue 18089")).isTrue();
    }

    /** @param log of n2 */
    private record Run(String store, String version, String line, int exitStatus, String log) {
        Run(String version, String line, int exitStatus, String log) {
            this("etcd", version, line, exitStatus, log);
        }

        History history() {
            List<Event> events = Notation.events(line);
            for (Event event : events) {
                if (event.f().equals(F.RUN) && event.value() instanceof ObjectNode run) {
                    run.put("target", store).put("targetVersion", version).put("started", STARTED.toString());
                } else if (event.f().equals(F.NODE_STATE) && event.value() instanceof ObjectNode state) {
                    state.put("detail", "wanted, exit status " + exitStatus);
                }
            }
            return History.of(events);
        }

        Map<String, Supplier<Stream<String>>> logs() {
            return Map.of(
                    "n2",
                    () -> Arrays.stream(log.split(" "))
                            .filter(word -> !word.isEmpty())
                            .map(word -> word.split("@"))
                            .map(parts -> "{\"level\":\"info\",\"ts\":\"" + STARTED.plusMillis(Long.parseLong(parts[1]))
                                    + "\"," + LINES.get(parts[0]) + "}"));
        }

        List<CheckResult> judged() {
            return judged(List.of(new LinearizableRegister(), new Durability(), new Convergence()));
        }

        List<CheckResult> judged(List<Check> checks) {
            return new Judge(Runnable::run, Duration.ofMinutes(1))
                    .judge(history(), checks, logs(), List.of())
                    .checks();
        }
    }

    private static String issues(List<CheckResult> results) {
        assertThat(results)
                .as("the history violates a check")
                .anyMatch(result -> !result.anomalies().isEmpty());
        String issues = results.stream()
                .flatMap(result -> result.anomalies().stream())
                .map(anomaly -> anomaly.looksLike())
                .filter(Objects::nonNull)
                .map(bug -> bug.name().replaceAll("\\D", ""))
                .distinct()
                .collect(Collectors.joining(" "));
        return issues.isEmpty() ? "-" : issues;
    }
}
