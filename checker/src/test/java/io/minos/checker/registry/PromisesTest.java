package io.minos.checker.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Guarantees.Coverage;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.check.excuse.ViolationExcuses;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.judge.Judge;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A store is judged by what it promises. The histories are in the notation of {@link Notation}. */
class PromisesTest {
    private static final String SETTLED = " | +11000 | 8:n1 final ";

    private static Guarantees reads(String level) {
        Reads reads = Reads.named(level);
        return new Guarantees(reads, reads.defaultIsolation(), true, Coverage.ALL, Duration.ofSeconds(10), true);
    }

    private static Guarantees linearizable(boolean durable, String... except) {
        return new Guarantees(
                Reads.LINEARIZABLE,
                ConsistencyModel.STRICT_SERIALIZABLE,
                durable,
                new Coverage(List.of(except), true),
                Duration.ofSeconds(1),
                true);
    }

    private static List<Event> events(Guarantees promises, String line) {
        List<Event> events = new ArrayList<>(Notation.events("nodes n1 n2 | " + line));
        ObjectNode run = events.get(0).value().deepCopy();
        promises.writeTo(run);
        events.set(0, new Event(0, 0, Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null));
        return events;
    }

    private static Judgement judged(Guarantees promises, String line) {
        return new Judge(Runnable::run, Duration.ofMinutes(5))
                .judgeRun(History.of(events(promises, line)), CheckContext.NONE);
    }

    private static CheckResult result(Judgement judgement, String check) {
        return judgement.checks().stream()
                .filter(result -> result.check().equals(check))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the verdict, or for INVALID the kind of the first anomaly. */
    private static String outcome(Guarantees promises, String check, String line) {
        CheckResult result = result(judged(promises, line), check);
        return result.verdict() == Verdict.INVALID
                ? result.anomalies().get(0).kind()
                : result.verdict().name();
    }

    @ParameterizedTest
    @CsvSource({"+9000 | w1 > x=2~0 | +20000, VALID", "+20000, live", "+20000 | 1 r x 2 | +1000 | w1 > x=2~0, live"})
    void a_sequential_watch_must_catch_up_although_the_history_has_no_phases(String then, String expected) {
        assertThat(outcome(
                        reads("sequential"),
                        "watch",
                        "w1 watch x from 0 | w1 created @0 | 0 w x 1 | w1 > x=1~0 | 0 w x 2 | " + then + " | w1."))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"kill, VALID", "read-only-disk, VALID", "wipe, VALID", "latency, INVALID"})
    void only_the_faults_that_may_lose_writes_explain_two_winners_of_a_compare_and_set(String kind, Verdict expected) {
        String fault = " | fault f1 " + kind + " n1 | ";
        String race = "0 w x 1" + fault + "0 cas x 1 2 | 1 cas x 1 3 | healed f1 true | 0 r x 3";
        Guarantees named = linearizable(false, "wipe").losingUnder(List.of("kill", "power-cut"));

        assertThat(violations(named, race).isEmpty()).isEqualTo(expected == Verdict.VALID);
        assertThat(violations(linearizable(false), race))
                .as("every fault may lose writes")
                .isEmpty();
        assertThat(violations(named, "0 w x 1 @2 | 0 w x 2 @3" + fault + "0 w y 1 @3")
                        .contains("revision"))
                .isEqualTo(expected == Verdict.INVALID);
    }

    private static List<String> violations(Guarantees promises, String line) {
        return judged(promises, line).checks().stream()
                .filter(check -> check.verdict() == Verdict.INVALID)
                .map(CheckResult::check)
                .toList();
    }

    @Test
    void a_level_without_sessions_hides_no_loss_that_lacks_a_fault() {
        var guarantees = new Guarantees(
                Reads.LINEARIZABLE,
                ConsistencyModel.SNAPSHOT_ISOLATION,
                false,
                Coverage.ALL,
                Duration.ofSeconds(1),
                true);
        String writes = "0 txn w,x,1 | 0 txn w,x,2 | 0 txn r,x,2";
        assertThat(outcome(guarantees, "isolation", writes + SETTLED + "x x=1")).isEqualTo("lost");
        assertThat(outcome(
                        guarantees, "isolation", writes + " | fault f1 kill n1 | healed f1 true" + SETTLED + "x x=1"))
                .isEqualTo("VALID");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            VALID;           VALID;          VALID;     0 w x 1 | 0 w x 2 | 0 r x 2 | 1 r x 2
            nonlinearizable; VALID;          VALID;     0 w x 1 | 0 w x 2 | 0 r x 2 | 1 r x 1
            nonlinearizable; VALID;          VALID;     0 w x 2 | 1 w x 1 | 1 r x 2
            nonlinearizable; not-sequential; VALID;     0 w x 1 | 0 w x 2 | 0 r x 2 | 1 r x 2 | 1 r x 1
            nonlinearizable; not-sequential; VALID;     0 w x 2 | 0 r x 2 | 0 r y - | 1 w y 1 | 1 r x -
            nonlinearizable; not-sequential; VALID;     0 w x 1 | 0 cas x 1 2 | 1 cas x 1 3
            nonlinearizable; own-write;      own-write; 0 w x 1 | 0 w x 2 | 0 r x 1
            nonlinearizable; own-write;      own-write; 0 w x 2 | 0 r x -
            nonlinearizable; own-write;      own-write; 0 del x | 0 w x 2 | 0 r x -
            nonlinearizable; own-write;      own-write; 0 w x 2 | 0 del x 0
            nonlinearizable; own-write;      own-write; 1 w x 1 | 0 r x 1 | 0 w x 2 | 0 r x 1
            nonlinearizable; own-write;      own-write; 0 w x 1 | 1 w x 2 | 0 r x 2 | 1 r x 1
            nonlinearizable; own-write;      own-write; 0 w x 1 | 0 r x - | 1 del x
            VALID;           VALID;          VALID;     1? del x | 0 w x 1 | 0 r x - | 0 w x 2
            VALID;           VALID;          VALID;     1? w x 1 | 0 w x 3 | 0 r x 1 | 0 w x 2
            """)
    void each_level_of_reads_accepts_more_than_the_next_stronger(
            String linearizable, String sequential, String readYourWrites, String load) {
        String history = load + SETTLED + "* x=2 | 9:n2 final * x=2";

        assertThat(outcome(reads("linearizable"), "linearizable-register", history))
                .isEqualTo(linearizable);
        assertThat(outcome(reads("sequential"), "sequential-reads", history)).isEqualTo(sequential);
        assertThat(outcome(reads("read-your-writes"), "read-your-writes", history))
                .isEqualTo(readYourWrites);
        assertThat(outcome(reads("eventual"), "eventual-reads", history)).isEqualTo("VALID");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            eventual;         unwritten;          0 w x 1 | 1 r x 7
            eventual;         unwritten;          0! w x 1 | 1 r x 1
            sequential;       unwritten;          1 r x 1 | 0 w x 1
            eventual;         diverged;           0 w x 1 | 1 r x 1 | +11000 | 8:n1 final x x=1 | 9:n2 final x
            eventual;         diverged;           0 w x 1 | 1 del x 0 | +11000 | 8:n1 final x x=1 | 9:n2 final x
            eventual;         VALID;              0 w x 1 | 1 del x 0 | +11000 | 8:n1 final x | 9:n2 final x
            eventual;         UNKNOWN;            0 w x 1 | 1 r x 1 | 8:n1 final x x=1 | 9:n2 final x
            eventual;         UNKNOWN;            0 w x 1 | 1 r x 1
            sequential;       VALID;              0 w x 1 | 1 w x 1 | 0 r x 1
            sequential;       VALID;              0 add s/1 | 0 add s/2 | 1 members s/ s/2
            sequential;       not-sequential;     0 add s/1 | 0 add s/2 | 1 members s/ s/2 | 1 members s/ s/2
            sequential;       not-sequential;     0 w x 1 | 0 add s/1 | 1 members s/ s/1 | 1 r x -
            sequential;       not-sequential;     0 w a/x 1 | 0 w a/y 1 | 1 range a/ a/y=1 | 1 range a/ a/y=1
            read-your-writes; UNKNOWN;            0 w x 1 | 1 r x 1
            sequential;       VALID;              0 add s/1 | 1 members s/ | 0 members s/ s/1
            sequential;       non-monotonic-read; 0 add s/1 | 1 members s/ s/1 | 1 members s/
            read-your-writes; VALID;              0 add s/1 | 1 members s/ s/1 | 1 members s/ | 0 members s/ s/1
            read-your-writes; own-write;          0 add s/1 | 0 members s/
            eventual;         VALID;              0 add s/1 | 0 members s/ | +11000 | 8 final s/ s/1
            eventual;         unwritten;          0! add s/1 | 0 members s/ s/1
            """)
    void weak_reads_are_judged_as_what_they_are(String level, String expected, String history) {
        String check = level.equals("read-your-writes") ? level : level + "-reads";

        assertThat(outcome(reads(level), check, history)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            linearizable; lost;    0 w x 1 | 1 w x 2 | 8 final x x=1
            linearizable; VALID;   (0 w x 1 | 1 w x 2 | 0) | 8 final x x=1
            linearizable; VALID;   0? w x 1 | 1 w x 2 | 8 final x x=1
            linearizable; lost;    0 w x 1 | 0 del x 1 | 8 final x x=1
            linearizable; lost;    0 del x | 1 w x 1 | 8 final x
            linearizable; VALID;   0? del x | 1 w x 1 | 8 final x
            eventual;     VALID;   0 w x 1 | 1 w x 2 | +11000 | 8 final x x=1
            eventual;     lost;    0 w x 1 | 1 r x 1 | 1 w x 2 | +11000 | 8 final x x=1
            eventual;     lost;    0 w x 1 | 0 w x 2 | +11000 | 8 final x x=1
            eventual;     lost;    0 add s/1 | +11000 | 8:n1 final s/ | 9:n2 final s/
            eventual;     VALID;   0 add s/1 | +11000 | 8:n1 final s/ | 9:n2 final s/ s/1
            sequential;   lost;    0 w x 1 | 1 cas x - 2 | +11000 | 8 final x x=2
            eventual;     VALID;   0 w x 1 | 1 cas x - 2 | +11000 | 8 final x x=2
            eventual;     UNKNOWN; 0 add s/1 | 8:n1 final s/ | 9:n2 final s/
            eventual;     UNKNOWN; 0 add s/1 | fault f1 kill n1 | +11000 | healed f1 true | 8 final s/
            """)
    void a_write_is_lost_only_if_no_node_has_it_in_the_end(String level, String expected, String history) {
        assertThat(outcome(reads(level), "durable-writes", history)).isEqualTo(expected);
    }

    @Test
    void a_lost_write_is_told_apart_from_a_stale_read() {
        Judgement stale = judged(linearizable(true), "0 w x 1 | 0 w x 2 | 1 r x 1 | 8 final x x=2");
        Judgement lost = judged(linearizable(true), "0 w x 1 | 0 w x 2 | 1 r x 1 | 8 final x x=1");

        assertThat(result(stale, "fresh-reads").reason()).startsWith("A stale read: #5 observed x as 1");
        assertThat(result(stale, "durable-writes").verdict()).isEqualTo(Verdict.VALID);
        assertThat(result(lost, "fresh-reads").verdict()).isEqualTo(Verdict.VALID);
        assertThat(result(lost, "durable-writes").reason()).startsWith("A lost write: write x=2 was acknowledged");
        assertThat(result(lost, "durable-writes")
                        .anomalies()
                        .get(0)
                        .impossible()
                        .possible())
                .contains("write x=2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            serializable;       VALID;   0 txn w,x,1 | 1 txn r,x,- | 1 txn r,x,1
            snapshot-isolation; VALID;   0 txn r,x,- r,y,- w,x,1 | 1 txn r,x,- r,y,- w,y,1
            serializable;       G2-item; 0 txn r,x,- r,y,- w,x,1 | 1 txn r,x,- r,y,- w,y,1
            read-committed;     VALID;   0 txn w,x,1 w,y,1 | 1 txn r,x,1 r,y,-
            snapshot-isolation; G-single; 0 txn w,x,1 w,y,1 | 1 txn r,x,1 r,y,-
            read-committed;     G1a;     0! txn w,x,1 | 1 txn r,x,1
            """)
    void transactions_are_judged_by_the_promised_isolation_level(String level, String expected, String history) {
        var promises = new Guarantees(
                Reads.LINEARIZABLE, ConsistencyModel.named(level), true, Coverage.ALL, Duration.ofSeconds(10), true);

        assertThat(outcome(promises, "isolation", history)).isEqualTo(expected);
        assertThat(outcome(Guarantees.UNSTATED, "linearizable-txn", history)).isEqualTo("nonlinearizable");
    }

    @Test
    void checks_of_what_is_not_promised_are_skipped_and_the_run_says_why() {
        Judgement judgement = judged(reads("eventual"), "0 w x 1 | 0 r x 1");

        assertThat(judgement.skipped())
                .contains(new SkippedCheck("linearizable-register", "the store does not guarantee linearizable reads"));
        assertThat(judgement.run()).containsEntry(Judge.WEAKER_PROMISES, "reads are eventual, not linearizable");
        assertThat(judged(linearizable(true), "0 w x 1 | 0 r x 1").run()).doesNotContainKey(Judge.WEAKER_PROMISES);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            # the fault can have done it, even if it shows much later
            VALID;           0 w x 1 | 0 r x 1 | CUT | +5000 | 0 r x -
            VALID;           0 w x 1 | 0 r x 1 | CUT | 0 w y 1 | 0 r y -
            # before the fault, on a key that is younger than its effects, or under a fault that is covered
            nonlinearizable; 0 w x 1 | 0 r x - | CUT
            nonlinearizable; 0 w x 1 | CUT | 0 r x - | +1100 | 0 w y 1 | 0 r y -
            nonlinearizable; 0 w x 1 | CUT | 0 r x - | +1100 | 0 w y 1 | 0 r y - | CUT
            nonlinearizable; 0 w x 1 | fault f2 kill n1 | healed f2 true | 0 r x -
            # a request that the fault interrupts is indeterminate before it
            VALID;           0 w z 1 | (0 w x 1 | 1 r x 1 | CUT | 0) | 1 r x -
            # within the window, the certificate names the loss
            VALID;           CUT | 0 w x 1 | 0 r x -
            """)
    void an_uncovered_fault_excuses_only_what_it_can_have_caused(String expected, String history) {
        String cut =
                history.replace("CUT", "fault f1 power-cut n1 | healed f1 true").replaceFirst("f1(.*?)f1", "f0$1f0");

        assertThat(outcome(linearizable(true, "power-cut"), "linearizable-register", cut))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            unique;    0 w x 1 @2 | w1 > x=1~2 | w1 > x=1~2 | CUT
            resumable; 0 w x 1 @2 | 0 w x 2 @3 | w1 > x=2~3 | CUT
            live;      0 w x 1 @2 | w1 > x=1~2 | 0 w x 2 @3 | +6000 | CUT
            excused;   0 w x 1 @2 | w1 > x=1~2 | CUT | w1 > x=1~2
            excused;   0 w x 1 @2 | 0 w x 2 @3 | CUT | w1 > x=2~3
            """)
    void a_fault_does_not_excuse_what_a_watch_received_before_it(String expected, String history) {
        Judgement judgement = judged(
                linearizable(true, "power-cut"),
                "w1 watch x from 1 | " + history.replace("CUT", "fault f1 power-cut n1 | healed f1 true") + " | w1.");

        if (expected.equals("excused")) {
            assertThat(judgement.run().get(Judge.EXCUSED_VIOLATIONS).toString()).contains("watch: 1 violation excused");
        } else {
            assertThat(result(judgement, "watch").anomalies())
                    .extracting(Anomaly::kind)
                    .containsExactly(expected);
        }
    }

    @Test
    void an_excused_violation_is_reported_and_a_garbage_value_is_never_excused() {
        String cut = "0 w x 1 | 0 r x 1 | fault f1 power-cut n1 | healed f1 true | +2000 | ";
        Judgement judgement = judged(linearizable(true, "power-cut"), cut + "8:n1 final x | 9:n2 final x");

        assertThat(judgement.checks()).noneMatch(check -> check.verdict() == Verdict.INVALID);
        assertThat(judgement.run().get(Judge.EXCUSED_VIOLATIONS).toString())
                .contains("linearizable-register: 1 lost write excused, under faults that the guarantees do not cover");
        assertThat(result(judgement, "certificate").facts().get("steps")).isEqualTo(Map.of("lost-write", 1L));
        assertThat(outcome(linearizable(true, "power-cut"), "responses", cut + "0 r x 7"))
                .isEqualTo("unwritten");
    }

    @Test
    void a_violation_that_stands_does_not_hide_that_others_were_excused() {
        Guarantees promises = linearizable(true, "power-cut");
        String cut = "0 w x 1 | fault f1 power-cut n1 | healed f1 true | +2000 | 0 w y 1 | ";
        String diverged = cut + "8:n1 sfinal * x=1 y=1 | 9:n2 sfinal *";

        assertThat(result(judged(promises, cut + "0 r x - | 0 r x 1 | 0 r y -"), "linearizable-register")
                        .facts())
                .containsKey(Ruling.ALSO_UNKNOWN);
        assertThat(result(judged(promises, cut + "0 r y -"), "linearizable-register")
                        .facts())
                .doesNotContainKey(Ruling.ALSO_UNKNOWN);
        assertThat(result(judged(promises, diverged), "convergence").facts()).containsKey(Ruling.ALSO_UNKNOWN);
        assertThat(result(judged(promises, diverged + " x=1"), "convergence").facts())
                .doesNotContainKey(Ruling.ALSO_UNKNOWN);
    }

    @Test
    void divergence_is_excused_only_on_keys_that_the_fault_can_have_touched() {
        String cut = "0 w x 1 | fault f1 power-cut n1 | healed f1 true | +2000 | 0 w y 1 | 8:n1 sfinal * x=1 y=1 | ";

        assertThat(judged(linearizable(true, "power-cut"), cut + "9:n2 sfinal * y=1")
                        .skipped())
                .extracting(SkippedCheck::check)
                .contains("convergence");
        assertThat(outcome(linearizable(true, "power-cut"), "convergence", cut + "9:n2 sfinal *"))
                .isEqualTo("diverged");
    }

    @Test
    void the_keys_of_a_counter_bound_its_excuse_too() {
        var promises = linearizable(true, "power-cut");
        List<Event> events = events(promises, "fault f1 power-cut n1 | healed f1 true");
        for (String key : List.of("c/old", "c/new")) {
            long nanos = key.equals("c/old") ? 500_000_000L : 5_000_000_000L;
            for (Event.Type type : List.of(Event.Type.INVOKE, Event.Type.OK)) {
                events.add(new Event(
                        events.size(),
                        nanos,
                        "0",
                        "n1",
                        type,
                        F.COUNTER_READ,
                        new ObjectAction.CounterRead(key, type == Event.Type.OK ? 7L : null),
                        null,
                        null));
            }
        }

        assertThat(excusing(History.of(events), 3).facts()).containsKey(Excuse.WHOLLY_EXCUSED);
        assertThat(excusing(History.of(events), 5).verdict()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_range_that_lacks_the_old_keys_is_not_blamed_on_the_new_ones() {
        var promises = linearizable(true, "power-cut");
        History history = History.of(
                events(
                        promises,
                        "0 w b/old 1 | fault f1 power-cut n1 | healed f1 true | +5000 | 0 w b/new 1 | 0 w c/new 1 | 0 range b/ b/new=1 | 0 range c/ c/new=1"));

        assertThat(excusing(history, history.operations().get(3).index()).facts())
                .containsKey(Excuse.WHOLLY_EXCUSED);
        assertThat(excusing(history, history.operations().get(4).index()).verdict())
                .isEqualTo(Verdict.INVALID);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_violation_that_no_fault_excuses_stands_behind_more_excused_ones_than_a_result_lists(boolean durable) {
        var promises = durable ? linearizable(true, "power-cut") : linearizable(false);
        History history =
                History.of(events(promises, "fault f1 power-cut n1 | healed f1 true | 0 w old 7 | +5000 | 0 r new 7"));
        long[] blamed = new long[50];
        Arrays.fill(blamed, history.operations().get(0).index());

        assertThat(excusing(history, blamed).verdict()).isEqualTo(Verdict.VALID);
        blamed[40] = history.operations().get(1).index();
        assertThat(excusing(history, blamed).anomalies())
                .map(Anomaly::operations)
                .containsExactly(List.of(blamed[40]));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   0 w x 1 | KILL | 0 r x -
            VALID;   1? w x 1 | KILL | 0 r x -
            INVALID; 0 w y 1 | 0 r x - | 0! w x 1 | KILL | 0 r x 1
            INVALID; 0 w y 1 | 0 r x - | KILL | 0 w x 1 | 0 r x -
            # The loss of any write sets the revision back.
            VALID;   0 w y 1 @2 | 0 r x - @2 | KILL | 0 r x - @1
            VALID;   0 grant 7 60 | KILL | 0 alive 7 0
            INVALID; 0 grant 7 60 | KILL | 0 grant 8 60 | 0 alive 8 0
            """)
    void a_loss_excuses_only_if_there_was_a_change_to_lose(Verdict expected, String line) {
        Guarantees promises = linearizable(false);

        Judgement judgement = judged(promises, line.replace("KILL", "fault f1 kill n1 | healed f1 true | +2000"));

        assertThat(judgement.verdict() == Verdict.INVALID)
                .as(judgement.reason())
                .isEqualTo(expected == Verdict.INVALID);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            read-committed;     true;  VALID;     (0 txn r,x,- r,x,1 | 1 txn w,x,1 | 0)
            read-atomic;        true;  internal;  (0 txn r,x,- r,x,1 | 1 txn w,x,1 | 0)
            read-atomic;        false; VALID;     1 txn w,x,1 | 0 txn r,x,1 r,x,-
            snapshot-isolation; false; internal;  1 txn w,x,1 | 0 txn r,x,1 r,x,-
            read-uncommitted;   true;  VALID;     1 txn w,x,1 | 0 txn w,x,2 r,x,1
            read-committed;     true;  internal;  1 txn w,x,1 | 0 txn w,x,2 r,x,1
            read-uncommitted;   true;  internal;  0 txn w,x,2 r,x,-
            read-uncommitted;   true;  VALID;     1! txn w,x,1 | 0 txn r,x,1
            read-committed;     true;  unwritten; 1! txn w,x,1 | 0 txn r,x,1
            serializable;       false; unwritten; 0 w x 1 | 0 cas x 77 2
            serializable;       false; unwritten; 0! w x 1 | 0 cas x 1 2
            serializable;       false; VALID;     1? w x 1 | 0 cas x 1 2 | 0 cas x 77 !3
            """)
    void a_response_is_malformed_only_if_its_level_forbids_it(
            String level, boolean durable, String expected, String history) {
        var promises = new Guarantees(
                Reads.LINEARIZABLE, ConsistencyModel.named(level), durable, Coverage.ALL, Duration.ZERO, true);

        assertThat(outcome(promises, "responses", history)).isEqualTo(expected);
    }

    /** Blames each of these operations, and returns what is left of that beyond the reach of the faults. */
    private static CheckResult excusing(History history, long... operations) {
        Ruling ruling = new Ruling("counter", "", history);
        for (long operation : operations) {
            ruling.anomaly("out-of-bounds", "It read 7.", null, List.of(operation), List.of());
        }
        return ViolationExcuses.of(history).applyTo(ruling.result(""), true, () -> ViolationExcuses.Steps.NOT_NEEDED);
    }

    @Test
    void without_durability_a_fault_excuses_a_lost_write_but_no_stale_read() {
        String fault = "0 add s/1 | 0 members s/ s/1 | 0 w x 1 | fault f1 kill n1 | healed f1 true | ";

        assertThat(outcome(linearizable(false), "set", fault + "0 members s/")).isEqualTo("VALID");
        assertThat(outcome(linearizable(false), "set", fault + "0 members s/ | 0 members s/ s/1"))
                .isEqualTo("stale");
        assertThat(outcome(linearizable(false), "fresh-reads", fault + "0 r x - | 0 r x 1"))
                .isEqualTo("stale");
        assertThat(outcome(linearizable(false), "set", "0 add s/1 | 0 members s/"))
                .isEqualTo("lost");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            linearizable;     1 lost;          0 w x 1 | 0 w x 2 | KILL | 0 r x 1
            linearizable;     0 lost;          0 w x 1 | 0 w x 2 | KILL | 0 r x 2
            linearizable;     nonlinearizable; 0 w x 1 | 0 w x 2 | 0 r x 1 | KILL
            linearizable;     nonlinearizable; 0 w x 1 | KILL | +11000 | 0 w x 2 | 0 r x 1
            linearizable;     nonlinearizable; 0 w x 1 | KILL | +11000 | 0 r x 1 | 0 r x -
            linearizable;     nonlinearizable; 0 w x 1 | KILL | 0 r x - | 0 r x 1
            linearizable;     1 lost;          0 w x 1 @2 | 0 w x 2 @3 | KILL | 0 r x 1~2 @2 | 0 w x 3 @3
            linearizable;     1 lost;          0 txn w,x,1 w,y,1 | KILL | 0 txn r,x,- r,y,-
            linearizable;     nonlinearizable; 0 txn w,x,1 w,y,1 | KILL | 0 txn r,x,1 r,y,-
            linearizable;     1 lost;          0 add s/1 | (1 members s/ | 0 members s/ s/1 | KILL | 1)
            linearizable;     lost;            0 add s/1 | KILL | +11000 | 0 members s/ s/1 | 0 members s/
            sequential;       1 lost;          0 add s/1 | 0 members s/ s/1 | KILL | 0 members s/
            sequential;       own-write;       0 add s/1 | 0 members s/ | KILL
            sequential;       lost;            0 add s/1 | 0 members s/ s/1 | +11000 | 8 final s/
            read-your-writes; 1 lost;          0 w x 1 | KILL | 0 r x -
            read-your-writes; own-write;       KILL | +11000 | 0 w x 1 | 0 r x -
            eventual;         1 lost;          0 w x 1 | 0 w x 2 | 0 r x 2 | KILL | +11000 | 8 final x x=1
            eventual;         lost;            0 w x 1 | 0 r x 1 | KILL | +11000 | 0 w x 2 | +11000 | 8 final x x=1
            eventual;         diverged;        0 w x 1 | 0 r x 1 | KILL | +11000 | 8:n1 final x x=1 | 9:n2 final x
            """)
    void a_fault_may_undo_only_the_writes_that_precede_the_end_of_its_window(
            String level, String expected, String line) {
        Reads reads = Reads.named(level);
        var promises =
                new Guarantees(reads, reads.defaultIsolation(), false, Coverage.ALL, Duration.ofSeconds(10), true);
        String check = reads == Reads.READ_YOUR_WRITES
                ? level
                : reads != Reads.LINEARIZABLE
                        ? level + "-reads"
                        : line.contains("add")
                                ? "set"
                                : line.contains("txn") ? "linearizable-txn" : "linearizable-register";

        CheckResult result = result(judged(promises, line.replace("KILL", "fault f1 kill n1 | healed f1 true")), check);

        assertThat(
                        result.verdict() == Verdict.VALID
                                ? result.facts().getOrDefault(Ruling.LOST_WRITE_COUNT, 0) + " lost"
                                : result.anomalies().stream()
                                        .map(Anomaly::kind)
                                        .findFirst()
                                        .orElse(result.reason()))
                .isEqualTo(expected);
        assertThat(result.facts().get(Ruling.PASSED)).isEqualTo(expected.endsWith(" lost") ? Ruling.PROVED : null);
    }

    @Test
    void an_indeterminate_write_does_not_hide_that_settled_reads_differ() {
        String history = "0 w x 1 | 1? w x 3 | 0 w x 2 | 0 r x 2 | +11000 | 8 r x 2 | 9 r x ";

        assertThat(outcome(reads("read-your-writes"), "read-your-writes", history + "1"))
                .isEqualTo("diverged");
        assertThat(outcome(reads("read-your-writes"), "read-your-writes", history + "3"))
                .isEqualTo("VALID");
    }

    @Test
    void a_run_in_progress_is_judged_by_the_promises_too() {
        String stale = "0 w x 1 | 1 r x -";

        assertThat(online(linearizable(true, "power-cut"), stale)).contains("linearizable-register");
        assertThat(online(linearizable(true, "power-cut"), "fault f1 power-cut n1 | " + stale))
                .isEmpty();
        assertThat(online(reads("sequential"), stale)).isEmpty();
        assertThat(online(reads("sequential"), stale + " | 0 r x -")).contains("sequential-reads");
    }

    private static Optional<String> online(Guarantees promises, String line) {
        return new Judge(Runnable::run, Duration.ofMinutes(1))
                .firstViolation(History.of(events(promises, line)))
                .map(CheckResult::check);
    }

    @Test
    void a_plan_learns_which_checks_will_be_skipped() {
        var run = new CheckSelection.Prospect(
                List.of(),
                List.of(F.READ, F.WRITE, F.WATCH),
                f -> !f.equals(F.WATCH),
                reads("sequential"),
                List.of("revision"),
                false,
                1);

        assertThat(CheckSelection.skippedIn(run))
                .map(check -> check.check() + ": " + check.reason())
                .contains(
                        "linearizable-register: the store does not guarantee linearizable reads",
                        "watch: the store does not support watch",
                        "convergence: there is one member, and no other to compare it with",
                        "revision: this store or cluster does not provide what the check needs",
                        "node-logs: the nodes' logs cannot be read")
                .noneMatch(line -> line.startsWith("lease"));
    }

    @Test
    void damaged_promises_in_a_history_are_refused_in_one_line() {
        ObjectNode run = JsonNodeFactory.instance.objectNode();
        linearizable(false, "kill").writeTo(run);
        assertThat(Guarantees.of(run)).isEqualTo(linearizable(false, "kill"));

        run.withObjectProperty(Guarantees.FIELD).put("reads", "causal");
        assertThatThrownBy(() -> Guarantees.of(run))
                .isInstanceOf(HarnessFailure.class)
                .hasMessage("The guarantees in the history's first line are damaged: there are no causal reads.");
    }

    @Test
    void convergence_compares_only_nodes_that_answered_themselves() {
        String reads = "0 w x 1 | 7:n1 sfinal x x=1 | 8:n2 sfinal x x=1 | 9:n3 sfinal x";

        assertThat(redirected(reads, "n2", "n3").skipped())
                .contains(new SkippedCheck(
                        "convergence", "one node answered all final reads, so there was nothing to compare it with"));
        assertThat(redirected(reads + " | 7:n1 sfinal k | 8:n2 sfinal k | 9:n3 sfinal k", "n2", "n3")
                        .skipped())
                .as("nodes that only answered for a prefix without keys")
                .extracting(SkippedCheck::check)
                .contains("convergence");
        assertThat(result(redirected(reads + " x=1", "n3"), "convergence").reason())
                .isEqualTo("2 members agree on 1 key; not compared, since other nodes answered for them: n3");
        assertThat(result(redirected(reads, "n2"), "convergence").reason()).contains("n1 and n3 differ on x");
    }

    @Test
    void a_counterexample_names_the_node_that_answered() {
        Judgement judgement = redirected("0:n2 w x 1 | 1:n2 w x 2 | 2:n3 r x 1", "n2");

        assertThat(result(judgement, "linearizable-register").anomalies().get(0).calls())
                .extracting(call -> call.node())
                .containsOnly("n1", "n3");
    }

    /** Judges a history in which n1 answered for these nodes, except for the prefix k. */
    private static Judgement redirected(String line, String... followers) {
        List<Event> events = events(Guarantees.UNSTATED, line);
        events.replaceAll(event -> event.type() != Event.Type.OK
                        || !List.of(followers).contains(event.node())
                        || event.value().path("prefix").asText().equals("k")
                ? event
                : new Event(
                        event.index(),
                        event.timeNanos(),
                        event.process(),
                        "n1",
                        event.type(),
                        event.f(),
                        event.said(),
                        null,
                        null));
        return new Judge(Runnable::run, Duration.ofMinutes(5)).judgeRun(History.of(events), CheckContext.NONE);
    }
}
