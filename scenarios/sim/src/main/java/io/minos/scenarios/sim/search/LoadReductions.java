package io.minos.scenarios.sim.search;

import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Less to do, for fewer clients, for a shorter time. */
final class LoadReductions {
    private static final Duration DURATION_MIN = Duration.ofMillis(100);

    private LoadReductions() {}

    static List<SimulatedScenario> fewerLeases(Played failing) {
        return ScenarioCopies.with(
                failing, "leases", Stream.of(0, failing.scenario().leases() / 2).distinct());
    }

    static List<SimulatedScenario> fewerUsers(Played failing) {
        return ScenarioCopies.with(
                failing, "users", Stream.of(0, failing.scenario().users() / 2).distinct());
    }

    static List<SimulatedScenario> nobodyAsksForProgress(Played failing) {
        return ScenarioCopies.with(failing, "askProgressEvery", Stream.of(Duration.ZERO));
    }

    /** From as many as were invoked, since there may have been no bound before. */
    static List<SimulatedScenario> fewerOperations(Played failing) {
        long operations = Math.min(failing.scenario().operationsMax(), failing.operations());
        return ScenarioCopies.with(
                failing,
                "operationsMax",
                Stream.of(operations / 8, operations / 2, operations * 3 / 4, operations * 15 / 16, operations)
                        .filter(fewer -> fewer >= 1)
                        .distinct());
    }

    /** The load ends when the promise is broken, if that was during the load; then earlier. */
    static List<SimulatedScenario> shorterTime(Played failing) {
        long load = failing.scenario().scenario().duration().toMillis();
        long broken = Math.min(load, failing.simulatedNanos() / 1_000_000 + 1);
        return ScenarioCopies.with(
                failing,
                "duration",
                Stream.of(broken, load / 2, load * 3 / 4, load * 15 / 16)
                        .filter(shorter -> shorter < load && shorter >= DURATION_MIN.toMillis())
                        .sorted()
                        .distinct()
                        .map(Duration::ofMillis));
    }
}
