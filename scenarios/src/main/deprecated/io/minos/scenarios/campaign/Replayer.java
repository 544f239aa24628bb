package io.minos.scenarios.campaign;

import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import io.minos.scenarios.sim.search.TracingSimulator;
import java.util.function.Consumer;

/** @deprecated Use {@link TracingSimulator}. */
@Deprecated
@FunctionalInterface
public interface Replayer extends TracingSimulator {
    @Override
    Played play(SimulatedScenario scenario, long seed, Consumer<String> events);
}
