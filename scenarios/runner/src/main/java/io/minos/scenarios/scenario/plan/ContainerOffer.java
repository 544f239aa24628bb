package io.minos.scenarios.scenario.plan;

import io.minos.nemesis.canary.Canary;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.compose.ComposeProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What containers allow. They are a place like those of {@link Place}, which depends on the Compose file. */
record ContainerOffer(ComposeProgram program, boolean isRoot) implements Offer {
    private static final String AS_ROOT = "needs root for nodes in containers: run Minos with sudo";
    private static final Path MEMORY_CONTROLLER_V1 = Path.of("/sys/fs/cgroup/memory");

    /** @throws ScenarioException if the cluster differs from the one that the Compose file describes */
    static Offer of(Scenario.Cluster cluster, ComposeProgram program) {
        if (cluster.hosts().isPresent()
                || cluster.nodes() != program.section().nodes().size()) {
            throw new ScenarioException("the nodes are the containers "
                    + String.join(", ", program.section().nodes()) + "; run it without --nodes and --hosts");
        }
        return new ContainerOffer(program, NamespacePrivileges.areHeld());
    }

    @Override
    public Optional<Lack> lacks(FaultKind kind) {
        if (kind.needsDevices()) {
            return Lack.byNature("needs to unmount the disk for its repair, and the engine holds that mount");
        } else if (kind.definition().uses(Mechanism.MEMORY_LIMIT) && !Files.isDirectory(MEMORY_CONTROLLER_V1)) {
            return Lack.byNature("needs cgroup v1 in containers, since a node cannot leave its container's cgroup v2");
        }
        boolean needsRoot =
                kind.definition().uses(Mechanism.TRACER) || kind.definition().uses(Mechanism.MEMORY_LIMIT);
        return Offer.super
                .lacks(kind)
                .or(() -> needsRoot && !isRoot ? Lack.withRemedy(AS_ROOT) : Optional.empty())
                .or(() -> kind == FaultKind.POWER_CUT || kind == FaultKind.IO_POINT
                        ? Canary.RECORDER.failure().map(Lack::of)
                        : Optional.empty());
    }

    @Override
    public Optional<Lack> lacksSweeps() {
        return program.unlistedServer()
                .flatMap(service -> Lack.byNature(
                        "needs to crash all services; list " + service + " under cluster.compose.backends or without"));
    }

    @Override
    public Optional<Lack> lacks(Capability capability) {
        return switch (capability) {
            case PROXIES, CLOCKS -> isRoot ? Optional.empty() : Lack.withRemedy(AS_ROOT);
            case FILES -> program.missingForFiles().flatMap(Lack::byNature);
            case DISKS ->
                program.missingForDisks()
                        .flatMap(Lack::byNature)
                        .or(() -> isRoot ? Optional.empty() : Lack.withRemedy(AS_ROOT));
            case ADDRESSES -> Lack.byNature("needs addresses that Minos assigns, and the engine assigns a container's");
            case SPARE_NODE, BACKUPS -> Lack.byNature("needs one more node, which the Compose file does not have");
            case DOWNGRADES -> Lack.byNature("needs a store whose program Minos starts itself");
            case FAILPOINTS -> Lack.byNature("needs a failpoint port, which Minos does not open in containers");
            default -> Optional.empty();
        };
    }
}
