package io.minos.checker.linear.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Notation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WitnessColumnsTest {
    @ParameterizedTest
    @ValueSource(strings = {"0 w r/1 7 @4294967297", "0 r r/1 7~4294967297", "0 members r/ r/1~4294967297"})
    void greater_revisions_than_columns_hold_make_a_history_unfit_wherever_they_are_told(String line) {
        assertThat(WitnessColumns.of(Notation.history(line)).unfit()).isTrue();
        assertThat(WitnessColumns.of(Notation.history(line.replace("4294967297", "4"))).unfit()).isFalse();
    }
}
