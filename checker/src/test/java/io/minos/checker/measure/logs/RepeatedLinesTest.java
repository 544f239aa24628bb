package io.minos.checker.measure.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RepeatedLinesTest {
    private static final Instant START = Instant.parse("2026-01-01T10:00:00Z");

    /** The node n2 serves at 10 s, and fails from 30 s on, after a fault. */
    private static String reason(String log) {
        String others = " | 1 w x 1 | 1 r x 1";
        History history = Notation.history("facts target=a nodes=n1,n2 started=" + START + " | +10000 | 2:n2 w x 1"
                + " | +19000 | fault f1 pause n1 | +1000 | healed f1 true | 2:n2! w x 2 | +61000 | 2:n2! w x 2"
                + others);
        CheckResult result =
                new RecoveryCheck(Map.of("n2", () -> log.lines().sorted())).check(history, Budget.unlimited());
        assertThat(result.anomalies()).extracting(Anomaly::summary).containsExactly(result.reason());
        return result.reason();
    }

    private static String eachSecond(int from, int count, String words) {
        return IntStream.range(from, from + count)
                .mapToObj(i -> START.plusSeconds(i) + " " + words + " " + i + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void a_stuck_node_is_quoted_with_its_new_complaint_and_not_with_its_commonest_line() {
        assertThat(reason(eachSecond(0, 90, "ERROR no metrics sink")
                        + eachSecond(11, 79, "INFO request")
                        + eachSecond(12, 52, "WARN gap before entry")))
                .endsWith("n2 kept logging lines like this, 52 times from 12.0 s on:"
                        + " 2026-01-01T10:00:12Z WARN gap before entry 12.");
    }

    /** A fault lasts from 10 s to 11 s, all nodes serve at 13 s, and the history ends at 20 s. */
    private static Object lastingErrors(String log) {
        History history = Notation.history("facts target=a nodes=n1,n2 started=" + START + " | +10000"
                + " | fault f1 pause n1 | +1000 | healed f1 true | +2000 | phase resumed | +7000 | phase done");
        return new NodeLogs(Map.of("n2", () -> log.lines().sorted()))
                .check(history, Budget.unlimited())
                .facts()
                .getOrDefault(NodeLogs.LASTING_ERRORS, List.of());
    }

    @Test
    void an_error_that_outlasts_the_recovery_is_noted_in_a_run_that_passes() {
        assertThat(lastingErrors(eachSecond(11, 9, "ERROR conflict at entry") + eachSecond(0, 20, "INFO tick")))
                .hasToString("[After the last heal, n2 kept logging lines like this, 8 times from 12.0 s on:"
                        + " 2026-01-01T10:00:12Z ERROR conflict at entry 12.]");
    }

    @Test
    void routine_errors_mere_warnings_and_errors_of_the_fault_or_the_shutdown_are_not_noted() {
        assertThat(lastingErrors(eachSecond(0, 20, "ERROR no metrics sink")
                        + eachSecond(12, 8, "WARN slow disk")
                        + eachSecond(10, 3, "ERROR no peer")
                        + eachSecond(21, 9, "ERROR shutting down")))
                .isEqualTo(List.of());
    }

    @Test
    void routine_lines_rare_lines_and_lines_outside_the_outage_are_not_quoted() {
        assertThat(reason(eachSecond(0, 90, "INFO tick")
                        + eachSecond(0, 8, "ERROR no peer yet")
                        + eachSecond(40, 2, "ERROR rare")
                        + eachSecond(95, 9, "ERROR shutting down")))
                .doesNotContain("kept logging");
    }

    @Test
    void lines_of_level_info_and_long_lines_that_differ_at_their_ends_are_not_noted() {
        String start = "ERROR " + "x".repeat(400);

        assertThat(lastingErrors(eachSecond(12, 8, "{\"level\":\"info\",\"msg\":\"stream closed\",\"error\":\"EOF\"}")
                        + eachSecond(12, 1, start + " disk")
                        + eachSecond(14, 1, start + " peer")
                        + eachSecond(16, 1, start + " lease")))
                .isEqualTo(List.of());
    }
}
