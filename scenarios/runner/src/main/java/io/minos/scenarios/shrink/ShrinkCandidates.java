package io.minos.scenarios.shrink;

import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.Connections;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioValidator;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.scenario.section.StoreAge;
import java.time.Duration;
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

    static final String EMPTY_STORE = "an empty store";

    private static final Duration LOAD_MIN = Duration.ofSeconds(3);
    private static final Duration FAULT_MIN = Duration.ofMillis(500);
    /** The load that is left before, between and after the faults. */
    private static final Duration MARGIN = Duration.ofSeconds(2);

    private final Scenario scenario;
    private final double weight;
    private final Observation observed;
    private final Map<Scenario, Variant> candidates = new LinkedHashMap<>();

    private ShrinkCandidates(Scenario scenario, Observation observed) {
        this.scenario = scenario;
        this.weight = ScenarioSize.weight(scenario);
        this.observed = observed;
    }

    /**
     * @param observed a failing run of the scenario
     * @param optionalFlags see {@link GuaranteeBounds#optionalFlags}
     */
    static List<Variant> of(Scenario scenario, Observation observed, List<Set<String>> optionalFlags) {
        var all = new ShrinkCandidates(scenario, observed);
        all.addYoungerStore();
        all.addFromEvidence();
        all.addAllAtOnce(optionalFlags);
        all.addFewerEpisodes();
        all.addFewerShapes();
        all.addBlind(optionalFlags);
        return List.copyOf(all.candidates.values());
    }

    /** A scenario that ages its own store needs no file beside it, and no files that other settings have made. */
    private void addYoungerStore() {
        add(EMPTY_STORE, 0.6, List.of(scenario.withAged(false)));
        if (scenario.aged()) add("a store aged within the run", 0.7, List.of(scenario.withAge(StoreAge.AGED_IN_RUN)));
    }

    private void addFromEvidence() {
        add(
                "only the workloads involved",
                0.8,
                withInvolvedWorkloads(scenario, observed).stream().toList());
        observed.seen()
                .filter(any -> scenario.episodes().isEmpty() && !scenario.hasStorm())
                .ifPresent(seen -> add("only the time until the violation", 0.8, lasting(scenario, seen.plus(MARGIN))));
    }

    static Optional<Scenario> withInvolvedWorkloads(Scenario scenario, Observation observed) {
        List<WorkloadDefinition> involved = scenario.workloads().stream()
                .filter(workload -> observed.workloads().contains(workload.kind()))
                .toList();
        return ScenarioReductions.with(scenario, "workloads", Stream.of(involved)).stream()
                .findFirst();
    }

    /** Most bugs need none of the extras, and one run can show that. */
    private void addAllAtOnce(List<Set<String>> optionalFlags) {
        Scenario small = withInvolvedWorkloads(scenario, observed).orElse(scenario);
        if (!observed.shapes().isEmpty()) small = small.withShapes(Optional.of(List.of()));
        small = ScenarioReductions.withCluster(small, "connections", Connections.DEFAULT).stream()
                .findFirst()
                .orElse(small);
        small = ScenarioReductions.noCompaction(small).stream().findFirst().orElse(small);
        add("a plain load", 0.7, List.of(small));
        if (scenario.hasStorm()) return;
        small = ScenarioReductions.changed(
                small,
                Map.of(
                        "concurrency",
                        Math.min(scenario.concurrency(), 2 * scenario.cluster().nodes())));
        add("a plain load with few clients", 0.6, List.of(small));
        add(
                "a plain load and no settings",
                0.4,
                ScenarioReductions.withoutFlags(
                        small, optionalFlags.stream().flatMap(Set::stream).toList()));
    }

    private void addFewerEpisodes() {
        List<Episode> all = scenario.episodes();
        for (List<Episode> kept : ScenarioReductions.complements(all)) {
            if (!kept.isEmpty()) {
                add("fewer episodes", 0.2 + 0.4 * kept.size() / all.size(), List.of(scenario.withEpisodes(kept)));
            }
        }
    }

    /** A scenario that lists no shapes has all that its store accepts. Most bugs need one shape, or none. */
    private void addFewerShapes() {
        List<String> shapes = observed.shapes();
        if (shapes.isEmpty()) return;
        add("no shapes", 0.75, List.of(scenario.withShapes(Optional.of(List.of()))));
        for (List<String> half :
                List.of(shapes.subList(0, shapes.size() / 2), shapes.subList(shapes.size() / 2, shapes.size()))) {
            add("fewer shapes", 0.6, List.of(scenario.withShapes(Optional.of(half))));
        }
        // The size of values reaches more code than any other shape.
        shapes.stream()
                .filter(shape -> shape.endsWith("B-values"))
                .forEach(size ->
                        add("only large values", 0.5, List.of(scenario.withShapes(Optional.of(List.of(size))))));
    }

    private void addBlind(List<Set<String>> optionalFlags) {
        for (Scenario fewer : ScenarioReductions.fewerFaults(scenario)) {
            double kept = (double) fewer.faults().size() / scenario.faults().size();
            add("fewer faults", 0.2 + 0.4 * kept, List.of(fewer));
        }
        for (Scenario fewer : ScenarioReductions.fewerWorkloads(scenario)) {
            WorkloadDefinition dropped = scenario.workloads().stream()
                    .filter(each -> !fewer.workloads().contains(each))
                    .findFirst()
                    .orElseThrow();
            // Another workload's writes may do as well, but nothing stands in for the watches that showed it.
            if (!observed.workloads().contains(dropped.kind())) {
                add("fewer workloads", 0.6, List.of(fewer));
            } else if (!(dropped instanceof WatchWorkload)) {
                add("fewer workloads", 0.2, List.of(fewer));
            }
        }
        if (observed.workloads().isEmpty()) {
            add(
                    "a single workload",
                    0.3,
                    ScenarioReductions.with(
                            scenario, "workloads", scenario.workloads().stream().map(List::of)));
        }
        ScenarioReductions.fewerNodes(scenario).stream()
                .flatMap(ShrinkCandidates::aimed)
                .forEach(fewer -> add("fewer nodes", fewer.cluster().nodes() > 1 ? 0.6 : 0.15, List.of(fewer)));
        addShorter();
        for (List<Set<String>> kept : ScenarioReductions.complements(optionalFlags)) {
            add(
                    "fewer settings",
                    0.5,
                    ScenarioReductions.withoutFlags(
                            scenario,
                            optionalFlags.stream()
                                    .filter(group -> !kept.contains(group))
                                    .flatMap(Set::stream)
                                    .toList()));
        }
        add("no compaction", 0.6, ScenarioReductions.noCompaction(scenario));
        add("no search for leaks", 0.6, ScenarioReductions.with(scenario, "leaks", Stream.of(false)));
        add("one heal for all nodes", 0.6, ScenarioReductions.with(scenario, "majorityFirst", Stream.of(false)));
        add("plain connections", 0.8, ScenarioReductions.withCluster(scenario, "connections", Connections.DEFAULT));
        add("plainer workloads", 0.5, ScenarioReductions.otherWorkloads(scenario, PlainWorkloads::variants));
        add(
                "smaller workloads",
                0.4,
                ScenarioReductions.otherWorkloads(
                        scenario,
                        workload -> PlainWorkloads.stepsToSmallest(workload) > 0
                                ? Stream.of(workload.smaller())
                                : Stream.empty()));
        if (scenario.hasStorm()) return; // Only a heavy load meets the moments that a storm brings about.
        add("the usual rate", 0.5, ScenarioReductions.with(scenario, "rate", Stream.of(USUAL_RATE)));
        // With fewer clients than nodes, it would be luck whether the node that matters has one.
        int nodes = scenario.cluster().nodes();
        add(
                "fewer clients",
                0.5,
                ScenarioReductions.with(
                        scenario, "concurrency", Stream.of(nodes, Math.max(nodes, scenario.concurrency() / 2))));
    }

    private void addShorter() {
        // A storm ends at its violation anyway, and the load after episodes is short.
        if (scenario.hasStorm() || !scenario.episodes().isEmpty()) return;
        add(
                "a shorter load",
                0.4,
                lasting(scenario, scenario.duration().dividedBy(2)).stream()
                        .filter(shorter -> shorter.faults().equals(scenario.faults()))
                        .toList());
        add(
                "a shorter load",
                0.3,
                lasting(scenario, scenario.duration().dividedBy(4)).stream()
                        .filter(shorter -> shorter.faults().equals(scenario.faults()))
                        .toList());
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
        boolean needsPeers = scenario.faultKinds().stream()
                .anyMatch(kind -> kind.definition().needsPeers());
        List<Episode> episodes = scenario.episodes().stream()
                .map(episode -> new Episode(
                        episode.name(),
                        new Target.Any(),
                        episode.retargeted(any -> Episode.NODE).steps(),
                        episode.optional(),
                        episode.repeat()))
                .toList();
        boolean awaitsPeers = episodes.stream()
                .flatMap(episode -> episode.steps(EpisodeStep.Await.class))
                .anyMatch(await ->
                        await.among().equals(Episode.PEERS) || await.among().equals(Episode.PEER));
        return needsPeers || awaitsPeers
                ? Stream.empty()
                : Stream.of(scenario.withEpisodes(episodes)
                        .withFaults(scenario.faults().stream()
                                .map(fault -> ScenarioReductions.changed(fault, Map.of("target", new Target.All())))
                                .toList())
                        .withoutLeader());
    }

    /** Returns the scenario with a load of whole seconds, never a longer one, whose faults end with it. */
    static List<Scenario> lasting(Scenario scenario, Duration time) {
        Duration whole = ObservedFaults.max(
                LOAD_MIN, Duration.ofSeconds(time.plusMillis(999).toSeconds()));
        Duration load = whole.compareTo(scenario.duration()) < 0 ? whole : scenario.duration();
        List<FaultSpec> faults = scenario.faults().stream()
                .filter(fault -> fault.trigger().first().compareTo(load) < 0)
                .map(fault -> fault.trigger() instanceof Trigger.After after
                                && after.delay().plus(fault.duration()).compareTo(load) > 0
                        ? ScenarioReductions.changed(fault, Map.of("duration", load.minus(after.delay())))
                        : fault)
                .toList();
        return ScenarioReductions.copy(scenario, Map.of("duration", load, "faults", faults)).stream()
                .toList();
    }

    private void add(String step, double chance, List<Scenario> scenarios) {
        for (Scenario smaller : scenarios) {
            if (ScenarioSize.weight(smaller) < weight && isValid(smaller) && GuaranteeBounds.hold(scenario, smaller)) {
                candidates.merge(
                        smaller,
                        new Variant(step, smaller, chance, Variant.Kinship.CUT),
                        (one, other) -> other.chance() > one.chance() ? other : one);
            }
        }
    }

    static boolean isValid(Scenario scenario) {
        try {
            ScenarioValidator.checked(scenario, scenario.name());
            return scenario.allFaults().stream()
                    .allMatch(fault -> fault.target()
                            .missingGroup(scenario.cluster().nodes())
                            .isEmpty());
        } catch (ScenarioException contradiction) {
            return false;
        }
    }
}
