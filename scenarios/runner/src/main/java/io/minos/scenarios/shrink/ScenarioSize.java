package io.minos.scenarios.shrink;

import io.minos.checker.history.Quantity;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.format.Quantities;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.Connections;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * How large a scenario is.
 *
 * @param faults planned injections; a repeated fault counts as often as it is due, and a sweep once
 * @param settings the number of {@code cluster.flags}
 * @param stormKinds the entries of its storm, whose injections depend on the store and are not among the faults
 * @param repeat how often its only episode is played; 1 if it has other faults
 */
public record ScenarioSize(
        long faults, long loadMillis, int nodes, int workloads, int clients, int settings, int stormKinds, int repeat) {
    /** A scenario that lists no shapes has about so many. */
    private static final int ALL_SHAPES = 16;

    private static final double SHORT_LOAD_SECONDS = 20;

    public static ScenarioSize of(Scenario scenario) {
        return new ScenarioSize(
                scenario.faults().stream()
                                .filter(fault -> !fault.isOfStorm())
                                .mapToLong(fault -> injections(fault, scenario))
                                .sum()
                        + scenario.episodes().stream()
                                .mapToLong(episode -> episode.faults().count() * episode.repeat())
                                .sum()
                        + (scenario.sweep().isZero() ? 0 : 1),
                scenario.expectedLoadTime().toMillis(),
                scenario.cluster().nodes(),
                scenario.cluster().isMaelstrom() ? 1 : scenario.workloads().size(),
                scenario.concurrency(),
                scenario.cluster().flags().size(),
                new StormTable(scenario.faults()).entries().size(),
                scenario.episodes().size() == 1
                                && scenario.faults().isEmpty()
                                && scenario.sweep().isZero()
                        ? scenario.episodes().get(0).repeat()
                        : 1);
    }

    private static long injections(FaultSpec fault, Scenario scenario) {
        double left = scenario.duration().minus(fault.trigger().first()).toNanos();
        return fault.trigger()
                .repetition()
                .map(every -> (long) Math.max(0, Math.ceil(left / every.period().toNanos())))
                .orElse(1L);
    }

    /** Returns how much a reader has to understand, and to wait for. One fault weighs about 5. */
    static double weight(Scenario scenario) {
        Scenario.Cluster cluster = scenario.cluster();
        double load = Variants.isScript(scenario) ? 0 : seconds(scenario.expectedLoadTime());
        double weight = 0.2 * load
                + 0.5 * Math.max(0, load - SHORT_LOAD_SECONDS)
                + cluster.nodes()
                + cluster.flags().size()
                + 0.15 * scenario.concurrency()
                + scenario.limits().size()
                + 2 * Math.sqrt(scenario.shapes().map(List::size).orElse(ALL_SHAPES))
                + (scenario.hasStorm() ? 40 : 0)
                + (scenario.sweep().isZero() ? 0 : scenario.sweepAt().isPresent() ? 6 : 30);
        weight += (scenario.aged() ? 12 : 0) + (scenario.age().state().isPresent() ? 8 : 0);
        for (FaultSpec fault : scenario.faults()) {
            boolean drawn = fault.target() instanceof Target.Any
                    || fault.target() instanceof Target.OneOf
                    || (fault.target().group().isPresent() && !fault.target().needsLeader())
                    || fault.trigger().repetition().isPresent();
            weight += fault.isOfStorm()
                    ? 3
                    : 0.5 + injections(fault, scenario) * (4 + (drawn ? 1 : 0) + 0.3 * seconds(fault.duration()));
        }
        for (Episode episode : scenario.episodes()) {
            weight += 4.5 * episode.faults().count() + 0.5 * episode.steps().size();
        }
        for (WorkloadDefinition workload : scenario.workloads()) {
            weight += 3 + 0.4 * PlainWorkloads.extras(workload).size() + 0.9 * PlainWorkloads.stepsToSmallest(workload);
        }
        return weight
                + Stream.of(
                                !scenario.compactEvery().isZero(),
                                scenario.rate() > ShrinkCandidates.USUAL_RATE,
                                !cluster.connections().equals(Connections.DEFAULT),
                                scenario.leaks(),
                                scenario.majorityFirst())
                        .filter(extra -> extra)
                        .count();
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1e3;
    }

    /** Returns a line such as {@code 1 fault, 8 s, 3 nodes, 1 workload, 4 clients, 0 settings}. */
    public String line() {
        String timed = Quantity.of(faults, "fault");
        String storm = "a storm of " + Quantity.of(stormKinds, "kind");
        return String.join(
                ", ",
                repeat > 1
                        ? Quantity.of(faults / repeat, "fault") + " repeated " + repeat + " times"
                        : (stormKinds == 0 ? timed : faults == 0 ? storm : timed + " and " + storm) + ", "
                                + Quantities.number(loadMillis / 1e3) + " s",
                Quantity.of(nodes, "node"),
                Quantity.of(workloads, "workload"),
                Quantity.of(clients, "client"),
                Quantity.of(settings, "setting"));
    }
}
