package io.minos.scenarios.cluster;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.store.StoreProgram;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Describes the cluster that Minos is to start.
 *
 * @param directory holds logs and data; it is created if it is missing
 * @param toxiproxy an API to use in place of the built-in one
 * @param random decides what is random in the network
 * @param faults the kinds that may be injected
 * @param fillsQuota whether a fault fills the store's quota, which then has to be small
 */
public record ClusterSpec(StoreProgram program, Scenario.Cluster cluster, Path directory, Optional<URI> toxiproxy,
        RandomGenerator random, Set<FaultKind> faults, boolean fillsQuota) {

    /** Describes the cluster that a scenario and its faults need. */
    public ClusterSpec(StoreProgram program, Scenario scenario, Path directory, Optional<URI> toxiproxy,
            RandomGenerator random) {
        this(program, scenario.cluster(), directory, toxiproxy, random, scenario.faultKinds(),
                scenario.faults().stream().anyMatch(FaultSpec::fillsQuota));
    }

    boolean hasSmallQuota() {
        return fillsQuota && program.hasQuota();
    }
}
