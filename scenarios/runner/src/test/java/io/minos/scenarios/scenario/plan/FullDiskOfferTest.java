package io.minos.scenarios.scenario.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FullDiskOfferTest {
    @ParameterizedTest
    @CsvSource({"true, false, 2", "false, true, 2", "false, false, 1"})
    void a_full_disk_is_skipped_only_without_a_quota_and_without_mounts(
            boolean hasQuota, boolean canMount, int faults) {
        Scenario scenario = ScenarioFile.parse(
                "f.yaml", "name: s\nworkloads: [{kind: set}]\nfaults: [{kind: kill}, {kind: disk-full}]");

        Plan plan = Plan.of(scenario, new FullDiskOffer(hasQuota, () -> canMount));

        assertThat(plan.scenario().faults()).hasSize(faults);
        assertThat(plan.skippedFaults().containsKey("disk-full")).isEqualTo(faults == 1);
    }
}
