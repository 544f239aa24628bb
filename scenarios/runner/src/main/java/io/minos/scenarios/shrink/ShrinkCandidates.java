package io.minos.scenarios.shrink;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.Connections;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioValidator;
import io.minos.scenarios.scenario.Workload;
import io.minos.scenarios.scenario.internal.Episode;
import io.minos.scenarios.scenario.internal.EpisodeStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the smaller scenarios that are worth a real run, each with a guess of how likely it keeps the violation. */
final class ShrinkCandidates {
    /** A lower rate than the default would only make a race rarer. */
    static final double USUAL_RATE = 200;

    private static final Duration LOAD_MIN = Duration.ofSeconds(3);
    private static final Duration FAULT_MIN = Duration.ofMillis(500);
    /** The load that is left before, between and after the faults. */
    private static final Duration MARGIN = Duration.ofSeconds(2);

    /**
     * @param step what it leaves out, in words
     * @param chance that it still has the violation's cause, from 0 to 1; a guess that only orders the attempts
     * @param gain by how much its {@linkplain ScenarioSize#weight weight} is lower
     */
    record Candidate(String step, Scenario scenario, double chance, double gain) {}

    private final Scenario scenario;
    private final double weight;
    private final Observation observed;
    private final Map<Scenario, Candidate> candidates = new LinkedHashMap<>();

    private ShrinkCandidates(Scenario scenario, Observation observed) {
        this.scenario = scenario;
        this.weight = ScenarioSize.weight(scenario);
        this.observed = observed;
    }

    /**
     * @param observed a failing run of the scenario
     * @param optionalFlags see {@link GuaranteeBounds#optionalFlags}
     */
    static List<Candidate> of(Scenario scenario, Observation observed, List<Set<String>> optionalFlags) {
        var all = new ShrinkCandidates(scenario, observed);
        all.addFromEvidence();
        all.addFewerEpisodes();
        all.addBlind(optionalFlags);
        return List.copyOf(all.candidates.values());
    }

    private void addFromEvidence() {
        add("only the workloads involved", 0.8, withInvolvedWorkloads(scenario, observed).stream().toList());
        observed.seen().filter(any -> scenario.episodes().isEmpty() && !scenario.hasStorm())
                .ifPresent(seen -> add("only the time until the violation", 0.8, lasting(scenario, seen.plus(MARGIN))));
    }

    static Optional<Scenario> withInvolvedWorkloads(Scenario scenario, Observation observed) {
        List<Workload> involved = scenario.workloads().stream()
                .filter(workload -> observed.workloads().contains(workload.kind())).toList();
        return ScenarioReductions.with(scenario, "workloads", Stream.of(involved)).stream().findFirst();
    }

    /** Steps go only from the last episodes that are left. A step that waits for a sign stays, to aim the next one. */
    private void addFewerEpisodes() {
        List<Episode> all = scenario.episodes();
        for (List<Episode> kept : ScenarioReductions.complements(all)) {
            add("fewer episodes", 0.2 + 0.4 * kept.size() / all.size(), List.of(scenario.withEpisodes(kept)));
        }
        for (int index = 0; index < all.size() && all.size() <= 2; index++) {
            Episode episode = all.get(index);
            for (List<EpisodeStep> steps : ScenarioReductions.complements(episode.steps())) {
                List<Episode> changed = new ArrayList<>(all);
                changed.set(index, episode.with(steps));
                if (!steps.isEmpty() && changed.get(index).states().equals(episode.states())) {
                    add("fewer steps", 0.35, List.of(scenario.withEpisodes(changed)));
                }
            }
        }
    }

    private void addBlind(List<Set<String>> optionalFlags) {
        for (Scenario fewer : ScenarioReductions.fewerFaults(scenario)) {
            double kept = (double) fewer.faults().size() / scenario.faults().size();
            add("fewer faults", 0.2 + 0.4 * kept, List.of(fewer));
        }
        for (Scenario fewer : ScenarioReductions.fewerWorkloads(scenario)) {
            Workload dropped = scenario.workloads().stream().filter(each -> !fewer.workloads().contains(each))
                    .findFirst().orElseThrow();
            // Another workload's writes may do as well, but nothing stands in for the watches that showed it.
            if (!observed.workloads().contains(dropped.kind())) {
                add("fewer workloads", 0.6, List.of(fewer));
            } else if (!(dropped instanceof Workload.Watch)) {
                add("fewer workloads", 0.2, List.of(fewer));
            }
        }
        if (observed.workloads().isEmpty()) {
            add("a single workload", 0.3,
                    ScenarioReductions.with(scenario, "workloads", scenario.workloads().stream().map(List::of)));
        }
        add("fewer nodes", 0.35,
                ScenarioReductions.fewerNodes(scenario).stream().flatMap(ShrinkCandidates::aimed).toList());
        addShorter();
        for (List<Set<String>> kept : ScenarioReductions.complements(optionalFlags)) {
            add("fewer settings", 0.5, ScenarioReductions.withoutFlags(scenario,
                    optionalFlags.stream().filter(group -> !kept.contains(group)).flatMap(Set::stream).toList()));
        }
        List<String> shapes = scenario.shapes().orElse(List.of());
        if (!shapes.isEmpty()) {
            int half = shapes.size() / 2;
            add("no shapes", 0.8, List.of(scenario.withShapes(Optional.of(List.of()))));
            add("fewer shapes", 0.4, Stream.of(shapes.subList(0, half), shapes.subList(half, shapes.size()))
                    .filter(any -> half > 0).map(kept -> scenario.withShapes(Optional.of(kept))).toList());
        }
        add("no compaction", 0.6, ScenarioReductions.noCompaction(scenario));
        add("no search for leaks", 0.6, ScenarioReductions.with(scenario, "leaks", Stream.of(false)));
        add("one heal for all nodes", 0.6, ScenarioReductions.with(scenario, "majorityFirst", Stream.of(false)));
        add("plain connections", 0.8, ScenarioReductions.withCluster(scenario, "connections", Connections.DEFAULT));
        add("plainer workloads", 0.5, ScenarioReductions.otherWorkloads(scenario, PlainWorkloads::variants));
        add("smaller workloads", 0.4, ScenarioReductions.otherWorkloads(scenario, workload ->
                PlainWorkloads.stepsToSmallest(workload) > 0 ? Stream.of(workload.smaller()) : Stream.empty()));
        if (scenario.hasStorm()) return; // Only a heavy load meets the moments that a storm brings about.
        add("the usual rate", 0.5, ScenarioReductions.with(scenario, "rate", Stream.of(USUAL_RATE)));
        // With fewer clients than nodes, it would be luck whether the node that matters has one.
        int nodes = scenario.cluster().nodes();
        add("fewer clients", 0.5, ScenarioReductions.with(scenario, "concurrency",
                Stream.of(nodes, Math.max(nodes, scenario.concurrency() / 2))));
    }

    private void addShorter() {
        if (scenario.hasStorm()) return; // A storm ends at its violation anyway.
        add("a shorter load", 0.4, lasting(scenario, scenario.duration().dividedBy(2)).stream()
                .filter(shorter -> shorter.faults().equals(scenario.faults())).toList());
        add("a shorter load", 0.3, lasting(scenario, scenario.duration().dividedBy(4)).stream()
                .filter(shorter -> shorter.faults().equals(scenario.faults())).toList());
        if (scenario.faults().isEmpty()) {
            return;
        } else if (!ObservedFaults.areTimed(scenario.faults())) {
            add("shorter faults", 0.3, ScenarioReductions.shorterFaults(scenario, FAULT_MIN));
            return;
        }
        add("less time around the faults", 0.6, tight(scenario, MARGIN));
        add("less time around the faults", 0.4, tight(scenario, MARGIN.dividedBy(2)));
        for (Scenario shorter : ScenarioReductions.shorterFaults(scenario, FAULT_MIN)) {
            add("shorter faults", 0.3, List.of(shorter));
            add("shorter faults", 0.25, tight(shorter, MARGIN));
        }
    }

    static List<Scenario> tight(Scenario scenario, Duration margin) {
        List<FaultSpec> moved = ObservedFaults.withGapsOf(margin, scenario.faults());
        return lasting(scenario.withFaults(moved), ObservedFaults.end(moved).plus(margin));
    }

    /** A single node has no peers and no followers, so the faults that are left hit that node. */
    private static Stream<Scenario> aimed(Scenario scenario) {
        if (scenario.cluster().nodes() > 1) {
            return Stream.of(scenario);
        }
        boolean needsPeers = scenario.faultKinds().stream().anyMatch(kind -> kind.definition().needsPeers());
        return needsPeers ? Stream.empty() : Stream.of(scenario.withFaults(scenario.faults().stream()
                .map(fault -> ScenarioReductions.changed(fault, Map.of("target", new Target.All()))).toList())
                .withoutLeader());
    }

    /** Returns the scenario with a load of whole seconds, never a longer one, whose faults end with it. */
    static List<Scenario> lasting(Scenario scenario, Duration time) {
        Duration whole = ObservedFaults.max(LOAD_MIN, Duration.ofSeconds(time.plusMillis(999).toSeconds()));
        Duration load = whole.compareTo(scenario.duration()) < 0 ? whole : scenario.duration();
        List<FaultSpec> faults = scenario.faults().stream()
                .filter(fault -> fault.trigger().first().compareTo(load) < 0)
                .map(fault -> fault.trigger() instanceof Trigger.After after
                        && after.delay().plus(fault.duration()).compareTo(load) > 0
                        ? ScenarioReductions.changed(fault, Map.of("duration", load.minus(after.delay()))) : fault)
                .toList();
        return ScenarioReductions.copy(scenario, Map.of("duration", load, "faults", faults)).stream().toList();
    }

    private void add(String step, double chance, List<Scenario> scenarios) {
        for (Scenario smaller : scenarios) {
            double gain = weight - ScenarioSize.weight(smaller);
            // The experiment has settled the kinds of fault.
            if (gain > 0 && FaultSelection.kinds(smaller).equals(FaultSelection.kinds(scenario))
                    && isValid(smaller) && GuaranteeBounds.hold(scenario, smaller)) {
                candidates.merge(smaller, new Candidate(step, smaller, chance, gain),
                        (one, other) -> other.chance() > one.chance() ? other : one);
            }
        }
    }

    static boolean isValid(Scenario scenario) {
        try {
            ScenarioValidator.checked(scenario, scenario.name());
            return scenario.allFaults().stream()
                    .allMatch(fault -> fault.target().missingGroup(scenario.cluster().nodes()).isEmpty());
        } catch (ScenarioException contradiction) {
            return false;
        }
    }
}
