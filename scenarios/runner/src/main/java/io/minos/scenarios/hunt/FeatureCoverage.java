package io.minos.scenarios.hunt;

import io.minos.checker.measure.state.StateReach;
import io.minos.reports.plot.Units;
import io.minos.scenarios.hunt.draw.Feature;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Counts in how many runs each feature was drawn and met, and each fault under each workload. */
final class FeatureCoverage {
    private final List<Feature> possible;
    private final Map<Feature, Integer> drawn = new HashMap<>();
    private final Map<Feature, Integer> met = new HashMap<>();
    private final Map<List<String>, Integer> pairs = new HashMap<>();
    private final Map<String, StateReach> states = new TreeMap<>();

    FeatureCoverage(HuntSubject subject, List<HuntedRun> runs) {
        possible = subject.possible();
        for (HuntedRun run : runs) {
            RunFeatures features = run.features();
            features.states().forEach((state, reach) -> states.merge(state, reach, StateReach::plus));
            features.drawn().forEach(feature -> drawn.merge(feature, 1, Integer::sum));
            features.met().forEach(feature -> met.merge(feature, 1, Integer::sum));
            for (String fault : RunFeatures.values(features.met(), Feature.FAULT)) {
                RunFeatures.values(features.met(), Feature.WORKLOAD)
                        .forEach(workload -> pairs.merge(List.of(fault, workload), 1, Integer::sum));
            }
        }
    }

    List<Feature> possible() {
        return possible;
    }

    List<String> possible(String dimension) {
        return RunFeatures.values(possible, dimension);
    }

    List<Feature> reached() {
        return possible.stream().filter(met::containsKey).toList();
    }

    List<Feature> neverReached() {
        return possible.stream().filter(feature -> !met.containsKey(feature)).toList();
    }

    /** Returns the number of runs that met each assertion, by its message. */
    Map<String, Integer> assertions() {
        Map<String, Integer> runs = new TreeMap<>();
        drawn.keySet().stream()
                .filter(feature -> feature.dimension().equals(RunFeatures.ASSERTION))
                .forEach(feature -> runs.put(feature.value(), runsThatMet(feature)));
        return runs;
    }

    Map<String, StateReach> states() {
        return states;
    }

    /** Returns a sentence on the states that the nodes reached, if any run has counted them. */
    Optional<String> statesInWords() {
        List<String> never = states.entrySet().stream()
                .filter(state -> state.getValue().visits() == 0)
                .map(Map.Entry::getKey)
                .toList();
        int awaited = states.values().stream().mapToInt(StateReach::awaited).sum();
        return Optional.of("The nodes reached " + (states.size() - never.size()) + " of "
                        + Units.count(states.size(), "state") + " that the store's profile describes"
                        + (never.isEmpty() ? "." : ", and never these: " + String.join(", ", never) + ".")
                        + (awaited == 0
                                ? ""
                                : " Of " + Units.count(awaited, "episode") + " that aimed at a state, "
                                        + states.values().stream()
                                                .mapToInt(StateReach::shown)
                                                .sum() + " showed its sign."))
                .filter(sentence -> !states.isEmpty());
    }

    int runsThatDrew(Feature feature) {
        return drawn.getOrDefault(feature, 0);
    }

    int runsThatMet(Feature feature) {
        return met.getOrDefault(feature, 0);
    }

    int runsThatMet(String fault, String workload) {
        return pairs.getOrDefault(List.of(fault, workload), 0);
    }

    int pairsPossible() {
        return possible(Feature.FAULT).size() * possible(Feature.WORKLOAD).size();
    }
}
