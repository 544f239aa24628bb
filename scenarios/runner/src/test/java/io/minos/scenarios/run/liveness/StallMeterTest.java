package io.minos.scenarios.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Event;
import io.minos.checker.history.Recorder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;

class StallMeterTest {
    private static final long MILLI = 1_000_000;

    private final List<String> notes = new ArrayList<>();

    private StallMeter meter(LongPredicate saturatedAtMillis) {
        Recorder recorder = (process, node, type, f, value, error, facts) -> {
            var event = new Event(notes.size(), 0, process, node, type, f, value, error, facts);
            notes.add(f + " " + event.value().path("nanos").asLong() / MILLI);
            return event;
        };
        return new StallMeter(recorder, nanos -> saturatedAtMillis.test(nanos / MILLI) ? 0.9 : 0.5, 0);
    }

    private static void tick(StallMeter meter, long fromMillis, long toMillis) {
        for (long millis = fromMillis; millis <= toMillis; millis += 10) meter.tick(millis * MILLI);
    }

    @Test
    void a_late_tick_is_a_stall_and_punctual_ticks_leave_no_note() {
        StallMeter meter = meter(millis -> false);

        tick(meter, 10, 1000);
        meter.tick(1025 * MILLI);
        assertThat(notes).isEmpty();

        meter.tick(1725 * MILLI);
        assertThat(notes).containsExactly("stall 700");
    }

    @Test
    void a_saturation_is_noted_up_to_the_sample_in_which_it_ended() {
        StallMeter meter = meter(millis -> millis > 1000 && millis <= 2000);

        tick(meter, 10, 3000);
        meter.close(3000 * MILLI);

        assertThat(notes).containsExactly("processors-busy 1250");
    }

    @Test
    void a_long_saturation_is_noted_in_pieces_and_the_last_piece_at_the_close() {
        StallMeter meter = meter(millis -> true);

        tick(meter, 10, 6000);
        meter.close(6000 * MILLI);
        meter.tick(9000 * MILLI);

        assertThat(notes).containsExactly("processors-busy 5000", "processors-busy 1000");
    }
}
