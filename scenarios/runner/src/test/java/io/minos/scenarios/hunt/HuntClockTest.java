package io.minos.scenarios.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HuntClockTest {
    @ParameterizedTest
    @CsvSource({"0, 285", "100, 296", "2000, 294", "60000, 285"})
    void the_loads_end_as_late_as_the_ends_of_earlier_runs_allow(long afterLoadMillis, long endSeconds) {
        var nanos = new AtomicLong();
        var clock = new HuntClock(nanos::get, Duration.ZERO, Optional.of(Duration.ofMinutes(5)));
        if (afterLoadMillis > 0) clock.stopped(Duration.ofMillis(afterLoadMillis));

        nanos.set(Duration.ofSeconds(endSeconds).toNanos() - 1);
        assertThat(clock.isTimeUp()).isFalse();
        nanos.incrementAndGet();
        assertThat(clock.isTimeUp()).isTrue();
    }

    @Test
    void the_time_stays_up_when_a_late_run_ends_quickly() {
        var nanos = new AtomicLong();
        var clock = new HuntClock(nanos::get, Duration.ZERO, Optional.of(Duration.ofMinutes(5)));
        nanos.set(Duration.ofSeconds(286).toNanos());
        clock.stopped(Duration.ofMillis(100));

        assertThat(clock.isTimeUp()).isTrue();
    }
}
