package io.minos.scenarios.cluster;

import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.canary.Canary;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.Connections;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.compose.ComposeProgram;
import io.minos.scenarios.store.Backends;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes the cluster that Minos is to start.
 *
 * @param directory holds logs and data; it is created if it is missing
 * @param toxiproxy an API to use in place of the built-in one
 * @param random decides what is random in the network
 * @param faults the kinds that may be injected
 * @param fillsQuota whether a fault fills the store's quota, which then has to be small
 * @param bypass the traffic past the proxies for which the nodes were moved into namespaces
 * @param imposedFlags flags that this run needs and the scenario does not set
 * @param workloads those of the run, whose requests probe a store that has no plain keys
 */
public record ClusterSpec(
        StoreProgram program,
        Scenario.Cluster cluster,
        Path directory,
        Optional<URI> toxiproxy,
        RandomGenerator random,
        Set<FaultKind> faults,
        boolean fillsQuota,
        Optional<String> bypass,
        Map<String, String> imposedFlags,
        List<WorkloadDefinition> workloads) {
    private static final Set<Capability> WITHIN_NODES =
            Set.of(Capability.PROCESSES, Capability.DISKS, Capability.CLOCKS);

    public ClusterSpec(
            StoreProgram program,
            Scenario.Cluster cluster,
            Path directory,
            Optional<URI> toxiproxy,
            RandomGenerator random,
            Set<FaultKind> faults,
            boolean fillsQuota,
            Optional<String> bypass,
            Map<String, String> imposedFlags) {
        this(program, cluster, directory, toxiproxy, random, faults, fillsQuota, bypass, imposedFlags, List.of());
    }

    public ClusterSpec(
            StoreProgram program,
            Scenario.Cluster cluster,
            Path directory,
            Optional<URI> toxiproxy,
            RandomGenerator random,
            Set<FaultKind> faults,
            boolean fillsQuota) {
        this(program, cluster, directory, toxiproxy, random, faults, fillsQuota, Optional.empty(), Map.of());
    }

    /** Describes the cluster that a scenario and its faults need. */
    public ClusterSpec(
            StoreProgram program, Scenario scenario, Path directory, Optional<URI> toxiproxy, RandomGenerator random) {
        this(
                program,
                scenario.cluster(),
                directory,
                toxiproxy,
                random,
                kinds(program, scenario),
                scenario.allFaults().stream().anyMatch(FaultSpec::fillsQuota),
                Optional.empty(),
                imposedFlags(program, scenario),
                scenario.workloads());
    }

    private static Set<FaultKind> kinds(StoreProgram program, Scenario scenario) {
        Set<FaultKind> kinds = new TreeSet<>(scenario.faultKinds());
        scenario.allFaults().forEach(fault -> kinds.addAll(fault.includedKinds()));
        // A failed sync loses unsynced data, which only a store that bears power cuts has to expect.
        if (scenario.allFaults().stream().anyMatch(ClusterSpec::failsSyncs)
                && scenario.promises().covers(FaultKind.POWER_CUT.text())
                && canRecord(program)) {
            kinds.add(FaultKind.POWER_CUT);
        }
        return kinds;
    }

    private static boolean canRecord(StoreProgram program) {
        return !ProgramProfile.of(program.profile()).needsAsyncIo() && Canary.RECORDER.passes();
    }

    private static boolean failsSyncs(FaultSpec fault) {
        return fault.kindsToCover().contains(FaultKind.DISK_ERROR)
                || (fault.kind() == FaultKind.IO_POINT && fault.kindsToCover().contains(FaultKind.DISK_FULL));
    }

    /** Returns the same cluster with what this kind of fault needs too. */
    public ClusterSpec preparedFor(FaultKind kind) {
        Set<FaultKind> kinds = new TreeSet<>(faults);
        kinds.add(kind);
        return new ClusterSpec(
                program, cluster, directory, toxiproxy, random, kinds, fillsQuota, bypass, imposedFlags, workloads);
    }

    /** Returns whether each node has ext4 on a device that can fail. Such a device also loses power by itself. */
    boolean hasDevices() {
        return faults.stream().anyMatch(FaultKind::needsDevices)
                || (faults.contains(FaultKind.POWER_CUT) && !canRecord(program));
    }

    boolean hasRecordedDisks() {
        // The recorder holds a container's start until Minos knows its pid, so that the tracer sees the first calls.
        boolean tracesContainer = program instanceof ComposeProgram && faults.contains(FaultKind.IO_POINT);
        return (faults.contains(FaultKind.POWER_CUT) || tracesContainer) && !hasDevices();
    }

    private static Map<String, String> imposedFlags(StoreProgram program, Scenario scenario) {
        Map<String, String> flags = new TreeMap<>();
        if (scenario.allFaults().isEmpty()) {
            flags.putAll(program.flagsWithoutFaults(scenario.duration()));
        }
        if (scenario.hasUsers()) {
            flags.putAll(program.flagsForUsers());
        }
        flags.keySet().removeAll(scenario.cluster().flags().keySet());
        return flags;
    }

    /** Returns the same cluster in network namespaces, because this traffic has bypassed the proxies. */
    public ClusterSpec afterBypass(String traffic) {
        var moved = new Scenario.Cluster(
                cluster.target(),
                cluster.nodes(),
                cluster.flags(),
                cluster.diskBytes(),
                Optional.of(new Hosts(List.of())),
                cluster.connections());
        return new ClusterSpec(
                program,
                moved,
                directory,
                toxiproxy,
                random,
                faults,
                fillsQuota,
                Optional.of(traffic),
                imposedFlags,
                workloads);
    }

    /** Returns the same cluster with all clients on the JSON gateway, because the store serves nothing else. */
    ClusterSpec onGateway() {
        var changed = new Scenario.Cluster(
                cluster.target(),
                cluster.nodes(),
                cluster.flags(),
                cluster.diskBytes(),
                cluster.hosts(),
                new Connections(OptionalInt.of(100), cluster.connections().tls()));
        return new ClusterSpec(
                program, changed, directory, toxiproxy, random, faults, fillsQuota, bypass, imposedFlags, workloads);
    }

    /** Returns false if this kind needs devices, a spare node, a name server or nodes that can move, and none was made. */
    public boolean isPreparedFor(FaultKind kind) {
        if (kind.needs().contains(Capability.DISKS) && !hasDisks()) {
            return false;
        }
        return kind == FaultKind.POWER_CUT
                ? hasRecordedDisks() || hasDevices()
                : kind.needsDevices()
                        ? hasDevices()
                        : Stream.of(Capability.SPARE_NODE, Capability.ADDRESSES, Capability.NAMES)
                                .filter(kind.needs()::contains)
                                .allMatch(this::needs);
    }

    /** Returns whether the nodes' data is on disks of Minos's. Containers get those only if a fault needs them. */
    boolean hasDisks() {
        return !(program instanceof ComposeProgram) || needs(Capability.DISKS);
    }

    /**
     * Returns whether the clients can do without the proxies, because every fault acts within a node. A JUnit test has
     * no workloads, and may inject network faults that it has not declared.
     */
    boolean hasDirectClients() {
        return !workloads.isEmpty()
                && toxiproxy.isEmpty()
                && faults.stream().allMatch(kind -> WITHIN_NODES.containsAll(kind.needs()));
    }

    /** Returns whether one of the run's faults needs this capability. */
    boolean needs(Capability capability) {
        return faults.stream().anyMatch(kind -> kind.needs().contains(capability));
    }

    List<String> backends() {
        return Backends.names(program.backends(cluster.nodes()));
    }

    /** Returns the nodes that form the cluster, in the order in which they start. */
    List<String> founders() {
        return Stream.concat(
                        backends().stream(),
                        IntStream.rangeClosed(1, cluster.nodes()).mapToObj(i -> "n" + i))
                .toList();
    }

    boolean hasSmallQuota() {
        return fillsQuota && program.hasQuota();
    }
}
