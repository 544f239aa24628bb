package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.measure.assertion.AssertionCoverage;
import java.util.List;
import org.junit.jupiter.api.Test;

class GateAssertionsTest extends GateFixture {
    @Test
    void one_counted_run_must_meet_each_demanded_assertion() {
        run("kills", 1)
                .withCheckFact(AssertionCoverage.UNMET, List.of("a write fails", "log: cut"))
                .in("runs/a");
        run("kills", 2)
                .withCheckFact(AssertionCoverage.MET, List.of("a write fails"))
                .in("runs/b");

        assertThat(gate("assertions: [a write fails]", "runs")).isEqualTo(SHIP);
        assertThat(gate("assertions: [a write failed]", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("assertions: all", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("log: cut", "No counted run met it");

        run("kills", 3)
                .withCheckFact(AssertionCoverage.MET, List.of("log: cut"))
                .in("runs/c");
        assertThat(gate("assertions: all", "runs")).isEqualTo(SHIP);
    }

    @Test
    void a_build_without_the_sdk_does_not_meet_all_and_a_wrong_demand_is_refused() {
        run("kills", 1).in("runs/a");

        assertThat(gate("assertions: all", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(gate("assertions:", "runs")).isEqualTo(Main.USAGE);
        assertThat(gate("assertions: {a: 2}", "runs")).isEqualTo(Main.USAGE);
    }
}
