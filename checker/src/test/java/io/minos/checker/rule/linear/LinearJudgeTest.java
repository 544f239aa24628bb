package io.minos.checker.rule.linear;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a counterexample says must be true of the whole history. */
class LinearJudgeTest {
    private static List<Anomaly> anomalies(String history) {
        return new LinearizableRegister()
                .check(Notation.history(history), Budget.unlimited())
                .anomalies();
    }

    private static String repeated(int count, String words) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> words.replace("%", "" + i))
                .collect(Collectors.joining(" | "));
    }

    @Test
    void every_key_is_shrunk_to_its_stale_read() {
        assertThat(anomalies(repeated(30, "0 w k% 1 | 1 r k% 1 | 2 cas k% 1 2 | 1 r k% 1")))
                .hasSize(20)
                .allSatisfy(anomaly -> {
                    assertThat(anomaly.operations()).hasSize(3);
                    assertThat(anomaly.summary()).endsWith("→ 1 is impossible: " + anomaly.key() + " is 2.");
                });
    }

    @Test
    void a_key_beyond_the_limit_of_shrinking_still_blames_its_read() {
        String key = "0 w k% 1 | 1 r k% 1 | 2 cas k% 1 2 | 1 r k% 1" + " | 1 r k% 2".repeat(500);
        assertThat(anomalies(repeated(60, key)))
                .anyMatch(anomaly -> anomaly.operations().size() == 1)
                .allSatisfy(anomaly ->
                        assertThat(anomaly.summary()).endsWith("→ 1 is impossible: " + anomaly.key() + " is 2."));
    }

    @Test
    void the_state_is_that_of_the_last_write_before_the_read() {
        for (int last = 2; last <= 12; last++) {
            for (int seen = 1; seen < last; seen++) {
                Anomaly stale = anomalies(repeated(last, "0 w x %") + " | 1 r x " + seen)
                        .get(0);
                assertThat(stale.summary()).endsWith("x is " + last + ".");
                assertThat(stale.operations()).hasSize(3);
            }
        }
    }

    @Test
    void the_last_write_may_be_a_compare_and_set() {
        assertThat(anomalies(repeated(7, "0 w x %") + " | 0 cas x 7 8 | 1 r x 1")
                        .get(0)
                        .summary())
                .endsWith("x is 8.");
    }

    @Test
    void a_value_from_nowhere_is_not_stale_and_the_key_is_not_called_missing() {
        Anomaly invented = anomalies("0 w x 1 | 0 w x 2 | 1 r x 9").get(0);
        assertThat(invented.summary()).contains("read x → 9 is impossible").doesNotContain("missing");
        assertThat(invented.operations()).hasSize(1);
    }
}
