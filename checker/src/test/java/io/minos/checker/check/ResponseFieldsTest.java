package io.minos.checker.check;

import static io.minos.checker.check.ChecksTest.expect;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.history.SimulatedEtcd;
import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.rule.lease.LeaseCheck;
import io.minos.checker.rule.linear.LinearizableRegister;
import io.minos.checker.rule.response.Responses;
import io.minos.checker.rule.revision.Compactions;
import io.minos.checker.rule.revision.KeyVersions;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.checker.rule.watch.WatchCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the fields of responses, one history a line in {@link Notation}. The expectation is valid, unknown, or an anomaly's kind. */
class ResponseFieldsTest {
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            valid;            0 w x 1 @2 | 0 w x 2 1~2.2.1 @3 | 0 r x 2~3.2.2 @3
            wrong-version;    0 w x 1 @2 | 0 w x 2 @3 | 0 sr x 2~3.2.3 @3
            wrong-version;    0 w x 1 @2 | 0 w x 2 @3 | 0 w x 3 2~3.2.1 @4
            wrong-create;     0 w x 1 @2 | 0 del x 1 @3 | 0 w x 2 @4 | 0 rat x 4 2~4.2.1 @4
            wrong-mod;        0 w x 1 @2 | 0 w y 1 @3 | 0 txn r,x,1~3 @3
            wrong-lease;      0 w x 1 @2 | 0 r x 1~2.2.1^7 @2
            wrong-lease;      0 grant 7 2 | 0 put 7 x 1 @2 | 0 r x 1~2.2.1 @2
            valid;            0 grant 7 2 | 0 put 7 x 1 @2 | 0 r x 1~2.2.1^7 @2 | 0 r x - @3
            wrong-absence;    0 grant 7 2 | 0 put 7 x 1 @2 | 0 w y 1 @3 | 0 r x - @3
            valid;            0 w x 1 @2 | 1? w x 2 | 0 w x 3 @4 | 0 r x 3~4.2.3 @4
            wrong-version;    0 w x 1 @2 | 1? w x 2 | 0 w x 3 @5 | 0 r x 3~5.2.4 @5
            wrong-version;    0 w x 1 @2 | 1? w x 2 | 0 w y 1 @3 | 0 w x 3 @4 | 0 r x 3~4.2.3 @4
            wrong-version;    0 w x 1 @2 | 0 w x 3 @4 | 1? w x 2 | 0 r x 3~4.2.3 @4
            wrong-version;    0 w x 1 @2 | 1? cas x 9 2 | 0 w x 3 @4 | 0 r x 3~4.2.3 @4
            valid;            0 w x 1 @2 | 1? del x | 2? w x 2 | 0 w x 3 @5 | 0 r x 3~5.4.2 @5
            wrong-create;     0 w x 1 @2 | 2? w x 2 | 0 w x 3 @5 | 0 r x 3~5.4.2 @5
            valid;            0 w x 1 @2 | 1? txn w,x,2 w,y,2 | 0 r y 2~3.3.1 @3 | 0 r x 2~3.2.2 @3
            wrong-value;      0 w x 1 @2 | 1? txn w,x,2 w,y,2 | 0 r y 2~3.3.1 @3 | 0 sr x 1~2.2.1 @3
            valid;            0 w x 1 @2 | 0 txn d,x @3 | 0 txn d,x @3 | 0 r x - @3
            wrong-absence;    0 w x 1 @2 | 0 txn d,x @2
            wrong-absence;    0 add s/1 @2 | 0 range s/ s/1~2 @2 | 0 range s/ @2 | 0 range s/ s/1~2 @2
            wrong-absence;    0 add s/1 @2 | 0 w y 1 @3 | 0 range s/ s/1~2 @2 | 0 range s/ s/1~2 @2 | 0 srange s/ @3
            wrong-presence;   0 add s/1 @2 | fault f1 disk-full n1 | 0 range s/ s/1~2 s/9~3 @3
            valid;            0 add s/1 @2 | fault f1 disk-full n1 | 0 range * ballast/9~3 s/1~2 @3
            wrong-comparison; 0 w x 1 @2 | 0 cas x 1 !2 @2
            wrong-version;    0 w x 1 @2 | 0 w x 2 @3 | w1 watch x from 3 | w1 > x=2~3.2.5 | w1.
            wrong-comparison; 0 grant 7 9 | 0 try m/ m/a 7 2 m/a @2 | 0 gw x 1 m/a 2 fenced ! @2
            """)
    void every_field_of_a_key_follows_from_its_writes(String expected, String line) {
        expect(new KeyVersions(), expected, line);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            valid;            0 w x 1 | 0 sr x 1 | 0 del x 1 | 0 del x 0
            wrong-count;      0 w x 1 | 0 del x 3
            unwritten;        0 w x 1 | 0 sr x 2
            unwritten;        0 sr x 1 | 0 w x 1
            unwritten;        0! w x 1 | 0 srange * x=1
            valid;            0? w x 1 | 1 srange * x=1
            other-key;        0 w a/1 1 | 0 w b/1 1 | 0 range a/ a/1=1 b/1=1
            duplicate;        0 w a/1 1 | 0 range a/ a/1=1 a/1=1
            valid;            0 w a/1 1 | 0 w a/2 1 | 0 range a/ a/2=1 a/1=1
            unsorted;         0 w a/1 1 @2 | 0 w a/2 1 @3 | 0 range a/ a/2=1~3.3.1 a/1=1~2.2.1 @3
            incomplete;       0 w x 1 @2 | 0 r x 1~2.2.1 @2 | 0 r x 1~2.2.0 @2
            internal;         0 txn w,x,1 r,x,2
            wrong-comparison; 0 w x 1 | 0 cas x 1 !2 1
            future-read;      0 w x 1 @2 | 0 rat x 5 1~2 @2
            future-read;      0 w x 1 @2 | 0 compact 5 @2
            wrong-outcome;    0 w x 1 @2 | 0! r x #compacted
            wrong-outcome;    0 w x 1 @2 | 0 w x 2 @3 | 0 compact 3 | 0 compact 2
            wrong-outcome;    0 w x 1 @2 | 0! compact 2 #future-revision
            watch-flags;      0 w x 1 @2 | w1 watch x from 1 | w1 compacted 2 | w1 > x=1~2 | w1.
            wrong-member;     0 member-list a b c | 0:n2 member-list a b d
            valid;            0 member-list a b | 1? member-add learner c | 0 member-list a b c*
            wrong-member;     0 member-list a b | 1? member-add learner c | 0 member-list a b c* d*
            wrong-role;       0 member-list a b | 0 member-add learner c | 0 member-list a b c
            """)
    void a_response_agrees_with_its_request_and_with_itself(String expected, String line) {
        expect(new Responses(), expected, line);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            INVALID; 0 w x 1 @2 | 0 r x 1 @2
            VALID;   0 w x 1 @2 | 0:n2 r x 1 @2
            VALID;   0 w x 1 @2 | node n1 exited | 0 r x 1 @2
            VALID;   (1 r x 1 @2 | 0 w x 1 @2 | 1)
            """)
    void a_lower_term_is_impossible_only_later_in_the_same_life_of_a_member(Verdict expected, String line) {
        List<Event> events = Notation.events(line).stream()
                .map(event -> event.facts() == null
                        ? event
                        : new Event(
                                event.index(),
                                event.timeNanos(),
                                event.process(),
                                event.node(),
                                event.type(),
                                event.f(),
                                event.said(),
                                null,
                                new Event.Facts(2, event.f().equals(F.WRITE) ? 5 : 4, event.node())))
                .toList();

        assertThat(new Responses().check(History.of(events), Budget.unlimited()).verdict())
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   simulated | leader n4 1 | 0 grant 7 2 | 0 w x 1 @2 | 0 alive 7 2
            INVALID; simulated | leader n1 1 | 0 grant 7 2 | 0 w x 1 @2 | 0 alive 7 2
            """)
    void a_keep_alive_may_have_the_header_of_a_leader_without_clients(Verdict expected, String line) {
        List<Event> events = Notation.events(line).stream()
                .map(event -> {
                    if (event.f().equals(F.RUN)) {
                        ObjectNode run = JsonNodeFactory.instance
                                .objectNode()
                                .put("target", "simulator")
                                .put("concurrency", 1);
                        return new Event(
                                event.index(), 0, event.process(), null, event.type(), event.f(), run, null, null);
                    }
                    String member = event.f().contains("alive") ? "4" : "1";
                    return event.type() != Event.Type.OK
                            ? event
                            : new Event(
                                    event.index(),
                                    event.timeNanos(),
                                    event.process(),
                                    event.node(),
                                    event.type(),
                                    event.f(),
                                    event.said(),
                                    null,
                                    new Event.Facts(2, 1, member));
                })
                .toList();

        assertThat(new Responses().check(History.of(events), Budget.unlimited()).verdict())
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            gap;       0 w x 1 @2 | 0 r x 1~2 @3
            gap;       0 w x 1 @2 | 0 w x 2 @4 | 1? w x 3
            valid;     0 w x 1 @2 | fault f1 disk-full n1 | 0 w x 2 @40 | healed f1 true | 0 w x 3 @50 | 0 w x 4 @51
            gap;       0 w x 1 @2 | fault f1 disk-full n1 | 0 w x 2 @40 | healed f1 true | 0 w x 3 @50 | 0 w x 4 @52
            valid;     0 w x 1 @2 | padding | 0 w x 2 @5 | padded 3 0 | 0 w x 3 @7 | 0 w x 4 @8
            gap;       0 w x 1 @2 | padding | 0 w x 2 @5 | padded 3 0 | 0 w x 3 @8
            gap;       0 w x 1 @2 | 0 w x 2 @4 | padding | padded 3 0 | 0 w x 3 @7
            gap;       padding | padded 3 0 | 0 w x 1 @5 | 0 w x 2 @7
            valid;     padding | padded 3 1 | 0 w x 1 @5 | 0 w x 2 @7
            gap;       padding | padded 3 1 | 0 w x 1 @5 | 0 w x 2 @7 | 0 w x 3 @9
            valid;     0 w x 1 @2 | 1? w y 1 | padding | padded 1 0 | 0 w x 2 @4 | 0 w x 3 @5 | 0 w x 4 @7
            valid;     0 w x 1 @2 | padding | padded 1 0 | 0 w x 2 @4 | padding | 0 w x 3 @40 | 0 w x 4 @90
            valid;     0 w x 1 @2 | 0 w x 2 @5 | padded 7 0 | 0 w x 3 @6
            gap;       0 w x 1 @2 | 1? del y | 0 r x 1~2 @3
            valid;     0 w x 1 @2 | 0 w y 1 @3 | 1? del x | 2? del y | 0 range * @5
            not-new;   0 w x 1 @2 | 1? w y 1 | 0 sr x 1~2 @3 | 0 w x 2 @3
            went-back; 0 w x 1 @2 | 1? w y 1 | w1 watch x | w1 created @3 | 0 r x 1~2 @2
            """)
    void a_revision_needs_a_cause_that_came_in_time(String expected, String line) {
        expect(new RevisionMonotonic(), expected, line);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            never-granted; 0 grant 7 2 | 0 put 8 l/a @2
            never-granted; 0! grant 7 2 | 0 alive 7 2
            wrong-ttl;     0 grant 7 2 | 0 alive 7 60
            unrevoked;     0 grant 7 2 | 0 revoke 7 | 0 put 7 l/a @2
            """)
    void a_response_about_a_lease_agrees_with_its_grant(String expected, String line) {
        expect(new LeaseCheck(), expected, line);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            reliable; w1 > l/a=1~2 | 0 range l/ @3 | 0 w l/b 1 @4 | w1 > l/b=1~4
            valid;    w1 > l/a=1~2 -l/a~3 | 0 range l/ @3 | 0 w l/b 1 @4 | w1 > l/b=1~4
            valid;    w1 > l/a=1~2 | 0 range l/ @3
            reliable; w1 > l/a=1~2 | 0 range l/ @3 | w1 progress @3
            """)
    void a_watch_delivers_the_end_of_a_lease_that_only_a_read_proves(String expected, String line) {
        expect(new WatchCheck(), expected, "w1 watch l/ from 1 | 0 grant 7 2 | 0 put 7 l/a 1 @2 | " + line + " | w1?");
    }

    @Test
    void of_many_stale_reads_each_is_blamed_itself_also_where_the_counterexample_is_not_shrunk() {
        StringBuilder line = new StringBuilder();
        for (int key = 0, revision = 2; key < 60; key++, revision += 2) {
            line.append("0 w r/%1$d 1 @%2$d | 0 w r/%1$d 2 @%3$d | 1 r r/%1$d 1~%2$d @%2$d | "
                    .formatted(key, revision, revision + 1));
            line.append(
                    "1 r r/%1$d 2~%2$d @%2$d | ".formatted(key, revision + 1).repeat(500));
        }
        History history = Notation.history(line.toString());

        assertThat(new LinearizableRegister().check(history, Budget.unlimited()).anomalies())
                .hasSize(20)
                .allSatisfy(anomaly -> assertThat(
                                history.operation(anomaly.impossible().operation())
                                        .orElseThrow()
                                        .f())
                        .isEqualTo(F.READ));
    }

    @Test
    void a_plain_read_of_a_leased_key_is_no_violation() {
        History history =
                Notation.history("0 grant 7 2 | 0 put 7 l/a 1 @2 | 0 r l/a 1~2.2.1^7 @2 | +3000 | 0 r l/a - @3");

        assertThat(CheckRegistry.concerning(history, Map.of()))
                .allSatisfy(check -> assertThat(
                                check.check(history, Budget.unlimited()).verdict())
                        .as(check.name())
                        .isNotEqualTo(Verdict.INVALID));
    }

    @Test
    void a_refusal_of_an_old_revision_is_checked_in_a_history_without_compactions_too() {
        assertThat(new Compactions().concerns(Notation.history("0 w x 1 @2 | 0! rat x 2 #future-revision")))
                .isTrue();
        assertThat(new Compactions().concerns(Notation.history("0 w x 1 @2 | 0! rat x 3 #future-revision")))
                .isFalse();
        expect(new Compactions(), "future", "0 w x 1 @2 | 0! rat x 2 #future-revision");
    }

    @Test
    void a_read_of_a_failed_write_names_that_write() {
        CheckResult withRevisions =
                new KeyVersions().check(Notation.history("0 w x 1 @2 | 1! w x 2 | 0 r x 2~3 @3"), Budget.unlimited());
        CheckResult without =
                new Responses().check(Notation.history("0 w x 1 | 1! w x 2 | 0 r x 2"), Budget.unlimited());

        assertThat(withRevisions.anomalies().get(0).operations()).contains(2L, 4L);
        assertThat(without.anomalies().get(0).operations()).containsExactly(2L, 4L);
    }

    @Test
    void keys_that_the_budget_does_not_reach_make_the_check_unknown() {
        History history = History.of(SimulatedEtcd.events(1, new SimulatedEtcd.Load(3_000, 4, 45, 0.04, false)));

        assertThat(new KeyVersions().check(history, Budget.unlimited()).verdict())
                .isEqualTo(Verdict.VALID);
        assertThat(new KeyVersions().check(history, Budget.ofSteps(1, 1_000)).verdict())
                .isEqualTo(Verdict.UNKNOWN);
    }
}
