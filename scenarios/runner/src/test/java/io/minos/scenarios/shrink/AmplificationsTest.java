package io.minos.scenarios.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.disk.crash.CrashState;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.SweepAim;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AmplificationsTest {
    private static final Scenario HUNTED = ScenarioFile.parse("hunted.yaml", """
            name: hunted
            workloads: [{kind: set}]
            seed: 1
            episodes:
              - {name: first, steps: [{kind: pause, for: 1s}]}
              - name: second
                steps:
                  - {kind: partition}
                  - {heal: partition}
                  - {await: catching-up}
                  - {wait: 300ms}
                  - {kind: power-cut, for: 100ms}
              - {name: third, steps: [{kind: kill}]}
            """);

    private static List<Variant> variants(Scenario scenario, Optional<SweepAim> crash) {
        return Amplifications.of(
                scenario,
                new Observation(
                        List.of(), Optional.of(Duration.ofSeconds(9)), Set.of(), List.of(), OptionalInt.of(2), crash));
    }

    private static List<Variant> ofHunted(Scenario scenario) {
        return variants(scenario, Optional.empty());
    }

    private static String text(List<Variant> variants, String step) {
        return text(variants.stream()
                .filter(variant -> variant.step().equals(step))
                .findFirst()
                .orElseThrow());
    }

    private static String text(Variant variant) {
        String text = ScenarioCopy.text(variant.scenario());
        assertThat(ScenarioFile.parse("variant.yaml", text)).isEqualTo(variant.scenario());
        return text.replace("\"", "").replaceAll("\n +", " ");
    }

    @Test
    void each_kind_is_tried_alone_in_a_storm() {
        assertThat(text(ofHunted(HUNTED), "a busy storm, only kill"))
                .contains("storm:", "kind: kill", "rate: 600")
                .doesNotContain("episodes", "pause");
    }

    @Test
    void a_storms_latency_may_outlast_a_round_and_need_not() {
        Scenario slow = ScenarioFile.parse("s", "{name: s, workloads: [{kind: set}], storm: {kinds: [kill, latency]}}");

        assertThat(text(variants(slow, Optional.empty()), "a busy storm"))
                .contains("round: 4s")
                .containsPattern("kind: latency.*for: 1ms..12s");
    }

    @Test
    void no_storm_is_held_to_a_limit_on_outages() {
        assertThat(ofHunted(ScenarioFile.parse("s", ScenarioCopy.text(HUNTED) + "limits: {withoutSuccess: 5s}")))
                .noneMatch(variant -> variant.scenario().hasStorm());
    }

    @Test
    void a_sweep_is_aimed_at_the_state_that_failed_and_ends_soon_after_it() {
        Scenario swept =
                ScenarioFile.parse("swept.yaml", "{name: s, workloads: [{kind: set}], sweep: 1m, swept: [p1]}");
        var crash = new SweepAim(
                "after the rename of *.tmp to db", CrashState.NAMES, true, false, List.of("rename of *.tmp to db"));
        assertThat(text(variants(swept, Optional.of(crash)), "aimed at its system call"))
                .doesNotContain("swept")
                .contains(
                        "duration: 11s",
                        "sweepAt: {point: after the rename of *.tmp to db, state: names, allNodes: true, setUpSynced: false,"
                                + " unsynced: [rename of *.tmp to db]}");
        assertThat(SweepAim.ofRun(Map.of("crashPoint", crash.written()))).contains(crash);
    }

    @Test
    void an_aimed_sweep_is_first_tried_without_other_faults() {
        Scenario swept = ScenarioFile.parse(
                "swept.yaml",
                "{name: s, workloads: [{kind: set}], sweep: 1m, faults: [{kind: kill, at: 1s, for: 1s}]}");
        var crash = new SweepAim("before the sync of db", CrashState.NOTHING, false, false, List.of());
        assertThat(text(Collections.max(variants(swept, Optional.of(crash)), Comparator.comparing(Variant::chance))))
                .contains("duration: 4s", "sweepAt")
                .doesNotContain("kill");
    }
}
