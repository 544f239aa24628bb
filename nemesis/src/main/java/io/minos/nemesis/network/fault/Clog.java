package io.minos.nemesis.network.fault;

import static io.minos.nemesis.fault.definition.Aim.ALL;
import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.NamedWays;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.network.Disturbance;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.Passage;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.threads.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A cut that loses nothing: what is sent on these ways waits, and arrives when they are open again. Probes that wait with it show that. */
public final class Clog implements Fault {
    private static final Parameter<String> DIRECTION = Parameters.oneOf("direction", "both", "both", "out", "in")
            .means("`out` holds only what the targets send, and `in` only what they receive.");
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(
                    Part.LINKS, Clog::new, DIRECTION, NamedWays.LINKS)
            .on((given, nodes, targets) -> DIRECTION.in(given).equals("both")
                    ? FaultDefinition.links(given, nodes, targets)
                    : Cut.oneWay(given, nodes, targets))
            .needs(Capability.PROXIES)
            .traits(FaultTrait.CUTS_LINKS)
            .by(Mechanism.BLOCKED_LINKS)
            .drawn(Role.OUTAGE.of(2, LEADER, LEADER, FOLLOWER, ALL))
            .says(
                    "Traffic between the targets and the other nodes is buffered, and delivered when the fault ends.",
                    SharedHelp.NAMED_LINKS,
                    SharedHelp.CUT_EVIDENCE,
                    """
                    With direction: out, only what the targets send is held, and with direction: in, only what they \
                    receive. A named link is then held from its first node to its second.
                    """);

    /** Longer than any load. */
    private static final Duration WAITING_MAX = Duration.ofDays(1);

    private static final long ARRIVES_WITHIN_SECONDS = 10;

    private final Fabric fabric;
    private final List<Way> ways;
    private final Cut cut;
    private final BooleanSupplier sharesCutLink;
    private CompletableFuture<List<Passage>> waiting = CompletableFuture.completedFuture(List.of());

    private Clog(Injection it) {
        fabric = it.fabric();
        ways = it.ways();
        sharesCutLink = it::sharesCutLink;
        Disturbance interference = it.network().interference(it.id(), ways);
        cut = new Cut(it, interference, interference::hold);
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        cut.inject(seen);
        if (cut.ownTraffic().isProof()) return;
        waiting = CompletableFuture.supplyAsync(this::send, task -> Daemons.start("clogged-probes", task));
    }

    private List<Passage> send() {
        try {
            return fabric.probe(ways, WAITING_MAX);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void observe(Consumer<Evidence> seen) throws IOException {
        cut.observe(seen);
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        boolean waited = !waiting.isDone();
        cut.heal(seen);
        if (waited && sharesCutLink.getAsBoolean()) {
            seen.accept(Evidence.note("probe", "the buffered traffic is still delayed by another fault"));
        } else if (waited) {
            seen.accept(arrival());
        }
    }

    private Evidence arrival() {
        try {
            List<Passage> arrived = waiting.completeOnTimeout(List.of(), ARRIVES_WITHIN_SECONDS, TimeUnit.SECONDS)
                    .join();
            return !arrived.isEmpty() && arrived.stream().allMatch(Passage::returned)
                    ? Evidence.note("probe", "the buffered traffic has arrived")
                    : Evidence.against("probe", "the buffered traffic has not arrived");
        } catch (CompletionException e) {
            return Evidence.against(
                    "probe",
                    "cannot tell whether the buffered traffic has arrived: "
                            + e.getCause().getMessage());
        }
    }
}
