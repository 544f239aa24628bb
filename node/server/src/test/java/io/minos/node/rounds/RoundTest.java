package io.minos.node.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RoundTest {
    private final Round round = new Round();
    private final List<String> done = new CopyOnWriteArrayList<>();

    @Test
    void tasks_run_in_order_at_the_end_and_one_that_is_deferred_twice_in_a_row_runs_once() {
        Runnable step = () -> done.add("step");
        round.begin();

        assertThat(List.of(Round.defer(step), Round.defer(step), Round.defer(() -> done.add("reply"))))
                .containsOnly(true);
        assertThat(done).isEmpty();
        round.end();

        assertThat(done).containsExactly("step", "reply");
        assertThat(Round.defer(step)).isFalse();
    }

    @Test
    void a_thread_that_takes_over_runs_the_tasks_and_the_first_thread_can_defer_no_more() throws Exception {
        round.begin();
        Round.defer(() -> done.add("step"));

        CompletableFuture.runAsync(round::end, Thread.ofPlatform().daemon()::start)
                .get(10, TimeUnit.SECONDS);

        assertThat(done).containsExactly("step");
        assertThat(Round.defer(() -> done.add("lost"))).isFalse();
    }

    @Test
    void a_task_that_always_defers_itself_is_refused_in_the_end() {
        round.begin();
        Round.defer(this::again);

        round.end();

        assertThat(done).containsExactly("refused");
    }

    private void again() {
        if (!Round.defer(this::again)) {
            done.add("refused");
        }
    }
}
