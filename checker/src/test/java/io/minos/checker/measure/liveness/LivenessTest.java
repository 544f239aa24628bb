package io.minos.checker.measure.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Check;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for partial outages, bare majorities, stuck members and leaks, each beside its nearest innocent case. */
class LivenessTest {

    private static final String SERVED = " | 1 w x 1 | 1 r x 1 | 2:n2 w x 1 | 2:n2 r x 1 | 3:n3 w x 1 | 3:n3 r x 1";

    /** Puts these notes in the places of the words {@code phase note}. */
    private static String judge(Check check, String words, String f, List<ObjectNode> notes) {
        Iterator<ObjectNode> next = notes.iterator();
        History history =
                History.of(Notation.history("facts target=a nodes=n1,n2,n3" + SERVED + " | " + words).events().stream()
                        .map(event -> event.f().equals(F.PHASE)
                                ? new Event(
                                        event.index(),
                                        event.timeNanos(),
                                        Event.RUNNER,
                                        null,
                                        Event.Type.INFO,
                                        f,
                                        next.next(),
                                        null,
                                        null)
                                : event)
                        .toList());
        CheckResult result = check.check(history, Budget.unlimited());
        return result.anomalies().stream()
                .map(Anomaly::kind)
                .findFirst()
                .orElse(result.verdict().name());
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            reads time out;   partial-outage; 12; (4:n2 r x 1 | +500 | 4! | 2:n2 w x 1
            only briefly;     VALID;           6; (4:n2 r x 1 | +500 | 4! | 2:n2 w x 1
            it serves none;   VALID;          12; (4:n2 r x 1 | +500 | 4! | 1 w x 1 | 1 r x 1
            all is slow;      VALID;          12; (4:n2 r x 1 | +500 | 4! | (2:n2 w x 1 | +300 | 2)
            some succeed;     VALID;          12; (4:n2 r x 1 | +500 | 4! | 2:n2 w x 1 | 2:n2 r x 1
            stale ones do;    partial-outage; 12; (4:n2 r x 1 | +500 | 4! | 2:n2 w x 1 | 2:n2 sr x 1
            nodes restart;    VALID;          12; (4:n2 r x 1 | +500 | 4! | 2:n2 w x 1 | node n3 ready
            one refuses;      partial-outage; 12; 4:n2! w x 2 #unavailable | +500 | 2:n2 r x 1 | 1 w x 1 | 3:n3 w x 1
            followers refuse; VALID;          12; 4:n2! w x 2 #unavailable | +500 | 2:n2 r x 1 | 1 w x 1
            writes conflict;  VALID;          12; 4:n2! w x 2 #txn-conflict | +500 | 2:n2 r x 1 | 1 w x 1 | 3:n3 w x 1
            """)
    void a_node_must_not_fail_one_kind_of_request(String name, String expected, int times, String turn) {
        String words = "phase note" + (" | " + turn).repeat(times) + SERVED;
        assertThat(judge(new RecoveryCheck(), words, F.PHASE, List.of(object().put("name", "setup"))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            stuck-majority; 4:n2! w x 2 | +61000 | 4:n2! w x 2
            stuck-majority; 2:n2 w x 1 | 4:n2! r x 1 | +61000 | 4:n2! r x 1
            UNKNOWN;        4:n2! w x 2 | +50000 | 4:n2! w x 2
            VALID;          4:n2! w x 2 | +50000 | 2:n2 w x 1
            VALID;          2:n2 w x 1 | 4:n3! w x 2 | +61000 | 4:n3! w x 2
            """)
    void a_majority_must_serve_even_if_the_full_heal_cures_it(String expected, String probes) {
        ObjectNode note = object();
        note.putArray("nodes").add("n1").add("n2");
        String words = "fault f1 pause n3 | phase note | " + probes + " | healed f1 true" + SERVED;
        assertThat(judge(new RecoveryCheck(), words, LivenessNotes.MAJORITY, List.of(note)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"overtime, VALID", "heal, UNKNOWN"})
    void a_majority_in_a_calm_may_serve_after_the_overtime_has_begun(String phase, String expected) {
        ObjectNode majority = object();
        majority.putArray("nodes").add("n1").add("n2");
        History history = History.of(Notation.events("facts target=a nodes=n1,n2,n3" + SERVED + " | fault f1 pause n3"
                        + " | phase note | 4:n2! w x 2 | phase " + phase + " | 2:n2 w x 1 | healed f1 true" + SERVED)
                .stream()
                .map(event -> !String.valueOf(event.value()).contains("note")
                        ? event
                        : new Event(
                                event.index(),
                                event.timeNanos(),
                                Event.RUNNER,
                                null,
                                Event.Type.INFO,
                                LivenessNotes.MAJORITY,
                                majority,
                                null,
                                null))
                .toList());

        assertThat(new RecoveryCheck()
                        .check(history, Budget.unlimited())
                        .verdict()
                        .name())
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            keep-alives;      stuck-session; 5; 4 alive 7 0 | (4 alive 8 2 | 1 w x 1 | +500 | 4! | 4 alive 8 2
            a connection;     stuck-session; 5; 4! w x 2 #denied | (4 r x 1 | 1 r x 1 | +500 | 4!
            too few cases;    VALID;         4; 4! w x 2 #denied | (4 r x 1 | 1 r x 1 | +500 | 4!
            no refusal;       VALID;         5; 4 alive 7 2 | (4 alive 8 2 | 1 w x 1 | +500 | 4! | 4 alive 8 2
            the node stalls;  VALID;         5; 4! w x 2 #denied | (4 r x 1 | +500 | 4! | 1 r x 1
            half is answered; VALID;         5; 4! w x 2 #denied | 4! w x 2 #denied | (4 r x 1 | 1 r x 1 | +500 | 4!
            nodes restart;    VALID;         5; 4! w x 2 #denied | (4 r x 1 | 1 r x 1 | +500 | node n3 ready | 4!
            """)
    void a_session_must_answer_after_a_refusal(String name, String expected, int times, String turn) {
        assertThat(judge(new RecoveryCheck(), "1 r x 1" + (" | " + turn).repeat(times) + SERVED, F.PHASE, List.of()))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"stuck-member, 1 w x 1", "VALID, 1! w x 2"})
    void a_member_is_stuck_only_if_another_accepted_writes(String expected, String write) {
        assertThat(judge(
                        new RecoveryCheck(),
                        "+70000 | " + write + " | phase note" + SERVED,
                        LivenessNotes.STUCK_MEMBER,
                        List.of(object().put("node", "n4").put("waitedMillis", 60_000))))
                .isEqualTo(expected);
    }

    /** The values are those before the load, after each round, and after the wait. At a star the node has restarted. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            only a warm-up;        VALID;            descriptors; 10 90 90;
            a large leak;          leak-descriptors; descriptors; 10 40 70 100 130 160;           160
            one in each round;     leak-descriptors; descriptors; 10 11 12 13 14 15 16 17 18 19;  19
            two faults missed;     leak-descriptors; descriptors; 1 2 3 4 4 5 6 6 7 8 9 10;       10
            too early to tell;     UNKNOWN;          descriptors; 10 15 20 25 30 35;
            not waited for;        UNKNOWN;          descriptors; 10 40 70 100 130 160;
            freed by a timeout;    VALID;            descriptors; 10 40 70 100 130 160;           100
            it levels off;         VALID;            descriptors; 10 30 50 60 65 68 70 71 72 73;
            a pool fills slowly;   VALID;            threads;     10 12 14 16 18 20 22 24 26 28;
            another process;       UNKNOWN;          descriptors; 10 40 70 100 130 *160;          160
            files outlast a start; leak-files;       files;       10 40 70 100 130 *160;          160
            """)
    void a_leak_is_growth_that_repeats_and_stays(
            String name, String expected, String figure, String values, @Nullable String afterWait) {
        List<ObjectNode> samples = new ArrayList<>();
        Stream.of(values.split(" ")).forEach(value -> samples.add(sample(samples.size(), 0, figure, value)));
        if (afterWait != null) samples.add(sample(samples.size() - 1, 70_000, figure, afterWait));
        assertThat(judge(
                        new LeakCheck(),
                        "+1" + " | phase note".repeat(samples.size()),
                        LivenessNotes.RESOURCES,
                        samples))
                .isEqualTo(expected);
    }

    /** The sizes are MiB. Each is sampled twice, and n3 is the stalled node. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            an unbounded queue;       leak-backlog; 20 120 220 320;   20 20 20 20;    20;  64; false
            a bounded one;            VALID;        20 80 80 80;      20 20 20 20;    20;  64; false
            one that is not yet full; VALID;        20 60 100 140;    20 20 20 20;    20;  64; false
            a larger one;             UNKNOWN;      20 220 320 320;   20 20 20 20;    20;  64; false
            data;                     VALID;        20 120 220 320;   20 60 100 140;  140; 64; false
            data in freed memory;     VALID;        20 120 220 320;   200 200 200 200; 20; 64; false
            data beside a witness;    UNKNOWN;      20 120 220 320;   20 20 20 20;    300; 64; false
            the follower is gone;     UNKNOWN;      20 120 220 320;   20 20 20 20;    ;    64; false
            the heap doubles;         VALID;        500 650 800 950;  20 20 20 20;    20;  64; false
            a JVM;                    UNKNOWN;      20 120 220 320;   20 20 20 20;    20;  64; true
            no bound is declared;     VALID;        20 120 220 320;   20 20 20 20;    20;  ;   false
            beyond any usual bound;   UNKNOWN;      20 320 620 920;   20 20 20 20;    20;  ;   false
            a JVM fills its heap;     VALID;        20 320 620 920;   20 20 20 20;    20;  ;   true
            """)
    void only_growth_beyond_data_garbage_and_a_declared_bound_is_a_violation(
            String name,
            String expected,
            String leader,
            String follower,
            @Nullable Long caughtUp,
            @Nullable Long bound,
            boolean mayKeepGarbage) {
        var stall = new StallMemory(
                List.of("n3"),
                4_000,
                Map.of("n1", bytes(leader), "n2", bytes(follower)),
                bytes(caughtUp),
                mayKeepGarbage,
                bytes(bound));
        assertThat(judge(new LeakCheck(), "+1 | phase note", LivenessNotes.STALL_MEMORY, List.of(stall.toJson())))
                .isEqualTo(expected);
    }

    private static List<Long> bytes(String mebibytes) {
        return Stream.of(mebibytes.split(" "))
                .flatMap(size -> Stream.of(size, size))
                .map(size -> Long.parseLong(size) << 20)
                .toList();
    }

    private static OptionalLong bytes(@Nullable Long mebibytes) {
        return mebibytes == null ? OptionalLong.empty() : OptionalLong.of(mebibytes << 20);
    }

    private static ObjectNode sample(int round, long waitedMillis, String figure, String value) {
        return new ResourceSample(
                        round,
                        waitedMillis,
                        Map.of(
                                "n1",
                                new ResourceSample.OfNode(
                                        value.startsWith("*") ? 2 : 1,
                                        16,
                                        Map.of(figure, Long.valueOf(value.replace("*", ""))),
                                        List.of())))
                .toJson();
    }
}
