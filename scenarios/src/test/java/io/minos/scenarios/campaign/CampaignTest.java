package io.minos.scenarios.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import io.minos.scenarios.sim.Swarm;
import io.minos.scenarios.sim.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class CampaignTest {
    private static final String GUARANTEE = "one-leader-a-term";

    private static Played failEverySeventh(SimulatedScenario scenario, long seed) {
        var violation = Optional.of(new Violation(GUARANTEE, "n1 and n2 in term 7")).filter(unused -> seed % 7 == 0);
        return new Played(seed, scenario, seed, 1, 1, List.of(), List.of(), List.of(), violation);
    }

    @Test
    void the_deprecated_campaign_returns_the_same_result() throws Exception {
        List<Played> violations = new ArrayList<>();
        var plan = new Campaign.Plan(1, 30, 2, false);

        Tally tally = new Campaign(plan, Swarm::draw, CampaignTest::failEverySeventh, violations::add).run(() -> false);

        assertThat(tally.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(tally.broken()).isEqualTo(4).isEqualTo(violations.size());
        assertThat(tally.violations().get(GUARANTEE).seed()).isEqualTo(7);
    }
}
