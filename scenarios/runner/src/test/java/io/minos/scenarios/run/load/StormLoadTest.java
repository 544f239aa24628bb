package io.minos.scenarios.run.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.scenario.ScenarioFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Client i talks to node i modulo 3. A silent node leaves its requests open. */
class StormLoadTest {
    private static final long MILLI = 1_000_000;

    private final LoadPlan<Integer> plan = new LoadPlan<>(
            ScenarioFile.parse("s", """
            name: s
            workloads: [{kind: register}, {kind: set}, {kind: counter}]
            storm: {kinds: [kill]}
            rate: 300
            timeout: 2s
            """),
            new LoadPlan.Clients<>(IntStream.range(0, 24).boxed().toList(), List.of(), List.of()),
            f -> !f.equals(F.GUARDED_TXN),
            request -> !request.f().equals(F.CAS),
            new SplittableRandom(1),
            0);
    private long now;

    private List<LoadPlan.Order<Integer>> play(long millis, Function<Operation, Optional<Outcome<Answer>>> store) {
        List<LoadPlan.Order<Integer>> orders = new ArrayList<>();
        for (long end = now + millis * MILLI; now < end; now += MILLI) {
            plan.next(now).ifPresent(order -> {
                orders.add(order);
                store.apply(order.operation())
                        .ifPresent(outcome -> plan.ended(order.client(), order.operation(), outcome, now));
            });
        }
        return orders;
    }

    private static Optional<Outcome<Answer>> serving(Operation request) {
        return Optional.of(Outcome.ok(new Answer(request.asked())));
    }

    @Test
    void clients_are_left_for_the_next_leader_after_a_silence() {
        assertThat(play(300, request -> Optional.empty())).hasSize(12);

        assertThat(play(500, StormLoadTest::serving)).hasSizeGreaterThan(80);
    }

    @Test
    void a_returning_node_is_asked_for_the_register_that_was_written_last_and_for_whole_objects() {
        List<Action> writes = play(1_000, StormLoadTest::serving).stream()
                .map(order -> order.operation().asked())
                .filter(request -> !request.readOnly() && request.firstKey().startsWith("r/"))
                .toList();
        plan.setRate(0, now);

        plan.readAt(1, now);
        List<LoadPlan.Order<Integer>> reads = play(100, StormLoadTest::serving);

        assertThat(reads)
                .allMatch(order -> order.client() % 3 == 1)
                .extracting(order -> order.operation().f())
                .containsExactly(F.READ, F.MEMBERS, F.COUNTER_READ);
        assertThat(reads.get(0).operation().asked().firstKey())
                .isEqualTo(writes.get(writes.size() - 1).firstKey());
    }

    @Test
    void a_node_that_refuses_is_asked_again_a_few_times() {
        play(1_000, StormLoadTest::serving);
        plan.setRate(0, now);

        plan.readAt(0, now);

        assertThat(play(5_000, request -> Optional.of(Outcome.of(new CallError("starting", true, "")))))
                .hasSize(5);
    }

    @Test
    void a_counter_is_replaced_after_four_indeterminate_additions() {
        Map<String, Long> additions = play(
                        2_000,
                        request -> request.f().equals(F.COUNTER_ADD)
                                ? Optional.of(Outcome.of(new CallError("timeout", false, "")))
                                : serving(request))
                .stream()
                .map(LoadPlan.Order::operation)
                .filter(request -> request.f().equals(F.COUNTER_ADD))
                .collect(Collectors.groupingBy(request -> request.asked().firstKey(), Collectors.counting()));

        assertThat(additions.values()).hasSizeGreaterThan(5).allMatch(count -> count <= 4);
    }
}
