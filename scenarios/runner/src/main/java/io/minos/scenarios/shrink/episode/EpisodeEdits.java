package io.minos.scenarios.shrink.episode;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.definition.CrashParameters;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.scenario.section.EpisodeStep.Await;
import io.minos.scenarios.scenario.section.EpisodeStep.Heal;
import io.minos.scenarios.scenario.section.EpisodeStep.Inject;
import io.minos.scenarios.scenario.section.EpisodeStep.Pacing;
import io.minos.scenarios.scenario.section.EpisodeStep.Wait;
import io.minos.scenarios.scenario.section.EpisodeStep.Writes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the neighbours of an episode that has failed: those with fewer steps, and those that may fail more often. */
public final class EpisodeEdits {
    private static final double FACTOR = 3;
    private static final int WRITES_MAX = 2_000;
    private static final Duration TIME_MAX = Duration.ofSeconds(20);

    private EpisodeEdits() {}

    /** Returns the episode in the form that all suggestions have. */
    public static Episode once(Episode episode) {
        return Steps.episode(episode.node(), episode.steps());
    }

    /** Returns one episode with the steps of both. The second one's steps take the first one's node for theirs. */
    public static Episode joined(Episode first, Episode second) {
        return Steps.episode(
                first.node(),
                Stream.of(first.steps(), List.of(new Heal(Optional.empty())), second.steps())
                        .<EpisodeStep>flatMap(List::stream)
                        .toList());
    }

    /** Returns the episode without each half of its faults, without each fault, and without each other step. */
    public static List<Suggestion> cuts(Episode episode) {
        List<EpisodeStep> steps = episode.steps();
        List<Integer> faults = IntStream.range(0, steps.size())
                .filter(index -> steps.get(index) instanceof Inject)
                .boxed()
                .toList();
        List<Suggestion> cuts = new ArrayList<>();
        for (int size = faults.size() / 2; size > 0; size /= 2) {
            for (int from = 0; from < faults.size(); from += size) {
                List<Integer> dropped = faults.subList(from, Math.min(faults.size(), from + size));
                cuts.add(new Suggestion("fewer faults", without(episode, dropped::contains), size > 1 ? 0.35 : 0.45));
            }
        }
        for (int index = 0; index < steps.size(); index++) {
            if (steps.get(index) instanceof Inject || steps.get(index) instanceof Heal) continue;
            List<EpisodeStep> rest = new ArrayList<>(steps);
            // A sign aims the next step, and a heal that comes before it would be too early.
            double chance = rest.remove(index) instanceof Await ? 0.1 : 0.35;
            cuts.add(new Suggestion("fewer steps", Steps.episode(episode.node(), rest), chance));
        }
        return cuts;
    }

    public static Episode without(FaultKind kind, Episode episode) {
        return without(
                episode, index -> ((Inject) episode.steps().get(index)).fault().kind() == kind);
    }

    /** A fault goes with its heal, and with the signs that the two have caused. */
    private static Episode without(Episode episode, IntPredicate isDropped) {
        List<EpisodeStep> steps = episode.steps();
        List<Integer> open = new ArrayList<>();
        Set<Integer> gone = new HashSet<>();
        for (int index = 0; index < steps.size(); index++) {
            EpisodeStep step = steps.get(index);
            boolean goes = step instanceof Await && gone.contains(index - 1);
            if (step instanceof Inject) {
                open.add(index);
                goes = isDropped.test(index);
            } else if (step instanceof Heal heal && heal.kind().isPresent()) {
                Optional<Integer> healed = open.stream()
                        .filter(at -> ((Inject) steps.get(at)).fault().kind()
                                == heal.kind().get())
                        .findFirst();
                healed.ifPresent(open::remove);
                goes = healed.filter(gone::contains).isPresent();
            } else if (step instanceof Heal) {
                open.clear();
            }
            if (goes) gone.add(index);
        }
        return Steps.episode(
                episode.node(),
                IntStream.range(0, steps.size())
                        .filter(index -> !gone.contains(index))
                        .mapToObj(steps::get)
                        .toList());
    }

    /**
     * Returns changes that may widen a race.
     *
     * @param original the run that is being shrunk
     * @param failed a run in which this episode has failed
     */
    public static List<Suggestion> variations(Episode episode, FaultTimeline original, FaultTimeline failed) {
        List<Suggestion> all = new ArrayList<>();
        original.faults().stream()
                .filter(FaultTimeline.Fault::isCondition)
                .max(FaultTimeline.Fault.BY_LENGTH)
                .filter(condition -> episode.faults().noneMatch(fault -> fault.kind() == condition.kind()))
                .ifPresent(condition ->
                        all.add(new Suggestion("with " + condition.kind().text(), under(condition, episode), 0.9)));
        for (double factor : List.of(FACTOR, 1 / FACTOR)) {
            all.add(edited(factor > 1 ? "longer waits" : "shorter waits", episode, step -> timed(step, factor)));
            all.add(edited(
                    factor > 1 ? "more writes" : "fewer writes",
                    episode,
                    step -> step instanceof Writes writes
                            ? Steps.writes((int) Math.min(WRITES_MAX, Math.ceil(writes.count() * factor)), original)
                            : step));
        }
        failed.faults().stream()
                .map(fault -> fault.parameters().get(CrashParameters.STATE.name()))
                .flatMap(Stream::ofNullable)
                .reduce((earlier, later) -> later)
                .ifPresent(state -> all.add(edited(
                        "the same loss of data",
                        episode,
                        step -> ofFault(
                                step,
                                fault -> fault.kind().definition().has(FaultTrait.LOSES_UNSYNCED_DATA)
                                        ? fault.with(CrashParameters.STATE.name(), state)
                                        : fault))));
        all.add(edited(
                "all nodes",
                episode,
                step -> ofFault(
                        step,
                        fault -> fault.facts().has(FaultTrait.CRASHES)
                                        && episode.faults().count() == 1
                                ? fault.withTarget(new Target.All())
                                : fault)));
        if (original.hasRoles() && !(episode.node() instanceof Target.Leader)) {
            all.add(new Suggestion("the leader", Steps.episode(new Target.Leader(), episode.steps()), 0.5));
        }
        if (episode.steps(Pacing.class).findAny().isEmpty()) {
            all.add(new Suggestion("without other writes", before(new Pacing(true), episode), 0.5));
        }
        return all;
    }

    static Episode under(FaultTimeline.Fault condition, Episode episode) {
        return before(
                Steps.inject(condition, condition.targets().size() > 1 ? new Target.All() : Episode.NODE), episode);
    }

    private static Episode before(EpisodeStep first, Episode episode) {
        return Steps.episode(
                episode.node(),
                Stream.concat(Stream.of(first), episode.steps().stream()).toList());
    }

    private static Suggestion edited(String origin, Episode episode, UnaryOperator<EpisodeStep> change) {
        return new Suggestion(
                origin,
                Steps.episode(
                        episode.node(), episode.steps().stream().map(change).toList()),
                0.7);
    }

    private static EpisodeStep timed(EpisodeStep step, double factor) {
        return step instanceof Wait wait
                ? new Wait(scaled(wait.time(), factor))
                : ofFault(
                        step,
                        fault -> fault.duration().isZero() ? fault : fault.lasting(scaled(fault.duration(), factor)));
    }

    private static Duration scaled(Duration time, double factor) {
        return Steps.rounded(Duration.ofMillis(Math.min(TIME_MAX.toMillis(), Math.round(time.toMillis() * factor))));
    }

    private static EpisodeStep ofFault(EpisodeStep step, UnaryOperator<FaultSpec> change) {
        return step instanceof Inject inject ? new Inject(change.apply(inject.fault())) : step;
    }
}
