package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Ruling;
import io.minos.checker.judge.Judge;
import io.minos.reports.runs.Provenance;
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
    void a_run_that_lost_writes_ships_only_if_the_policy_allows_that() {
        run("kills", 1).withCheckFact(Ruling.LOST_WRITE_COUNT, 3).in("runs/a");

        assertThat(gate("{scenarios: [kills], lostWrites: unknown}", "runs")).isEqualTo(NOT_ENOUGH);
        assertThat(printed).contains("watch needs 3 lost writes", "lostWrites: unknown");
        assertShipsOnlyWith("lost-writes", "scenarios: [kills]", "The store lost writes in 1 run");
        assertThat(gate("lostWrites: allow", "runs")).isEqualTo(SHIP);
    }

    @Test
    void weaker_guarantees_are_a_doubt_unless_a_built_in_store_is_documented_to_have_them() {
        FakeRun run = run("kills", 1).with(Provenance.DOCUMENTED_WEAKNESSES, "transactions are serializable");

        run.with(Judge.WEAKER_PROMISES, "transactions are serializable").in("runs/a");
        assertThat(gate("{}", "runs")).isEqualTo(SHIP);
        run.with(Judge.WEAKER_PROMISES, "transactions are serializable; acknowledged writes may be lost")
                .in("runs/a");
        assertShipsOnlyWith("weaker-guarantees", "", "(acknowledged writes may be lost)");
    }

    @Test
    void a_hunt_may_draw_weaker_guarantees_beside_the_full_ones() {
        run("kills", 1)
                .with("scenario", "hunt")
                .with(Judge.WEAKER_PROMISES, "acknowledged writes may be lost")
                .withCheckFact(Ruling.LOST_WRITE_COUNT, 3)
                .in("runs/a");
        assertThat(gate("{}", "runs")).isEqualTo(NOT_ENOUGH);

        run("kills", 2).with("scenario", "hunt").in("runs/b");
        assertThat(gate("{}", "runs")).as(printed).isEqualTo(SHIP);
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
