package io.minos.scenarios.shrink;

import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.shrink.ShrinkSearch.Failure;
import io.minos.scenarios.shrink.Variant.Kinship;
import io.minos.scenarios.shrink.episode.EpisodeEdits;
import io.minos.scenarios.shrink.episode.FaultTimeline;
import io.minos.scenarios.shrink.episode.SimpleEpisodes;
import io.minos.scenarios.shrink.episode.Suggestion;
import io.minos.scenarios.shrink.episode.Transcript;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lists what to try after a scenario has failed. The goal is a script: a scenario whose faults are the steps of one
 * episode, which a run repeats.
 */
final class Variants {
    private static final Duration AFTER_SCRIPT = Duration.ofSeconds(1);
    private static final Duration PLAIN_LOAD_MIN = Duration.ofSeconds(5);
    private static final Duration SWEPT_LOAD = Duration.ofSeconds(4);
    private static final Duration SWEEP = Duration.ofSeconds(20);
    private static final double RATE_MAX = 2_000;
    private static final int USUAL_NODES = 3;

    private final Scenario original;
    private final FaultTimeline timeline;
    private final List<Set<String>> optionalFlags;

    Variants(Scenario original, Failure failure) {
        this.original = original;
        timeline = failure.timeline();
        optionalFlags = GuaranteeBounds.optionalFlags(original);
    }

    static boolean isScript(Scenario scenario) {
        return scenario.episodes().size() == 1
                && scenario.episodes().get(0).repeat() == 1
                && scenario.faults().isEmpty()
                && scenario.sweep().isZero()
                && scenario.duration().equals(AFTER_SCRIPT);
    }

    List<Variant> of(Scenario scenario, Failure failure) {
        Observation observed = failure.observation();
        List<Variant> all = new ArrayList<>(ShrinkCandidates.of(
                scenario,
                observed,
                optionalFlags.stream()
                        .filter(scenario.cluster().flags().keySet()::containsAll)
                        .toList()));
        if (isScript(scenario)) {
            addEdits(scenario, failure, all);
        } else {
            // Repeated faults are not fair to a limit on outages.
            if (!scenario.hasLimits()) addScripts(scenario, failure, all);
            all.addAll(Amplifications.of(scenario, observed));
        }
        all.removeIf(variant -> !ShrinkCandidates.isValid(variant.scenario())
                || !GuaranteeBounds.hold(original, variant.scenario())
                || variant.scenario().episodes().stream()
                        .anyMatch(episode -> episode.faults().findAny().isEmpty()));
        return all;
    }

    private void addScripts(Scenario scenario, Failure failure, List<Variant> all) {
        FaultTimeline run = scenario.equals(original) ? timeline : failure.timeline();
        List<Suggestion> suggestions = new ArrayList<>(SimpleEpisodes.of(run));
        suggestions.addAll(Transcript.of(run));
        int last = Math.min(
                        scenario.episodes().size(),
                        failure.observation().episode().orElse(0))
                - 1;
        for (int index = last; index >= Math.max(0, last - 2); index--) {
            Episode episode = EpisodeEdits.once(scenario.episodes().get(index));
            suggestions.add(new Suggestion("one of its episodes", episode, index == last ? 0.8 : 0.3));
            if (index == last - 1) {
                suggestions.add(new Suggestion(
                        "its last two episodes",
                        EpisodeEdits.joined(episode, scenario.episodes().get(last)),
                        0.7));
            }
        }
        // A sweep crashes the nodes at a single system call, which a script seldom meets.
        double share = failure.observation().crash().isPresent() ? 0.4 : 1;
        Scenario stage = stage(scenario);
        List<Scenario> smaller = ScenarioReductions.fewerNodes(stage).stream()
                .filter(one -> one.cluster().nodes() == USUAL_NODES)
                .map(one -> withClientsOf(stage, one))
                .toList();
        for (Suggestion one : suggestions) {
            if (one.episode().faults().anyMatch(fault -> fault.facts().has(FaultTrait.RUNS_COMMAND))) continue;
            smaller.forEach(small -> all.add(variant(one, small, share, Kinship.NEW)));
            all.add(variant(one, stage, smaller.isEmpty() ? share : share / 2, Kinship.NEW));
        }
    }

    /** Returns the cluster and the load on which scripts are tried. A storm keeps its load light, and they need not. */
    private static Scenario stage(Scenario scenario) {
        return ScenarioReductions.changed(
                FaultSelection.unswept(scenario),
                Map.of(
                        "faults",
                        List.of(),
                        "episodes",
                        List.of(),
                        "duration",
                        AFTER_SCRIPT,
                        "majorityFirst",
                        false,
                        "leaks",
                        false,
                        "rate",
                        raised(scenario.rate(), ShrinkCandidates.USUAL_RATE)));
    }

    /** A hunt has chosen a low rate if the store or the machine is slow, so the rate rises only so far. */
    private static double raised(double rate, double wanted) {
        return Math.max(rate, Math.min(wanted, 3 * rate));
    }

    private static Scenario withClientsOf(Scenario larger, Scenario smaller) {
        int nodes = smaller.cluster().nodes();
        return ScenarioReductions.changed(
                smaller,
                Map.of(
                        "concurrency",
                        Math.max(
                                Math.min(nodes, larger.concurrency()),
                                larger.concurrency() * nodes / larger.cluster().nodes())));
    }

    private void addEdits(Scenario script, Failure failure, List<Variant> all) {
        Episode episode = script.episodes().get(0);
        EpisodeEdits.cuts(episode).forEach(cut -> all.add(variant(cut, script, 1, Kinship.CUT)));
        EpisodeEdits.variations(episode, timeline, failure.timeline())
                .forEach(change -> all.add(variant(change, script, 1, Kinship.CHANGE)));
        if (script.rate() < RATE_MAX) {
            all.add(new Variant(
                    "a heavier load",
                    ScenarioReductions.changed(
                            script,
                            Map.of(
                                    "rate", Math.min(RATE_MAX, 3 * script.rate()),
                                    "concurrency",
                                            Math.max(
                                                    script.concurrency(),
                                                    4 * script.cluster().nodes()))),
                    0.95,
                    Kinship.CHANGE));
        }
    }

    private static Variant variant(Suggestion suggestion, Scenario stage, double share, Kinship kinship) {
        return new Variant(
                suggestion.origin(),
                stage.withEpisodes(List.of(suggestion.episode())),
                share * suggestion.chance(),
                kinship);
    }

    /** A node that cannot start was hit at some system call. A sweep tries them in turn, and a script only by luck. */
    static Optional<Variant> sweep(Scenario scenario, Failure failure) {
        List<WorkloadDefinition> workloads =
                scenario.workloads().stream().filter(Plan::canSweep).toList();
        if (!failure.cannotStart()
                || failure.observation().crash().isPresent()
                || workloads.isEmpty()
                || !scenario.promises().covers(FaultKind.POWER_CUT.text())) {
            return Optional.empty();
        }
        return ScenarioReductions.copy(
                        stage(scenario),
                        Map.of("workloads", workloads, "duration", SWEPT_LOAD, "rate", scenario.rate(), "sweep", SWEEP))
                .filter(ShrinkCandidates::isValid)
                .map(swept -> new Variant("a sweep", swept, 0.7, Kinship.NEW));
    }

    /**
     * Returns the control for one kind of fault.
     *
     * @param load how long a control without any fault must run to be fair
     */
    static Scenario without(FaultKind kind, Scenario scenario, Duration load) {
        Set<FaultKind> others = new TreeSet<>(FaultSelection.kinds(scenario));
        others.remove(kind);
        if (others.isEmpty()) return withoutFaults(scenario, load);
        return isScript(scenario)
                ? scenario.withEpisodes(
                        List.of(EpisodeEdits.without(kind, scenario.episodes().get(0))))
                : FaultSelection.only(others, scenario);
    }

    /** A storm leaves the processors to its faults, so the load is heavier without it. */
    static Scenario withoutFaults(Scenario scenario, Duration load) {
        Duration whole = Duration.ofSeconds(
                ObservedFaults.max(PLAIN_LOAD_MIN, load).plusMillis(999).toSeconds());
        return ScenarioReductions.changed(
                FaultSelection.only(Set.of(), scenario),
                Map.of(
                        "duration",
                        whole,
                        "rate",
                        raised(scenario.rate(), scenario.hasStorm() ? 2 * ShrinkCandidates.USUAL_RATE : 0)));
    }
}
