package io.minos.scenarios.hunt;

import static io.minos.scenarios.hunt.FakeHuntRunner.ending;
import static io.minos.scenarios.hunt.FakeHuntRunner.violating;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cluster.capacity.FreeProcessors;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a hunt does beside its first run, and beside a run whose cluster is stuck. */
@Timeout(120)
class WaitingRunsTest extends HuntFixture {
    private final AtomicLong sampledNanos = new AtomicLong();
    private double idle = 2;
    private boolean hasMemory = true;

    /** Only one cluster may work, so a second one starts only in the place of one that waits. */
    private void hunt(HuntLimits limits, OptionalInt jobs) throws IOException, InterruptedException {
        try (Hunt hunt = open(limits)) {
            hunt.perform(
                    jobs,
                    new FreeProcessors(
                            2,
                            1,
                            running -> hasMemory,
                            () -> idle,
                            () -> sampledNanos.addAndGet(Duration.ofSeconds(5).toNanos())));
        }
    }

    /** Returns when the hunt has decided what to do about the present state. */
    private void awaitTurns() {
        int turns = runner.turns.get();
        Awaitility.await()
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(1))
                .until(() -> runner.turns.get() >= turns + 2);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # waited, idle, memory, keeps apart, jobs, replaced
            3,  2, true,  true,  0, true
            0,  2, true,  true,  0, false
            3,  0, true,  true,  0, false
            15, 0, true,  true,  0, true
            15, 2, false, true,  0, false
            15, 2, true,  false, 0, false
            15, 2, true,  true,  1, false
            """)
    void a_run_that_only_waits_is_replaced_if_the_next_cannot_harm_it_and_still_has_its_verdict(
            int waited, double free, boolean memory, boolean keepsApart, int jobs, boolean replaced) throws Exception {
        idle = free;
        hasMemory = memory;
        runner.keepsApart = keepsApart;
        runner.behaviours.put(1L, (run, seed) -> {
            runner.waits.put(seed, Duration.ofSeconds(waited));
            awaitTurns();
            assertThat(run(2).toFile().exists()).isEqualTo(replaced);
            violating("hang").perform(run, seed);
        });
        runner.runTime = Duration.ZERO;

        hunt(runs(2), jobs == 0 ? OptionalInt.empty() : OptionalInt.of(jobs));

        assertThat(printed()).contains("seed 1  INVALID", "seed 2  VALID");
    }

    @Test
    void a_given_number_of_jobs_is_exceeded_only_for_a_run_that_is_stuck() throws Exception {
        runner.runTime = Duration.ZERO;
        runner.behaviours.put(1L, (run, seed) -> {
            runner.waits.put(seed, Duration.ofSeconds(14));
            awaitTurns();
            assertThat(run(3)).doesNotExist();
            runner.waits.put(seed, Duration.ofSeconds(15));
            endAfter(3, run, seed);
        });
        runner.behaviours.put(2L, (run, seed) -> endAfter(3, run, seed));

        hunt(runs(3), OptionalInt.of(2));

        assertThat(printed()).contains("seed 1  VALID", "seed 2  VALID", "seed 3  VALID");
    }

    private void endAfter(long begun, Path run, long seed) throws IOException, InterruptedException {
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> runner.performed.contains(begun));
        ending(Verdict.VALID).perform(run, seed);
    }

    @Test
    void the_effort_states_the_share_of_the_time_in_which_no_run_was_under_load() throws Exception {
        runner.runTime = Duration.ZERO;
        runner.behaviours.put(1L, (run, seed) -> {
            runner.nanos.addAndGet(Duration.ofSeconds(9).toNanos());
            awaitTurns();
            runner.waits.put(seed, Duration.ofSeconds(3));
            runner.nanos.addAndGet(Duration.ofSeconds(3).toNanos());
            ending(Verdict.VALID).perform(run, seed);
        });

        hunt(runs(1));
        hunt(runs(1));

        assertThat(json().at("/effort/shareWithoutLoad").asDouble())
                .as("also after a resumption")
                .isEqualTo(0.25);
    }

    @Test
    void the_next_run_waits_for_the_measurements_of_the_first_but_not_for_its_end() throws Exception {
        runner.measures = true;
        runner.behaviours.put(Hunt.PREPARATION_SEED, (run, seed) -> {
            awaitTurns();
            assertThat(run(1)).doesNotExist();
            runner.measures = false;
            endAfter(1, run, seed);
        });

        hunt(minutes(1, 0), OptionalInt.of(2));

        assertThat(printed()).contains("seed 0  VALID", "seed 1  VALID");
    }

    @ParameterizedTest
    @CsvSource({"false, 0, 2", "true, 1, 1"})
    void the_first_run_is_one_of_a_limited_number_only_if_it_has_a_finding(boolean violates, int exitCode, long last)
            throws Exception {
        runner.measures = true;
        runner.behaviours.put(Hunt.PREPARATION_SEED, violates ? violating("gap") : ending(Verdict.VALID));

        assertThat(hunt(runs(2))).isEqualTo(exitCode);

        assertThat(runner.performed).startsWith(0L).endsWith(last);
        assertThat(out.resolve("runs").toFile().list()).hasSize(2);
    }
}
