package io.minos.checker.internal.logs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.internal.excuse.Excuse;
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

/** The member a runs on n1, and b on n2. Every line is logged at 20 s, in term 5 unless it names another. */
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
    void only_earlier_damage_to_a_member_that_is_replaced_explains_a_lost_vote(String expected, String kind, String node,
            int second, boolean stays) {
        fault(kind, node, second).putObject("parameters").put("stays", Boolean.toString(stays));

        assertThat(kinds(check(FORGOTTEN, "received a"))).isEqualTo(expected);
        assertThat(kinds(check("cast b, recall 0", ""))).as("without a restart").isEqualTo("vote-forgotten");
    }

    @Test
    void the_damage_that_explains_a_lost_vote_is_recorded_as_an_excuse() {
        fault("wipe", "n1", 10);

        assertThat((List<?>) check(FORGOTTEN, "received a").facts().get(Excuse.FACT)).singleElement()
                .asInstanceOf(InstanceOfAssertFactories.MAP).containsEntry("subject", "votes").containsEntry("node", "n1")
                .containsEntry("fromNanos", 10_000_000_000L).containsKey("fault").doesNotContainKey("toNanos");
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
        assertThat(result.anomalies().get(0).steps()).containsExactly("n1 logged: " + message("a", "cast b"),
                "n2 logged: " + message("b", "received a"), "n1 logged: " + message("a", "start 5"),
                "n1 logged: " + message("a", "recall 0"));
    }

    private static String kinds(CheckResult result) {
        return result.anomalies().stream().map(Anomaly::kind).distinct().collect(Collectors.joining(" "));
    }

    private ObjectNode fault(String kind, String node, int second) {
        ObjectNode fault = run.objectNode().put("id", "f1").put("kind", kind);
        fault.putArray("target").add(node);
        events.add(new Event(1, second * 1_000_000_000L, Event.NEMESIS, null, Event.Type.INFO, F.FAULT_INJECT, fault, null, null));
        return fault;
    }

    private CheckResult check(String a, String b) {
        Event first = new Event(0, 0, Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null);
        return new RaftLog(Map.of("n1", () -> log("a", a), "n2", () -> log("b", b)))
                .check(History.of(Stream.concat(Stream.of(first), events.stream()).toList()), Budget.unlimited());
    }

    private Stream<String> log(String member, String steps) {
        return Stream.of(steps.split(", ")).filter(step -> !step.isEmpty())
                .map(step -> "{\"level\":\"info\",\"ts\":\"2026-01-01T10:00:20.000Z\",\"msg\":\"" + message(member, step) + "\"}");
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
            case "ignore" -> request.formatted(other, "ignored MsgVote from", "c".repeat(idDigits)) + ": lease is not expired";
            case "campaign" -> self + " became candidate" + term;
            case "received" -> self + " received MsgVoteResp from " + other + term;
            case "refused" -> self + " received MsgVoteResp rejection from " + other + term;
            case "start" -> "newRaft " + self + " [peers: [], term: " + words[1] + ", commit: 9, applied: 0, lastindex: 9, lastterm: 2]";
            default -> throw new IllegalArgumentException(step);
        };
    }
}
