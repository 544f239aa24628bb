package io.minos.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.evidence.EnoughEvidence;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.rule.lease.LeaseCheck;
import io.minos.checker.rule.revision.KeyVersions;
import io.minos.checker.rule.watch.WatchCheck;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the run event says of a store excuses that much, and nothing more. */
class StoreLimitsTest {
    @ParameterizedTest(name = "{0}: {1}, {2}")
    @CsvSource(delimiter = ';', textBlock = """
            reliable; 0; 0 w x 2 @3 | 0 w x 3 @4 | w1 > x=3~4
            valid;    1; 0 w x 2 @3 | 0 w x 3 @4 | w1 > x=3~4
            reliable; 2; 0 w x 2 @3 | 0 w x 3 @4 | w1 > x=3~4
            valid;    2; 0 w x 2 @3 | 0 w x 3 @4 | 0 w x 4 @5 | w1 > x=3~4 x=4~5
            reliable; 1; 0 w x 2 @3 | 0 w y 1 @4 | w1 > y=1~4
            reliable; 1; 0 w x 2 @3 | 0 w y 1 @4 | w1 > y=1~4 | 0 w x 3 @5 | w1 > x=3~5
            valid;    1; 0 w x 2 @3 | 1? w x 3 | 0 w y 1 @5 | w1 > y=1~5
            reliable; 1; 0 w x 2 @3 | 1! w x 3 | 0 w y 1 @5 | w1 > y=1~5
            live;     1; 0 w x 2 @3 | 0 w x 3 @4 | +6000
            """)
    void a_watch_may_skip_only_what_later_writes_had_pushed_out(String expected, int history, String line) {
        ChecksTest.expect(
                new WatchCheck(),
                expected,
                "facts watchHistory=" + history + " | w1 watch * from 1 | 0 w x 1 @2 | w1 > x=1~2 | " + line
                        + " | w1.");
    }

    @ParameterizedTest
    @CsvSource({"valid, 29000", "live, 31000"})
    void an_event_may_take_as_long_as_the_store_states(String expected, int millis) {
        ChecksTest.expect(
                new WatchCheck(),
                expected,
                "facts watchDelayMillis=30000 | w1 watch x from 1 | 0 w x 1 @2 | w1 > x=1~2 | 0 w x 2 @3 | +" + millis
                        + " | w1.");
    }

    @ParameterizedTest
    @CsvSource({"outlives, false, 9500", "valid, true, 9500", "outlives, true, 10500"})
    void a_put_renews_a_lease_only_where_it_is_a_session(String expected, boolean session, int millis) {
        ChecksTest.expect(
                new LeaseCheck(),
                expected,
                "facts leasesRenewedByUse=" + session
                        + " | 0 grant 7 2 | +1500 | 0 put 7 l/a @5 | 0 range l/ l/a=1~5^7 @5 | +" + millis
                        + " | 0 range l/ l/a=1~5^7 @5 | +9000 | 9 range l/ @99");
    }

    @Test
    void a_backend_must_leave_a_log_like_any_node() {
        History history = Notation.history("facts nodes=n1 backends=b1");

        assertThat(CheckContext.expectingLogs(history, Map.of("n1", () -> Stream.of("serving")))
                        .missingLogs())
                .containsExactly("there is no log of b1");
    }

    @ParameterizedTest
    @CsvSource({"b1, true", "b1 b2, false", "n1 b1, true", "n1 n2, false"})
    void silence_is_suspect_while_a_majority_of_each_tier_is_spared(String hit, boolean suspect) {
        History history = Notation.history(
                "facts nodes=n1,n2,n3 backends=b1,b2,b3 | 0 w x 1 @2 | 0 r x 1~2 @2" + " | fault f1 kill " + hit
                        + " | active f1 | 0? w x 2 | +6000 | healed f1 true | 1 w x 3 @4 | 1 r x 3~4 @4");

        assertThat(new EnoughEvidence()
                        .check(history, Budget.unlimited())
                        .reason()
                        .contains("a majority of the nodes was not hit"))
                .isEqualTo(suspect);
    }

    @ParameterizedTest
    @CsvSource({"1~2, VALID", "2~3, INVALID", "-, INVALID"})
    void a_read_of_the_past_is_judged_without_the_current_revision(String seen, Verdict expected) {
        History history = Notation.history("0 w x 1 @2 | 0 w x 2 @3 | 0 r x 2~3.2.2 @3 | 0 rat x 2 " + seen);

        assertThat(new KeyVersions().check(history, Budget.unlimited()).verdict())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   2026-01-01 10:00:01.000 UTC [7] FATAL:  the database system is starting up
            VALID;   error while range: FATAL: terminating connection (SQLSTATE 57P01)
            VALID;   2026-01-01 10:00:01.000 UTC [7] LOG:  server process (PID 9) was terminated by signal 9: Killed
            INVALID; 2026-01-01 10:00:01.000 UTC [7] LOG:  server process (PID 9) was terminated by signal 11: Segmentation fault
            INVALID; 2026-01-01 10:00:01.000 UTC [7] PANIC:  could not locate a valid checkpoint record
            VALID;   org.postgresql.util.PSQLException: FATAL: the database system is starting up
            INVALID; FATAL cannot open the log
            """)
    void the_end_of_a_session_in_postgres_is_no_crash(Verdict expected, String line) {
        assertThat(new NodeLogs(Map.of("n1", line::lines))
                        .check(Notation.history("nodes n1"), Budget.unlimited())
                        .verdict())
                .isEqualTo(expected);
    }

    @Test
    void a_store_that_may_lose_unsynced_writes_in_a_power_cut_may_lose_them_on_a_read_only_disk() {
        assertThat(Guarantees.UNSTATED.without("power-cut").covers("read-only-disk"))
                .isFalse();
        assertThat(Guarantees.UNSTATED.without("power-cut").covers("kill")).isTrue();
        assertThat(Guarantees.UNSTATED.without("pause").covers("read-only-disk"))
                .isTrue();
    }

    @Test
    void a_store_that_names_a_read_only_disk_among_its_faults_is_held_to_that() {
        Guarantees all = Guarantees.UNSTATED;
        var only = new Guarantees.Coverage(List.of("read-only-disk"), false);

        assertThat(new Guarantees(all.reads(), all.isolation(), true, only, all.settle(), true)
                        .covers("read-only-disk"))
                .isTrue();
    }
}
