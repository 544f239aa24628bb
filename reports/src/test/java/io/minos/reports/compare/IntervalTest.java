package io.minos.reports.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntervalTest {
    /** From printed tables of Student's distribution, two-sided. */
    @ParameterizedTest
    @CsvSource({
        "0.05, 1, 12.706",
        "0.05, 2, 4.303",
        "0.05, 4, 2.776",
        "0.01, 4, 4.604",
        "0.01, 9, 3.250",
        "0.002, 4, 7.173",
        "0.002, 9, 4.297",
        "0.05, 30, 2.042",
        "0.01, 120, 2.617"
    })
    void the_bounds_are_those_of_the_tables(double risk, int degrees, double bound) {
        assertThat(Interval.reachPerDeviation(risk, degrees + 1) * Math.sqrt(degrees + 1))
                .isCloseTo(bound, within(0.001));
    }

    @Test
    void two_measurements_tell_nothing() {
        assertThat(Interval.of(List.of(1.0, 1.1), 0.01)).isEmpty();
        assertThat(Interval.of(List.of(1.0, 1.1, 0.9), 0.01))
                .hasValueSatisfying(known -> assertThat(known.middle()).isCloseTo(1, within(1e-9)));
    }

    @Test
    void the_truth_lies_outside_as_seldom_as_was_asked() {
        var random = new SplittableRandom(7);
        long outside = IntStream.range(0, 20_000)
                .filter(i -> Interval.of(
                                IntStream.range(0, 5)
                                        .mapToObj(each -> random.nextGaussian())
                                        .toList(),
                                0.05)
                        .orElseThrow()
                        .excludesZero())
                .count();

        assertThat(outside / 20_000.0).isCloseTo(0.05, within(0.005));
    }
}
