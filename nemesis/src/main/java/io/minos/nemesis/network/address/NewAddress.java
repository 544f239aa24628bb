package io.minos.nemesis.network.address;

import static io.minos.nemesis.fault.definition.Aim.ALL;
import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.FaultFacts;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.network.address.NodeAddresses.Move;
import io.minos.nemesis.process.InetSocket;
import io.minos.nemesis.process.fault.Kill;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Kills nodes and starts them on the same data at other IP addresses, as happens to every pod. */
public final class NewAddress implements Fault {
    private static final Parameter<Boolean> SWAP = Parameters.flag("swap", "false")
            .means("With `true`, the targets take each other's addresses in place of unused ones.");

    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(Part.PROCESS, NewAddress::new, SWAP)
            .needs(Capability.PROCESSES, Capability.ADDRESSES, Capability.NAMES)
            .traits(FaultTrait.ENDS_PROCESS, FaultTrait.CRASHES)
            .traitsBy(given -> new FaultFacts(Set.of(), List.of("kill")))
            .drawn(Role.OUTAGE
                    .of(4, LEADER, FOLLOWER, ALL, ALL)
                    .with(SWAP.name(), "false", "true")
                    .ifDeclared())
            .says("The targets are killed, and started again on the same data at other IP addresses.", """
                    It needs --hosts namespaces, and dnsmasq. The old address drops every packet, and the node's name \
                    leads to the new one. With swap: true, several targets take each other's addresses, and a single \
                    one takes the address that another node has left last, if there is one. A hunt draws it only for \
                    a store with promises: {survives: [new-address]}.
                    Evidence: the process exits with status 137, and after the heal the node listens at its new \
                    address.
                    """);

    private static final Duration LISTENS_WITHIN = Duration.ofSeconds(20);
    private static final long LOOK_MILLIS = 100;

    private final Capabilities cluster;
    private final NodeAddresses addresses;
    private final List<String> targets;
    private final boolean swap;
    private final Kill kill;
    private final List<Move> moves = new ArrayList<>();

    private NewAddress(Injection it) {
        cluster = it.cluster();
        addresses = cluster.get(NodeAddresses.class);
        targets = it.targets();
        swap = SWAP.in(it.parameters());
        kill = new Kill(it, targets);
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        List<Evidence> ofKill = new ArrayList<>();
        try {
            kill.inject(ofKill::add);
            moves.addAll(addresses.move(
                    targets.stream().filter(node -> cluster.pid(node).isEmpty()).toList(), swap));
            if (!moves.isEmpty()) {
                seen.accept(Evidence.proof(
                        "address", moves.stream().map(NewAddress::describe).collect(Collectors.joining("; "))));
            }
        } finally {
            ofKill.forEach(seen); // A summary shows the first proof, which should name the addresses.
        }
    }

    private static String describe(Move move) {
        return move.node() + " has moved from " + move.from() + " to " + move.to()
                + move.formerOwner().map(other -> ", which " + other + " had").orElse("");
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        addresses.settle();
        kill.heal(seen);
        long endNanos = System.nanoTime() + LISTENS_WITHIN.toNanos();
        while (!moves.isEmpty()) {
            seen.accept(arrival(moves.get(0), endNanos));
            moves.remove(0);
        }
    }

    /** A start does not wait for a node that may lack a majority, so its ports may open later. */
    private Evidence arrival(Move move, long endNanos) throws IOException {
        String node = move.node();
        while (cluster.pid(node).isPresent()) {
            Optional<InetSocketAddress> listener = addresses.listener(node);
            if (listener.isPresent()) {
                return Evidence.proof("address", node + " listens at " + InetSocket.text(listener.get()))
                        .stating(EvidenceFacts.of(EvidenceKind.AT_NEW_ADDRESS, node));
            } else if (System.nanoTime() - endNanos > 0 || !Deadline.pause(LOOK_MILLIS)) {
                return Evidence.against("address", node + " runs, and does not listen at " + move.to());
            }
        }
        return Evidence.note("address", node + " does not run, so it will first listen at " + move.to() + " later");
    }
}
