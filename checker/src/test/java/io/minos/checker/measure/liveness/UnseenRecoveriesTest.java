package io.minos.checker.measure.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.evidence.EnoughEvidence;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Outages between faults, and nodes for which others respond, each beside its nearest innocent case. */
class UnseenRecoveriesTest {

    private static final String START = "facts target=a concurrency=3 nodes=n1,n2,n3";
    private static final String SERVED = " | 1 w x 1 | 1 r x 1 | 2:n2 w x 1 | 2:n2 r x 1 | 3:n3 w x 1 | 3:n3 r x 1";
    private static final String HEALED = SERVED + " | fault f1 partition n2 | healed f1 true";
    private static final String ALL_FAIL = " | 1! w x 2 #no-leader | 2:n2! w x 2 #no-leader | 3:n3! w x 2 #no-leader";

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Puts this note in the places of the words {@code phase note}, and a crash of n3 in those of {@code phase crash}. */
    private static History history(String words, String f, ObjectNode note) {
        return history(words, event -> switch (event.f().equals(F.PHASE)
                ? event.value().path("name").asText()
                : "") {
            case "note" -> replaced(event, f, note);
            case "crash" ->
                replaced(
                        event,
                        F.NODE_STATE,
                        object().put("node", "n3")
                                .put("state", "exited")
                                .put("requested", false)
                                .put("status", 1));
            default -> event;
        });
    }

    private static Event replaced(Event event, String f, ObjectNode note) {
        return new Event(event.index(), event.timeNanos(), Event.RUNNER, null, Event.Type.INFO, f, note, null, null);
    }

    private static History history(String words, UnaryOperator<Event> change) {
        return History.of(Notation.events(words).stream().map(change).toList());
    }

    private static CheckResult check(History history) {
        return new RecoveryCheck().check(history, Budget.unlimited());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            idle processors;    14; 0.2;  INVALID; came too late: the cluster accepted no write for 65 s
            starved processors; 14; 0.95; UNKNOWN; the processors were starved for 95% of that time
            no measurement;     14;     ; UNKNOWN; was not measured
            within the bound;   11; 0.2;  VALID;   served again
            """)
    void an_outage_beyond_the_bound_is_never_silent(
            String name, int rounds, Double starved, Verdict verdict, String reason) {
        String turn = ALL_FAIL + " | +5000" + (starved == null ? "" : " | phase note");
        CheckResult result = check(history(
                START + HEALED + turn.repeat(rounds) + SERVED,
                LivenessNotes.PROCESSORS,
                object().put("millis", 5_000).put("starved", starved)));

        assertThat(result.verdict()).isEqualTo(verdict);
        assertThat(result.reason()).contains(reason);
        assertThat(result.facts().containsKey(CheckResult.TO_CONFIRM)).isEqualTo(verdict == Verdict.UNKNOWN);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            idle processors;                  0.2;  0.6;  INVALID
            the nodes waited for processors;  0.95; 0.6;  UNKNOWN
            the nodes slept beside busy ones; 0.95; 0.02; INVALID
            the nodes' waits are not known;   0.95;     ; UNKNOWN
            """)
    void one_rule_for_starved_processors_covers_the_last_outage_too(
            String name, double starved, Double waited, Verdict verdict) {
        ObjectNode sample = object().put("millis", 5_000).put("starved", starved);
        if (waited != null) sample.put("waited", waited);

        for (String failures : List.of(ALL_FAIL, " | 3:n3! r x 1 | 1 w x 1")) {
            String outage = START + HEALED + (failures + " | +5000 | phase note").repeat(14);
            CheckResult result = check(history(outage, LivenessNotes.PROCESSORS, sample));

            assertThat(result.verdict()).as(result.reason()).isEqualTo(verdict);
            assertThat(result.facts().containsKey(CheckResult.TO_CONFIRM)).isEqualTo(verdict == Verdict.UNKNOWN);
        }
        String passing = START + HEALED + (ALL_FAIL + " | +5000 | phase note").repeat(14) + SERVED;
        assertThat(check(history(passing, LivenessNotes.PROCESSORS, sample)).verdict())
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"10s, 4, INVALID", "60s, 4, UNKNOWN", "60s, 14, INVALID", "2m, 14, UNKNOWN"})
    void a_profile_states_how_long_the_recovery_may_take(String recovery, int rounds, Verdict verdict) {
        History history = history(START + HEALED + (ALL_FAIL + " | +5000").repeat(rounds), event -> {
            if (event.value() instanceof ObjectNode run && event.f().equals(F.RUN)) {
                run.putObject(StoreProfile.FIELD).putObject("time").put("recovery", recovery);
            }
            return event;
        });

        assertThat(check(history).verdict()).isEqualTo(verdict);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            the next fault may cure it; 5; ;                  fault f2 kill n2 | healed f2 true; until the next fault
            it is too short;            3; ;                  fault f2 kill n2 | healed f2 true;
            it ends by itself;          5; ;                  2:n2 r x 1 | fault f2 kill n2 | healed f2 true;
            a fault is in force;        5; fault f2 pause n2; healed f2 true;
            the node is dead;           5; node n2 exited;    node n2 started;
            """)
    void a_long_outage_that_was_not_seen_to_end_is_a_possible_hang(
            String name, int rounds, String before, String after, String reason) {
        CheckResult result = check(Notation.history(START + HEALED + (before == null ? "" : " | " + before)
                + " | 2:n2! r x 1 | 1 w x 1 | +5000".repeat(rounds) + " | " + after + SERVED));

        assertThat(result.verdict()).isEqualTo(reason == null ? Verdict.VALID : Verdict.UNKNOWN);
        assertThat(result.reason()).contains(reason == null ? "served again" : reason);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            somebody else may have stopped it; phase note;                  UNKNOWN; n3 went down outside Minos's faults
            no experiment found it down;       +1;                          INVALID; n3 answered no request
            it has crashed;                    phase crash | phase note;    INVALID; n3 answered no request
            """)
    void a_member_that_went_down_outside_the_faults_is_not_held_against_the_store(
            String name, String before, Verdict verdict, String reason) {
        String outage = " | 3:n3! r x 1 | 1 w x 1 | +5000".repeat(14);
        CheckResult result = check(history(
                START + HEALED + " | " + before + outage,
                F.MEMBER_DOWN,
                object().put("node", "n3").put("agoNanos", 0)));

        assertThat(result.verdict()).isEqualTo(verdict);
        assertThat(result.reason()).contains(reason);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            the first fault is given up; +1;                                     false; UNKNOWN
            the steady state came back;  +1;                                     true;  INVALID
            a fault came before;         fault f1 partition n2 | healed f1 true; false; INVALID
            a node has crashed;          phase crash;                            false; INVALID
            """)
    void an_outage_that_prevents_every_fault_is_not_held_against_the_store(
            String name, String before, boolean reached, Verdict verdict) {
        String words = START + SERVED + " | " + before + " | phase note" + (ALL_FAIL + " | +5000").repeat(14);

        assertThat(check(history(words, F.STEADY_STATE, object().put("reached", reached)))
                        .verdict())
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"5, true", "2, false"})
    void a_history_that_is_cut_off_during_a_long_outage_has_something_to_confirm(int rounds, boolean suspected) {
        CheckResult result = check(Notation.history(START + HEALED + (ALL_FAIL + " | +5000").repeat(rounds)));

        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.facts().containsKey(CheckResult.TO_CONFIRM)).isEqualTo(suspected);
    }

    @ParameterizedTest
    @CsvSource({"false, UNKNOWN", "true, VALID"})
    void an_episode_after_which_the_nodes_failed_in_turns_is_a_doubt(boolean recovered, Verdict verdict) {
        String turns = " | 2:n2! w p/n2 1 | 3:n3 w p/n3 1 | +3000 | 2:n2 w p/n2 1 | 3:n3! w p/n3 1 | +3000";
        var episode = new PlayedEpisode(1, "one", true, 0, 60_000_000_000L, List.of(), List.of(), "", recovered);

        assertThat(check(history(
                                START + HEALED + turns.repeat(10) + " | phase note" + SERVED,
                                PlayedEpisode.EVENT,
                                episode.json()))
                        .verdict())
                .isEqualTo(verdict);
    }

    /** Lets n1 respond to every request of these processes. */
    private static UnaryOperator<Event> redirecting(String... processes) {
        return event -> event.type() == Event.Type.OK && List.of(processes).contains(event.process())
                ? new Event(
                        event.index(),
                        event.timeNanos(),
                        event.process(),
                        "n1",
                        event.type(),
                        event.f(),
                        event.value(),
                        event.error(),
                        event.facts())
                : event;
    }

    @Test
    void a_follower_for_which_the_leader_responds_is_not_shown_to_have_caught_up() {
        String words = START + SERVED + " | fault f1 partition n2 | 1 r x 1 | healed f1 true" + SERVED
                + " | phase final | 1 final x x=1~2 @2 | 2:n2 final x x=1~2 @2"
                + " | 3:n3 final x x=1~2 @2";

        assertThat(check(history(words, redirecting("2", "3"))).reason()).contains("not shown that n2, n3 caught up");
        assertThat(CatchUpEvidence.unshownNodes(history(words, redirecting("3"))))
                .containsExactly("n3");
        assertThat(check(history(words, redirecting())).reason()).doesNotContain("not shown");
        assertThat(new EnoughEvidence()
                        .check(history(words, redirecting("3")), Budget.unlimited())
                        .reason())
                .endsWith("from other nodes in place of n3");
        assertThat(new EnoughEvidence()
                        .check(history(words, redirecting()), Budget.unlimited())
                        .reason())
                .endsWith("from every node");
    }

    @Test
    void a_bare_majority_that_accepts_a_write_shows_that_its_members_have_caught_up() {
        ObjectNode majority = object();
        majority.putArray("nodes").add("n1").add("n2");
        History history = history(
                START + HEALED + " | phase majority | fault f2 pause n3 | phase note | 2:n2 w x 1" + " | healed f2 true"
                        + SERVED,
                LivenessNotes.MAJORITY,
                majority);

        assertThat(CatchUpEvidence.unshownNodes(History.of(
                        history.events().stream().map(redirecting("2", "3")).toList())))
                .containsExactly("n3");
    }
}
