package io.minos.scenarios.run.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.facts.ServiceErrors;
import io.minos.scenarios.scenario.section.Abort;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A hundred looks a second, in a time that is ours. */
class AbortWatchTest {
    private static final long LOOK_MILLIS = 10;

    private long millis = 5_000;
    private long ok;
    private long errors;

    /** What is said first, and when, of a load that has an operation at each look; empty: nothing within so long. */
    private Optional<String> within(int seconds, AbortWatch watch, int errorsPercent) {
        for (long end = millis + seconds * 1000L, turn = 0; millis < end; millis += LOOK_MILLIS, turn++) {
            if (turn % 100 < errorsPercent) {
                errors++;
            } else {
                ok++;
            }
            Optional<String> met = watch.met(Duration.ofMillis(millis).toNanos(), ok, errors);
            if (met.isPresent()) {
                return met.map(reason -> (millis - 5_000) / 1000 + " s: " + reason);
            }
        }
        return Optional.empty();
    }

    private AbortWatch watch(Abort condition) {
        return new AbortWatch(condition, Duration.ofMillis(millis).toNanos());
    }

    @Test
    void a_time_without_success_counts_from_the_last_one_or_from_the_start() {
        Abort condition = new Abort(Duration.ofSeconds(20), 0, Duration.ZERO);
        assertThat(within(60, watch(condition), 100)).contains("20 s: no operation had succeeded for 20s");

        millis = 5_000;
        AbortWatch watch = watch(condition);
        assertThat(within(50, watch, 99)).as("one success a second").isEmpty();
        assertThat(within(60, watch, 100))
                .hasValueSatisfying(said -> assertThat(said).startsWith("69 s: "));
    }

    @Test
    void errors_count_within_a_whole_window_that_goes_along() {
        AbortWatch watch = watch(new Abort(Duration.ZERO, 50, Duration.ofSeconds(10)));

        assertThat(within(9, watch, 100)).as("no whole window yet").isEmpty();
        assertThat(within(40, watch, 0))
                .hasValueSatisfying(said ->
                        assertThat(said).startsWith("10 s: ").endsWith("% of the operations within 10s were errors"));
        watch = watch(new Abort(Duration.ZERO, 50, Duration.ofSeconds(10)));
        assertThat(within(100, watch, 49)).isEmpty();
        assertThat(within(4, watch, 0)).isEmpty();
        assertThat(within(7, watch, 100))
                .as("what was good before it is forgotten")
                .isPresent();
    }

    @Test
    void a_load_that_nobody_wants_to_abort_goes_on() {
        assertThat(within(200, watch(Abort.NEVER), 100)).isEmpty();
    }

    @Test
    void a_refusal_that_only_a_store_at_work_gives_is_no_error() {
        assertThat(ServiceErrors.isCausedByRequest("compacted")).isTrue();
        assertThat(ServiceErrors.isCausedByRequest("connection-refused")).isFalse();
        assertThat(ServiceErrors.isCausedByRequest("timeout")).isFalse();
    }
}
