package io.minos.checker.rule.linear;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.facts.Workloads;
import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.Register;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impasse;
import io.minos.checker.verdict.Linearization;
import io.minos.checker.verdict.Linearization.Step;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LongestOrderTest {
    private static List<Linearization> orders(String history) {
        return new LinearizableRegister()
                .check(Notation.history(history), Budget.unlimited()).anomalies().stream()
                        .map(Anomaly::linearization)
                        .toList();
    }

    private static Linearization longest(String history) {
        return LongestOrder.of(
                        Spans.registers(Workloads.of(Notation.history(history)).registers())
                                .get("x"),
                        new Register("x"))
                .orElseThrow();
    }

    private static List<List<String>> states(Linearization order) {
        return order.steps().stream().map(Step::states).toList();
    }

    @Test
    void a_violation_that_the_search_found_has_the_state_after_each_step() {
        Linearization order = orders("0 w x 1 | 0 w x 2 | 1 r x 2 | 1 r x 1").get(0);
        assertThat(order.before()).isEqualTo("x is missing");
        assertThat(states(order)).first().isEqualTo(List.of("x is 1"));
        assertThat(states(order)).last().isEqualTo(List.of("x is 2"));
        assertThat(order.blocked()).extracting(Impasse.Next::why).containsExactly("read x → 1 is impossible: x is 2");
    }

    @Test
    void an_indeterminate_write_is_a_possible_state_only_from_its_invocation_on() {
        Linearization order = longest("0 w x 1 | 1 r x 1 | 2? w x 3 | 0 w x 2 | 1 r x 1");
        assertThat(states(order)).containsExactly(List.of("x is 1"), List.of("x is 1"), List.of("x is 2", "x is 3"));
    }

    @Test
    void operations_on_different_keys_are_ordered_by_the_revision() {
        Linearization order = orders("0 w x 1 @2 | 0 w y 1 @3 | 1 r x 1~2 @2").get(0);
        assertThat(states(order)).containsExactly(List.of("the revision is 3 or later"));
        assertThat(order.blocked())
                .singleElement()
                .extracting(Impasse.Next::why)
                .asString()
                .contains("read x", "at revision 2 is impossible");
    }

    @Test
    void of_a_long_order_the_end_is_kept_with_the_state_before_it() {
        String writes = IntStream.rangeClosed(1, 60).mapToObj(i -> "0 w x " + i).collect(Collectors.joining(" | "));
        Linearization order = longest(writes + " | 1 r x 59");
        assertThat(order.omitted()).isEqualTo(10);
        assertThat(order.before()).isEqualTo("x is 10");
        assertThat(states(order)).hasSize(50).last().isEqualTo(List.of("x is 60"));
    }

    @Test
    void violations_that_were_not_shrunk_have_an_order_too() {
        String history = IntStream.range(0, 6)
                .mapToObj(key -> "0 w k 1 | 0 w k 2 | 1 r k 1".replace("k", "k" + key))
                .collect(Collectors.joining(" | "));
        assertThat(orders(history))
                .hasSize(6)
                .allSatisfy(order -> assertThat(states(order)).last().asString().endsWith(" is 2]"));
    }
}
