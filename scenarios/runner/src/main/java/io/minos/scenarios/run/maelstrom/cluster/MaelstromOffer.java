package io.minos.scenarios.run.maelstrom.cluster;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.MessageFault;
import io.minos.nemesis.fault.Moment;
import io.minos.scenarios.scenario.plan.Lack;
import io.minos.scenarios.scenario.plan.Offer;
import java.util.Optional;

/** What a Maelstrom program on the network in memory allows. */
public record MaelstromOffer() implements Offer {
    private static final String NO_REQUEST = ", and Maelstrom's protocol has no request for that";

    @Override
    public Optional<Lack> lacks(FaultKind kind) {
        if (MessageFault.covers(kind)) {
            return Optional.empty();
        } else if (kind == FaultKind.SURGE) {
            return Lack.byNature("needs open-loop arrivals, and Maelstrom's workloads have clients of their own");
        }
        // A node that has lost its files is healed by replacing it.
        return kind.needs().contains(Capability.FILES) ? lacks(Capability.MEMBERS) : Offer.super.lacks(kind);
    }

    @Override
    public Optional<Lack> lacks(Capability capability) {
        return switch (capability) {
            case PROCESSES, FILES, COMMANDS -> Optional.empty();
            case LINKS, CLIENT_LINKS, PROXIES, PACKETS, ADDRESSES, NAMES ->
                Lack.byNature("needs TCP connections, and a Maelstrom program has only its standard streams");
            case DISKS ->
                Lack.byNature("needs a file system of Minos's own, and a Maelstrom node has a plain directory");
            case MEMBERS, SPARE_NODE -> Lack.byNature("needs to change the members, and init fixes them in Maelstrom");
            case CLOCKS -> Lack.byNature("needs to read a node's clock" + NO_REQUEST);
            default -> Lack.byNature("needs to operate the store" + NO_REQUEST);
        };
    }

    @Override
    public boolean reveals(Moment trigger) {
        return false;
    }
}
