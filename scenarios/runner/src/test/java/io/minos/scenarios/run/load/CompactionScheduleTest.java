package io.minos.scenarios.run.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CompactionScheduleTest {

    @Test
    void the_first_compaction_is_one_that_the_store_must_accept() {
        for (int seed = 0; seed < 200; seed++) {
            var schedule = new CompactionSchedule(Duration.ofMillis(400), 0);

            assertThat(schedule.next(500_000_000, 100, new SplittableRandom(seed))
                            .orElseThrow()
                            .revision())
                    .isBetween(1L, 100L);
        }
    }
}
