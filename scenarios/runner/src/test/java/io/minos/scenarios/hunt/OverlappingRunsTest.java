package io.minos.scenarios.hunt;

import static io.minos.scenarios.hunt.FakeHuntRunner.ending;
import static io.minos.scenarios.hunt.FakeHuntRunner.violating;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Verdict;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class OverlappingRunsTest extends HuntFixture {
    private boolean isRecorded(long seed) {
        return Files.exists(run(seed).resolve(RunFeatures.FILE));
    }

    @Test
    void the_next_run_starts_while_one_is_judged_and_a_third_waits_for_a_verdict() throws Exception {
        var bothJudging = new CountDownLatch(2);
        FakeHuntRunner.Behaviour judging = (run, seed) -> {
            runner.nodeStops.get(seed).run();
            bothJudging.countDown();
            bothJudging.await();
            ending(Verdict.VALID).perform(run, seed);
        };
        runner.behaviours.put(1L, judging);
        runner.behaviours.put(2L, judging);
        runner.behaviours.put(3L, (run, seed) -> {
            assertThat(isRecorded(1) || isRecorded(2)).isTrue();
            ending(Verdict.VALID).perform(run, seed);
        });

        assertThat(hunt(runs(3))).isZero();
        assertThat(json().path("spentMillis").asLong()).isEqualTo(60_000);
    }

    @Test
    void the_time_of_a_run_that_is_still_judged_counts_toward_the_limit() throws Exception {
        runner.behaviours.put(3L, (run, seed) -> {
            runner.nodeStops.get(seed).run();
            ending(Verdict.VALID).perform(run, seed);
        });

        assertThat(hunt(minutes(1, 0))).isZero();
        assertThat(runner.performed).containsExactly(1L, 2L, 3L);
    }

    @Test
    void no_run_takes_a_place_that_became_free_after_the_time_was_up() throws Exception {
        var clockWasRead = new CountDownLatch(1);
        var nodesStopped = new CountDownLatch(1);
        runner.behaviours.put(1L, (run, seed) -> {
            clockWasRead.await();
            runner.nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            runner.nodeStops.get(seed).run();
            nodesStopped.countDown();
            ending(Verdict.VALID).perform(run, seed);
        });
        runner.inEachTurn = () -> {
            if (runner.performed.isEmpty()) return;
            clockWasRead.countDown();
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> nodesStopped.getCount() == 0);
        };

        assertThat(hunt(minutes(1, 0))).isZero();
        assertThat(runner.performed).containsExactly(1L);
        assertThat(printed()).contains("The time is up.");
    }

    @Test
    void a_finding_belongs_to_the_run_that_ends_first_and_is_shrunk_beside_the_other() throws Exception {
        runner.behaviours.put(1L, (run, seed) -> {
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !runner.shrinkBudgets.isEmpty());
            violating("gap").perform(run, seed);
        });
        runner.behaviours.put(2L, violating("gap"));
        runner.behaviours.put(3L, (run, seed) -> {
            assertThat(runner.shrinkBudgets).hasSize(1);
            ending(Verdict.VALID).perform(run, seed);
        });

        try (Hunt hunt = open(new HuntLimits(Optional.empty(), 3, Duration.ofMinutes(1), false))) {
            assertThat(hunt.perform(2).exitCode()).isEqualTo(1);
        }

        assertThat(printed())
                .containsOnlyOnce("NEW FINDING")
                .containsSubsequence("seed 2  INVALID", "NEW FINDING", "Shrinking", "seed 1  INVALID")
                .contains("seed 3  VALID");
    }

    @Test
    void an_interruption_ends_the_runs_of_all_jobs_and_the_resumed_hunt_repeats_them() throws Exception {
        var begun = new CountDownLatch(3);
        for (long each = 1; each <= 3; each++) {
            runner.behaviours.put(each, (run, seed) -> {
                begun.countDown();
                new CountDownLatch(1).await();
            });
        }
        try (Hunt hunt = open(runs(4))) {
            var result = new FutureTask<>(() -> hunt.perform(3));
            new Thread(result).start();
            begun.await();
            hunt.stop();
            assertThat(result.get().exitCode()).isEqualTo(2);
        }

        runner.behaviours.clear();
        runner.performed.clear();
        assertThat(hunt(runs(4))).isZero();
        assertThat(runner.performed).containsExactly(1L, 2L, 3L, 4L);
    }
}
