package io.minos.nemesis.network.fault;

import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.FOLLOWERS;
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
import io.minos.nemesis.network.Disturbance;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.network.Passage;
import io.minos.nemesis.network.Traffic;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A partition of any kind: nothing passes on these ways. Shown twice: probes on new connections passed before and do not pass
 * now; and on the connections of the nodes themselves bytes go in and none come out. Only the first of a kind sends probes.
 */
public final class Cut implements Fault {
    private static final Parameter<String> DIRECTION = Parameters.oneOf("direction", "out", "out", "in")
            .means("`out` drops what the targets send, and `in` what they receive.");
    public static final FaultDefinition BETWEEN_SIDES = FaultDefinition.breaking(Part.LINKS, Cut::fault, NamedWays.GROUPS, NamedWays.LINKS).on(Cut::betweenSides)
            .needs(Capability.LINKS)
            .traits(FaultTrait.CUTS_LINKS).by(Mechanism.BLOCKED_LINKS)
            .drawn(Role.OUTAGE.of(14, LEADER, LEADER, LEADER, FOLLOWER, RANDOM))
            .says("No byte passes between the targets and the other nodes.",
                    """
                    Existing and new connections are cut. With target: all, every node is isolated. In place of a \
                    target, groups can name the sides, as in "n1,n2|n3".
                    """,
                    SharedHelp.NAMED_LINKS, SharedHelp.CUT_EVIDENCE);
    public static final FaultDefinition ONE_WAY = FaultDefinition.breaking(Part.LINKS, Cut::fault, DIRECTION, NamedWays.LINKS).on(Cut::oneWay)
            .needs(Capability.LINKS)
            .traits(FaultTrait.CUTS_LINKS).by(Mechanism.BLOCKED_LINKS)
            .drawn(Role.OUTAGE.of(2.5, LEADER, LEADER, FOLLOWER).with("direction", "in", "out"))
            .says("Traffic from the targets, or to them, is dropped in one direction.",
                    """
                    With direction: out, what the targets send is dropped, and with direction: in, what they receive. \
                    A named link is cut from its first node to its second.
                    """,
                    SharedHelp.NAMED_LINKS, SharedHelp.CUT_EVIDENCE);
    public static final FaultDefinition FROM_CLIENTS = FaultDefinition.breaking(Part.CLIENTS, Cut::fault).on((given, nodes, targets) -> Way.between(List.of(Way.CLIENTS), targets))
            .needs(Capability.CLIENT_LINKS)
            .drawn(Role.CONDITION.of(3, FOLLOWERS, FOLLOWERS, FOLLOWER, LEADER).fromNodes(2))
            .says("Clients cannot reach the targets; the nodes reach each other.",
                    SharedHelp.CUT_EVIDENCE, SharedHelp.CLIENTS_ONLY);
    public static final FaultDefinition OF_RESPONSES = FaultDefinition.breaking(Part.CLIENTS, Cut::fault)
            .on((given, nodes, targets) -> Way.fromTo(targets, List.of(Way.CLIENTS)))
            .needs(Capability.CLIENT_LINKS)
            .notDrawn(Delay.FOR_EXPERIMENTS)
            .says("Requests reach the targets and take effect, but their responses never reach the clients.",
                    """
                    The clients time out, and their writes are indeterminate. A client that needs a handshake cannot \
                    open a new connection meanwhile. The heal closes the clients' connections.
                    Evidence: a probe's response is lost, and no byte that the node sends reaches a client.
                    """,
                    SharedHelp.CLIENTS_ONLY);

    private static final Duration BEFORE = Duration.ofSeconds(5);
    /** So many times as long as the slowest probe took before, and at least this: on a busy machine a late probe is no lost one. */
    private static final int TIMES_SLOWEST = 4;
    private static final Duration DURING_MIN = Duration.ofMillis(400);
    private static final Duration AFTER = Duration.ofSeconds(2);
    private static final Duration QUIET_AFTER = Duration.ofSeconds(1);
    private static final long QUIET_MILLIS = 40;

    private final Network network;
    private final List<Way> ways;
    private final Disturbance interference;
    private final Attempts.Step blocking;
    private final OwnTraffic ownTraffic;
    private final BooleanSupplier sharesCutLink;
    private final Map<Way, Traffic> atCut = new LinkedHashMap<>();
    private final Set<Way> swallowing = new LinkedHashSet<>();
    private final Set<Way> leaking = new LinkedHashSet<>();
    /** The ways that a probe passed during the cut. Bytes that have not come out of them yet are only late. */
    private final Set<Way> open = new LinkedHashSet<>();
    /** The length of a cut that is too short for the usual probes, whose own probes run beside the schedule. */
    private Optional<Duration> brief = Optional.empty();
    private Optional<CompletableFuture<List<Evidence>>> probing = Optional.empty();
    private int observed;
    private boolean healed;

    /** @param blocking makes that nothing passes any more, by this interference */
    Cut(Injection it, Disturbance interference, Attempts.Step blocking) {
        network = it.network();
        ways = List.copyOf(it.ways());
        sharesCutLink = it::sharesCutLink;
        this.interference = interference;
        this.blocking = blocking;
        ownTraffic = OwnTraffic.ofCut(it);
    }

    OwnTraffic ownTraffic() {
        return ownTraffic;
    }

    private static Fault fault(Injection it) {
        Disturbance interference = it.network().interference(it.id(), it.ways());
        var cut = new Cut(it, interference, interference::blackhole);
        cut.brief = Optional.of(it.duration())
                .filter(length -> !length.isZero() && length.compareTo(DURING_MIN) < 0);
        return cut;
    }

    /** The targets are one side, the others the other; when all are targets each is alone. */
    private static List<Way> betweenSides(Map<String, String> given, List<String> nodes, List<String> targets) {
        if (!NamedWays.of(given).isEmpty()) {
            return NamedWays.of(given).ways(false);
        }
        return targets.containsAll(nodes) ? Way.fromTo(nodes, nodes) : Way.between(targets, others(nodes, targets));
    }

    /** {@code out}: nothing that the targets send arrives; {@code in}: nothing arrives at them. */
    static List<Way> oneWay(Map<String, String> given, List<String> nodes, List<String> targets) {
        if (!NamedWays.of(given).isEmpty()) {
            return NamedWays.of(given).ways(true);
        }
        List<String> others = others(nodes, targets);
        return DIRECTION.in(given).equals("out") ? Way.fromTo(targets, others) : Way.fromTo(others, targets);
    }

    private static List<String> others(List<String> nodes, List<String> targets) {
        return nodes.stream().filter(node -> !targets.contains(node)).toList();
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        if (ownTraffic.isProof()) {
            blocking.run();
            ownTraffic.start();
            return;
        }
        List<Passage> before = network.probe(ways, patience(BEFORE));
        network.traffic(ways); // hosts begin to count when they are first asked, which must not make the cut longer
        blocking.run();
        boolean countsProbes = network.countsProbes(ways);
        if (!countsProbes) {
            ownTraffic.start();
            // Bytes in flight may arrive throughout a brief cut, so it does not count those that come out.
            probing = brief.map(length -> CompletableFuture.supplyAsync(() -> probe(before, within(before, length)),
                    task -> Daemons.start("cut-probes", task)));
            if (probing.isPresent()) return;
        }
        awaitQuiet();
        Duration within = within(before, DURING_MIN);
        List<Passage> during = network.probe(ways, within);
        // Only now: what was on its way at the cut has had the time of a probe to arrive.
        atCut.putAll(network.traffic(ways));
        if (countsProbes) {
            ownTraffic.start(); // TCP sends again what was dropped during the probes
        } else {
            ownTraffic.observe(seen);
        }
        for (int i = 0; i < during.size(); i++) {
            judge(before.get(i), during.get(i), within, seen);
        }
    }

    /** A probe over a link that another fault has cut would take all of its time, and put off every later fault. */
    private Duration patience(Duration usual) {
        return sharesCutLink.getAsBoolean() ? DURING_MIN : usual;
    }

    private List<Evidence> probe(List<Passage> before, Duration within) {
        List<Evidence> seen = new ArrayList<>();
        try {
            List<Passage> during = network.probe(ways, within);
            for (int i = 0; i < during.size(); i++) {
                judge(before.get(i), during.get(i), within, seen::add);
            }
        } catch (IOException | RuntimeException e) {
            seen.add(Evidence.against("probe", "the probes failed: " + e.getMessage()));
        }
        return seen;
    }

    private static Duration within(List<Passage> before, Duration least) {
        long slowestNanos = before.stream().filter(Passage::returned).mapToLong(passage -> passage.upNanos() + passage.downNanos()).max().orElse(0);
        return Duration.ofNanos(Math.max(least.toNanos(), TIMES_SLOWEST * slowestNanos));
    }

    /** What Toxiproxy had already let through before the cut may still be on its way. */
    private void awaitQuiet() throws IOException {
        network.catchUp();
        Deadline deadline = Deadline.after(QUIET_AFTER);
        long before = -1;
        long now = delivered();
        while (now != before && !deadline.hasPassed() && Deadline.pause(QUIET_MILLIS)) {
            before = now;
            now = delivered();
        }
    }

    private long delivered() throws IOException {
        return network.traffic(ways).values().stream().mapToLong(Traffic::delivered).sum();
    }

    private void judge(Passage before, Passage during, Duration within, Consumer<Evidence> seen) {
        Way up = new Way(during.dialer(), during.dialed());
        if (during.arrived()) {
            open.add(up);
        }
        if (during.returned()) {
            open.add(up.back());
        }
        if (ways.contains(up)) {
            seen.accept(judge(up, "upstream", before.arrived(), during.arrived(), within));
        }
        // Where the probe does not arrive nothing can be sent back: then only bytes-swallowed tells of this direction.
        if (ways.contains(up.back()) && during.arrived()) {
            seen.accept(judge(up.back(), "downstream", before.returned(), during.returned(), within));
        }
        if (!ways.contains(up) && !during.arrived()) {
            seen.accept(Evidence.note("probe", up + " is not to be cut, and a probe does not pass"));
        }
    }

    private static Evidence judge(Way way, String stream, boolean passedBefore, boolean passes, Duration within) {
        if (passes) {
            return Evidence.malfunction("probe", way + ": a probe passes " + stream);
        }
        return passedBefore
                ? Evidence.proof("probe", way + ": a probe passed " + stream + " before the cut, and none within " + within.toMillis() + " ms now")
                : Evidence.note("probe", way + ": no probe passed " + stream + " before the cut either");
    }

    @Override
    public void observe(Consumer<Evidence> seen) throws IOException {
        ownTraffic.observe(seen);
        look(seen);
        if (ownTraffic.isProof() && atCut.isEmpty() && !healed && observed++ > 0) {
            atCut.putAll(network.traffic(ways)); // Bytes in flight have had the time between two looks to arrive.
        }
    }

    private Map<Way, Traffic> look(Consumer<Evidence> seen) throws IOException {
        Map<Way, Traffic> sinceCut = network.traffic(atCut.keySet());
        sinceCut.replaceAll((way, traffic) -> traffic.since(atCut.get(way)));
        sinceCut.forEach((way, traffic) -> {
            if (traffic.delivered() > 0 && leaking.add(way)) {
                seen.accept(Evidence.malfunction("bytes-delivered", way + ": " + traffic.delivered() + " bytes passed during the cut"));
            } else if (traffic.offered() > 0 && traffic.delivered() == 0 && swallowing.add(way)) {
                swallowed(way, traffic).ifPresent(seen);
            }
        });
        return sinceCut;
    }

    private Optional<Evidence> swallowed(Way way, Traffic traffic) {
        return traffic.offered() > 0 && traffic.delivered() == 0 && !open.contains(way)
                ? Optional.of(Evidence.proof("bytes-swallowed", way + ": " + traffic.offered() + " bytes went in, none came out"))
                : Optional.empty();
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        probing.ifPresent(probes -> probes.join().forEach(seen));
        probing = Optional.empty();
        ownTraffic.conclude(seen);
        lift(seen);
    }

    /** Ends the cut, and leaves open whether it has hit any traffic. */
    void lift(Consumer<Evidence> seen) throws IOException {
        Attempts attempts = new Attempts();
        attempts.attempt(ownTraffic::stop);
        if (!healed) {
            attempts.attempt(() -> look(seen).forEach((way, traffic) -> swallowed(way, traffic).ifPresent(seen)));
        }
        attempts.attempt(interference::lift);
        interference.lapses().forEach(lapse -> seen.accept(Evidence.malfunction("heartbeat", lapse)));
        attempts.finish();
        healed = true;
        atCut.clear();
        if (ownTraffic.isProof()) return;
        List<Way> blocked = network.probe(ways, patience(AFTER)).stream().filter(passage -> !passage.returned())
                .map(passage -> new Way(passage.dialer(), passage.dialed())).toList();
        seen.accept(Evidence.note("probe", blocked.isEmpty() ? "probes pass again" : "no probe passes on links " + blocked + " after the heal"));
    }
}
