package io.minos.scenarios.hunt.draw;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.profile.StateCause;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromOffer;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.plan.Lack;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.section.StorePace;
import io.minos.scenarios.scenario.section.StormTable;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The store that scenarios are drawn for, in the place where it runs.
 *
 * @param nodeCounts those that the scenario's file allows; empty if there is no file, and the scenario only names the store
 * @param program empty for a Maelstrom program
 * @param version the program's, which is asked only once because that may start a process
 */
record Subject(
        Scenario scenario,
        List<Integer> nodeCounts,
        Optional<StoreProgram> program,
        String version,
        Offer offer,
        StorePace pace) {
    /** Maelstrom's own tests have these. Its programs need not keep their state, so others are drawn only if named. */
    private static final Set<FaultKind> OF_MAELSTROM = EnumSet.of(
            FaultKind.PARTITION, FaultKind.PARTITION_ONE_WAY, FaultKind.FLAPPING, FaultKind.LATENCY, FaultKind.PAUSE);

    private static final long ELECTION_MIN_MILLIS = 150;

    /** @throws ScenarioException if the store cannot be started here */
    static Subject of(Scenario scenario, List<Integer> nodeCounts) {
        Scenario.Cluster cluster = scenario.cluster();
        if (cluster.isMaelstrom()) {
            return new Subject(scenario, nodeCounts, Optional.empty(), "", new MaelstromOffer(), StorePace.UNKNOWN);
        } else if (cluster.target().endpoints().isPresent()) {
            throw new ScenarioException("scenarios can be drawn only for nodes that Minos starts");
        }
        try {
            StoreProgram program = Stores.program(cluster.target().toString());
            Scenario sized = program.isSingleNode() ? scenario.onFirstNode() : scenario;
            return new Subject(
                    sized,
                    nodeCounts,
                    Optional.of(program),
                    program.version(),
                    Plan.offer(scenario.name(), sized.cluster(), program, true),
                    StorePace.UNKNOWN);
        } catch (IOException e) {
            throw new ScenarioException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the sizes of cluster to draw from. One that is listed twice is twice as likely. */
    List<Integer> sizes() {
        Scenario.Cluster cluster = scenario.cluster();
        if (nodeCounts.size() == 1
                || (nodeCounts.isEmpty() && cluster.nodes() == 1)
                || program.filter(StoreProgram::isSingleNode).isPresent()
                || cluster.hosts().filter(hosts -> !hosts.areNamespaces()).isPresent()) {
            return List.of(cluster.nodes());
        } else if (nodeCounts.isEmpty()) {
            return isStateless() ? List.of(1, 1, 2, 2, 2, 2, 2, 3) : List.of(1, 3, 3, 3, 3, 3, 3, 5);
        }
        return nodeCounts;
    }

    /** Returns the store's time scale, by which faults are timed: how long its nodes wait for a silent leader. */
    long electionMillis() {
        // An election takes about one and a half timeouts. A store without leaders goes on at once.
        return statedElection()
                .map(Duration::toMillis)
                .orElse(
                        pace.electionMillis() == 0
                                ? StormTable.USUAL_ELECTION.toMillis()
                                : Math.max(ELECTION_MIN_MILLIS, pace.electionMillis() * 2 / 3));
    }

    /** The profile's timeout goes before the measured one, because it follows the drawn flags. */
    Optional<Duration> statedElection() {
        return program.flatMap(store -> store.electionTimeout(scenario.cluster().flags()));
    }

    /** Returns what brings about each state of the store's profile. */
    Map<String, StateCause> causes() {
        Map<String, StateCause> causes = new TreeMap<>();
        program.ifPresent(store -> ProgramProfile.of(store.profile())
                .whole()
                .states(store.name(), version)
                .forEach((name, sign) -> sign.cause().ifPresent(cause -> causes.put(name, cause))));
        return causes;
    }

    long startMillis() {
        return program.map(store -> store.startTime().toMillis())
                .filter(stated -> stated > 0)
                .orElse(pace.restartMillis());
    }

    /** Returns whether the clients are Minos's own, which can repeat their load and probe single nodes. */
    boolean generatesLoad() {
        return program.isPresent() && !hasTestCommands();
    }

    boolean isAvailableWithMajority() {
        return scenario.majorityFirst()
                || (generatesLoad()
                        && ProgramProfile.of(program.orElseThrow().profile()).isAvailableWithMajority());
    }

    List<WorkloadDefinition> ownWorkloads() {
        return nodeCounts.isEmpty() ? List.of() : scenario.workloads();
    }

    /** The hunt's own storms stand in for the plain kinds of the file's storm. */
    List<FaultSpec> ownFaults() {
        return nodeCounts.isEmpty()
                ? List.of()
                : scenario.faults().stream()
                        .filter(fault ->
                                !fault.isOfStorm() || !fault.parameters().isEmpty())
                        .toList();
    }

    /** Returns the kinds of workload in the store's default scenario, if its profile names one. */
    Set<String> typicalWorkloads() {
        return program.flatMap(store -> ProgramProfile.of(store.profile()).scenario()).stream()
                .flatMap(name -> Catalogue.scenario(name).workloads().stream())
                .map(WorkloadDefinition::kind)
                .collect(Collectors.toSet());
    }

    /** Returns the file's workloads, and every other kind that hunts draw. */
    List<WorkloadDefinition> workloads() {
        if (hasTestCommands()) {
            return ownWorkloads();
        }
        Map<String, WorkloadDefinition> byKind = new LinkedHashMap<>();
        ScenarioFile.workloads().stream()
                .filter(workload -> workload.huntDraw().chance() > 0)
                .forEach(workload -> byKind.put(workload.kind(), workload));
        ownWorkloads().forEach(workload -> byKind.put(workload.kind(), workload));
        return List.copyOf(byKind.values());
    }

    /** Test commands may model the whole store, so a hunt adds no writes of its own to them. */
    boolean hasTestCommands() {
        return ownWorkloads().stream().anyMatch(workload -> workload instanceof TestCommandsWorkload);
    }

    boolean hasBackends() {
        return program.filter(store -> store.backends(1) > 0).isPresent();
    }

    boolean isStateless() {
        return program.map(ClusterShape::of).filter(ClusterShape::isStateless).isPresent();
    }

    Offer offer(int nodes) {
        return nodes == 1 && !hasBackends() ? Plan.SINGLE_NODE.and(offer) : offer;
    }

    /** Returns the scenario's promises or, if it states none, those that the store documents. */
    Guarantees promises() {
        return scenario.promises().stated()
                ? scenario.promises()
                : program.map(store ->
                                store.documentedPromises(scenario.cluster().flags()))
                        .orElse(Guarantees.UNSTATED);
    }

    /** A single node has no replicas, so their check could never pass. */
    Guarantees promises(int nodes) {
        return nodes == 1 && promises().replicas().isPresent() ? promises().withReplicas(Optional.empty()) : promises();
    }

    /** Returns the same store with these flags, on which its guarantees may depend. */
    Subject with(Map<String, String> flags) {
        return new Subject(scenario.withFlags(flags), nodeCounts, program, version, offer, pace);
    }

    /** Returns the store's ranges, without those of which the scenario has set a flag. */
    List<SettingRange> settings() {
        Set<String> fixed = scenario.cluster().flags().keySet();
        return program.map(StoreProgram::settingRanges).orElse(List.of()).stream()
                .filter(range -> range.choices().stream()
                        .flatMap(choice -> choice.keySet().stream())
                        .noneMatch(flag -> fixed.contains(flag) || fixed.contains("experimental-" + flag)))
                .toList();
    }

    private boolean survives(FaultKind kind) {
        return scenario.promises().survives().contains(kind.text())
                || program.filter(store ->
                                ProgramProfile.of(store.profile()).survives().contains(kind.text()))
                        .isPresent();
    }

    /** Returns why a cluster of this size cannot have the fault, or must not. */
    Optional<String> whyNot(FaultKind kind, int nodes) {
        Optional<String> lack = offer(nodes).lacks(kind).map(Lack::reason);
        if (lack.isPresent()) {
            return lack;
        } else if (!promises().covers(kind.text())) {
            return Optional.of("is not covered by the store's guarantees");
        } else if (kind.definition()
                        .drawRule()
                        .filter(DrawRule::needsDeclaration)
                        .isPresent()
                && !survives(kind)) {
            return Optional.of("is drawn only if promises.survives or the store's profile lists it");
        } else if (hasTestCommands()
                && Plan.changesKeys(kind)
                && !scenario.faultKinds().contains(kind)) {
            return Optional.of("changes keys, so it is drawn beside test commands only if the scenario file has it");
        } else if (program.isEmpty()
                && !OF_MAELSTROM.contains(kind)
                && !scenario.faultKinds().contains(kind)) {
            return Optional.of("is drawn for a Maelstrom program only if its scenario file has such a fault");
        }
        return Optional.empty();
    }

    /** Returns why the workloads that cannot run here cannot, by kind. */
    Map<String, String> unsupportedWorkloads() {
        Map<String, String> reasons = new TreeMap<>();
        if (program.isEmpty()) {
            workloads().forEach(workload -> reasons.put(workload.kind(), "Maelstrom's workload runs instead"));
        } else {
            reasons.putAll(Plan.of(
                            Scenario.plain(
                                            scenario.name(),
                                            "",
                                            scenario.cluster(),
                                            workloads(),
                                            List.of(),
                                            scenario.duration(),
                                            scenario.rate(),
                                            1,
                                            scenario.timeout(),
                                            Duration.ZERO)
                                    .withPromises(promises()),
                            offer)
                    .skippedWorkloads());
        }
        return reasons;
    }
}
