package io.minos.scenarios.scenario.plan;

import io.minos.checker.measure.state.GeneralState;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Moment;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the episodes of a scenario with what a cluster offers. */
final class EpisodeNeeds {
    private EpisodeNeeds() {}

    static void require(Scenario asked, Offer offer) {
        if (!asked.episodes().isEmpty() && !asked.cluster().isMaelstrom() && !offer.reveals(new Moment.InEpisode(""))) {
            throw new ScenarioException(
                    asked.name() + ": episodes need real nodes that Minos starts; use faults instead");
        }
    }

    /** Refuses a step that waits for a state without a sign. */
    static void requireStates(Scenario asked, StoreProgram program) {
        Set<String> known = new TreeSet<>(ProgramProfile.of(program.profile())
                .whole()
                .states(program.name())
                .keySet());
        Stream.of(GeneralState.values()).map(GeneralState::text).forEach(known::add);
        find(
                        asked,
                        step -> step instanceof EpisodeStep.Await await
                                && await.logLine().isEmpty()
                                && !known.contains(await.state()))
                .ifPresent(path -> {
                    throw new ScenarioException(
                            asked.name(),
                            path + ".await",
                            "needs a logLine, or must be one of this store's states: " + String.join(", ", known));
                });
    }

    /** Drops the episodes that have one of these kinds of fault, since their other steps depend on it. */
    static Scenario without(Set<String> kinds, Scenario asked) {
        return asked.withEpisodes(asked.episodes().stream()
                .filter(episode -> episode.faults()
                        .noneMatch(fault -> kinds.contains(fault.kind().text())))
                .toList());
    }

    static String pathOf(FaultKind kind, Scenario asked) {
        return find(
                                asked,
                                step -> step instanceof EpisodeStep.Inject inject
                                        && inject.fault().kind() == kind)
                        .orElseThrow()
                + ".kind";
    }

    private static Optional<String> find(Scenario asked, Predicate<EpisodeStep> wanted) {
        return IntStream.range(0, asked.episodes().size())
                .boxed()
                .flatMap(episode -> {
                    List<EpisodeStep> steps = asked.episodes().get(episode).steps();
                    return IntStream.range(0, steps.size())
                            .filter(step -> wanted.test(steps.get(step)))
                            .mapToObj(step -> "episodes[" + episode + "].steps[" + step + "]");
                })
                .findFirst();
    }
}
