package io.minos.scenarios.cluster;

import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.disk.StoppedFiles;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.ForwardingClusterControl;
import io.minos.nemesis.network.Fabric;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.plan.Lack;
import io.minos.scenarios.plan.MachineOffer;
import io.minos.scenarios.plan.Place;
import io.minos.scenarios.plan.StoreOffer;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** @deprecated Use {@link ManagedCluster} and its capabilities. */
@Deprecated
public final class ClusterUnderTest extends ManagedCluster implements ForwardingClusterControl {

    /** @deprecated Use {@link ClusterSpec}. */
    @Deprecated
    public record Plan(StoreProgram program, Scenario.Cluster cluster, Path directory, Optional<URI> toxiproxy,
            RandomGenerator random, Set<FaultKind> faults, boolean fillsQuota) {

        public Plan(StoreProgram program, Scenario scenario, Path directory, Optional<URI> toxiproxy,
                RandomGenerator random) {
            this(program, scenario.cluster(), directory, toxiproxy, random, scenario.faultKinds(),
                    scenario.faults().stream().anyMatch(FaultSpec::fillsQuota));
        }

        public Plan(StoreProgram program, Scenario.Cluster cluster, Path directory, Optional<URI> toxiproxy,
                RandomGenerator random, Set<FaultKind> faults) {
            this(program, cluster, directory, toxiproxy, random, faults, false);
        }

        public Plan(StoreProgram program, Scenario.Cluster cluster, Path directory, Optional<URI> toxiproxy,
                RandomGenerator random) {
            this(program, cluster, directory, toxiproxy, random, Set.of());
        }

        public Plan(NodeBinary binary, Scenario.Cluster cluster, Path directory, Optional<URI> toxiproxy,
                RandomGenerator random) {
            this((StoreProgram) binary, cluster, directory, toxiproxy, random);
        }

        public NodeBinary binary() {
            return program instanceof NodeBinary binary ? binary : new NodeBinary.Found(program);
        }
    }

    private final Plan plan;

    public ClusterUnderTest(Plan plan) throws IOException {
        super(new ClusterSpec(plan.program(), plan.cluster(), plan.directory(), plan.toxiproxy(), plan.random(),
                plan.faults(), plan.fillsQuota()));
        this.plan = plan;
    }

    public Optional<String> missing(FaultKind kind) throws IOException {
        return StoreOffer.of(plan.program()).and(Place.of(plan.cluster()))
                .and(new MachineOffer(plan.cluster().hosts(), true)).lacks(kind).map(Lack::reason);
    }

    public static Map<String, Supplier<Stream<String>>> logs(Map<String, Path> files) {
        return RunLogs.of(files);
    }

    public Fabric fabric() {
        return capabilities().get(Fabric.class);
    }

    public NodeDisks disks() {
        return capabilities().get(NodeDisks.class);
    }

    @Override
    public Path data(String node) {
        return ((PlacedNodes) capabilities().nodes()).data(node);
    }

    @Override
    public StoppedFiles files(String node) {
        return ((PlacedNodes) capabilities().nodes()).files(node);
    }
}
