package io.minos.scenarios.scenario.catalogue;

import io.minos.nemesis.command.ByCommand;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.process.Placeholders;
import io.minos.scenarios.scenario.Experiment;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.StoreTarget;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A run, on nodes that Minos starts, of a scenario that may have been written for an existing cluster. Minos cannot
 * know what a command reaches, so a built-in fault stands in for it.
 */
public final class Rehearsal {
    private Rehearsal() {}

    /** Returns the scenario without the commands and hosts of an existing cluster, unless the run is for that one. */
    public static Scenario of(Scenario written, RunOptions options) {
        if (written.cluster().isMaelstrom()
                || options.target()
                        .map(StoreTarget::parse)
                        .orElse(written.cluster().target())
                        .endpoints()
                        .isPresent()) {
            return written;
        }
        return (namesExistingCluster(written) ? written.withoutHosts() : written)
                .withFaults(written.faults().stream()
                        .map(fault -> mayReachOthers(fault, written, options) ? standIn(fault) : fault)
                        .toList());
    }

    /** Returns a sentence about the commands that {@link #of} has replaced, if it has. */
    public static Optional<String> remark(Scenario written, Scenario rehearsed) {
        String kinds = written.faults().stream()
                .filter(fault -> fault.kind() == FaultKind.COMMAND)
                .filter(fault ->
                        rehearsed.faults().stream().map(FaultSpec::parameters).noneMatch(fault.parameters()::equals))
                .map(fault -> Parameters.REHEARSAL.in(fault.parameters()))
                .distinct()
                .collect(Collectors.joining(" and "));
        return kinds.isEmpty()
                ? Optional.empty()
                : Optional.of("This rehearsal injects " + kinds + " in place of"
                        + " commands that could reach an existing cluster; to run a command, give it the parameter rehearsal: "
                        + Parameters.AS_WRITTEN + ".");
    }

    private static boolean mayReachOthers(FaultSpec fault, Scenario written, RunOptions options) {
        // Minos knows neither the process nor the directory of a node that it has not started.
        if (fault.kind() != FaultKind.COMMAND
                || injectHas(fault, "pid")
                || injectHas(fault, "data")
                || Parameters.REHEARSAL.in(fault.parameters()).equals(Parameters.AS_WRITTEN)) {
            return false;
        }
        boolean lacksHosts = fault.runsOnHost()
                && options.hosts().or(written.cluster()::hosts).isEmpty();
        boolean clusterIsOpen = written.cluster().target().equals(StoreTarget.DEFAULT)
                && options.target().isPresent();
        return namesExistingCluster(written)
                || !written.experiment().equals(Experiment.NONE)
                || fault.parameters().containsKey(Parameters.REHEARSAL.name())
                || fault.parameters().containsKey(ByCommand.CONTAINERS.name())
                || ((lacksHosts || clusterIsOpen) && !injectHas(fault, "port"));
    }

    private static boolean namesExistingCluster(Scenario written) {
        return written.cluster().target().endpoints().isPresent();
    }

    private static boolean injectHas(FaultSpec fault, String placeholder) {
        return Placeholders.has(fault.value("inject", String.class), placeholder);
    }

    private static FaultSpec standIn(FaultSpec command) {
        return new FaultSpec(
                FaultKind.parse(Parameters.REHEARSAL.in(command.parameters())),
                command.target(),
                Map.of(),
                command.trigger(),
                command.duration(),
                command.optional());
    }
}
