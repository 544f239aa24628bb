package io.minos.scenarios.shrink.episode;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.definition.CrashParameters;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.shrink.episode.FaultTimeline.Fault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Lists what a person would try first with each outage of a failing run: against the leader, against a follower that
 * then lags, against all nodes, and against two leaders in a row.
 */
public final class SimpleEpisodes {
    private static final double CHANCE = 0.45;
    private static final int SOME_WRITES = 10;
    private static final Target LEADER = new Target.Leader();

    private final FaultTimeline run;
    private final List<Suggestion> suggestions = new ArrayList<>();

    private SimpleEpisodes(FaultTimeline run) {
        this.run = run;
    }

    public static List<Suggestion> of(FaultTimeline run) {
        var all = new SimpleEpisodes(run);
        Set<List<?>> tried = new HashSet<>();
        Set<Set<FaultTrait>> sorts = new HashSet<>();
        for (Fault played : run.faults().stream()
                .sorted(Comparator.comparing(Fault::kind).thenComparing(Fault::endedNanos, Comparator.reverseOrder()))
                .toList()) {
            Fault fault = unaimed(played);
            if (!tried.add(List.of(fault.kind(), fault.parameters()))) continue;
            if (fault.isCondition()) {
                all.suggestions.add(new Suggestion(
                        "a condition alone",
                        Steps.episode(
                                run.hasRoles() ? LEADER : new Target.Any(),
                                List.of(Steps.inject(fault, Episode.NODE), Steps.wait(run.elections(3)))),
                        CHANCE / 3));
            }
            if (!fault.isOutage()) continue;
            // Faults with the same traits mostly stand in for each other.
            boolean isBothWays =
                    fault.parameters().getOrDefault("direction", "both").equals("both");
            boolean isFirstOfSort = isBothWays
                    && sorts.add(
                            fault.kind().definition().facts(fault.parameters()).traits());
            all.add(fault, CHANCE * (isFirstOfSort ? 1 : 0.6) * (fault.endedNanos() >= run.rightNanos() ? 1 : 0.7));
        }
        return all.suggestions;
    }

    private static Fault unaimed(Fault fault) {
        Map<String, String> parameters = new TreeMap<>(fault.parameters());
        parameters.keySet().removeAll(Set.of("links", "groups", CrashParameters.STATE.name()));
        return new Fault(fault.kind(), parameters, fault.targets(), fault.beganNanos(), fault.endedNanos());
    }

    private void add(Fault fault, double chance) {
        EpisodeStep hit = Steps.inject(fault, Episode.NODE);
        EpisodeStep brief = Steps.wait(run.elections(0.2));
        if (fault.kind().definition().has(FaultTrait.ENDS_PROCESS)) {
            add(
                    "all nodes",
                    chance,
                    new Target.Any(),
                    Steps.writes(SOME_WRITES, run),
                    Steps.inject(fault, new Target.All()));
        }
        if (run.nodes().size() < 2) return;
        add(
                "a node that lags",
                chance,
                run.hasRoles() ? new Target.Follower() : new Target.Any(),
                hit,
                Steps.writes(run.lagWrites(), run));
        if (!run.hasRoles()) {
            add("any node", chance, new Target.Any(), hit, Steps.wait(run.elections(3)));
            return;
        }
        EpisodeStep election = Steps.election(Episode.PEERS, run);
        add("the leader", 1.2 * chance, LEADER, hit, election, Steps.writes(SOME_WRITES, run));
        add("the leader, briefly", 0.6 * chance, LEADER, hit, brief);
        add(
                "two leaders in a row",
                0.7 * chance,
                LEADER,
                hit,
                election,
                Steps.writes(2, run),
                hit,
                Steps.heal(fault),
                election,
                Steps.writes(SOME_WRITES, run));
        // Without other writes, the second leader's log stays shorter than what the first one had taken.
        add(
                "two leaders, quietly",
                0.7 * chance,
                LEADER,
                hit,
                brief,
                new EpisodeStep.Pacing(true),
                election,
                Steps.writes(2, run),
                hit,
                Steps.heal(fault),
                election,
                Steps.writes(SOME_WRITES, run));
    }

    private void add(String origin, double chance, Target node, EpisodeStep... steps) {
        Episode episode = Steps.episode(node, List.of(steps));
        suggestions.add(new Suggestion(origin, episode, chance));
        run.condition()
                .ifPresent(condition ->
                        suggestions.add(new Suggestion(origin, EpisodeEdits.under(condition, episode), chance)));
    }
}
