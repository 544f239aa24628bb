package io.minos.checker.measure.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.judge.Judge;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member has recovered if a bare majority can rely on it, and if it can read the data of the store. */
class MemberRecoveryTest {
    private static final String FACTS = "facts target=a hiddenCopies=true nodes=n1,n2,n3";
    private static final String SERVED = " | 1 w x 1 | 1 r x 1 | 2:n2 w x 1 | 2:n2 r x 1 | 3:n3 w x 1 | 3:n3 r x 1";
    private static final String FAULT = "fault f1 pause n3 | active f1 | healed f1 true";

    private static ObjectNode trial(String paused, int seconds, String error, boolean isGuaranteed) {
        List<String> majority =
                Stream.of("n1", "n2", "n3").filter(node -> !node.equals(paused)).toList();
        return new MemberTrial(majority, List.of(paused), Duration.ofSeconds(seconds), error, isGuaranteed).json();
    }

    /** The node n1 leads. */
    private static CheckResult check(String facts, String words, ObjectNode... trials) {
        List<Event> events = new ArrayList<>(Notation.events(facts + " | phase leader" + SERVED + " | " + words));
        events.set(
                1,
                new Event(
                        1,
                        events.get(1).timeNanos(),
                        Event.RUNNER,
                        null,
                        Event.Type.INFO,
                        F.LEADER,
                        JsonNodeFactory.instance.objectNode().put("node", "n1"),
                        null,
                        null));
        for (ObjectNode trial : trials) {
            events.add(new Event(
                    events.size(),
                    events.get(events.size() - 1).timeNanos(),
                    Event.RUNNER,
                    null,
                    Event.Type.INFO,
                    MemberTrial.EVENT,
                    trial,
                    null,
                    null));
        }
        return new RecoveryCheck().check(History.of(events), Budget.unlimited());
    }

    @Test
    void responses_that_may_be_forwarded_show_no_member_and_two_majorities_show_all() {
        assertThat(check(FACTS, FAULT + SERVED).reason()).contains("not shown that n1, n2, n3 caught up");
        assertThat(check(FACTS, FAULT + SERVED, trial("n2", 0, "", false), trial("n3", 1, "timeout", false))
                        .reason())
                .contains("not shown that n2 caught up", "no write succeeded while n3 was paused");
        assertThat(check(FACTS, FAULT + SERVED, trial("n2", 0, "", false), trial("n3", 0, "", false))
                        .reason())
                .endsWith("each member was part of a bare majority that committed a write");
    }

    @ParameterizedTest
    @CsvSource({"60, INVALID", "5, UNKNOWN"})
    void a_cluster_must_serve_again_after_a_trial(int seconds, Verdict expected) {
        var whole =
                new MemberTrial(List.of("n1", "n2", "n3"), List.of(), Duration.ofSeconds(seconds), "timeout", false);

        CheckResult result = check(FACTS, FAULT + SERVED, trial("n2", 1, "timeout", false), whole.json());

        assertThat(result.verdict()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"timeout, part of a bare majority that committed a write", "'', commits writes without a majority"})
    void majorities_show_their_members_only_if_fewer_nodes_do_not_commit(String error, String expected) {
        var control = new MemberTrial(List.of("n1"), List.of("n2", "n3"), Duration.ZERO, error, false);

        assertThat(check(FACTS, FAULT + SERVED, trial("n2", 0, "", false), trial("n3", 0, "", false), control.json())
                        .reason())
                .endsWith(expected);
    }

    @Test
    void a_run_without_trials_says_why() {
        assertThat(check(FACTS, FAULT + SERVED, MemberTrial.skipped("n2 has crashed"))
                        .reason())
                .endsWith(", and n2 has crashed");
        assertThat(check(FACTS + " attached=n1:1", FAULT + SERVED).reason())
                .contains("not shown that n1, n2, n3 caught up", "pauses no member of an existing cluster");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            any majority is guaranteed;        INVALID; true;  partition n3; 1 r x 1
            it has served without its leader;  INVALID; false; kill n1; 2:n2 w x 1
            it has served without that node;   INVALID; false; partition n2; 1 w x 1
            its connections were closed then;  UNKNOWN; false; kill n2; 1 w x 1
            only the cut-off leader has;       UNKNOWN; false; partition n1; 1 w x 1
            it has only served without n3;     UNKNOWN; false; partition n3; 1 w x 1
            """)
    void a_majority_that_never_commits_is_a_violation_if_the_store_does_not_need_the_paused_node(
            String name, Verdict expected, boolean isGuaranteed, String fault, String during) {
        String words = "fault f1 " + fault + " | active f1 | " + during + " | healed f1 true" + SERVED;

        CheckResult result =
                check(FACTS, words, trial("n3", 0, "", isGuaranteed), trial("n2", 60, "timeout", isGuaranteed));

        assertThat(result.verdict()).isEqualTo(expected);
        assertThat(result.reason()).contains("n3 has not recovered", "no write for 60 s while n2 was paused");
        assertThat(result.anomalies())
                .allSatisfy(anomaly -> assertThat(anomaly.nodes()).containsExactly("n3"));
    }

    @Test
    void unreadable_data_is_not_dated_by_the_requests_that_the_node_still_serves() {
        History history = Notation.history(FACTS + " | " + FAULT + " | +9000" + SERVED + " | phase final"
                + " | 2:n2! final a #crash | +61000 | 2:n2! final a #crash | 2:n2 final x x=1");

        Judgement judgement =
                new Judge(Runnable::run, Duration.ofMinutes(1)).judge(history, List.of(new RecoveryCheck()));

        assertThat(judgement
                        .checks()
                        .get(0)
                        .anomalies()
                        .get(0)
                        .prelude()
                        .origin()
                        .suspects())
                .extracting(Origin.Suspect::fault)
                .containsExactly("f1");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            refused for the bound; unreadable-data; 2:n2! final a #crash | +61000 | 2:n2! final a #crash
            refused for less;      UNKNOWN;         2:n2! final a #crash | +30000 | 2:n2! final a #crash
            too slow;              UNKNOWN;         2:n2! final a #timeout | +61000 | 2:n2! final a #crash
            read in the end;       VALID;           2:n2! final a #crash | +50000 | 2:n2 final a a=1
            """)
    void a_node_that_serves_new_keys_must_also_read_the_old_ones(String name, String expected, String reads) {
        CheckResult result = check(FACTS, FAULT + SERVED + " | phase final | " + reads + " | 2:n2 final x x=1");

        assertThat(result.anomalies().stream()
                        .map(Anomaly::kind)
                        .findFirst()
                        .orElse(result.verdict().name()))
                .isEqualTo(expected);
    }
}
