package io.minos.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Notation;
import io.minos.checker.rule.set.SetCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Prelude;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What an anomaly says about its history is true of that history. */
class TrueSentencesTest {
    private static Anomaly lost(String line, String log) {
        return new Judge(Runnable::run, Duration.ofMinutes(1))
                .judge(
                        Notation.history("facts started=2026-01-01T00:00:00Z | " + line),
                        List.of(new SetCheck()),
                        Map.of("n1", () -> Stream.of(log)),
                        List.of())
                .checks()
                .get(0)
                .anomalies()
                .get(0);
    }

    @Test
    void an_element_that_was_read_before_its_loss_is_not_said_to_be_in_no_later_read() {
        assertThat(lost("0 add s/1 @2 | 0 members s/ @2", "").summary()).endsWith("no later read contains it.");
        assertThat(lost("0 add s/1 @2 | 0 members s/ s/1~2 @2 | 0 members s/ @2", "")
                        .summary())
                .isEqualTo("s/1 is lost: it was acknowledged and seen by a later read, and then it disappeared.");
    }

    @Test
    void a_power_cut_comes_after_what_its_node_logged_while_the_cut_was_prepared() {
        Prelude prelude = lost(
                        "0 add s/1 @2 | fault f1 power-cut n1 | +200 | node n1 exited | healed f1 true | 0 members s/ @2",
                        "2026-01-01T00:00:00.100Z saved snapshot")
                .prelude();

        assertThat(prelude.events())
                .map(Prelude.Entry::what)
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("n1 saved a snapshot"),
                        second -> assertThat(second).startsWith("fault f1 (power-cut of n1)"));
    }
}
