package io.minos.scenarios.sim;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/** Draws a storm's faults ahead of the run. No acknowledged write paces them here, so their lengths do. */
final class SimulatedStorm {
    private static final Duration CALM = Duration.ofSeconds(3);

    private SimulatedStorm() {}

    /** Returns the scenario's faults, with those of its storm as optional ones that come once. */
    static List<FaultSpec> unrolled(Scenario scenario, RandomGenerator random) {
        var storm = new StormTable(scenario.faults());
        List<FaultSpec> faults = new ArrayList<>(scenario.faults());
        faults.removeAll(storm.entries());
        Duration at = faults.stream()
                .map(fault -> fault.trigger().first().plus(fault.duration()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .plusSeconds(1);
        Duration roundBegan = at;
        for (long number = 0; number == 0 || at.compareTo(scenario.duration()) < 0; number++) {
            FaultSpec drawn = storm.draw(number, random);
            faults.add(new FaultSpec(
                    drawn.kind(), drawn.target(), drawn.parameters(), new Trigger.After(at), drawn.duration(), true));
            at = at.plus(storm.gap(random))
                    .plusNanos(random.nextLong(drawn.duration().toNanos()));
            if (at.minus(roundBegan).compareTo(storm.settings().round()) > 0) {
                at = at.plus(drawn.duration()).plus(CALM);
                roundBegan = at;
            }
        }
        return faults;
    }
}
