package io.minos.scenarios.sim.search;

import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;

/** Simulates one scenario with one seed, deterministically. Thread-safe. */
@FunctionalInterface
public interface Simulator {
    Played play(SimulatedScenario scenario, long seed);
}
