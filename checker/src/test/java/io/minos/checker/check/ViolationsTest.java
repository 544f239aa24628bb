package io.minos.checker.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.linear.LinearizableRegister;
import io.minos.checker.rule.watch.WatchCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Violations;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ViolationsTest {
    private static CheckResult check(Check check, String line) {
        return check.check(Notation.history(line), Budget.unlimited());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            linearizable-register/read/stale-read; 0 w x 1 @2 | 0 w x 2 @3 | 1 r x 1~2 @2
            linearizable-register/read/stale-read; 5 w y 1 @2 | 4 w x 7 @3 | +900 | 4 w x 8 @4 | 3:n2 r x 7~3 @3
            linearizable-register/write/nonlinearizable; 0 w x 1 | 0 cas x 2 3
            """)
    void violations_of_one_cause_have_one_fingerprint_in_every_run(String fingerprint, String line) {
        assertThat(check(new LinearizableRegister(), line).violations())
                .extracting(violations -> violations.fingerprint().toString())
                .containsExactly(fingerprint);
    }

    @Test
    void all_violations_are_counted_and_the_smallest_of_each_fingerprint_is_among_the_anomalies() {
        String twice = IntStream.range(0, 50).mapToObj(i -> "w1 > x=1~2").collect(Collectors.joining(" | "));
        CheckResult result = check(
                new WatchCheck(), "0 w x 1 @2 | w1 watch x from 1 | w1 > x=1~2 | " + twice + " | w1 > x=9~3 | w1.");

        assertThat(result.anomalies()).hasSize(20);
        assertThat(result.violations()).extracting(Violations::count).startsWith(50L);
        assertThat(result.violations().stream().mapToLong(Violations::count).sum())
                .isEqualTo(result.anomalyCount());
        for (Violations violations : result.violations()) {
            Anomaly smallest = result.anomalies().get(violations.smallest());
            assertThat(violations.fingerprint().what())
                    .isEqualTo(smallest.shape() == null ? smallest.kind() : smallest.shape());
        }
        assertThat(result.violations())
                .anyMatch(violations -> violations.fingerprint().equals(Fingerprint.of("watch/watch/phantom")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"0 w K 1 | 1 r K -", "0 w K 1 | 0 w K 2 | 1 r K 1", "0 w K 1 | 0 w K 1 | 0 cas K 1 2 | 1 r K -"})
    void many_stale_reads_have_one_fingerprint_and_an_example_with_the_write_that_was_missed(String ofKey) {
        CheckResult result = check(
                new LinearizableRegister(),
                IntStream.range(0, 6).mapToObj(i -> ofKey.replace("K", "k" + i)).collect(Collectors.joining(" | ")));

        assertThat(result.violations()).singleElement().satisfies(violations -> {
            assertThat(violations.count()).isEqualTo(6);
            assertThat(result.anomalies().get(violations.smallest()).operations())
                    .hasSizeGreaterThan(1);
        });
    }

    @Test
    void an_anomaly_says_what_cannot_be_and_what_could() {
        Anomaly stale = check(new LinearizableRegister(), "0 w x 1 @2 | 0 w x 2 @3 | 1 r x 1~2 @2")
                .anomalies()
                .get(0);
        assertThat(Objects.requireNonNull(stale.impossible())).satisfies(impossible -> {
            assertThat(impossible.operation()).isEqualTo(4);
            assertThat(impossible.possible()).isEqualTo("x is 2");
        });
    }

    @Test
    void a_fingerprint_is_read_from_its_text_and_nothing_else() {
        Fingerprint fingerprint = new Fingerprint("watch", "watch", "back-in-time");
        assertThat(Fingerprint.of(fingerprint.toString())).isEqualTo(fingerprint);
        assertThatThrownBy(() -> Fingerprint.of("watch")).hasMessageContaining("check/operation/what");
    }
}
