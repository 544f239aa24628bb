package io.minos.scenarios.sim.search;

import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Copies of simulated scenarios with one part changed, where it may be so. */
final class ScenarioCopies {
    private ScenarioCopies() {}

    /** Of the one that failed, a copy with each of these values, but for the one that it has. */
    static List<SimulatedScenario> with(Played failing, String component, Stream<?> values) {
        return values.flatMap(value -> with(failing.scenario(), component, value).stream())
                .filter(copy -> !copy.equals(failing.scenario()))
                .toList();
    }

    /** @param component of the scenario that a real run knows as well, or of what only the simulator is told */
    static Optional<SimulatedScenario> with(SimulatedScenario scenario, String component, Object value) {
        return Components.of(scenario).containsKey(component)
                ? RecordCopies.with(scenario, component, value)
                : RecordCopies.with(scenario.scenario(), component, value)
                        .flatMap(changed -> RecordCopies.with(scenario, "scenario", changed));
    }
}
