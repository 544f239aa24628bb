package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.node.replica.Effects;
import io.minos.node.rounds.Round;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DeliveriesTest {
    private final List<Long> delivered = Collections.synchronizedList(new ArrayList<>());
    private final List<Runnable> leftToThread = new ArrayList<>();
    private final Round round = new Round();

    @Test
    void a_small_step_is_delivered_at_the_end_of_the_round() {
        round.begin();
        new Deliveries(leftToThread::add, step -> step.replies().size(), this::deliver).accept(step(1, 1));
        assertThat(delivered).isEmpty();
        round.end();

        assertThat(delivered).containsExactly(1L);
        assertThat(leftToThread).isEmpty();
    }

    @Test
    void a_large_step_is_left_to_the_thread_and_no_small_one_overtakes_it() {
        Deliveries deliveries =
                new Deliveries(leftToThread::add, step -> step.replies().size(), this::deliver);
        round.begin();
        deliveries.accept(step(1, 1_000));
        deliveries.accept(step(2, 1));
        round.end();
        assertThat(delivered).isEmpty();

        leftToThread.forEach(Runnable::run);

        assertThat(delivered).containsExactly(1L, 2L);
    }

    @Test
    void steps_that_several_threads_take_in_turn_are_all_delivered_in_order() throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        ExecutorService steppers = Executors.newFixedThreadPool(3);
        try {
            Deliveries deliveries =
                    new Deliveries(thread, step -> step.replies().size(), this::deliver);
            AtomicLong steps = new AtomicLong();
            CompletableFuture.allOf(LongStream.range(0, 3)
                            .mapToObj(i -> CompletableFuture.runAsync(() -> takeSteps(deliveries, steps), steppers))
                            .toArray(CompletableFuture[]::new))
                    .get(30, TimeUnit.SECONDS);
            thread.submit(() -> {}).get(30, TimeUnit.SECONDS);

            assertThat(delivered)
                    .isEqualTo(LongStream.rangeClosed(1, steps.get()).boxed().toList());
        } finally {
            steppers.shutdownNow();
            thread.shutdownNow();
        }
    }

    private static void takeSteps(Deliveries deliveries, AtomicLong steps) {
        Round own = new Round();
        for (int i = 0; i < 5_000; i++) {
            own.begin();
            synchronized (deliveries) {
                deliveries.accept(step(steps.incrementAndGet(), i % 100 == 0 ? 1_000 : 1));
            }
            own.end();
        }
    }

    private void deliver(Effects step) {
        delivered.add(step.replies().get(0).call());
    }

    private static Effects step(long number, int replies) {
        Effects.Reply reply = new Effects.Reply(number, new Effects.Outcome.AskLeader(1));
        return new Effects(
                List.of(),
                List.of(),
                Collections.nCopies(replies, reply),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }
}
