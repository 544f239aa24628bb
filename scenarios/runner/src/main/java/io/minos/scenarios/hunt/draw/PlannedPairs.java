package io.minos.scenarios.hunt.draw;

import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the pairs of conditions that a scenario may bring about. */
public final class PlannedPairs {
    /** A burst of so many writes keeps every client busy. */
    private static final int CONTENDED_WRITES = 2_000;

    private final Scenario scenario;
    private final Collection<Condition> possible;
    private final Set<Condition> throughout = new HashSet<>();
    private final SortedSet<String> pairs = new TreeSet<>();

    private PlannedPairs(Scenario scenario, Collection<Condition> possible) {
        this.scenario = scenario;
        this.possible = possible;
    }

    /** @param possible the conditions that the store can be in; the others are left out */
    public static SortedSet<String> of(Scenario scenario, Collection<Condition> possible) {
        var planned = new PlannedPairs(scenario, possible);
        planned.addLoad();
        scenario.episodes().forEach(planned::addEpisode);
        scenario.faults().stream()
                .filter(fault -> !fault.isOfStorm())
                .forEach(fault -> planned.meet(conditions(Stream.of(fault))));
        if (scenario.hasStorm()) planned.addStorm();
        return planned.pairs;
    }

    private void addLoad() {
        List<RegisterWorkload> registers =
                scenario.workloads(RegisterWorkload.class).toList();
        if (scenario.aged()) throughout.add(Condition.AGED);
        if (registers.stream().anyMatch(one -> one.valueBytes() > Condition.USUAL_VALUE_BYTES_MAX)) {
            throughout.add(Condition.LARGE_VALUES);
        }
        if (registers.stream().anyMatch(one -> one.keys() == 1)) throughout.add(Condition.CONTENTION);
        meet(Stream.of(Condition.BARE_MAJORITY).filter(any -> scenario.majorityFirst()));
    }

    private void addEpisode(Episode episode) {
        boolean contends = episode.steps(EpisodeStep.Writes.class).anyMatch(step -> step.count() >= CONTENDED_WRITES);
        meet(Stream.of(
                        conditions(episode.faults()),
                        episode.states().stream().map(Condition::situation),
                        Stream.of(Condition.CONTENTION).filter(any -> contends))
                .flatMap(some -> some));
    }

    /** A storm's outages bring about every situation that a hunt counts. */
    private void addStorm() {
        meet(Stream.of(
                        conditions(scenario.faults().stream().filter(FaultSpec::isOfStorm)),
                        possible.stream().filter(one -> one.dimension() == Condition.Dimension.SITUATION),
                        Stream.of(Condition.BARE_MAJORITY).filter(any -> scenario.majorityFirst()))
                .flatMap(some -> some));
    }

    private static Stream<Condition> conditions(Stream<FaultSpec> faults) {
        return faults.flatMap(fault -> FaultFamily.of(fault).stream()).map(FaultFamily::condition);
    }

    private void meet(Stream<Condition> together) {
        List<Condition> all = Stream.concat(throughout.stream(), together)
                .filter(possible::contains)
                .distinct()
                .toList();
        for (int first = 0; first < all.size(); first++) {
            for (Condition second : all.subList(first + 1, all.size())) {
                pairs.add(all.get(first).with(second));
            }
        }
    }
}
