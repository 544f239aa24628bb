package io.minos.scenarios.run.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.rule.watch.WatchWorkload;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PinnedWatchTest {
    /** Otherwise the check would report the responses to its own progress requests. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_pinned_watch_records_whether_its_stream_asks_for_progress(boolean asks) {
        var groups = new WatchGroups(
                new WatchWorkload(2, 0, Duration.ofSeconds(4), false, asks, 1, 0, false),
                List.of("r/"),
                List.of(),
                () -> "0",
                new SplittableRandom(1));

        assertThat(groups.pinnedCourse(0).next().asksProgress()).isEqualTo(asks);
    }
}
