package io.minos.scenarios.shrink;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.scenario.section.StormTable;
import io.minos.scenarios.scenario.section.SweepAim;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Writes the scenarios of an experiment: with only some kinds of fault, or with a storm of them. */
final class FaultSelection {
    /** The load of a trial lasts about this long, so that a run ends within half a minute. */
    static final Duration LOAD = Duration.ofSeconds(20);
    /** The nodes are compared after each round, before further faults can repair them. */
    private static final Duration ROUND = Duration.ofSeconds(4);
    /** Most latencies then last until their round ends. A least length would hold up that end, with no new fault. */
    private static final Duration LATENCY = ROUND.multipliedBy(3);

    private static final Duration CALM = Duration.ofMillis(300);
    private static final double STORM_RATE = 20;
    private static final Duration DOWNTIME = Duration.ofMillis(300);

    private FaultSelection() {}

    /** A sweep counts as a power cut. */
    static Set<FaultKind> kinds(Scenario scenario) {
        Set<FaultKind> kinds = new TreeSet<>(scenario.faultKinds());
        if (!scenario.sweep().isZero()) kinds.add(FaultKind.POWER_CUT);
        return kinds;
    }

    /** Returns the scenario without the other kinds. The load goes on for as long as their episodes took. */
    static Scenario only(Set<FaultKind> kept, Scenario scenario) {
        List<Episode> episodes = scenario.episodes().stream()
                .map(episode -> episode.with(episode.steps().stream()
                        .filter(step -> step instanceof EpisodeStep.Inject inject
                                ? kept.contains(inject.fault().kind())
                                : !(step instanceof EpisodeStep.Heal heal)
                                        || heal.kind().map(kept::contains).orElse(true))
                        .toList()))
                .filter(episode -> episode.faults().findAny().isPresent())
                .toList();
        Scenario fewer = ScenarioReductions.changed(
                scenario,
                Map.of(
                        "episodes",
                        episodes,
                        "faults",
                        scenario.faults().stream()
                                .filter(fault -> kept.contains(fault.kind()))
                                .toList(),
                        "duration",
                        episodes.isEmpty() ? scenario.expectedLoadTime() : scenario.duration(),
                        "majorityFirst",
                        scenario.majorityFirst() && !kept.isEmpty()));
        return kept.contains(FaultKind.POWER_CUT) ? fewer : unswept(fewer);
    }

    static Scenario unswept(Scenario scenario) {
        return ScenarioReductions.changed(
                scenario, Map.of("sweep", Duration.ZERO, "swept", List.of(), SweepAim.FIELD, Optional.empty()));
    }

    /** Returns a short storm of those of the scenario's faults that may overlap. */
    static Scenario storm(Scenario scenario) {
        Stream<FaultSpec> swept = Stream.of(FaultSpec.of(FaultKind.POWER_CUT, new Target.Any()))
                .filter(any -> !scenario.sweep().isZero());
        List<FaultSpec> entries = Stream.concat(scenario.allFaults().stream(), swept)
                .filter(fault -> StormTable.allows(fault.kind()))
                .filter(fault -> !fault.facts().has(FaultTrait.RUNS_COMMAND))
                .map(fault -> {
                    Trigger.Storm own = fault.isOfStorm() ? StormTable.trigger(fault) : StormTable.DEFAULTS;
                    boolean lasts = fault.kind() == FaultKind.LATENCY;
                    boolean restarts = !fault.isOfStorm() && fault.facts().has(FaultTrait.ENDS_PROCESS);
                    return new FaultSpec(
                            fault.kind(),
                            fault.isOfStorm() ? fault.target() : new Target.Any(),
                            fault.parameters(),
                            new Trigger.Storm(own.weight(), own.shortest(), STORM_RATE, ROUND, CALM),
                            lasts ? LATENCY : restarts ? DOWNTIME : fault.duration(),
                            true);
                })
                .distinct()
                .toList();
        return ScenarioReductions.changed(
                unswept(scenario),
                Map.of("faults", entries, "episodes", List.of(), "duration", LOAD, "majorityFirst", false));
    }

    /**
     * Returns sets of kinds, each with a guess of the chance that it suffices. Similar kinds mostly stand in for each
     * other, so the first of each sort comes before the rest. Latency seldom suffices, but widens races.
     *
     * @param ranked the likeliest first
     */
    static Map<Set<FaultKind>, Double> subsets(List<FaultKind> ranked) {
        Map<Set<FaultKind>, Double> subsets = new LinkedHashMap<>();
        Map<List<?>, FaultKind> bySort = new LinkedHashMap<>();
        double chance = 0.8;
        for (FaultKind kind : ranked) {
            List<?> sort = List.of(
                    kind.definition().drawRule().map(DrawRule::role),
                    kind.definition().has(FaultTrait.ENDS_PROCESS),
                    kind.definition().has(FaultTrait.LOSES_UNSYNCED_DATA));
            boolean isFirst = !bySort.containsKey(sort);
            subsets.put(Set.of(kind), isFirst && kind != FaultKind.LATENCY ? chance : chance / 2);
            if (!isFirst) continue;
            for (FaultKind other : bySort.values()) {
                subsets.put(Set.of(kind, other), other == FaultKind.LATENCY ? 1.25 * chance : 0.7);
            }
            bySort.put(sort, kind);
            if (kind != FaultKind.LATENCY) chance *= 0.95;
        }
        subsets.put(Set.copyOf(bySort.values()), 0.9);
        subsets.put(Set.copyOf(ranked), ranked.size() == 2 ? 0.85 : 1);
        return subsets;
    }
}
