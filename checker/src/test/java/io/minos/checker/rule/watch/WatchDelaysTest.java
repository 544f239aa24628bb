package io.minos.checker.rule.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The delays that {@link WatchBruteForceTest} does not generate: other stores, other ends, and slow readers. */
class WatchDelaysTest {
    private static final String OPEN = "w1 watch x from 1 | w1 created @1 | ";

    private static String firstKind(List<Event> events) {
        CheckResult result = new WatchCheck().check(History.of(events), Budget.unlimited());
        return result.anomalies().isEmpty()
                ? "valid"
                : result.anomalies().get(0).kind();
    }

    @ParameterizedTest(name = "{0}: {1}, {2}")
    @CsvSource(delimiter = ';', textBlock = """
            live;  watchHistory=0;        pause n3
            valid; watchHistory=0;        pause n1
            valid; watchHistory=0;        command n3
            valid; watchHistory=0;        member-remove n3
            valid; backends=db;           pause n3
            valid; watchDelayMillis=6000; pause n3
            """)
    void a_fault_elsewhere_excuses_only_a_node_that_may_depend_on_it(String expected, String facts, String fault) {
        assertThat(firstKind(Notation.events("facts " + facts + " | " + OPEN + "fault f1 " + fault
                        + " | 0 w x 1 @2 | +9000 | 0 r y - @2 | +1000 | healed f1 true | w1 > x=1~2 | w1.")))
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            live;  +6000 | 0 r y - @2 | +1000 | w1 progress @1 | w1?
            valid; +6000 | 0 r y - @2 | +1000 | w1?
            live;  +6000 | 0 r y - @2 | +1000 | w1. | fault f1 kill n1 | healed f1 true
            valid; +7000 | w1. | fault f1 kill n1 | healed f1 true
            valid; fault f1 pause n1 | healed f1 true | +6000 | 0 r y - @2 | +1000 | w1. | fault f2 kill n1
            """)
    void an_event_that_never_arrives_is_due_while_the_stream_is_known_to_be_open(String expected, String end) {
        assertThat(firstKind(Notation.events(OPEN + "0 w x 1 @2 | " + end))).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0} with pauses of {1} ms: {2}")
    @CsvSource(delimiter = ';', textBlock = """
            live;  0;    +4000 | w1 > x=1~2 | +5000
            valid; 3000; +4000 | w1 > x=1~2 | +5000
            live;  3000; w1 > x=1~2 | +9000
            live;  3000; w1 > x=1~2 | +4000 | w1 progress @2 | +5000
            valid; 3000; w1 > x=1~2 | +4000 | w2 > x=1~2 | w1 progress @2 | +5000
            """)
    void a_reader_that_pauses_may_lag_while_its_stream_delivers(String expected, int pauseMillis, String middle) {
        List<Event> events = Notation.events(OPEN + "w2 watch x from 1 | 0 w x 1 @2 | 0 w x 2 @3 | " + middle
                + " | 0 r y - @3 | +1000 | w1 > x=2~3 | w1.");
        for (Event event : events) {
            if (event.f().equals(F.WATCH) && event.value() instanceof ObjectNode watch) {
                watch.put("stream", "s1").put("readPauseMillis", pauseMillis);
            }
        }
        assertThat(firstKind(events)).isEqualTo(expected);
    }
}
