package io.minos.nemesis.network.fault;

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
import io.minos.nemesis.network.Disturbance;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.network.Passage;
import io.minos.nemesis.network.Way;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A cut that comes and goes. The first time it is looked at closely, when the links are down and when they are up again. */
public final class Flapping implements Fault {
    private static final Parameter<Duration> DOWN =
            Parameters.period("down", "500ms").means("The links stay cut for this long in each turn.");
    private static final Parameter<Duration> UP =
            Parameters.period("up", "500ms").means("The links work for this long between two cuts.");
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(
                    Part.LINKS, Flapping::new, DOWN, UP, NamedWays.LINKS)
            .needs(Capability.LINKS)
            .traits(FaultTrait.CUTS_LINKS)
            .drawn(Role.OUTAGE
                    .of(1, LEADER, RANDOM)
                    .with(dice -> Map.of("down", dice.ofElection(30, 150), "up", dice.ofElection(20, 100))))
            .says(
                    "Links between the targets and other nodes are cut and restored in turns.",
                    SharedHelp.NAMED_LINKS,
                    SharedHelp.CUT_EVIDENCE);
    private static final Duration UP_WITHIN = Duration.ofSeconds(5);

    private final Network network;
    private final List<Way> ways;
    private final Duration down;
    private final Duration up;
    private final Disturbance interference;
    private final Cut first;
    private Optional<Turns> turns = Optional.empty();

    private Flapping(Injection it) {
        network = it.network();
        ways = it.ways();
        down = DOWN.in(it.parameters());
        up = UP.in(it.parameters());
        interference = network.interference(it.id(), ways);
        first = new Cut(it, interference, interference::blackhole);
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        first.inject(seen);
        if (first.ownTraffic().isProof()) {
            turns = Optional.of(Turns.beginBroken(up, down, this::goDown, this::goUp));
            return;
        }
        first.lift(mended -> {});
        List<Passage> blocked = network.probe(ways, UP_WITHIN).stream()
                .filter(passage -> !passage.returned())
                .toList();
        seen.accept(
                blocked.isEmpty()
                        ? Evidence.note("probe", "when the links are up probes pass again")
                        : Evidence.against(
                                "probe", "when the links should be up no probe passes on " + blocked.size()));
        turns = Optional.of(Turns.begin(up, down, this::goDown, this::goUp));
    }

    private void goDown() throws IOException {
        interference.blackhole();
        first.ownTraffic().start();
    }

    private void goUp() throws IOException {
        first.ownTraffic().stop();
        interference.lift();
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        first.ownTraffic().conclude(seen);
        turns.ifPresent(flapped -> flapped.end(seen));
        turns = Optional.empty();
        first.lift(seen);
    }
}
