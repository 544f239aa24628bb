package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Ruling;
import io.minos.checker.judge.Judge;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GateProofTest extends GateFixture {
    @Test
    void a_demanded_proof_is_needed_in_every_counted_run() {
        run("kills", 1).withCheckFact(Ruling.PASSED, Ruling.PROVED).in("runs/a");
        assertThat(gate("proved: [watch]", "runs")).isEqualTo(SHIP);

        run("kills", 2).in("runs/b");
        assertThat(gate("proved: [watch]", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("by a proof in 1 of 2 counted runs", "runs/b");
        assertThat(gate("checks: [watch]", "runs")).isEqualTo(SHIP);
    }

    @Test
    void a_check_that_no_run_performed_has_proved_nothing() {
        run("kills", 1).withCheckFact(Ruling.PASSED, Ruling.PROVED).in("runs/a");

        assertThat(gate("proved: [set]", "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_run_that_lost_writes_counts_unless_the_policy_says_otherwise() {
        run("kills", 1).withCheckFact(Ruling.LOST_WRITE_COUNT, 3).in("runs/a");

        assertThat(gate("{scenarios: [kills], lostWrites: unknown}", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("watch needs 3 lost writes", "lostWrites: unknown");
        assertThat(gate("scenarios: [kills]", "runs")).isEqualTo(SHIP);
        assertThat(printed).contains("The store lost writes in 1 counted run");
    }

    @Test
    void a_run_that_was_rechecked_against_other_guarantees_does_not_count() {
        run("kills", 1).with(Judge.RECORDED_WITH, Map.of()).in("runs/a");

        assertThat(gate("scenarios: [kills]", "runs")).isEqualTo(NOT_ENOUGH);
    }

    @Test
    void a_demand_that_is_written_wrongly_is_refused() {
        run("kills", 1).in("runs/a");

        assertThat(gate("proved: [wacth]", "runs")).isEqualTo(Main.USAGE);
        assertThat(gate("proved: {watch: 2}", "runs")).isEqualTo(Main.USAGE);
        assertThat(gate("proved:", "runs")).isEqualTo(Main.USAGE);
        assertThat(gate("lostWrites: true", "runs")).isEqualTo(Main.USAGE);
    }
}
