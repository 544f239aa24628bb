package io.minos.scenarios.sim.search;

import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** One way to make a failing scenario smaller. */
interface Reduction {
    /**
     * Scenarios that are smaller than the one that was played, the boldest first. Finitely many in a row: a scenario can only
     * be made smaller so often.
     */
    List<SimulatedScenario> smaller(Played failing);

    /** Returns a reduction that real runs have too, with as many members in the world as it leaves nodes. */
    static Reduction shared(Function<Scenario, List<Scenario>> reduction) {
        return failing -> reduction.apply(failing.scenario().scenario()).stream()
                .flatMap(smaller -> RecordCopies.with(
                        failing.scenario().world(),
                        WorldReductions.MEMBERS,
                        smaller.cluster().nodes())
                        .flatMap(world ->
                                RecordCopies.with(failing.scenario(), Map.of("scenario", smaller, "world", world)))
                        .stream())
                .toList();
    }
}
