package io.minos.scenarios.sim.search;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A smaller cluster, in a plainer world. */
final class WorldReductions {
    private static final String MEMBERS = "members";
    private static final Pattern NODE = Pattern.compile("\\bn(\\d+)\\b");

    private WorldReductions() {}

    /** Faults that name a node there is no longer go with it. */
    static List<SimulatedScenario> fewerNodes(Played failing) {
        int nodes = failing.scenario().world().members();
        return Stream.of(1, 3, 5).filter(fewer -> fewer < nodes).flatMap(fewer -> nodes(failing.scenario(), fewer).stream()).toList();
    }

    private static Optional<SimulatedScenario> nodes(SimulatedScenario simulated, int nodes) {
        Scenario scenario = simulated.scenario();
        List<FaultSpec> faults = scenario.faults().stream().filter(fault -> names(fault).noneMatch(name -> name > nodes)).toList();
        return RecordCopies.with(scenario.cluster(), "nodes", nodes)
                .flatMap(cluster -> RecordCopies.with(scenario, Map.of("cluster", cluster, "faults", faults)))
                .flatMap(changed -> RecordCopies.with(simulated.world(), MEMBERS, nodes)
                        .flatMap(world -> RecordCopies.with(simulated, Map.of("scenario", changed, "world", world))));
    }

    private static Stream<Integer> names(FaultSpec fault) {
        Stream<String> names = Stream.concat(fault.namedNodes().stream(), fault.target().named());
        return names.flatMap(name -> NODE.matcher(name).results()).map(found -> Integer.valueOf(found.group(1)));
    }

    /** The world says by itself what flags would have made of it. */
    static List<SimulatedScenario> noFlags(Played failing) {
        return ScenarioCopies.with(failing, "cluster", RecordCopies.with(failing.scenario().scenario().cluster(), "flags", Map.of()).stream());
    }

    /** Everything as in the quiet world at once, then part by part. */
    static List<SimulatedScenario> plainer(Played failing) {
        WorldOptions world = failing.scenario().world();
        WorldOptions quiet = WorldOptions.quiet(world.members());
        return ScenarioCopies.with(failing, "world", Stream.concat(Stream.of(quiet), RecordCopies.towards(world, quiet, List.of(MEMBERS)).stream()));
    }
}
