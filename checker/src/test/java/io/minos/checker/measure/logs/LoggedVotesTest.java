package io.minos.checker.measure.logs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The members a, b and c run on n1 to n3. Lines are of term 5 and at 20 s by default, and "later" is at 30 s. */
class LoggedVotesTest {
    private static final String FORGOTTEN = "cast b, start 5, recall 0";

    private final ObjectNode run = JsonNodeFactory.instance.objectNode().put("started", "2026-01-01T10:00:00Z");
    private final List<Event> events = new ArrayList<>();
    private int idDigits = 16;

    @ParameterizedTest(name = "{1} / {2}: {0}")
    @CsvSource(delimiter = ';', textBlock = """
            '';             recall 0, cast b, recall b, start 5, recall b;  received a
            '';             cast b, recall 0 6, cast c 6;                   received a
            '';             prevote b, prevote c, cast b;                   received a
            vote-forgotten; cast b, recall 0;                               ''
            vote-forgotten; campaign, ignore 0;                             ''
            voted-twice;    cast b, campaign;                               ''
            vote-forgotten voted-twice; cast b, cast c;                     ''
            vote-forgotten; cast b, start 5, recall 0;                      received a
            vote-forgotten voted-twice; cast b, start 5, cast c;            received a
            term-forgotten; cast b, start 4;                                received a
            term-forgotten; cast b, cast c 6, start 4;                      received a
            '';             cast b, cast c 6, start 5, recall b;            received a
            '';             cast b, start 4, cast c;                        ''
            '';             cast b, start 4, cast c;                        refused a
            '';             cast b, start 4, cast b;                        received a
            '';             campaign, received a, start 4;                  ''
            term-forgotten; campaign, received b, start 4;                  ''
            """)
    void a_vote_binds_until_a_restart_and_beyond_it_once_it_was_received(String expected, String a, String b) {
        assertThat(kinds(check(a, b))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            '';             wipe;      n1; 10; false
            '';             command;   n1; 10; false
            '';             roll-back; n1; 21; false
            vote-forgotten; wipe;      n1; 30; false
            vote-forgotten; wipe;      n2; 10; false
            vote-forgotten; wipe;      n1; 10; true
            vote-forgotten; power-cut; n1; 10; false
            """)
    void only_earlier_damage_to_a_member_that_is_replaced_explains_a_lost_vote(
            String expected, String kind, String node, int second, boolean stays) {
        fault(kind, node, second).putObject("parameters").put("stays", Boolean.toString(stays));

        assertThat(kinds(check(FORGOTTEN, "received a"))).isEqualTo(expected);
        assertThat(kinds(check("cast b, recall 0", ""))).as("without a restart").isEqualTo("vote-forgotten");
    }

    @Test
    void the_damage_that_explains_a_lost_vote_is_recorded_as_an_excuse() {
        fault("wipe", "n1", 10);

        assertThat((List<?>) check(FORGOTTEN, "received a").facts().get(Excuse.FACT))
                .singleElement()
                .asInstanceOf(InstanceOfAssertFactories.MAP)
                .containsEntry("subject", "votes")
                .containsEntry("node", "n1")
                .containsEntry("fromNanos", 10_000_000_000L)
                .containsKey("fault")
                .doesNotContainKey("toNanos");
    }

    @Test
    void the_clock_of_another_host_cannot_show_that_the_damage_came_later() {
        fault("wipe", "n1", 30);
        run.put("hosts", "n1: one, n2: other");

        assertThat(check(FORGOTTEN, "received a").anomalies()).isEmpty();
    }

    @Test
    void small_ids_may_belong_to_several_raft_groups() {
        idDigits = 1;

        assertThat(check("cast b, cast c", "").facts()).containsEntry("loggedVotes", 0L);
    }

    @Test
    void the_counterexample_quotes_the_vote_its_receipt_the_restart_and_the_contradiction() {
        CheckResult result = check(FORGOTTEN, "campaign, received a");

        assertThat(result.reason())
                .isEqualTo("n1 voted for n2 in term 5, and had no vote in that term after a restart.");
        assertThat(result.anomalies().get(0).steps())
                .containsExactly(
                        "n1 logged: " + message("a", "cast b"),
                        "n2 logged: " + message("b", "received a"),
                        "n1 logged: " + message("a", "start 5"),
                        "n1 logged: " + message("a", "recall 0"));
    }

    @ParameterizedTest(name = "{1} / {2} / {3}: {0}")
    @CsvSource(delimiter = ';', textBlock = """
            voted-twice; '';                                received a;  received a
            voted-twice; start 5, recall b;                 received a;  received a
            voted-twice; received c;                        received a;  ''
            voted-twice; '';                                received c;  received a
            '';          '';                                received a;  received a 6
            '';          '';                                received a, received a; refused a
            '';          '';                                received a;  prevoted a
            '';          cast c, start 4, cast b;           received a;  ''
            """)
    void two_candidates_cannot_count_the_same_vote(String expected, String a, String b, String c) {
        assertThat(kinds(check(a, b, c))).isEqualTo(expected);
    }

    @Test
    void a_double_vote_that_the_voter_has_logged_is_reported_once() {
        assertThat(check("cast b, start 5, cast c", "received a", "received a").anomalies())
                .filteredOn(anomaly -> anomaly.kind().equals("voted-twice"))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            '';          wipe;      n1; 10
            voted-twice; wipe;      n1; 30
            voted-twice; wipe;      n2; 10
            voted-twice; power-cut; n1; 10
            """)
    void only_earlier_damage_to_the_voter_explains_that_both_counted_it(
            String expected, String kind, String node, int second) {
        fault(kind, node, second);
        assertThat(kinds(check("start 5", "received a", "received a"))).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{1}: {0}")
    @CsvSource(delimiter = ';', textBlock = """
            vote-never-cast; start 4, recall 0 6
            vote-never-cast; start 4, prevote b 4, recall 0, cast c 6
            vote-never-cast; start 4, cast c
            vote-never-cast; campaign
            vote-never-cast; start 4, later
            vote-never-cast; start 4, later, start 4
            vote-never-cast; start 4, recall 0 6, start 6
            '';              start 4, cast b, later
            '';              start 4, recall b, later
            '';              start 4
            '';              start 4, recall 0
            '';              start 4, start 5, later
            '';              start 4, later, start 5, recall 0 6
            '';              start 4, cast c, start 4, start 5, later
            '';              start 5, recall 0 6
            '';              recall 0 6, later
            '';              later
            """)
    void a_counted_vote_must_be_in_the_voters_log_unless_lines_may_be_missing_there(String expected, String a) {
        assertThat(kinds(check(a, "received a"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            '';              20; start 4, later
            '';              20; start 4, cast c
            vote-never-cast; 40; start 4, later
            """)
    void a_line_after_an_exit_does_not_show_that_the_earlier_lines_are_complete(String expected, int second, String a) {
        ObjectNode exit = run.objectNode().put("node", "n1");
        events.add(new Event(
                1,
                second * 1_000_000_000L,
                Event.RUNNER,
                null,
                Event.Type.INFO,
                F.NODE_STATE,
                exit.put("state", "exited"),
                null,
                null));
        assertThat(kinds(check(a, "received a"))).isEqualTo(expected);
    }

    @Test
    void a_wiped_member_may_have_cast_the_vote_in_a_line_that_was_lost() {
        String log = "start 4, start 0, recall 0 6";
        assertThat(kinds(check(log, "received a"))).isEqualTo("vote-never-cast");
        fault("wipe", "n1", 10);
        assertThat(kinds(check(log, "received a"))).isEmpty();
    }

    @Test
    void without_durable_writes_a_vote_is_lost_only_in_a_restart() {
        run.putObject(Guarantees.FIELD)
                .put("reads", "linearizable")
                .put("isolation", "strict-serializable")
                .put("durable", false)
                .put("settleMillis", 0)
                .putArray("except");
        assertThat(kinds(check("start 4, start 4", "received a", "received a"))).isEmpty();
        assertThat(kinds(check("start 4", "received a", "received a"))).isEqualTo("voted-twice");
    }

    private static String kinds(CheckResult result) {
        return result.anomalies().stream().map(Anomaly::kind).distinct().collect(Collectors.joining(" "));
    }

    private ObjectNode fault(String kind, String node, int second) {
        ObjectNode fault = run.objectNode().put("id", "f1").put("kind", kind);
        fault.putArray("target").add(node);
        events.add(new Event(
                1, second * 1_000_000_000L, Event.NEMESIS, null, Event.Type.INFO, F.FAULT_INJECT, fault, null, null));
        return fault;
    }

    private CheckResult check(String a, String b) {
        return check(a, b, "");
    }

    private CheckResult check(String a, String b, String c) {
        Event first = new Event(0, 0, Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null);
        return new RaftLog(Map.of("n1", () -> log("a", a), "n2", () -> log("b", b), "n3", () -> log("c", c)))
                .check(
                        History.of(
                                Stream.concat(Stream.of(first), events.stream()).toList()),
                        Budget.unlimited());
    }

    private Stream<String> log(String member, String steps) {
        return Stream.of(steps.split(", "))
                .filter(step -> !step.isEmpty())
                .map(step -> "{\"level\":\"info\",\"ts\":\"2026-01-01T10:00:" + (step.equals("later") ? 30 : 20)
                        + ".000Z\",\"msg\":\"" + message(member, step) + "\"}");
    }

    private String message(String member, String step) {
        String[] words = step.split(" ");
        String self = member.repeat(idDigits);
        String other = words.length < 2 || words[1].equals("0") ? "0" : words[1].repeat(idDigits);
        String term = " at term " + (words.length > 2 ? words[2] : "5");
        String request = self + " [logterm: 2, index: 9, vote: %s] %s %s [logterm: 2, index: 9]" + term;
        return switch (words[0]) {
            case "cast" -> request.formatted("0", "cast MsgVote for", other);
            case "prevote" -> request.formatted("0", "cast MsgPreVote for", other);
            case "recall" -> request.formatted(other, "rejected MsgPreVote from", "c".repeat(idDigits));
            case "ignore" ->
                request.formatted(other, "ignored MsgVote from", "c".repeat(idDigits)) + ": lease is not expired";
            case "campaign" -> self + " became candidate" + term;
            case "received" -> self + " received MsgVoteResp from " + other + term;
            case "prevoted" -> self + " received MsgPreVoteResp from " + other + term;
            case "later" -> "saved snapshot";
            case "refused" -> self + " received MsgVoteResp rejection from " + other + term;
            case "start" ->
                "newRaft " + self + " [peers: [], term: " + words[1]
                        + ", commit: 9, applied: 0, lastindex: 9, lastterm: 2]";
            default -> throw new IllegalArgumentException(step);
        };
    }
}
