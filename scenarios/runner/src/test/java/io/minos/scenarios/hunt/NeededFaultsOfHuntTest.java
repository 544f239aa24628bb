package io.minos.scenarios.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Prelude;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NeededFaultsOfHuntTest extends HuntFixture {
    /** Hunts a violation that shows after a restart, after a restart again, and after an isolation. */
    private void huntWhereThirdNeeds(String family) throws Exception {
        for (long seed = 1; seed <= 3; seed++) {
            var suspect = new Origin.Suspect("f1", seed < 3 ? "restart" : "isolation", List.of());
            Anomaly gap = new Anomaly("gap", "A gap.", null, List.of(), List.of())
                    .after(new Prelude(
                            2, List.of(), new Origin(1, 2, "watch", List.of(), List.of(), List.of(suspect), false)));
            runner.behaviours.put(seed, (run, own) -> FakeHuntRunner.judge(run, own, Verdict.INVALID, List.of(gap)));
        }
        runner.needs.putAll(Map.of("hunt-1", "restart", "hunt-3", family));
        hunt(new HuntLimits(Optional.empty(), 3, Duration.ofMinutes(1), false));
    }

    @Test
    void the_same_name_with_another_needed_fault_is_another_finding() throws Exception {
        huntWhereThirdNeeds("isolation");

        assertThat(printed())
                .contains(
                        "NEW FINDING watch/gap without restart",
                        "with 2 new findings",
                        "New: watch/gap, in 2 runs",
                        "New: watch/gap without restart, in 1 run");
        assertThat(json().path("findings")).hasSize(2);
    }

    @Test
    void a_finding_whose_experiment_needs_the_same_fault_is_no_other() throws Exception {
        huntWhereThirdNeeds("restart");

        assertThat(runner.shrinkBudgets).hasSize(2);
        assertThat(printed()).contains("with 1 new finding", "New: watch/gap, in 3 runs");
    }
}
