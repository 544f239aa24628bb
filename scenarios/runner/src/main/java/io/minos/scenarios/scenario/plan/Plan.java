package io.minos.scenarios.scenario.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.F;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.shape.Shapes;
import io.minos.nemesis.canary.Canary;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.Placeholders;
import io.minos.reports.Caveats;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.scenario.Connections;
import io.minos.scenarios.scenario.Endpoints;
import io.minos.scenarios.scenario.KnownBugTriggers;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.scenario.compose.ComposeProgram;
import io.minos.scenarios.scenario.section.StormTable;
import io.minos.scenarios.scenario.shape.RunShapes;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.SimpleStore;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.profile.ProgramProfile;
import io.minos.scenarios.store.support.RunKeys;
import io.minos.scenarios.store.support.StoreRequirements;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A scenario as a cluster will run it. {@link #of} is the only code that compares needs with offers, and this is its
 * policy:
 *
 * <ul>
 *   <li>What the user can supply, such as a program, a privilege or an option, refuses the run.
 *   <li>What the store or the cluster lacks by nature is skipped by name, and the verdict says so. So is a
 *       workload that no check would judge under the store's promises.
 *   <li>A scenario is refused if none of its writing workloads, faults or named checks is left. Only an
 *       existing cluster is also tested without its faults, and the verdict is then no pass.
 * </ul>
 *
 * @param asked the scenario with all its workloads and faults
 * @param scenario what will run
 * @param skippedWorkloads the reason for each, by kind
 * @param skippedFaults the reason for each, by kind
 * @param skippedChecks the reason for each, by name; the judge reports them again with its verdict
 * @param retargeted whether faults for the leader or a follower hit any node, because the store names no leader
 * @param storeLimits a sentence for each limit of the store that has shaped the plan
 * @param repeatRate {@code failed} and {@code runs}, if the scenario's file says how often it failed before a fix
 */
public record Plan(
        Scenario asked,
        Scenario scenario,
        Map<String, String> skippedWorkloads,
        Map<String, String> skippedFaults,
        Map<String, String> skippedChecks,
        boolean retargeted,
        List<String> storeLimits,
        Map<String, Integer> repeatRate) {

    /** What a cluster of one node allows. */
    public static final Offer SINGLE_NODE = new Offer() {
        @Override
        public Optional<Lack> lacks(FaultKind kind) {
            return kind.definition().needsPeers() ? Lack.byNature("needs at least two nodes") : Optional.empty();
        }
    };

    public Plan {
        skippedWorkloads = Collections.unmodifiableMap(new LinkedHashMap<>(skippedWorkloads));
        skippedFaults = Collections.unmodifiableMap(new LinkedHashMap<>(skippedFaults));
        skippedChecks = Collections.unmodifiableMap(new LinkedHashMap<>(skippedChecks));
        storeLimits = List.copyOf(storeLimits);
        repeatRate = Collections.unmodifiableMap(new TreeMap<>(repeatRate));
    }

    /** Creates the plan for a scenario without a repeat rate. */
    public Plan(
            Scenario asked,
            Scenario scenario,
            Map<String, String> skippedWorkloads,
            Map<String, String> skippedFaults,
            Map<String, String> skippedChecks,
            boolean retargeted,
            List<String> storeLimits) {
        this(asked, scenario, skippedWorkloads, skippedFaults, skippedChecks, retargeted, storeLimits, Map.of());
    }

    /** Creates the plan for a store without such limits. */
    public Plan(
            Scenario asked,
            Scenario scenario,
            Map<String, String> skippedWorkloads,
            Map<String, String> skippedFaults,
            Map<String, String> skippedChecks,
            boolean retargeted) {
        this(asked, scenario, skippedWorkloads, skippedFaults, skippedChecks, retargeted, List.of());
    }

    /**
     * Plans a run on nodes that Minos starts, from the offers of the store, the place and the machines there.
     *
     * @param askHosts whether other hosts are asked what they have, which takes a login on each
     * @throws ScenarioException if the run is refused
     */
    public static Plan of(Scenario asked, StoreProgram program, boolean askHosts) {
        List<String> limits =
                new ArrayList<>(program.support().describe().stream().toList());
        if (program instanceof ComposeProgram compose) {
            limits.addAll(compose.remarks());
        }
        boolean shrinks = program.isSingleNode() && asked.cluster().nodes() > 1;
        if (shrinks) {
            limits.add("The store forms no cluster, so it runs on one node and not on "
                    + asked.cluster().nodes() + ".");
        }
        List<Integer> stated = ScenarioFile.nodeCountsOfTarget(asked.cluster().target());
        if (!stated.isEmpty() && !stated.contains(asked.cluster().nodes())) {
            limits.add("The store's file says nodes: " + stated.get(0)
                    + (stated.size() > 1 ? ".." + Collections.max(stated) : "") + ", and this run has "
                    + asked.cluster().nodes() + ".");
        }
        Plan plan = forProgram(shrinks ? asked.onFirstNode() : asked, program, askHosts);
        asked.shapes()
                .map(Shapes::of)
                .map(RunShapes.acceptedBy(program)::missingOf)
                .filter(names -> !names.isEmpty())
                .ifPresent(names -> limits.add("Skipped shapes, which the store does not declare under accepts: "
                        + String.join(", ", names) + "."));
        limits.addAll(undocumentedLevel(plan.scenario, program));
        return new Plan(
                asked,
                DetectedDamage.promisedOnly(plan.scenario, program, limits),
                plan.skippedWorkloads,
                plan.skippedFaults,
                plan.skippedChecks,
                plan.retargeted,
                limits);
    }

    private static Plan forProgram(Scenario asked, StoreProgram program, boolean askHosts) {
        Upgrades.requirePrograms(asked);
        EpisodeNeeds.requireStates(asked, program);
        requireConnections(asked, program);
        if (Place.of(asked.cluster()) != Place.HOSTS) {
            program.missingExecutable().ifPresent(missing -> {
                throw new ScenarioException(asked.name() + ": " + missing);
            });
        }
        Offer offer = offer(asked.name(), asked.cluster(), program, askHosts);
        int backends = program.backends(asked.cluster().nodes());
        Scenario judged = withDocumentedPromises(asked, program)
                .withMajorityFirst(asked.majorityFirst()
                        && asked.cluster().nodes() >= 3
                        && backends == 0
                        && !ClusterShape.of(program).clientRouting()
                        && !ProgramProfile.of(program.profile()).needsAllNodes());
        Duration election = program.electionTimeout(asked.cluster().flags()).orElse(StormTable.USUAL_ELECTION);
        judged = judged.withFaults(judged.faults().stream()
                .map(fault -> StormTable.fitted(fault, election))
                .toList());
        boolean stateless = ClusterShape.of(program).isStateless();
        Plan plan = asked.cluster().nodes() + backends > 1
                ? of(BackendFaults.fitted(judged, backends, stateless), offer)
                : of(judged, SINGLE_NODE.and(offer));
        new TargetNeeds(asked.cluster().nodes(), backends, stateless).require(plan.scenario);
        return plan;
    }

    private static Scenario withDocumentedPromises(Scenario asked, StoreProgram program) {
        if (asked.promises().stated() && program instanceof SimpleStore<?> store) {
            return asked.withPromises(
                    store.judgedBy(asked.promises(), asked.cluster().flags()));
        }
        return asked.promises().stated()
                        || !ProgramProfile.of(program.profile()).isDocumentedByDefault()
                ? asked
                : asked.withPromises(program.documentedPromises(asked.cluster().flags()));
    }

    /** Promises that omit the isolation level mean the strongest, which their author may not have intended. */
    private static List<String> undocumentedLevel(Scenario judged, StoreProgram program) {
        ConsistencyModel level = judged.promises().isolation();
        return Stream.of(program)
                .filter(store -> ProgramProfile.of(store.profile()).isDocumentedByDefault())
                .map(store -> store.documentedPromises(judged.cluster().flags()).isolation())
                .filter(documented -> documented != level)
                .map(documented -> "By the scenario's promises, transactions must be " + level
                        + "; the store documents " + documented + " for these settings.")
                .toList();
    }

    private static void requireConnections(Scenario asked, StoreProgram program) {
        Connections connections = asked.cluster().connections();
        if (connections.tls() && !program.supportsTls()) {
            throw new ScenarioException(asked.name() + ": Minos cannot set up TLS for " + program.name()
                    + "; run it without cluster.tls and --tls");
        }
        if (connections.gatewayPercent().orElse(0) > 0 && !program.hasGateway()) {
            throw new ScenarioException(asked.name() + ": " + program.name()
                    + " has no JSON gateway; run it without cluster.gateway and --gateway");
        }
    }

    /**
     * Returns what the store, the place and the machines there offer together.
     *
     * @param name of the run, for a refusal
     * @throws ScenarioException if there can be no cluster in that place
     */
    public static Offer offer(String name, Scenario.Cluster cluster, StoreProgram program, boolean askHosts) {
        program.refusal(cluster.flags()).ifPresent(why -> {
            throw new ScenarioException(name + ": cluster.flags: " + why);
        });
        if (program.isSingleNode() && cluster.nodes() > 1) {
            throw new ScenarioException(name + ": " + program.name() + " forms no cluster; ask for one node");
        }
        if (program.backends(cluster.nodes()) > 0 && Place.of(cluster) == Place.HOSTS) {
            throw new ScenarioException(name + ": " + program.name() + " has backends, for which --hosts has no place;"
                    + " run it on this machine, or with --hosts namespaces");
        }
        if (Place.of(cluster) == Place.NAMESPACES) {
            NamespacePrivileges.missing().ifPresent(missing -> {
                throw new ScenarioException(name + ": hosts: namespaces " + missing);
            });
        }
        return offerOfStoreAndPlace(cluster, program)
                .and(new MachineOffer(cluster.hosts(), askHosts))
                .and(new FullDiskOffer(program.hasQuota(), Canary.SMALL_DISKS::passes))
                .and(AsyncIoOffer.of(program));
    }

    /** Returns what the store and the place would offer on a machine that lacks nothing. */
    public static Offer offerOfStoreAndPlace(Scenario.Cluster cluster, StoreProgram program) {
        return program instanceof ComposeProgram compose
                ? ContainerOffer.of(cluster, compose).and(StoreOffer.of(program))
                : StoreOffer.of(program).and(Place.of(cluster));
    }

    /**
     * Plans a single fault that a test asks for by name, and that therefore cannot be skipped.
     *
     * @throws ScenarioException if the cluster cannot have it
     */
    public static void require(FaultKind kind, Offer offer) {
        offer.lacks(kind).ifPresent(lack -> {
            throw new ScenarioException(kind.text() + " " + lack.reason());
        });
    }

    /** Plans a run on an existing cluster, as {@link #of(Scenario, StoreProgram, boolean)} does. */
    public static Plan of(Scenario asked, Endpoints existing, boolean askHosts) {
        Plan plan = ofExisting(asked, existing, new Offer() {}, askHosts);
        List<String> withheld = new ArrayList<>();
        if (!asked.compactEvery().isZero()) {
            withheld.add("Skipped: compactions, which " + SkippedParts.WITHHELD + ".");
        }
        if (asked.workloads(WatchWorkload.class).anyMatch(WatchWorkload::negative)) {
            withheld.add("Skipped: watches from negative revisions, which " + SkippedParts.WITHHELD + ".");
        }
        return new Plan(
                plan.asked,
                plan.scenario,
                plan.skippedWorkloads,
                plan.skippedFaults,
                plan.skippedChecks,
                plan.retargeted,
                withheld);
    }

    /** Plans a run on an existing cluster of an {@link io.minos.scenarios.store.AttachableStore}. */
    public static Plan of(Scenario asked, Endpoints existing, StoreProgram store, boolean askHosts) {
        requireConnections(asked, store);
        boolean isConfined = !existing.client().isEmpty();
        Optional<String> missing = store instanceof RunKeys.Confinable own
                ? own.missingForTearDown()
                : Optional.of("a file with an adapter and without Compose, or a class that extends SimpleStore");
        if (isConfined && missing.isPresent()) {
            throw new ScenarioException(asked.name() + ": a run must remove its data from an existing cluster, so "
                    + store.name() + " needs " + missing.get());
        } else if (!isConfined && TestCommandsWorkload.in(asked.workloads()).isPresent()) {
            throw new ScenarioException(asked.name() + ": Minos could not remove what test commands write to "
                    + store.name() + "; attach to HOST:PORT, with a command cluster.teardown");
        }
        Offer withoutPeers = new Offer() {
            @Override
            public boolean supports(String operation) {
                return !isConfined || (store instanceof RunKeys.Confinable own && RunKeys.allow(own, operation));
            }

            @Override
            public Optional<Lack> lacks(Capability capability) {
                return Set.of(Capability.LINKS, Capability.PACKETS, Capability.NAMES)
                                .contains(capability)
                        ? Lack.byNature("needs the members' peer addresses, which the store does not report")
                        : Optional.empty();
            }
        };
        Plan plan = ofExisting(
                withDocumentedPromises(asked, store), existing, withoutPeers.and(StoreOffer.of(store)), askHosts);
        return new Plan(
                plan.asked,
                plan.scenario,
                plan.skippedWorkloads,
                plan.skippedFaults,
                plan.skippedChecks,
                plan.retargeted,
                undocumentedLevel(plan.scenario, store));
    }

    private static Plan ofExisting(Scenario asked, Endpoints existing, Offer store, boolean askHosts) {
        if (asked.avoidKnownBugs()) {
            throw new ScenarioException(asked.name() + ": known bugs can be avoided only on nodes that Minos starts,"
                    + " whose version it knows beforehand; turn their triggers off in the scenario");
        }
        if (TestCommandsWorkload.in(asked.workloads()).stream()
                .flatMap(own -> own.environment().values().stream())
                .anyMatch(value -> Placeholders.has(value, "data"))) {
            throw new ScenarioException(asked.name() + ": test commands cannot have {data} on an existing cluster");
        }
        if (asked.cluster().connections().tls()) {
            throw new ScenarioException(asked.name() + ": cluster.tls and --tls are for a cluster that Minos starts;"
                    + " give an existing one https:// URLs and --cacert");
        }
        Scenario adapted = existing.adapt(asked);
        return of(
                adapted,
                store.and(Place.of(adapted.cluster()))
                        .and(offerOfUrls(existing))
                        .and(new MachineOffer(adapted.cluster().hosts(), askHosts)));
    }

    /** A proxy has another address than the node, which neither a certificate nor a store's own URL allows. */
    private static Offer offerOfUrls(Endpoints existing) {
        return new Offer() {
            @Override
            public Optional<Lack> lacks(Capability capability) {
                return capability != Capability.CLIENT_LINKS
                                || existing.urls().stream().allMatch(url -> "http".equals(url.getScheme()))
                        ? Optional.empty()
                        : Lack.byNature("needs a proxy in front of each node, which an existing cluster can have only"
                                + " at an http:// URL or at HOST:PORT");
            }
        };
    }

    /** @throws ScenarioException if the run is refused; one line says why and what to do */
    public static Plan of(Scenario asked, Offer offer) {
        EpisodeNeeds.require(asked, offer);
        if (asked.openLoop() && !offer.hasRealClients()) {
            throw new ScenarioException(asked.name() + ": the simulator has no open-loop arrivals; use 'minos run'");
        }
        if (!asked.clientNodes().isEmpty() && !offer.hasRealClients()) {
            throw new ScenarioException(asked.name() + ": the simulator has clients on every node; remove clientNodes");
        }
        Map<String, String> workloads = SkippedParts.unsupportedWorkloads(asked, offer);
        Map<String, String> faults = SkippedParts.impossibleFaults(asked, offer);
        Scenario possible = EpisodeNeeds.without(faults.keySet(), asked)
                .withFaults(asked.faults().stream()
                        .filter(fault -> !faults.containsKey(fault.kind().text()))
                        .toList());
        var conditions = new WorkloadDefinition.Conditions(
                offer::supports, Place.of(asked.cluster()).isAttached(), changesMembers(possible));
        Scenario supported = possible.with(asked.workloads().stream()
                .filter(workload -> !workloads.containsKey(workload.kind()))
                .map(workload -> workload.fittedTo(conditions))
                .toList());
        Scenario left = supported;
        left.allFaults().forEach(fault -> FaultNeeds.requireInputs(asked.name(), fault, offer));
        left.allFaults().forEach(fault -> FaultNeeds.requireContainers(asked, fault));
        left.allFaults()
                .forEach(fault ->
                        FaultNeeds.requireGroup(asked, fault, asked.cluster().nodes()));
        if (Place.of(asked.cluster()) == Place.ATTACHED
                && left.faults().stream().anyMatch(FaultSpec::runsOnHost)) {
            throw new ScenarioException(
                    asked.name() + ": a command with where: host needs the members' hosts:" + " add --hosts");
        }
        if (asked.avoidKnownBugs()) {
            Map<String, String> triggers =
                    offer.knownBugs().map(bugs -> bugs.in(supported)).orElse(Map.of());
            workloads.putAll(triggers);
            left = KnownBugTriggers.without(left, triggers.keySet());
        }
        if (offer.lacks(Capability.PROCESSES).isPresent()
                || asked.cluster().isMaelstrom()
                || TestCommandsWorkload.in(left.workloads()).isPresent()) {
            left = left.withLeaks(false).withMajorityFirst(false);
        }
        left = left.withAged(left.aged() && whyNotAged(left, offer).isEmpty());
        if (!left.sweep().isZero()) {
            SweepNeeds.missing(offer).ifPresent(lack -> {
                throw new ScenarioException(asked.name() + ": a sweep " + lack);
            });
            left = SweepNeeds.unmetBy(left).isPresent() ? left.withSweep(Duration.ZERO) : left;
        }
        boolean retargeted = offer.lacks(Capability.LEADER).isPresent()
                && !left.withoutLeader().equals(left);
        Scenario aimed = retargeted ? left.withoutLeader() : left;
        if (asked.cluster().isMaelstrom() || Place.of(asked.cluster()).isAttached()) {
            new TargetNeeds(asked.cluster().nodes(), 0, false).require(aimed);
        }
        return new Plan(asked, aimed, workloads, faults, SkippedParts.unfoundedChecks(left, offer), retargeted);
    }

    /** Returns why this scenario can only start from an empty store. */
    public static Optional<String> whyNotAged(Scenario scenario, Offer offer) {
        if (scenario.cluster().isMaelstrom()
                || !offer.hasRealClients()
                || Place.of(scenario.cluster()).isAttached()) {
            return Optional.of("needs servers that Minos starts");
        } else if (TestCommandsWorkload.in(scenario.workloads()).isPresent()) {
            return Optional.of("would write keys that test commands do not expect");
        }
        return Stream.of(F.READ, F.WRITE, F.FINAL_READ).allMatch(offer::supports)
                ? Optional.empty()
                : Optional.of("needs reads and writes of plain keys");
    }

    /** Returns whether the fault writes or compacts keys, which test commands that model the store cannot explain. */
    public static boolean changesKeys(FaultKind kind) {
        return List.of(FaultKind.DISK_FULL, FaultKind.READ_ONLY_DISK, FaultKind.COMPACT)
                        .contains(kind)
                || kind.definition().has(FaultTrait.DAMAGES_FILES);
    }

    /** Returns whether a fault changes or counts the members, which a workload's learner would disturb. */
    private static boolean changesMembers(Scenario scenario) {
        return scenario.faultKinds().stream()
                .anyMatch(kind -> kind.definition()
                        .has(FaultTrait.CHANGES_MEMBERS, FaultTrait.DAMAGES_FILES, FaultTrait.CHANGES_VERSION));
    }

    /** Returns a sentence for each thing that the verdict will leave open: skipped checks, and uncovered faults. */
    public List<String> limitsOfVerdict() {
        List<String> sentences = new ArrayList<>();
        if (asked.workloads(WatchWorkload.class).anyMatch(watch -> watch.perStream() > 1)
                && scenario.workloads(WatchWorkload.class).anyMatch(watch -> watch.perStream() == 1)) {
            sentences.add("Only whole prefixes are watched: the store does not support "
                    + StoreRequirements.OF_FILTERED_WATCHES + ".");
        }
        if (!skippedChecks.isEmpty()) {
            sentences.add("Skipped checks: " + SkippedParts.grouped(skippedChecks) + ".");
        }
        List<String> uncovered = scenario.allFaults().stream()
                .sorted(Comparator.comparing(FaultSpec::kind))
                .flatMap(fault -> fault.kindsToCover().stream())
                .map(FaultKind::text)
                .distinct()
                .filter(kind -> !scenario.promises().covers(kind))
                .toList();
        if (!uncovered.isEmpty()) {
            sentences.add("The store's guarantees do not cover " + String.join(", ", uncovered) + ".");
        }
        return sentences;
    }

    /** Returns a sentence for each way in which the run differs from the scenario. */
    public List<String> differences() {
        List<String> sentences = new ArrayList<>(storeLimits);
        if (!skippedWorkloads.isEmpty()) {
            sentences.add("Skipped workloads: " + SkippedParts.grouped(skippedWorkloads) + ".");
        }
        if (!skippedFaults.isEmpty()) {
            sentences.add("Skipped faults: " + SkippedParts.grouped(skippedFaults) + "."
                    + (scenario.allFaults().isEmpty() ? " No fault is left, so the run cannot be VALID." : ""));
        }
        asked.episodes().stream()
                .filter(one -> one.faults()
                        .anyMatch(
                                fault -> skippedFaults.containsKey(fault.kind().text())))
                .forEach(episode -> sentences.add("Skipped episode: " + episode.name() + "."));
        for (WorkloadDefinition fitted : scenario.workloads()) {
            asked.workloads().stream()
                    .filter(fitted.getClass()::isInstance)
                    .forEach(workload -> workload.differenceTo(fitted).ifPresent(sentences::add));
        }
        if (TestCommandsWorkload.in(scenario.workloads()).isPresent()) {
            scenario.faultKinds().stream()
                    .filter(Plan::changesKeys)
                    .forEach(kind -> sentences.add("The fault " + kind.text()
                            + " may change keys, so test commands that model the whole store may fail wrongly."));
        }
        if (asked.majorityFirst() && !scenario.majorityFirst()) {
            sentences.add("All faults are healed together: majority-first needs Minos's own clients, and three or more"
                    + " servers that Minos starts and of which any majority serves.");
        }
        SweepNeeds.unmetBy(scenario)
                .filter(any -> !asked.sweep().isZero())
                .ifPresent(reason -> sentences.add("No crash state is tried: a sweep " + reason + "."));
        if (asked.aged() && !scenario.aged()) {
            sentences.add("The store is not aged: that needs plain keys, servers that Minos starts, and no test"
                    + " commands.");
        }
        if (asked.leaks() && !scenario.leaks()) {
            sentences.add("Leaks are not checked: that needs Minos's own clients, and servers that Minos starts.");
        }
        if (retargeted) {
            sentences.add("The store names no leader, so faults for the leader or a follower hit any node.");
        }
        return sentences;
    }

    /** Adds the differences to the facts of a run, from which every report takes them. */
    public void describeIn(ObjectNode facts) {
        skippedWorkloads
                .keySet()
                .forEach(kind -> facts.withArray("workloadsLeftOut").add(kind));
        if (!skippedFaults.isEmpty()) {
            facts.put(Provenance.SKIPPED_FAULTS, String.join(", ", skippedFaults.keySet()));
            skippedFaults.forEach(facts.putObject(Provenance.SKIP_REASONS)::put);
        }
        if (!repeatRate.isEmpty()) {
            repeatRate.forEach(facts.putObject(Provenance.REPEAT_RATE)::put);
            if (!scenario.sweep().isZero()) facts.put(RunHeader.SWEEPS, true);
        }
        if (!differences().isEmpty()) {
            facts.put(Caveats.PLAN, String.join(" ", differences()));
        }
    }

    /** Returns the same for a scenario that failed so often before a fix. */
    public Plan withRepeatRate(int failed, int runs) {
        return new Plan(
                asked,
                scenario,
                skippedWorkloads,
                skippedFaults,
                skippedChecks,
                retargeted,
                storeLimits,
                Map.of("failed", failed, "runs", runs));
    }

    /** Returns the same without an aged store. */
    public Plan onEmptyStore() {
        return new Plan(
                asked.withAged(false),
                scenario.withAged(false),
                skippedWorkloads,
                skippedFaults,
                skippedChecks,
                retargeted,
                storeLimits,
                repeatRate);
    }

    /** Returns whether a recovery sweep can continue a run with this workload. */
    public static boolean canSweep(WorkloadDefinition workload) {
        return SweepNeeds.allow(workload);
    }

    /** Returns what the place or the machine lacks for a recovery sweep. */
    public static Optional<String> missingForSweep(Offer offer) {
        return SweepNeeds.missing(offer);
    }
}
