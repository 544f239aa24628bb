package io.minos.scenarios.bench.arrivals;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.measure.plan.ArrivalAccount;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class ArrivalBenchTest {
    private static Event event(Event.Type type, long millis, @Nullable Long arrivedNanos, @Nullable String error) {
        return new Event(
                0,
                millis * 1_000_000,
                "0",
                "n1",
                type,
                F.READ,
                new Action.Read("k"),
                error,
                null,
                null,
                arrivedNanos,
                null);
    }

    @Test
    void a_request_that_was_not_sent_is_neither_sent_nor_open() {
        var meter = new ArrivalMeter();
        List.of(
                        event(Event.Type.INVOKE, 1, 0L, null),
                        event(Event.Type.INVOKE, 2, 0L, null),
                        event(Event.Type.INVOKE, 30, 0L, null),
                        event(Event.Type.FAIL, 30, null, ArrivalAccount.NO_FREE_CLIENT),
                        event(Event.Type.INFO, 40, null, "timeout"))
                .forEach(meter::observe);

        ArrivalMeter.Reading reading = meter.read();

        assertThat(reading.sent()).isEqualTo(2);
        assertThat(reading.openMax()).isEqualTo(2);
        assertThat(reading.lateMillisMax()).isBetween(29.9, 30.1);
        assertThat(meter.read()).isEqualTo(new ArrivalMeter.Reading(0, 0, 0, 0));
    }

    @ParameterizedTest
    @CsvSource({"50000, 49800, 99, true", "50000, 49000, 1, false", "50000, 50000, 100, false", "100, 90, 1, true"})
    void a_load_is_on_schedule_if_no_request_is_late_and_chance_explains_the_missing_ones(
            int planned, long sent, double lateMillisMax, boolean expected) {
        assertThat(ArrivalBench.isOnSchedule(new ArrivalMeter.Reading(sent, 1, 1, lateMillisMax), planned))
                .isEqualTo(expected);
    }

    @Test
    void a_rate_beyond_any_machine_is_reported_as_missed(@TempDir Path directory) throws Exception {
        List<String> lines = new ArrayList<>();

        new ArrivalBench(1_000_000, 4, Duration.ofMillis(150), Duration.ofMillis(50), directory, 1).run(lines::add);

        assertThat(lines)
                .filteredOn(line -> line.matches("(asynchronous|blocking) +0 ms .* [1-9][\\d,]*"))
                .hasSize(3);
        assertThat(lines)
                .filteredOn(line -> line.startsWith("Minos fell behind its schedule"))
                .hasSize(3);
    }
}
