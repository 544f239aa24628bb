package io.minos.nemesis.network.fault;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Aim;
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
import io.minos.nemesis.network.Traffic;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Closes connections between nodes after some bytes. Heartbeats get through, while snapshots and batches break off. */
public final class DataLimit implements Fault {

    private static final Parameter<Integer> BYTES = Parameters.whole("bytes", "16384", 1024, 1 << 20)
            .means("A connection is closed once it has carried this many bytes in one direction.");
    public static final FaultDefinition DEFINITION = FaultDefinition.straining(
                    Part.LINKS, DataLimit::new, BYTES, NamedWays.LINKS)
            .needs(Capability.PROXIES)
            .traits(FaultTrait.CUTS_LINKS)
            .drawn(Role.CONDITION.of(2, Aim.FOLLOWER, Aim.FOLLOWER, Aim.ALL).with("bytes", "8192", "16384"))
            .says(
                    "Each connection between the targets and other nodes is closed after some bytes.",
                    SharedHelp.NAMED_LINKS,
                    """
                    The bytes count in each direction. Heartbeats get through, while snapshots and large batches \
                    break off.
                    Evidence: a probe of twice the limit fails, and traffic of the nodes is cut off.
                    """);

    private static final Duration PROBE_WITHIN = Duration.ofSeconds(2);
    private static final Duration LARGE_PROBE_WITHIN = Duration.ofMillis(400);
    private static final Duration HIT_WITHIN = Duration.ofSeconds(3);

    private final Fabric fabric;
    private final List<Way> ways;
    private final int bytes;
    private final Interference interference;
    private final Map<Way, Traffic> atStart = new HashMap<>();

    private DataLimit(Injection it) {
        fabric = it.fabric();
        ways = it.ways();
        bytes = BYTES.in(it.parameters());
        interference = fabric.interference(it.id(), ways);
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        long startNanos = System.nanoTime();
        List<Passage> before = fabric.probe(ways, 1, 2 * bytes, PROBE_WITHIN);
        Duration within = LARGE_PROBE_WITHIN.plusNanos(System.nanoTime() - startNanos);
        interference.limit(bytes);
        atStart.putAll(fabric.traffic(ways));
        List<Passage> during = fabric.probe(ways, 1, 2 * bytes, within);
        for (int i = 0; i < during.size(); i++) {
            Passage now = during.get(i);
            String probe = new Way(now.dialer(), now.dialed()) + ": a probe of " + 2 * bytes + " bytes ";
            seen.accept(
                    now.returned()
                            ? Evidence.malfunction("probe", probe + "passes")
                            : before.get(i).returned()
                                    ? Evidence.proof("probe", probe + "passed before, and breaks off now")
                                    : Evidence.note("probe", probe + "did not pass before either"));
        }
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        if (!atStart.isEmpty()) {
            seen.accept(
                    Deadline.await(HIT_WITHIN, this::hasCutTraffic)
                            ? Evidence.note("own-traffic", "the fault has cut off some of the nodes' own traffic")
                            : Evidence.against(
                                    "own-traffic", "no connection reached " + bytes + " bytes; lower the limit"));
            atStart.clear();
        }
        interference.lift();
    }

    private boolean hasCutTraffic() {
        return atStart.entrySet().stream()
                .map(way -> fabric.traffic(way.getKey()).since(way.getValue()))
                .anyMatch(traffic -> traffic.offered() > bytes && traffic.offered() > traffic.delivered());
    }
}
