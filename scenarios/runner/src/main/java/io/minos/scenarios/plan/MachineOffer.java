package io.minos.scenarios.plan;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.internal.FaultDefinition.Mechanism;
import io.minos.nemesis.network.NameServer;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.Host;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The programs and privileges of the machines on which a fault would act. This is the one offer that asks.
 *
 * @param hosts empty if all nodes share this machine's network
 * @param askHosts whether other hosts are asked; if not, they are taken to have everything
 */
public record MachineOffer(Optional<Hosts> hosts, boolean askHosts) implements Offer {

    @Override
    public Optional<Lack> lacks(FaultKind kind) {
        try {
            return missing(kind).flatMap(Lack::withRemedy);
        } catch (IOException e) {
            return Lack.withRemedy("needs commands that fail here: " + e.getMessage());
        }
    }

    private Optional<String> missing(FaultKind kind) throws IOException {
        boolean actsHere = hosts.map(Hosts::areNamespaces).orElse(true);
        Optional<String> here = actsHere ? kind.missing() : Optional.empty();
        if (here.isPresent() || hosts.isEmpty()) {
            return here;
        }
        if (hosts.get().areNamespaces()) {
            return kind.definition().uses(Mechanism.TRAFFIC_CONTROL) ? NamespacePrivileges.missingTool("tc:iproute2")
                    : kind.needs().contains(Capability.NAMES) ? NameServer.missing() : Optional.empty();
        }
        List<Hosts.Place> places = askHosts ? hosts.get().places() : List.of();
        for (int i = 0; i < places.size(); i++) {
            String host = "n" + (i + 1) + " (" + places.get(i).run() + ")";
            try {
                Optional<String> there = kind.missing(Host.through(places.get(i).words()));
                if (there.isPresent()) {
                    return Optional.of(there.get() + ", on " + host);
                }
            } catch (IOException e) {
                throw new ScenarioException(host + ": " + e.getMessage());
            }
        }
        return Optional.empty();
    }
}
