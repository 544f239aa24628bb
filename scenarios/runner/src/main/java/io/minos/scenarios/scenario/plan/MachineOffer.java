package io.minos.scenarios.scenario.plan;

import io.minos.nemesis.canary.Canary;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.network.NameServer;
import io.minos.nemesis.process.Host;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * What the machines on which a fault would act allow: this one by its canaries, and other hosts by their programs and
 * privileges. This is the one offer that asks.
 *
 * @param hosts empty if all nodes share this machine's network
 * @param askHosts whether other hosts are asked; if not, they are taken to have everything
 */
public record MachineOffer(Optional<Hosts> hosts, boolean askHosts) implements Offer {

    @Override
    public Optional<Lack> lacks(FaultKind kind) {
        if (hosts.isPresent() && !hosts.get().areNamespaces()) {
            return missingOnHosts(kind).flatMap(Lack::withRemedy);
        }
        Optional<Canary.Failure> failure = Canary.failureOf(kind.definition());
        if (failure.isPresent()) {
            // Without a mount, a quota may still be filled, which the FullDiskOffer knows.
            return kind.definition().uses(Mechanism.SMALL_DISKS)
                            && failure.get().remediable()
                    ? Optional.empty()
                    : failure.map(Lack::of);
        }
        boolean needsNameServer = hosts.isPresent() && kind.needs().contains(Capability.NAMES);
        return kind.missing()
                .or(() -> needsNameServer ? NameServer.missing() : Optional.empty())
                .flatMap(Lack::withRemedy);
    }

    private Optional<String> missingOnHosts(FaultKind kind) {
        List<Hosts.Place> places = askHosts ? hosts.orElseThrow().places() : List.of();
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
