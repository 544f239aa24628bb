package io.minos.scenarios.scenario;

import io.minos.checker.known.KnownBugs;
import io.minos.checker.workload.WorkloadDefinition;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Knows which parts of a load trigger which known bugs, and takes them out of a scenario. */
public final class KnownBugTriggers {
    private static final String DIVERGENCE = "etcd issue 18667";
    private static final String COMPACTION = "compactEvery";
    private static final double HELD_BACK_RATE = 2_000;
    /** For each bug, the parameters without which it cannot happen. Other bugs need only faults and ordinary requests. */
    private static final Map<String, List<String>> TRIGGERS = Map.of(
            DIVERGENCE, List.of("api.revisionsInWrites", "auth.rangesInWrites"),
            "etcd issue 22445", List.of("api.putAndDelete"),
            "etcd issue 21694", List.of("maintenance.updateLearners"),
            "etcd issue 20221", List.of("watch.future"),
            "etcd issue 15220", List.of("watch.askProgress"),
            "etcd pull request 20693", List.of("watch.negative"),
            "etcd issue 18089", List.of(COMPACTION),
            "etcd issue 19179", List.of(COMPACTION),
            "etcd issue 17529", List.of(COMPACTION));

    private final List<String> bugs;

    public KnownBugTriggers(String store, String version) {
        bugs = KnownBugs.of(store, version).names();
    }

    /** Returns the parameters of the scenario that trigger a bug of this version, each with the reason. */
    public Map<String, String> in(Scenario scenario) {
        Map<String, String> triggers = new LinkedHashMap<>();
        for (String bug : bugs) {
            for (String trigger : TRIGGERS.getOrDefault(bug, List.of())) {
                if (!without(scenario, List.of(trigger)).equals(scenario)) {
                    triggers.merge(trigger, "triggers " + bug, (others, ignored) -> others + " and " + bug);
                }
            }
        }
        return triggers;
    }

    /** Returns the scenario with these parameters turned off. */
    public static Scenario without(Scenario scenario, Collection<String> triggers) {
        List<Workload> workloads = scenario.definitions().stream().map(workload -> Components.changed((Record) workload,
                (name, value) -> triggers.contains(workload.kind() + "." + name) ? false : value))
                .map(changed -> Workload.of((WorkloadDefinition) changed)).toList();
        // Only watches are hit by the bugs that compactions trigger.
        boolean compacts = !triggers.contains(COMPACTION) || scenario.workloads(Workload.Watch.class).findAny().isEmpty();
        return scenario.with(Map.of("workloads", workloads, COMPACTION, compacts ? scenario.compactEvery() : Duration.ZERO));
    }

    /**
     * Returns the scenario without the requests that make the members of this version diverge for good. A single member
     * diverges from its own past if a fault restarts it: it replays its log as a member that responds to no client.
     */
    public Scenario withoutCorruption(Scenario scenario) {
        return bugs.contains(DIVERGENCE) && (scenario.cluster().nodes() > 1 || !scenario.faults().isEmpty())
                ? without(scenario, Objects.requireNonNull(TRIGGERS.get(DIVERGENCE))) : scenario;
    }

    /** Returns the load that sends what {@link #withoutCorruption} has left out: the workloads api and auth alone, at every node. */
    public static Scenario heldBackLoad(Scenario scenario) {
        List<Workload> workloads = scenario.workloads().stream()
                .filter(workload -> List.of("api", "auth").contains(workload.kind())).toList();
        return scenario.with(Map.of("workloads", workloads, "rate", HELD_BACK_RATE,
                "concurrency", 2 * scenario.cluster().nodes(), COMPACTION, Duration.ZERO));
    }
}
