package io.minos.scenarios.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.pool.RunOutcome.Cancellation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RunPoolTest {
    private static final Duration AMPLE = Duration.ofSeconds(50);

    private final List<RunOutcome<String>> outcomes = new ArrayList<>();
    private final List<Thread> recorders = new ArrayList<>();

    private class Work implements PooledRun<String> {
        private final Callable<String> work;

        Work(Callable<String> work) {
            this.work = work;
        }

        @Override
        public String perform() throws Exception {
            return work.call();
        }

        @Override
        public void record(RunOutcome<String> outcome) {
            outcomes.add(outcome);
            recorders.add(Thread.currentThread());
        }
    }

    private static RunSource all(Work... runs) {
        var left = List.of(runs).iterator();
        return running -> left.hasNext() ? Optional.of(left.next()) : Optional.empty();
    }

    private static String untilCancelled() {
        try {
            new CountDownLatch(1).await();
            return "never";
        } catch (InterruptedException e) {
            return "so far";
        }
    }

    @Test
    void runs_go_side_by_side_and_are_recorded_on_the_callers_thread() throws Exception {
        var both = new CountDownLatch(2);
        Callable<String> meet = () -> {
            both.countDown();
            both.await();
            return "met";
        };

        new RunPool("test", AMPLE).drain(all(new Work(meet), new Work(meet)));

        assertThat(outcomes).extracting(RunOutcome::value).containsExactly(Optional.of("met"), Optional.of("met"));
        assertThat(recorders).containsOnly(Thread.currentThread());
    }

    @Test
    void a_failure_is_the_outcome_of_its_run_alone() throws Exception {
        var failing = new Work(() -> {
            throw new IOException("no disk");
        });

        new RunPool("test", AMPLE).drain(all(failing, new Work(() -> "done")));

        assertThat(outcomes)
                .hasSize(2)
                .filteredOn(outcome -> outcome.value().isEmpty())
                .singleElement()
                .satisfies(outcome -> assertThatThrownBy(outcome::orThrow).hasMessage("no disk"));
    }

    @Test
    void an_unwanted_run_keeps_what_it_returns() throws Exception {
        new RunPool("test", Duration.ZERO).drain(all(new Work(RunPoolTest::untilCancelled) {
            @Override
            public boolean isUnwanted() {
                return true;
            }
        }));

        assertThat(outcomes)
                .containsExactly(
                        new RunOutcome<>(Optional.of("so far"), Optional.empty(), Cancellation.UNWANTED, false));
    }

    @Test
    void a_run_that_ignores_its_time_limit_is_given_up() throws Exception {
        var released = new Semaphore(0);
        Callable<String> deaf = () -> {
            released.acquireUninterruptibly();
            return "late";
        };

        new RunPool("test", Duration.ZERO).drain(all(new Work(deaf) {
            @Override
            public Optional<Duration> timeLimit() {
                return Optional.of(Duration.ZERO);
            }
        }));
        released.release();

        assertThat(outcomes.getFirst().isStuck()).isTrue();
        assertThat(outcomes.getFirst().cancellation()).isEqualTo(Cancellation.HUNG);
        assertThat(outcomes.getFirst().failure()).containsInstanceOf(TimeoutException.class);
    }

    @Test
    void no_run_outlives_a_source_that_fails() {
        RunSource source = running -> {
            if (running > 0) throw new IOException("no disk");
            return Optional.of(new Work(RunPoolTest::untilCancelled));
        };

        assertThatThrownBy(() -> new RunPool("test", AMPLE).drain(source)).hasMessage("no disk");
        assertThat(outcomes)
                .containsExactly(
                        new RunOutcome<>(Optional.of("so far"), Optional.empty(), Cancellation.ABORTED, false));
    }

    @Test
    void an_interrupt_cancels_and_records_the_runs_before_it_is_thrown() {
        Thread caller = Thread.currentThread();
        RunSource source = all(new Work(() -> {
            caller.interrupt();
            return untilCancelled();
        }));

        assertThatThrownBy(() -> new RunPool("test", AMPLE).drain(source)).isInstanceOf(InterruptedException.class);
        assertThat(outcomes).extracting(RunOutcome::cancellation).containsExactly(Cancellation.ABORTED);
    }
}
