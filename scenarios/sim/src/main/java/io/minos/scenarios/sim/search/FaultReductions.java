package io.minos.scenarios.sim.search;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Fewer faults, and shorter ones. */
final class FaultReductions {
    /** Below this a fault is as short as it gets. */
    private static final Duration SHORT = Duration.ofMillis(100);

    private FaultReductions() {}

    /** Without all, without either half, without each quarter, … without each single one (delta debugging's complements). */
    static List<SimulatedScenario> fewer(Played failing) {
        List<FaultSpec> faults = failing.scenario().scenario().faults();
        List<List<FaultSpec>> fewer = new ArrayList<>();
        for (int chunk = faults.size(); chunk >= 1; chunk = chunk == 1 ? 0 : (chunk + 1) / 2) {
            for (int from = 0; from < faults.size(); from += chunk) {
                fewer.add(without(faults, from, Math.min(faults.size(), from + chunk)));
            }
        }
        return ScenarioCopies.with(failing, "faults", fewer.stream());
    }

    private static List<FaultSpec> without(List<FaultSpec> faults, int from, int to) {
        List<FaultSpec> rest = new ArrayList<>(faults.subList(0, from));
        rest.addAll(faults.subList(to, faults.size()));
        return rest;
    }

    /** Those that would begin only after the promise was broken. They never happened, so this always succeeds. */
    static List<SimulatedScenario> onlyThoseThatBegan(Played failing) {
        return ScenarioCopies.with(failing, "faults", Stream.of(failing.scenario().scenario().faults().stream()
                .filter(fault -> fault.trigger().first().toNanos() <= failing.simulatedNanos()).toList()));
    }

    /** One fault at a time, for half as long; at most once for each power of two. */
    static List<SimulatedScenario> shorter(Played failing) {
        List<FaultSpec> faults = failing.scenario().scenario().faults();
        return ScenarioCopies.with(failing, "faults", IntStream.range(0, faults.size()).filter(i -> faults.get(i).duration().compareTo(SHORT) > 0).mapToObj(i -> shortened(faults, i)));
    }

    private static List<FaultSpec> shortened(List<FaultSpec> faults, int which) {
        List<FaultSpec> all = new ArrayList<>(faults);
        FaultSpec fault = faults.get(which);
        Duration half = Duration.ofMillis(Math.max(SHORT.toMillis(), fault.duration().toMillis() / 2));
        all.set(which, new FaultSpec(fault.kind(), fault.target(), fault.parameters(), fault.trigger(), half, fault.optional()));
        return all;
    }
}
