package io.minos.scenarios.sim.search;

import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import java.util.List;
import java.util.stream.Stream;

/** A plainer world. */
final class WorldReductions {
    static final String MEMBERS = "members";

    private WorldReductions() {}

    /** Everything as in the quiet world at once, then part by part. */
    static List<SimulatedScenario> plainer(Played failing) {
        WorldOptions world = failing.scenario().world();
        WorldOptions quiet = WorldOptions.quiet(world.members());
        return ScenarioCopies.with(
                failing,
                "world",
                Stream.concat(Stream.of(quiet), RecordCopies.towards(world, quiet, List.of(MEMBERS)).stream()));
    }
}
