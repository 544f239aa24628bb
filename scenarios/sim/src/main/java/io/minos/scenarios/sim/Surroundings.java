package io.minos.scenarios.sim;

import io.minos.node.sim.SimulatedCluster;

/** What a simulated fault can lay hands on, besides its targets. */
record Surroundings(SimulatedCluster cluster, SimulatedRoster roster, SimulatedOperator operator) {}
