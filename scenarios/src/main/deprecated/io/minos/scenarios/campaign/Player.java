package io.minos.scenarios.campaign;

import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import io.minos.scenarios.sim.search.Simulator;

/** @deprecated Use {@link Simulator}. */
@Deprecated
@FunctionalInterface
public interface Player extends Simulator {
    @Override
    Played play(SimulatedScenario scenario, long seed);
}
