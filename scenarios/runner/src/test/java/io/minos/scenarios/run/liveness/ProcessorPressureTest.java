package io.minos.scenarios.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessorPressureTest {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    Path proc;

    private void write(long busyTicks, long idleTicks, Long stalledMicros) throws IOException {
        Files.writeString(proc.resolve("stat"), "cpu  " + busyTicks + " 0 0 " + idleTicks + " 0 0 0 0 999 0\ncpu0 1\n");
        if (stalledMicros == null) return;
        Files.writeString(
                Files.createDirectories(proc.resolve("pressure")).resolve("cpu"),
                "some avg10=0.00 avg60=0.00 avg300=0.00 total=" + stalledMicros + "\nfull total=0\n");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "idle, 100, 900, 0, 0.1",
        "busy, 950, 50, 0, 0.95",
        "under a quota, 100, 900, 9000000, 0.9",
        "an older kernel, 500, 500, , 0.5"
    })
    void a_sample_has_the_share_of_the_time_without_a_free_processor(
            String name, long busy, long idle, Long stalled, double starved) throws IOException {
        var pressure = new ProcessorPressure(proc);
        write(0, 0, stalled == null ? null : 0L);
        assertThat(pressure.atFailure(0, Map::of)).isEmpty();
        write(busy, idle, stalled);

        assertThat(pressure.atFailure(SECOND, Map::of)).isEmpty();
        assertThat(pressure.atFailure(10 * SECOND, Map::of)
                        .orElseThrow()
                        .path("starved")
                        .asDouble())
                .isEqualTo(starved);
        write(busy + 1, idle, stalled);
        assertThat(pressure.atFailure(100 * SECOND, Map::of))
                .as("another outage has begun")
                .isEmpty();
    }

    @Test
    void a_sample_has_the_longest_wait_of_one_thread_if_both_readings_have_the_threads() throws IOException {
        var pressure = new ProcessorPressure(proc);
        write(0, 0, 0L);
        pressure.atFailure(0, Map::of);
        write(1_000, 0, 0L);
        assertThat(pressure.atFailure(10 * SECOND, () -> Map.of(1L, Duration.ofSeconds(50)))
                        .orElseThrow()
                        .has("waited"))
                .isFalse();
        write(2_000, 0, 0L);
        var waits = Map.of(1L, Duration.ofSeconds(51), 2L, Duration.ofSeconds(3));
        assertThat(pressure.atFailure(20 * SECOND, () -> waits)
                        .orElseThrow()
                        .path("waited")
                        .asDouble())
                .isEqualTo(0.3);
    }
}
