package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.facts.AgedStore;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.rule.durability.BallastWorkload;
import io.minos.checker.rule.etcd.EtcdWorkload;
import io.minos.checker.rule.etcd.api.ApiCheck;
import io.minos.checker.rule.register.ReadersWorkload;
import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.checker.rule.register.SessionsWorkload;
import io.minos.checker.verdict.Measure;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.section.Abort;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.Rate;
import io.minos.scenarios.scenario.section.RetryPolicy;
import io.minos.scenarios.scenario.section.StoreAge;
import io.minos.scenarios.scenario.section.StormTable;
import io.minos.scenarios.scenario.section.SweepAim;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a run does.
 *
 * @param name letters, digits and dashes; it becomes part of the run directory's name
 * @param description one line for people
 * @param duration of the load, faults included
 * @param rate operations a second, all clients together; or {@link Rate#MAX}
 * @param concurrency client processes, each of which has one open request at a time
 * @param timeout of one operation; after it its outcome is unknown
 * @param compactEvery how often the history is compacted during the load; zero: never
 * @param faults in no particular order; each says when
 * @param checks names of the checks to run; empty: all
 * @param limits how long the service may be away, for the check availability; whole milliseconds; a measure without one is not judged
 * @param seed of all that is random; empty: a new one each run
 * @param experiment what is stated before anything breaks
 * @param promises what the store guarantees
 * @param avoidKnownBugs whether the load leaves out what triggers a known bug of the store's version
 * @param majorityFirst whether a bare majority is healed first, and has to serve before the others are healed
 * @param leaks whether the load and its faults are repeated for as long as the nodes' resources grow
 * @param sweep how long the cluster is restarted on crash states of the run, after the run; zero for not at all
 * @param shapes of keys and values, as far as the store accepts them; empty for the usual ones
 * @param swept the ids of the crash points that earlier sweeps have tried, and which its sweep tries last
 * @param episodes played in turn under load, before the duration and the times of the faults begin to count
 * @param sweepAt the only kind of crash state that its sweep tries
 * @param openLoop whether requests arrive at the rate whatever the store does, and not only when a client is free
 * @param retry how the requests of an open loop are retried
 * @param age what the store holds when the load begins
 * @param clientNodes the nodes that the load goes to; empty for all
 */
public record Scenario(
        String name,
        String description,
        Cluster cluster,
        List<WorkloadDefinition> workloads,
        List<FaultSpec> faults,
        Duration duration,
        double rate,
        int concurrency,
        Duration timeout,
        Duration compactEvery,
        List<String> checks,
        Map<Measure, Duration> limits,
        OptionalLong seed,
        Experiment experiment,
        Guarantees promises,
        boolean avoidKnownBugs,
        boolean majorityFirst,
        boolean leaks,
        Duration sweep,
        Optional<List<String>> shapes,
        List<String> swept,
        List<Episode> episodes,
        Optional<SweepAim> sweepAt,
        boolean openLoop,
        RetryPolicy retry,
        StoreAge age,
        List<String> clientNodes) {
    public static final int NODES_MAX = 9;
    /** The key of scenario and suite files. */
    public static final String AVOID_KNOWN_BUGS = "avoidKnownBugs";
    public static final int CONCURRENCY_MAX = 200;
    /** The most open requests of an open loop, unless the store's clients may be adapters, which are processes. */
    public static final int OPEN_LOOP_CONCURRENCY_MAX = 5_000;
    private static final int MAELSTROM_CONCURRENCY_MAX = 10_000;
    private static final int NAME_LENGTH_MAX = 200;
    private static final Duration AROUND_LOAD = Duration.ofSeconds(15);

    /**
     * @param flags passed to every node, by etcd's names, without the dashes
     * @param diskBytes size of each node's own file system
     * @param hosts empty: all nodes are on this machine
     * @param connections the protocol of the clients, and whether they and the peers use TLS
     */
    public record Cluster(StoreTarget target, int nodes, Map<String, String> flags, long diskBytes, Optional<Hosts> hosts,
            Connections connections) {
        public static final int MAELSTROM_NODES_MAX = 1_000;

        public Cluster {
            int nodesMax = target instanceof StoreTarget.Maelstrom ? MAELSTROM_NODES_MAX : NODES_MAX;
            flags = Collections.unmodifiableMap(new TreeMap<>(flags));
            require(nodes >= 1 && nodes <= nodesMax, "nodes must be 1 to " + nodesMax + ", not " + nodes);
            require(diskBytes > 0, "disk must be positive");
            hosts.filter(all -> !all.areNamespaces() && all.places().size() != nodes).ifPresent(all -> require(false, "there must be a host for each of the " + nodes + " nodes, not " + all.places().size()));
        }

        /** Creates a cluster whose clients use gRPC in plaintext. */
        public Cluster(StoreTarget target, int nodes, Map<String, String> flags, long diskBytes, Optional<Hosts> hosts) {
            this(target, nodes, flags, diskBytes, hosts, Connections.DEFAULT);
        }

        /** On this machine. */
        public Cluster(StoreTarget target, int nodes, Map<String, String> flags, long diskBytes) {
            this(target, nodes, flags, diskBytes, Optional.empty());
        }

        /** Whether the nodes are Maelstrom programs, which have a workload of Maelstrom's in place of the scenario's. */
        public boolean isMaelstrom() {
            return target instanceof StoreTarget.Maelstrom;
        }

        /** Whether the nodes compact of their own accord. */
        public boolean compactsItself() {
            return !flags.getOrDefault("auto-compaction-retention", "0").matches("0[a-z]*");
        }
    }

    public Scenario {
        limits = Collections.unmodifiableMap(new TreeMap<>(limits));
        workloads = List.copyOf(workloads);
        faults = List.copyOf(faults);
        checks = List.copyOf(checks);
        episodes = List.copyOf(episodes);
        swept = List.copyOf(swept);
        clientNodes = List.copyOf(clientNodes);
        require(clientNodes.isEmpty() || !cluster.isMaelstrom(), "clientNodes does not apply to a Maelstrom program");
        shapes = shapes.map(List::copyOf);
        require(name.matches("[A-Za-z0-9-]+"), "name must consist of letters, digits and dashes, not \"" + name + "\"");
        require(name.length() <= NAME_LENGTH_MAX, "name must have at most " + NAME_LENGTH_MAX + " characters, since it is part of a directory's name");
        require(cluster.isMaelstrom() || !workloads.isEmpty(), "workloads must name at least one");
        require(cluster.isMaelstrom() || workloads.stream().anyMatch(one -> one.share() > 0), "workloads must name at least one that writes, such as register or api");
        require(workloads.stream().noneMatch(ReadersWorkload.class::isInstance) || workloads.stream().anyMatch(RegisterWorkload.class::isInstance), "readers read registers: workloads must name register as well");
        require(workloads.stream().map(WorkloadDefinition::kind).distinct().count() == workloads.size(), "workloads must not name a kind twice");
        require(!duration.isNegative() && !duration.isZero(), "duration must be positive");
        require(rate > 0 || (cluster.isMaelstrom() && rate == 0), "rate must be positive, not " + rate);
        require(!openLoop || rate != Rate.MAX, "arrivals: open-loop needs a number as its rate, not max");
        require(!openLoop || !cluster.isMaelstrom(), "arrivals: open-loop does not apply to a Maelstrom program");
        require(openLoop || retry.equals(RetryPolicy.NONE), "retry needs arrivals: open-loop");
        int clientsMax = cluster.isMaelstrom() ? MAELSTROM_CONCURRENCY_MAX
                : openLoop && !cluster.target().client().isProgram() ? OPEN_LOOP_CONCURRENCY_MAX : CONCURRENCY_MAX;
        require(concurrency >= 1 && concurrency <= clientsMax, "concurrency must be 1 to " + clientsMax + ", not " + concurrency);
        require(!timeout.isNegative() && !timeout.isZero(), "timeout must be positive");
        require(sweepAt.isEmpty() || !sweep.isZero(), SweepAim.FIELD + " needs sweep, such as sweep: 20s");
        require(!compactEvery.isNegative(), "compactEvery must not be negative");
        limits.forEach((measure, limit) -> require(limit.toMillis() > 0 && limit.equals(Duration.ofMillis(limit.toMillis())), "limits." + measure.text() + " must be whole milliseconds, at least 1ms"));
        require((limits.isEmpty() && experiment.serviceLimits().isEmpty()) || checks.isEmpty() || checks.contains(AvailabilityCheck.NAME), "limits need the check " + AvailabilityCheck.NAME + ", which checks does not name");
    }

    /** Returns a scenario that has nothing but this load and these faults. */
    public static Scenario plain(String name, String description, Cluster cluster, List<WorkloadDefinition> workloads,
            List<FaultSpec> faults, Duration duration, double rate, int concurrency, Duration timeout,
            Duration compactEvery) {
        return new Scenario(name, description, cluster, workloads, faults, duration, rate, concurrency, timeout,
                compactEvery, List.of(), Map.of(), OptionalLong.empty(), Experiment.NONE, Guarantees.UNSTATED, false,
                false, false, Duration.ZERO, Optional.empty(), List.of(), List.of(), Optional.empty(), false,
                RetryPolicy.NONE, StoreAge.EMPTY, List.of());
    }

    public Scenario withLimits(Map<Measure, Duration> others) {
        return with(Map.of("limits", others));
    }

    public Scenario withSeed(OptionalLong other) {
        return with(Map.of("seed", other));
    }

    /** Returns this scenario with {@link #avoidKnownBugs}. */
    public Scenario avoidingKnownBugs(boolean wanted) {
        return with(Map.of(AVOID_KNOWN_BUGS, wanted));
    }

    /** Returns this scenario with or without {@link #majorityFirst}. */
    public Scenario withMajorityFirst(boolean wanted) {
        return with(Map.of("majorityFirst", wanted));
    }

    /** Returns this scenario with or without {@link #leaks}. */
    public Scenario withLeaks(boolean wanted) {
        return with(Map.of("leaks", wanted));
    }

    /** Returns whether the load begins on a store that has lived, by a kept state or by ageing within the run. */
    public boolean aged() {
        return age.aged();
    }

    /** Returns this scenario on an empty store, or on an aged one. It keeps a kept state that it names. */
    public Scenario withAged(boolean wanted) {
        return wanted == aged() ? this : withAge(wanted ? StoreAge.AGED_IN_RUN : StoreAge.EMPTY);
    }

    /** Returns this scenario with another {@link #age}. */
    public Scenario withAge(StoreAge other) {
        return with(Map.of("age", other));
    }

    public Scenario withShapes(Optional<List<String>> others) {
        return with(Map.of("shapes", others));
    }

    public Scenario withSweep(Duration time) {
        return with(Map.of("sweep", time, SweepAim.FIELD, sweepAt.filter(any -> !time.isZero())));
    }

    /** Returns its workloads of one class. */
    public <W extends WorkloadDefinition> Stream<W> workloads(Class<W> family) {
        return workloads.stream().filter(family::isInstance).map(family::cast);
    }

    /** Returns the workloads that take a share of the load. The others have clients of their own. */
    public Stream<WorkloadDefinition> sharingWorkloads() {
        return workloads.stream().filter(workload -> workload.share() > 0);
    }

    /** Of all keys that its workloads write, except for {@link #keySpaces} and the keys that services make. */
    public List<String> writtenPrefixes() {
        return workloads.stream().filter(workload -> workload.share() > 0 || workload instanceof SessionsWorkload)
                .filter(workload -> !(workload instanceof CustomWorkload))
                .filter(workload -> !(workload instanceof EtcdWorkload own)
                        || (own.keySpaces().isEmpty() && own.service().isEmpty()))
                .map(WorkloadDefinition::prefix).toList();
    }

    /** Returns the prefixes by which its ballast and old keys are read; they are not among {@link #writtenPrefixes}. */
    public List<String> ballastPrefixes() {
        return Stream.concat(workloads(BallastWorkload.class).flatMap(ballast -> ballast.ranges().stream()),
                aged() ? AgedStore.RANGES.stream() : Stream.empty()).toList();
    }

    /** Returns whether it has a workload that needs authentication to be on. */
    public boolean hasUsers() {
        return workloads(EtcdWorkload.class).anyMatch(EtcdWorkload::hasUsers);
    }

    /** Returns whether it has a workload after which the members' hashes are compared. */
    public boolean comparesHashes() {
        return workloads(EtcdWorkload.class).anyMatch(EtcdWorkload::comparesHashes);
    }

    /** Returns the key spaces of its workloads of calls, whose keys may be any bytes. */
    public List<String> keySpaces() {
        return workloads(EtcdWorkload.class).flatMap(workload -> workload.keySpaces().stream()).toList();
    }

    /** Returns how many informers watch. */
    public int informers() {
        return workloads(EtcdWorkload.class).mapToInt(EtcdWorkload::informers).sum();
    }

    /** Returns about how long a run takes on an idle machine, with setup, recovery, final reads and judgement. */
    public Duration expectedRunTime() {
        Duration leases = workloads.stream().map(WorkloadDefinition::leases)
                .max(Comparator.naturalOrder()).orElse(Duration.ZERO);
        return expectedLoadTime().plus(AROUND_LOAD).plus(leases.multipliedBy(2)).plus(sweep);
    }

    /** Returns its duration, and about the time that its episodes take before that. */
    public Duration expectedLoadTime() {
        return episodes.stream().map(Episode::expectedTime).reduce(duration, Duration::plus);
    }

    /** Returns the faults of its episodes, and then its timed ones. */
    public List<FaultSpec> allFaults() {
        return Stream.concat(episodes.stream().flatMap(Episode::faults), faults.stream()).toList();
    }

    /** Returns where the scenario's file has one of its {@link #faults}, as complaints name that place. */
    public String pathOf(FaultSpec fault) {
        return fault.isOfStorm() ? "storm.kinds[" + new StormTable(faults).entries().indexOf(fault) + "]"
                : "faults[" + faults.indexOf(fault) + "]";
    }

    public boolean hasStorm() {
        return faults.stream().anyMatch(FaultSpec::isOfStorm);
    }

    public Scenario withEpisodes(List<Episode> others) {
        return with(Map.of("episodes", others));
    }

    /** Those of its faults. */
    public Set<FaultKind> faultKinds() {
        return allFaults().stream().map(FaultSpec::kind).collect(Collectors.toCollection(() -> EnumSet.noneOf(FaultKind.class)));
    }

    /** Returns whether some kind of its faults always has this trait. The type is internal and may change. */
    public boolean hasFaultThat(FaultTrait trait) {
        return allFaults().stream().anyMatch(fault -> fault.kind().definition().has(trait));
    }

    /** The same with other workloads. */
    public Scenario with(List<WorkloadDefinition> others) {
        return with(Map.of("workloads", others));
    }

    /** Returns the same scenario with other promises. */
    public Scenario withPromises(Guarantees others) {
        return with(Map.of("promises", others));
    }

    /**
     * @param changes new values by component
     * @throws IllegalArgumentException when one is not allowed
     */
    Scenario with(Map<String, ?> changes) {
        return Components.changed(this, (name, value) -> changes.containsKey(name) ? changes.get(name) : value);
    }

    /** Returns the same on one node, and on the first of its hosts if it has any. */
    public Scenario onFirstNode() {
        Optional<Hosts> first = cluster.hosts()
                .map(all -> all.areNamespaces() ? all : new Hosts(all.places().subList(0, 1)));
        return with(Map.of("cluster", new Cluster(cluster.target(), 1, cluster.flags(), cluster.diskBytes(), first,
                cluster.connections())));
    }

    /** Returns the same scenario with other connections. */
    public Scenario with(Connections others) {
        return with(Map.of("cluster",
                new Cluster(cluster.target(), cluster.nodes(), cluster.flags(), cluster.diskBytes(), cluster.hosts(), others)));
    }

    /** Returns the same scenario with all nodes on this machine. */
    public Scenario withoutHosts() {
        return with(Map.of("cluster", new Cluster(cluster.target(), cluster.nodes(), cluster.flags(),
                cluster.diskBytes(), Optional.empty(), cluster.connections())));
    }

    /** Returns the same scenario with other flags for the nodes. */
    public Scenario withFlags(Map<String, String> others) {
        return with(Map.of("cluster", new Cluster(cluster.target(), cluster.nodes(), others, cluster.diskBytes(),
                cluster.hosts(), cluster.connections())));
    }

    /** The same with other faults. */
    public Scenario withFaults(List<FaultSpec> others) {
        return with(Map.of("faults", others));
    }

    /** The same with faults for any node in place of those for the leader or a follower: for a store that does not tell who leads. */
    public Scenario withoutLeader() {
        return withFaults(faults.stream()
                .map(fault -> fault.withTarget(withoutLeader(fault.target())))
                .toList()).withEpisodes(episodes.stream()
                .map(episode -> episode.retargeted(Scenario::withoutLeader)).toList());
    }

    /** The leader with a follower becomes two other nodes, so that the fault keeps its size. */
    private static Target withoutLeader(Target target) {
        if (!target.needsLeader()) return target;
        if (target.choices().allMatch(choice -> choice.group().isEmpty())) return new Target.Any();
        return target instanceof Target.OneOf
                ? new Target.OneOf(target.choices().map(Scenario::withoutLeader).toList()) : Target.parse("n1,n2");
    }

    /** Returns whether the scenario limits its outages, errors, latency or throughput. */
    public boolean hasLimits() {
        return !limits.isEmpty() || !experiment.serviceLimits().isEmpty();
    }

    /** Returns those of a cluster's nodes that the load goes to. A shrunk cluster may have none of the named ones. */
    public List<String> withClients(List<String> nodes) {
        List<String> named = nodes.stream().filter(clientNodes::contains).toList();
        return named.isEmpty() ? nodes : named;
    }

    /** Returns how many nodes the load goes to. */
    public int clientNodeCount() {
        return withClients(IntStream.rangeClosed(1, cluster.nodes()).mapToObj(i -> "n" + i).toList()).size();
    }

    /**
     * Returns whether clients stay with the leader where only the leader serves, as an application's do. In other runs
     * each asks its own node first, which finds a deposed leader that still serves, and measures every node's outages.
     */
    public boolean followsLeader() {
        return (hasLimits() || !experiment.hypothesis().isEmpty() || !experiment.abort().equals(Abort.NEVER))
                && !limits.containsKey(Measure.ELSEWHERE) && !limits.containsKey(Measure.EVERYWHERE_AFTER_HEAL);
    }

    /** Puts into the run event what promises are judged by, beside the answers. */
    public void tellJudge(ObjectNode run) {
        workloads.forEach(workload -> PlannedWorkloads.write(workload, run));
        if (aged()) {
            PlannedWorkloads.write(new BallastWorkload(), run.put(AgedStore.FIELD, true));
        }
        Map.of("max-txn-ops", ApiCheck.TXN_OPERATIONS_MAX, "max-request-bytes", ApiCheck.REQUEST_BYTES_MAX).entrySet().stream()
                .sorted(Map.Entry.comparingByKey()).filter(limit -> cluster.flags().containsKey(limit.getKey()))
                .forEach(limit -> run.put(limit.getValue(), cluster.flags().get(limit.getKey())));
        experiment.tell(run);
        clientNodes.forEach(node -> run.withArrayProperty(AvailabilityCheck.CLIENT_NODES).add(node));
        promises.writeTo(run);
        limits.forEach((measure, limit) -> run.withObjectProperty(AvailabilityCheck.LIMITS).put(measure.text(), limit.toMillis()));
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}
