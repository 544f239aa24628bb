package io.minos.scenarios.sim;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.network.Way;
import io.minos.node.sim.Network;
import io.minos.node.sim.Network.Link;
import io.minos.node.sim.Network.Traffic;
import io.minos.scenarios.hunt.draw.Dice;
import io.minos.scenarios.sim.SimulatedKind.Habit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;

/** Something is wrong with links. What messages met with on them is the evidence. */
final class BrokenLinks implements SimulatedFault {
    /**
     * What is wrong.
     *
     * @param word for what messages met with
     * @param count of such messages
     */
    private record Defect(String word, BiConsumer<Network, Link> begin, BiConsumer<Network, Link> end, ToLongFunction<Traffic> count) {}

    private static final Defect CUT = new Defect("swallowed", Network::cut, Network::mend, Traffic::swallowed);
    private static final Defect CLOGGED = new Defect("held", Network::clog, Network::unclog, Traffic::held);

    static final SimulatedKind PARTITION = kind(FaultKind.PARTITION, Aim.LINKS, new Habit(0.45, 20, 100, 6_000), spec -> CUT).with(DrawnLinks::sides);
    static final SimulatedKind PARTITION_ONE_WAY = kind(FaultKind.PARTITION_ONE_WAY, Aim.LINKS, new Habit(0.35, 20, 100, 6_000), spec -> CUT).with(BrokenLinks::drawDirection);
    static final SimulatedKind CLIENT_PARTITION = kind(FaultKind.CLIENT_PARTITION, Aim.BELONGINGS, new Habit(0.2, 30, 300, 4_000), spec -> CUT);
    static final SimulatedKind LATENCY = kind(FaultKind.LATENCY, Aim.LINKS, new Habit(0.25, 30, 300, 6_000), BrokenLinks::late).with(BrokenLinks::drawLatency);
    static final SimulatedKind LOSS = kind(FaultKind.LOSS, Aim.LINKS, new Habit(0.25, 30, 500, 6_000), BrokenLinks::lossy).with(BrokenLinks::drawRate);
    static final SimulatedKind DUPLICATE = kind(FaultKind.DUPLICATE, Aim.LINKS, new Habit(0.25, 30, 500, 6_000), BrokenLinks::doubling).with(BrokenLinks::drawRate);
    static final SimulatedKind CLOG = kind(FaultKind.CLOG, Aim.LINKS, new Habit(0.3, 30, 100, 4_000), spec -> CLOGGED).with(DrawnLinks::links);

    private record Broken(Link link, long countBefore) {}

    private final Network network;
    private final Defect defect;
    private final List<Link> links;
    private final List<Broken> broken = new ArrayList<>();
    private final List<Evidence> met = new ArrayList<>();

    private BrokenLinks(Network network, Defect defect, List<Way> ways) {
        this.network = network;
        this.defect = defect;
        this.links = ways.stream().map(way -> new Link(end(way.from()), end(way.to()))).toList();
    }

    private static long end(String party) {
        return party.equals(Way.CLIENTS) ? Network.CLIENTS : SimulatedRoster.id(party);
    }

    private static SimulatedKind kind(FaultKind kind, Aim aim, Habit habit, Function<FaultSpec, Defect> defect) {
        return new SimulatedKind(kind, aim, habit, (spec, targets, world) -> new BrokenLinks(world.cluster().network(), defect.apply(spec),
                spec.ways(world.roster().nodes(), targets.stream().map(member -> SimulatedSystem.name(member.id())).toList())));
    }

    private static void drawDirection(Map<String, String> parameters, Dice dice, int members) {
        if (!DrawnLinks.links(parameters, dice, members)) {
            parameters.put("direction", dice.oneOf("in", "out"));
        }
    }

    private static void drawLatency(Map<String, String> parameters, Dice dice, int members) {
        long millis = dice.scaled(5, 500);
        parameters.put("latency", millis + "ms");
        parameters.put("jitter", millis * dice.between(0, 4) / 4 + "ms");
        DrawnLinks.links(parameters, dice, members);
    }

    private static void drawRate(Map<String, String> parameters, Dice dice, int members) {
        parameters.put("rate", Double.toString(dice.between(1, 9) / 10.0));
        DrawnLinks.links(parameters, dice, members);
    }

    private static Defect lossy(FaultSpec spec) {
        double rate = spec.value("rate", Double.class);
        return new Defect("lost", (network, link) -> network.lose(link, rate), (network, link) -> network.undoLose(link, rate), Traffic::lost);
    }

    private static Defect doubling(FaultSpec spec) {
        double rate = spec.value("rate", Double.class);
        return new Defect("duplicated", (network, link) -> network.duplicate(link, rate), (network, link) -> network.undoDuplicate(link, rate), Traffic::duplicated);
    }

    private static Defect late(FaultSpec spec) {
        long latency = spec.value("latency", Duration.class).toNanos();
        long jitter = spec.value("jitter", Duration.class).toNanos();
        return new Defect("delayed", (network, link) -> network.delay(link, latency, jitter), (network, link) -> network.undoDelay(link, latency, jitter), Traffic::delayed);
    }

    @Override
    public void inject(Consumer<Evidence> seen) {
        for (Link link : links) {
            broken.add(new Broken(link, defect.count().applyAsLong(network.traffic(link))));
            defect.begin().accept(network, link);
        }
    }

    @Override
    public void heal(LongPredicate whose, Consumer<Evidence> seen) {
        for (Iterator<Broken> i = broken.iterator(); i.hasNext(); ) {
            Broken one = i.next();
            if (isOf(whose, one.link().from()) && isOf(whose, one.link().to())) {
                look(one);
                defect.end().accept(network, one.link());
                i.remove();
            }
        }
    }

    private static boolean isOf(LongPredicate whose, long end) {
        return end == Network.CLIENTS || whose.test(end);
    }

    private void look(Broken one) {
        long messages = defect.count().applyAsLong(network.traffic(one.link())) - one.countBefore();
        if (messages > 0) {
            met.add(Evidence.proof("messages-" + defect.word(), "n" + one.link().from() + "→n" + one.link().to() + ": " + messages));
        }
    }

    /** Between peers: of clients it costs nobody else anything. */
    @Override
    public SortedSet<Long> limping() {
        SortedSet<Long> limping = new TreeSet<>();
        for (Broken one : broken) {
            if (one.link().from() != Network.CLIENTS && one.link().to() != Network.CLIENTS) {
                limping.add(one.link().from());
                limping.add(one.link().to());
            }
        }
        return limping;
    }

    @Override
    public void conclude(Consumer<Evidence> seen) {
        broken.forEach(this::look);
        met.forEach(seen);
    }
}
