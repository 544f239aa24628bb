package io.minos.checker.txn.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.linear.Budget;
import io.minos.checker.txn.isolation.OrderConstraints.Rule;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OrderSolverTest {
    private static final int EVENTS = 6;

    private static OrderSolver solver(OrderConstraints constraints, int events) {
        return new OrderSolver(
                constraints, LongStream.range(0, events).toArray(), event -> false, new StepMeter(Budget.unlimited()));
    }

    private static boolean satisfies(int[] order, OrderConstraints constraints, int[] which) {
        int[] ranks = new int[order.length];
        IntStream.range(0, order.length).forEach(rank -> ranks[order[rank]] = rank);
        for (int constraint : which) {
            boolean holds = false;
            for (int i = 0; i < constraints.alternatives(constraint); i++) {
                holds |= ranks[constraints.before(constraint, i)] < ranks[constraints.after(constraint, i)];
            }
            if (!holds) return false;
        }
        return true;
    }

    private static boolean anyPermutationSatisfies(int[] order, int fixed, OrderConstraints constraints, int[] which) {
        if (fixed == order.length) return satisfies(order, constraints, which);
        return IntStream.range(fixed, order.length).anyMatch(next -> {
            int[] swapped = order.clone();
            swapped[fixed] = order[next];
            swapped[next] = order[fixed];
            return anyPermutationSatisfies(swapped, fixed + 1, constraints, which);
        });
    }

    @Test
    void it_satisfies_constraints_as_they_come_until_no_permutation_does() {
        var random = new SplittableRandom(1);
        for (int round = 0; round < 300; round++) {
            var constraints = new OrderConstraints();
            OrderSolver solver = solver(constraints, EVENTS);
            for (int[] order = solver.solve(); order != null; order = solver.solve()) {
                assertThat(satisfies(
                                order,
                                constraints,
                                IntStream.range(0, constraints.size()).toArray()))
                        .isTrue();
                for (int added = 0; added < 3; added++) {
                    constraints.require(Rule.MISSED, -1, -1);
                    for (int i = random.nextInt(10) == 0 ? 1 : random.nextInt(2, 4); i > 0; i--) {
                        int before = random.nextInt(EVENTS);
                        constraints.or(before, (before + random.nextInt(1, EVENTS)) % EVENTS);
                    }
                }
            }
            assertThat(anyPermutationSatisfies(IntStream.range(0, EVENTS).toArray(), 0, constraints, solver.core()))
                    .as("round %d", round)
                    .isFalse();
        }
    }

    @Test
    void many_events_can_move_to_the_same_place() {
        int events = 2_000;
        var constraints = new OrderConstraints();
        OrderSolver solver = solver(constraints, events);
        int[] order = solver.solve();
        for (int event = 2; event < events; event++) {
            constraints.require(Rule.OBSERVED, -1, -1, event, event - 1);
            if (event % 50 == 49) order = solver.solve();
        }
        assertThat(satisfies(
                        order,
                        constraints,
                        IntStream.range(0, constraints.size()).toArray()))
                .isTrue();
    }
}
