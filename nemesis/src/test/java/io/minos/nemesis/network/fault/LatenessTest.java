package io.minos.nemesis.network.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Probes over links that are late, or are not, on machines that are busy, or are not. */
final class LatenessTest {
    private static final int SAMPLES = 50;

    private final SplittableRandom random = new SplittableRandom(11);

    /** Milliseconds in, sorted nanoseconds out. */
    private static long[] samples(int count, DoubleSupplier millis) {
        return LongStream.generate(() -> Math.round(millis.getAsDouble() * 1e6))
                .limit(count)
                .sorted()
                .toArray();
    }

    /**
     * @param busyMin what the machine takes for a probe at least, in milliseconds
     * @param busyMax and at most
     */
    @ParameterizedTest
    @CsvSource({"100,0, 0.1,0.5", "80,40, 0.1,0.5", "40,40, 0.1,0.5", "40,40, 1,6", "80,40, 90,110", "100,0, 90,140"})
    void a_link_is_known_as_late_when_it_is_and_not_when_it_is_not(
            int latency, int jitter, double busyMin, double busyMax) {
        var lateness = new Lateness(Duration.ofMillis(latency), Duration.ofMillis(jitter));
        DoubleSupplier machine = () -> busyMin + random.nextDouble() * (busyMax - busyMin);
        DoubleSupplier link = () -> latency - jitter + random.nextDouble() * 2 * jitter + machine.getAsDouble();
        for (int i = 0; i < 10_000; i++) {
            long[] before = samples(10, machine);
            assertThat(lateness.isLate(before, samples(SAMPLES, link)))
                    .as("late")
                    .isTrue();
            assertThat(lateness.isLate(before, samples(SAMPLES, machine)))
                    .as("not late")
                    .isFalse();
        }
    }

    /** As when the first probes meet code that is not compiled yet. */
    @Test
    void a_machine_that_was_slow_only_before_the_fault_is_probed_again() {
        var lateness = new Lateness(Duration.ofMillis(60), Duration.ZERO);

        assertThat(lateness.isEarly(samples(1, () -> 37))).isFalse();
        assertThat(lateness.isEarly(samples(1, () -> 30))).isTrue();
        assertThat(lateness.isLate(samples(1, () -> 30), samples(SAMPLES, () -> 60)))
                .isTrue();
    }
}
