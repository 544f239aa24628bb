package io.minos.scenarios.hunt;

import io.minos.checker.measure.assertion.AssertionCoverage;
import io.minos.checker.measure.state.StateReach;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.hunt.draw.DrawnScenario;
import io.minos.scenarios.hunt.draw.Feature;
import io.minos.scenarios.scenario.Scenario;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a hunt adds to the directory of a run, as {@value #FILE}.
 *
 * @param millis its share of the hunt's time: from the end of the step before it to its own end
 * @param drawn the features of its scenario, and the assertions that its programs declared or evaluated
 * @param met those of them that the run tested: none without a verdict, a fault only if it took effect, and a
 *     setting that a state names only if a node reached such a state
 * @param machineLacks see {@link HuntSubject}; the campaign's directory reads it too
 */
record RunFeatures(
        long millis,
        List<Feature> drawn,
        List<Feature> met,
        Map<String, String> machineLacks,
        Map<String, StateReach> states,
        RunPairs pairs) {
    static final String FILE = CampaignDirectory.HUNT_RUN;
    /** The dimension of the assertions that some run should meet. They are known from the runs, and not drawn. */
    static final String ASSERTION = "assertion";

    static final RunFeatures NONE = new RunFeatures(0, List.of(), List.of(), Map.of());

    RunFeatures {
        drawn = List.copyOf(drawn);
        met = List.copyOf(met);
        machineLacks = machineLacks == null ? Map.of() : machineLacks;
        states = states == null ? Map.of() : states;
        pairs = pairs == null ? RunPairs.NONE : pairs;
    }

    RunFeatures(long millis, List<Feature> drawn, List<Feature> met, Map<String, String> machineLacks) {
        this(millis, drawn, met, machineLacks, Map.of(), RunPairs.NONE);
    }

    static RunFeatures of(
            long millis,
            DrawnScenario run,
            Optional<Judgement> judgement,
            Map<String, String> machineLacks,
            RunPairs pairs) {
        Scenario scenario = run.scenario();
        List<Feature> drawn = features(run, scenario.allFaults());
        Map<String, StateReach> states = judgement
                .filter(judged -> judged.verdict() != Verdict.UNKNOWN)
                .map(judged -> StateReach.in(judged.run()))
                .orElse(Map.of());
        List<Feature> met = judgement
                .filter(judged -> judged.verdict() != Verdict.UNKNOWN)
                .map(judged -> scenario.allFaults().stream()
                        .filter(fault -> tookEffect(fault, judged))
                        .toList())
                .map(effective -> features(run, effective))
                .orElse(List.of())
                .stream()
                .filter(feature -> !isIdleSetting(feature, states.values()))
                .toList();
        AssertionCoverage assertions = AssertionCoverage.of(judgement.stream().toList());
        return new RunFeatures(
                millis,
                withAssertions(drawn, assertions.runs().keySet()),
                met.isEmpty() ? met : withAssertions(met, assertions.met()),
                machineLacks,
                states,
                pairs);
    }

    static boolean isIdleSetting(Feature feature, Collection<StateReach> states) {
        String flag = feature.value().split("=", 2)[0];
        return feature.dimension().equals(Feature.SETTING)
                && states.stream()
                                .filter(state -> state.settings().contains(flag))
                                .mapToInt(StateReach::visits)
                                .max()
                                .orElse(1)
                        == 0;
    }

    private static List<Feature> features(DrawnScenario run, List<FaultSpec> faults) {
        return Stream.concat(
                        run.profile().map(name -> new Feature(Feature.PROFILE, name)).stream(),
                        Feature.of(run.scenario().withEpisodes(List.of()).withFaults(faults)).stream())
                .toList();
    }

    private static List<Feature> withAssertions(Collection<Feature> features, Collection<String> messages) {
        return Stream.concat(features.stream(), messages.stream().map(message -> new Feature(ASSERTION, message)))
                .toList();
    }

    private static boolean tookEffect(FaultSpec fault, Judgement judgement) {
        Optional<String> trigger = fault.trigger().moment().map(Moment::name);
        return judgement.effectiveFaults().stream()
                .anyMatch(injected -> injected.kind().equals(fault.kind().text())
                        && (trigger.isEmpty() || trigger.get().equals(injected.when())));
    }

    static List<String> values(List<Feature> features, String dimension) {
        return features.stream()
                .filter(feature -> feature.dimension().equals(dimension))
                .map(Feature::value)
                .toList();
    }
}
