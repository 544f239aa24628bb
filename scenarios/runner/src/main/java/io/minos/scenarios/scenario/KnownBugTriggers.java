package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.profile.BugDescription;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes out of a scenario the parts of its load that, by the store's profile, trigger known bugs. */
public final class KnownBugTriggers {
    private static final String COMPACTION = "compactEvery";
    private static final double HELD_BACK_RATE = 2_000;

    private final List<BugDescription> bugs;

    /** Creates the triggers of a built-in store. */
    public KnownBugTriggers(String store, String version) {
        this(StoreProfile.bundled(store).orElse(StoreProfile.EMPTY), store, version);
    }

    private KnownBugTriggers(StoreProfile profile, String store, String version) {
        bugs = profile.knownBugs(store).stream()
                .filter(bug -> bug.isIn(version))
                .toList();
    }

    public static KnownBugTriggers of(StoreProgram program) {
        StoreProfile profile = ProgramProfile.of(program.profile()).judging(program.name());
        return new KnownBugTriggers(profile, program.name(), program.version());
    }

    /** @param profile the store's profile as a history keeps it */
    public static KnownBugTriggers of(Optional<JsonNode> profile, String store, String version) {
        return profile.map(copy -> new KnownBugTriggers(StoreProfile.ofCopy(copy), store, version))
                .orElseGet(() -> new KnownBugTriggers(store, version));
    }

    /** Returns the parameters of the scenario that trigger a bug of this version, each with the reason. */
    public Map<String, String> in(Scenario scenario) {
        Map<String, String> triggers = new LinkedHashMap<>();
        for (BugDescription description : bugs) {
            String bug = description.bug().name();
            for (String trigger : description.triggers()) {
                if (!without(scenario, List.of(trigger)).equals(scenario)) {
                    triggers.merge(trigger, "triggers " + bug, (others, ignored) -> others + " and " + bug);
                }
            }
        }
        return triggers;
    }

    /** Returns the scenario with these parameters turned off. */
    public static Scenario without(Scenario scenario, Collection<String> triggers) {
        List<WorkloadDefinition> workloads = scenario.workloads().stream()
                .map(workload -> Components.changed(
                        (Record) workload,
                        (name, value) -> value instanceof Boolean && triggers.contains(workload.kind() + "." + name)
                                ? false
                                : value))
                .map(changed -> (WorkloadDefinition) changed)
                .toList();
        // Only watches are hit by the bugs that compactions trigger.
        boolean compacts = !triggers.contains(COMPACTION)
                || scenario.workloads(WatchWorkload.class).findAny().isEmpty();
        return scenario.with(
                Map.of("workloads", workloads, COMPACTION, compacts ? scenario.compactEvery() : Duration.ZERO));
    }

    /**
     * Returns the scenario without the requests that make the members of this version diverge for good. A single member
     * diverges from its own past if a fault restarts it: it replays its log as a member that responds to no client.
     */
    public Scenario withoutCorruption(Scenario scenario) {
        List<String> heldBack = bugs.stream()
                .filter(BugDescription::heldBack)
                .flatMap(bug -> bug.triggers().stream())
                .toList();
        return !heldBack.isEmpty()
                        && (scenario.cluster().nodes() > 1
                                || !scenario.allFaults().isEmpty())
                ? without(scenario, heldBack)
                : scenario;
    }

    /** Returns the load that sends what {@link #withoutCorruption} has left out: the workloads api and auth alone, at every node. */
    public static Scenario heldBackLoad(Scenario scenario) {
        List<WorkloadDefinition> workloads = scenario.workloads().stream()
                .filter(workload -> List.of("api", "auth").contains(workload.kind()))
                .toList();
        return scenario.with(Map.of(
                "workloads",
                workloads,
                "rate",
                HELD_BACK_RATE,
                "concurrency",
                2 * scenario.cluster().nodes(),
                COMPACTION,
                Duration.ZERO));
    }
}
