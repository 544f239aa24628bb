package io.minos.nemesis.network.fault;

import static io.minos.nemesis.fault.definition.Aim.ALL;
import static io.minos.nemesis.fault.definition.Aim.LEADER;
import static io.minos.nemesis.fault.definition.Aim.RANDOM;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.NamedWays;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.network.PacketFilter;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The hosts' packet filters lose, repeat, hold back or refuse packets. What the kernels count is the evidence. */
public final class BadPackets implements Fault {
    private static final Parameter<Double> RATE =
            Parameters.rate("rate", "0.2").means("The fault hits this fraction of the packets.");
    public static final FaultDefinition LOSS = betweenNodes("packets-lost", "packets were dropped", (packets, it) -> {
                packets.lose(rate(it));
                return packets::hit;
            })
            .needs(Capability.PACKETS)
            .by(Mechanism.RANDOM_PACKETS)
            .traits(FaultTrait.CUTS_LINKS)
            .drawn(Role.CONDITION.of(1, LEADER, RANDOM, ALL).with("rate", "0.02", "0.1"))
            .says(
                    "Some messages between the targets and the other nodes are dropped.",
                    SharedHelp.NAMED_LINKS,
                    SharedHelp.PACKETS,
                    SharedHelp.PACKET_EVIDENCE);
    public static final FaultDefinition DUPLICATE = betweenNodes(
                    "packets-duplicated", "packets were sent twice", (packets, it) -> {
                        packets.duplicate(rate(it));
                        return packets::hit;
                    })
            .needs(Capability.PACKETS)
            .by(Mechanism.RANDOM_PACKETS)
            .by(Mechanism.COPIED_PACKETS)
            .drawn(Role.CONDITION.of(0.3, RANDOM, ALL))
            .says(
                    "Some messages between the targets and the other nodes are duplicated.",
                    SharedHelp.NAMED_LINKS,
                    SharedHelp.PACKETS,
                    SharedHelp.PACKET_EVIDENCE);
    public static final FaultDefinition REORDER = betweenNodes(
                    "packets-reordered", "packets arrived out of order", (packets, it) -> {
                        long before = packets.outOfOrder();
                        packets.reorder(rate(it));
                        return () -> packets.hit() == 0 ? 0 : packets.outOfOrder() - before;
                    })
            .needs(Capability.PACKETS)
            .by(Mechanism.RANDOM_PACKETS)
            .by(Mechanism.TRAFFIC_CONTROL)
            .drawn(Role.CONDITION.of(0.3, RANDOM, ALL))
            .says(
                    "Some packets between the targets and the other nodes are reordered.",
                    SharedHelp.NAMED_LINKS,
                    SharedHelp.PACKETS,
                    """
                    Up to 45 packets per second and node are delayed, by up to 0.1 s.
                    """,
                    SharedHelp.PACKET_EVIDENCE);
    public static final FaultDefinition DNS_FAILURE = FaultDefinition.breaking(
                    Part.NAMES, making("lookups-refused", "DNS queries were refused", (packets, it) -> {
                        packets.refuseLookups(it.targets());
                        return packets::hit;
                    }))
            .on((given, nodes, targets) -> List.of())
            .needs(Capability.PACKETS, Capability.NAMES)
            .by(Mechanism.REJECTED_PACKETS)
            .traits(FaultTrait.CUTS_LINKS)
            .notDrawn("is not drawn, since it hits only a node that dials at that moment")
            .says("DNS lookups fail on the targets' hosts.", """
                    The hosts reject all IPv4 traffic to port 53. Nodes resolve names when they dial, so overlap this \
                    fault with a restart.
                    """, SharedHelp.PACKET_EVIDENCE);

    /** Later ones are looked for while it is in force. */
    private static final Duration FIRST_WITHIN = Duration.ofSeconds(2);

    private static final long LOOK_MILLIS = 100;

    private interface Harm {
        Count begin(PacketFilter packets, Injection it) throws IOException;
    }

    /** Of the packets that were harmed so far. */
    private interface Count {
        long now() throws IOException;
    }

    private final Injection injection;
    private final PacketFilter filter;
    private final String what;
    private final String fate;
    private final Harm harm;
    private Count harmed = () -> 0;
    private boolean proved;
    private boolean counted;

    private BadPackets(Injection injection, String what, String fate, Harm harm) {
        this.injection = injection;
        this.filter = injection.packets();
        this.what = what;
        this.fate = fate;
        this.harm = harm;
    }

    private static FaultDefinition.Builder betweenNodes(String what, String fate, Harm harm) {
        return FaultDefinition.straining(Part.LINKS, making(what, fate, harm), RATE, NamedWays.LINKS);
    }

    /** @param fate follows a number */
    private static FaultDefinition.Making making(String what, String fate, Harm harm) {
        return it -> new BadPackets(it, what, fate, harm);
    }

    private static double rate(Injection it) {
        return RATE.in(it.parameters());
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        harmed = harm.begin(filter, injection);
        Deadline deadline = Deadline.after(FIRST_WITHIN);
        do {
            observe(seen);
        } while (!proved && !deadline.hasPassed() && Deadline.pause(LOOK_MILLIS));
    }

    @Override
    public void observe(Consumer<Evidence> seen) throws IOException {
        long packets = proved ? 0 : harmed.now();
        if (packets > 0) {
            proved = true;
            seen.accept(Evidence.proof(what, packets + " " + fate));
        }
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts attempts = new Attempts();
        if (!counted) {
            counted = true; // the counters go with the rules
            attempts.attempt(() -> {
                long packets = harmed.now();
                seen.accept(
                        packets > 0
                                ? Evidence.proof(what, packets + " " + fate + " in all")
                                : Evidence.against(what, "no " + fate));
            });
        }
        attempts.attempt(filter::lift);
        filter.lapses().forEach(lapse -> seen.accept(Evidence.malfunction("heartbeat", lapse)));
        attempts.finish();
    }
}
