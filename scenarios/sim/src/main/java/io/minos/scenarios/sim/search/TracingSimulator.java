package io.minos.scenarios.sim.search;

import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import java.util.function.Consumer;

/** Simulates as a {@link Simulator} does, and reports every event. */
@FunctionalInterface
public interface TracingSimulator {
    /** @param events takes every event of the world as a line, when it happens */
    Played play(SimulatedScenario scenario, long seed, Consumer<String> events);
}
