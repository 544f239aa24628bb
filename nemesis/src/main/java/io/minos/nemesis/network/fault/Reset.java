package io.minos.nemesis.network.fault;

import static io.minos.nemesis.fault.definition.Aim.ALL;
import static io.minos.nemesis.fault.definition.Aim.LEADER;
import static io.minos.nemesis.fault.definition.Aim.RANDOM;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.NamedWays;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.fault.definition.Turns;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.Interference;
import io.minos.nemesis.network.Passage;
import io.minos.nemesis.network.Way;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Connections on these ways are reset again and again, each when something is sent on it, and work in between. The first time probes are there to be reset too. */
public final class Reset implements Fault {
    private static final Parameter<Duration> INTERVAL =
            Parameters.period("interval", "1s").means("The connections are reset at this interval.");
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(
                    Part.LINKS, Reset::new, INTERVAL, NamedWays.LINKS)
            .needs(Capability.PROXIES)
            .traits(FaultTrait.CUTS_LINKS)
            .drawn(Role.CONDITION.of(1, LEADER, RANDOM, ALL).scaled("interval", 100, 2_000, "ms"))
            .says(
                    "Connections between the targets and other nodes are reset, again and again.",
                    SharedHelp.NAMED_LINKS,
                    SharedHelp.RESET_EVIDENCE);
    /** Only the way back is hit, so that the node has begun the requests whose clients it loses. */
    public static final FaultDefinition OF_CLIENTS = FaultDefinition.breaking(Part.CLIENTS, Reset::new, INTERVAL)
            .on((given, nodes, targets) -> Way.fromTo(targets, List.of(Way.CLIENTS)))
            .needs(Capability.CLIENT_LINKS, Capability.PROXIES)
            .drawn(Role.CONDITION.of(2, LEADER, RANDOM, ALL).with("interval", "300ms", "1s"))
            .says(
                    "The clients' connections to the targets are reset in mid-request, again and again.",
                    """
                    A connection is reset as soon as the node sends on it, which cancels the requests and streams \
                    that it has begun.
                    """,
                    SharedHelp.RESET_EVIDENCE);

    /** Nodes that lead or follow say something in that time. */
    private static final Duration LASTS = Duration.ofMillis(100);

    private static final Duration PROBE_WITHIN = Duration.ofSeconds(5);

    private final Fabric fabric;
    private final List<Way> ways;
    private final Duration interval;
    private final Interference interference;
    private final OwnTraffic ownTraffic;
    private Optional<Turns> turns = Optional.empty();

    private Reset(Injection it) {
        fabric = it.fabric();
        ways = it.ways();
        interval = INTERVAL.in(it.parameters());
        interference = fabric.interference(it.id(), ways);
        ownTraffic = OwnTraffic.ofResets(it);
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        if (ownTraffic.isProof()) {
            beginResets();
            turns = Optional.of(Turns.beginBroken(interval, LASTS, this::beginResets, this::endResets));
            return;
        }
        List<Passage> before = fabric.probe(ways, PROBE_WITHIN);
        beginResets();
        List<Passage> during = fabric.probe(ways, PROBE_WITHIN);
        endResets();
        for (int i = 0; i < during.size(); i++) {
            seen.accept(judge(before.get(i), during.get(i)));
        }
        turns = Optional.of(Turns.begin(interval, LASTS, this::beginResets, this::endResets));
    }

    private void beginResets() throws IOException {
        ownTraffic.start(); // A busy connection is reset at once, and its node may not dial again for a while.
        interference.reset(true);
    }

    private void endResets() throws IOException {
        ownTraffic.stop();
        interference.reset(false);
    }

    private static Evidence judge(Passage before, Passage during) {
        String link = new Way(during.dialer(), during.dialed()) + ": ";
        if (!during.reset()) {
            return Evidence.against(
                    "probe",
                    link + "the connection of a probe "
                            + (during.returned() ? "is not reset" : "ends, or is silent, without a reset"));
        }
        return before.returned()
                ? Evidence.proof("probe", link + "the connection of a probe is reset, and was not before")
                : Evidence.note("probe", link + "no probe passed before either");
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        ownTraffic.conclude(seen);
        turns.ifPresent(resets -> resets.end(seen));
        turns = Optional.empty();
        interference.lift();
    }
}
