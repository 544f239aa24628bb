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
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.NamedWays;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.Interference;
import io.minos.nemesis.network.Passage;
import io.minos.nemesis.network.Way;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Bytes on these ways are late, or only few pass at a time, so that the last of many are; probes measure how late. With jitter as large as the latency one probe may be as
 * early as if there were no fault, so many are judged together, and more are sent as long as they speak against the fault.
 */
public final class Delay implements Fault {
    private static final Parameter<Duration> LATENCY = Parameters.period("latency", "100ms")
            .means("The traffic arrives this much later.");
    private static final Parameter<Duration> JITTER = new Parameter<>("jitter", "0ms", "look like 200ms or 2s, and be at most the latency", Delay::jitter)
            .means("The delay varies at random by up to this much.");
    public static final FaultDefinition DEFINITION = FaultDefinition.straining(Part.LINKS, Delay::fault, LATENCY, JITTER, NamedWays.LINKS)
            .needs(Capability.PROXIES)
            .traits(FaultTrait.CUTS_LINKS)
            .drawn(Role.CONDITION.of(5, ALL, ALL, ALL, LEADER, FOLLOWER).with(dice ->
                    Map.of("latency", dice.ofElection(3, 15))))
            .says("Traffic between the targets and the other nodes arrives late, each way.",
                    SharedHelp.NAMED_LINKS, SharedHelp.DELAY_EVIDENCE);

    static final String FOR_EXPERIMENTS = "is not drawn, since it is meant for experiments";
    private static final Parameter<String> DIRECTION = Parameters.oneOf("direction", "out", "out", "in", "both")
            .means("`out` delays the targets' responses, and `in` the clients' requests.");
    public static final FaultDefinition OF_CLIENTS =
            FaultDefinition.straining(Part.CLIENTS, Delay::fault, LATENCY, JITTER, DIRECTION)
            .on(Delay::clientWays)
            .needs(Capability.CLIENT_LINKS)
            .notDrawn(FOR_EXPERIMENTS)
            .says("Responses of the targets reach the clients late.",
                    """
                    With direction: out, the targets' responses are late, with direction: in, the clients' requests, \
                    and with direction: both, each of them.
                    """,
                    SharedHelp.DELAY_EVIDENCE, SharedHelp.CLIENTS_ONLY);

    private static final Parameter<Long> RATE = new Parameter<>("rate", "64KiB", "be 1KiB to 16MiB, bytes a second", Delay::rate)
            .means("Each connection carries at most this much in a second.");
    public static final FaultDefinition BY_RATE = FaultDefinition.straining(Part.LINKS, Delay::byRate, RATE, NamedWays.LINKS)
            .needs(Capability.PROXIES)
            .traits(FaultTrait.CUTS_LINKS)
            .drawn(Role.CONDITION.of(1, FOLLOWER, FOLLOWER, LEADER)
                    .scaled("rate", 64, 512, "KiB").withoutLargeValues())
            .says("The bandwidth between the targets and the other nodes is limited.",
                    SharedHelp.NAMED_LINKS, """
                    The rate is per second and connection.
                    """,
                    SharedHelp.DELAY_EVIDENCE);
    private static final long RATE_MIN = 1 << 10;
    private static final long RATE_MAX = 16 << 20;
    /** Of a probe on a link where few bytes pass. */
    private static final Duration PROBE_TAKES = Duration.ofMillis(300);
    /** Toxiproxy counts by thousands of bytes, and sleeps not quite as long as it should. */
    private static final double PROBE_TAKES_AT_LEAST = 0.8;

    private static final Duration SLACK = Duration.ofSeconds(3);
    private static final int PROBES = 5;
    private static final int ROUNDS_MAX = 10;

    private final Fabric fabric;
    private final List<Way> ways;
    private final Lateness lateness;
    private final int probeBytes;
    private final Making making;
    private final Interference interference;
    private final OwnTraffic ownTraffic;
    private final List<Passage> before = new ArrayList<>();
    private final List<Passage> during = new ArrayList<>();

    /** One direction of one link: two nodes dial each other, and each link is late on its own. */
    private record Lane(Way link, Way way) {}

    private interface Making {
        void late(Interference interference) throws IOException;
    }

    private Delay(Injection it, Lateness lateness, int probeBytes, Making making) {
        fabric = it.fabric();
        ways = it.ways();
        this.lateness = lateness;
        this.probeBytes = probeBytes;
        this.making = making;
        interference = fabric.interference(it.id(), ways);
        ownTraffic = OwnTraffic.ofDelay(it, lateness);
    }

    private static List<Way> clientWays(Map<String, String> given, List<String> nodes, List<String> targets) {
        List<String> clients = List.of(Way.CLIENTS);
        return switch (DIRECTION.in(given)) {
            case "out" -> Way.fromTo(targets, clients);
            case "in" -> Way.fromTo(clients, targets);
            default -> Way.between(clients, targets);
        };
    }

    private static Duration jitter(Map<String, String> given) {
        Duration jitter = Parameters.duration("jitter", "0ms").in(given);
        if (jitter.compareTo(LATENCY.in(given)) > 0) {
            throw new IllegalArgumentException("jitter cannot be more than latency");
        }
        return jitter;
    }

    private static Fault fault(Injection it) {
        Map<String, String> given = it.parameters();
        Duration latency = LATENCY.in(given);
        Duration jitter = JITTER.in(given);
        return new Delay(it, new Lateness(latency, jitter), 1, interference -> interference.delay(latency.toMillis(), jitter.toMillis()));
    }

    private static long rate(Map<String, String> given) {
        long rate = Parameters.bytes("rate", "64KiB").in(given);
        if (rate < RATE_MIN || rate > RATE_MAX) {
            throw new IllegalArgumentException("rate must " + RATE.form() + ", not: " + given.get("rate"));
        }
        return rate;
    }

    private static Fault byRate(Injection it) {
        long rate = RATE.in(it.parameters());
        Duration least = Duration.ofNanos(Math.round(PROBE_TAKES.toNanos() * PROBE_TAKES_AT_LEAST));
        return new Delay(it, new Lateness(least, Duration.ZERO), (int) (rate * PROBE_TAKES.toMillis() / 1000), interference -> interference.narrow(rate));
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        if (!ownTraffic.isProof()) probe(before, 1, SLACK, lane -> isCut(lane) || lateness.isEarly(sorted(before, lane)));
        making.late(interference);
        ownTraffic.start();
        if (ownTraffic.isProof()) return;
        Duration roundTripMax = lateness.latency().plus(lateness.jitter()).multipliedBy(2);
        probe(during, PROBES, SLACK.plus(roundTripMax), lane -> isCut(lane) || lateness.isLate(sorted(before, lane), sorted(during, lane)));
        lanes(during).forEach(lane -> seen.accept(judge(lane)));
        ownTraffic.observe(seen);
    }

    @Override
    public void observe(Consumer<Evidence> seen) throws IOException {
        ownTraffic.observe(seen);
    }

    /** Until all lanes are as they should be, or there is no hope. */
    private void probe(List<Passage> passages, int each, Duration deadline, Predicate<Lane> asItShouldBe) throws IOException {
        int rounds = 0;
        do {
            passages.addAll(fabric.probe(before.isEmpty() ? ways : openWays(), each, probeBytes, deadline));
            rounds++;
        } while (rounds < ROUNDS_MAX && !lanes(passages).stream().allMatch(asItShouldBe));
    }

    /** Returns the ways that no other fault has cut. A probe on any other would only wait for its deadline. */
    private List<Way> openWays() {
        return lanes(before).stream().filter(lane -> !isCut(lane)).map(Lane::way).distinct().toList();
    }

    /** By another fault. */
    private boolean isCut(Lane lane) {
        return sorted(before, lane).length == 0;
    }

    private Set<Lane> lanes(List<Passage> passages) {
        Set<Lane> lanes = new LinkedHashSet<>();
        for (Passage passage : passages) {
            Way link = new Way(passage.dialer(), passage.dialed());
            List.of(link, link.back()).stream().filter(ways::contains).forEach(way -> lanes.add(new Lane(link, way)));
        }
        return lanes;
    }

    private Evidence judge(Lane lane) {
        long[] then = sorted(before, lane);
        long[] now = sorted(during, lane);
        String earlier = then.length == 0 ? "none passed before" : millis(then[0]) + " at best before";
        if (now.length == 0) {
            String detail = lane.way() + ": no probe came through; " + earlier;
            return then.length == 0 ? Evidence.note("probe", detail) : Evidence.against("probe", detail);
        }
        String detail = lane.way() + ": a probe" + (probeBytes > 1 ? " of " + probeBytes + " bytes" : "") + " took " + millis(now[now.length / 2]) + ", the median of " + now.length + "; " + earlier;
        return lateness.isLate(then, now) ? Evidence.proof("probe", detail) : Evidence.against("probe", detail);
    }

    private static long[] sorted(List<Passage> passages, Lane lane) {
        long[] nanos = passages.stream()
                .filter(passage -> passage.dialer().equals(lane.link().from()) && passage.dialed().equals(lane.link().to()))
                .flatMapToLong(passage -> passage.nanosOn(lane.way()).stream())
                .toArray();
        Arrays.sort(nanos);
        return nanos;
    }

    private static String millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMicros(nanos) / 1000.0 + " ms";
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        ownTraffic.conclude(seen);
        interference.lift();
    }
}
