package io.minos.scenarios.sim.search;

import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Fewer faults, by what a simulation shows. */
final class FaultReductions {
    /** Below this a fault is as short as it gets. */
    static final Duration SHORT = Duration.ofMillis(100);

    private FaultReductions() {}

    /** Those that would begin only after the promise was broken. They never happened, so this always succeeds. */
    static List<SimulatedScenario> onlyThoseThatBegan(Played failing) {
        return ScenarioCopies.with(
                failing,
                "faults",
                Stream.of(failing.scenario().scenario().faults().stream()
                        .filter(fault -> fault.trigger().first().toNanos() <= failing.simulatedNanos())
                        .toList()));
    }
}
