package io.minos.scenarios.campaign;

import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.search.SimulationSize;

/** @deprecated Use {@link SimulationSize}. */
@Deprecated
public record Size(long nodes, long faults, long workloads, long clients, long operations, long simulatedNanos,
        long options) {
    public static Size of(Played played) {
        SimulationSize size = SimulationSize.of(played);
        return new Size(size.nodes(), size.faults(), size.workloads(), size.clients(), size.operations(),
                size.simulatedNanos(), size.options());
    }

    public String line() {
        return new SimulationSize(nodes, faults, workloads, clients, operations, simulatedNanos, options).line();
    }
}
