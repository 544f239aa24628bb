package io.minos.scenarios.scenario;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.store.Backends;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * How much of a cluster a scenario is to break at a time, told before it does.
 *
 * @param nodes most that are under faults
 * @param clients of the load that send to them, if they are those with the most clients
 * @param bounded whether the scenario says that it must not be more, whatever happens
 */
public record BlastRadius(int nodes, int ofNodes, int clients, int ofClients, boolean bounded) {
    public static BlastRadius of(Scenario s) {
        int all = s.cluster().nodes();
        int planned = s.episodes().stream()
                .mapToInt(episode ->
                        episode.faults().mapToInt(fault -> nodes(fault, all)).sum())
                .reduce(
                        Math.max(
                                ofStorm(s),
                                planned(
                                        s.faults().stream()
                                                .filter(fault -> !fault.isOfStorm())
                                                .toList(),
                                        all)),
                        Math::max);
        int nodes = Math.min(s.experiment().nodesMax(), Math.min(all, planned));
        int served = s.clientNodeCount(); // The clients take these nodes in turn.
        int hit = s.allFaults().stream().allMatch(fault -> sparesClients(fault, s)) ? 0 : Math.min(nodes, served);
        int clients = hit * (s.concurrency() / served) + Math.min(hit, s.concurrency() % served);
        return new BlastRadius(
                nodes, all, clients, s.concurrency(), s.experiment().isBounded());
    }

    private static boolean sparesClients(FaultSpec fault, Scenario scenario) {
        return !scenario.clientNodes().isEmpty()
                && !fault.namesItsNodes()
                && fault.target()
                        .choices()
                        .allMatch(choice -> choice.named().findAny().isPresent())
                && fault.target()
                        .named()
                        .noneMatch(node -> scenario.clientNodes().contains(node) || Backends.includes(node));
    }

    /** On an existing cluster a storm leaves a majority alone, unless one of its faults names several nodes. */
    private static int ofStorm(Scenario scenario) {
        int all = scenario.cluster().nodes();
        boolean keepsMajority = scenario.cluster().target().endpoints().isPresent()
                && scenario.faults().stream().filter(FaultSpec::isOfStorm).allMatch(fault -> nodes(fault, all) == 1);
        return !scenario.hasStorm() ? 0 : keepsMajority ? Math.max(1, (all - 1) / 2) : all;
    }

    /** Nodes that one fault hits at most. */
    static int nodes(FaultSpec fault, int all) {
        return fault.namesItsNodes() ? fault.namedNodes().size() : nodes(fault.target(), all);
    }

    private static int nodes(Target target, int all) {
        return target.equals(Episode.PEERS) ? all - 1 : target.nodesMax(all);
    }

    /** Of faults that repeat there is one at a time, besides those that may overlap; one that waits for operations or for a moment may come at any time. */
    private static int planned(List<FaultSpec> faults, int all) {
        int repeated = repeated(faults, false)
                        .mapToInt(fault -> nodes(fault, all))
                        .max()
                        .orElse(0)
                + repeated(faults, true).mapToInt(fault -> nodes(fault, all)).sum();
        int atAnyTime = faults.stream()
                .filter(fault -> fault.trigger().repetition().isEmpty() && !(fault.trigger() instanceof Trigger.After))
                .mapToInt(fault -> nodes(fault, all))
                .sum();
        int atTheirTimes = timed(faults)
                .map(BlastRadius::begin)
                .mapToInt(at -> timed(faults)
                        .filter(other -> isInForce(other, at))
                        .mapToInt(other -> nodes(other, all))
                        .sum())
                .max()
                .orElse(0);
        return repeated + atAnyTime + atTheirTimes;
    }

    private static Stream<FaultSpec> repeated(List<FaultSpec> faults, boolean overlapping) {
        return faults.stream()
                .filter(fault -> fault.trigger()
                        .repetition()
                        .filter(every -> every.overlaps() == overlapping)
                        .isPresent());
    }

    private static Stream<FaultSpec> timed(List<FaultSpec> faults) {
        return faults.stream().filter(fault -> fault.trigger() instanceof Trigger.After);
    }

    private static Duration begin(FaultSpec fault) {
        return fault.trigger().first();
    }

    private static boolean isInForce(FaultSpec fault, Duration at) {
        return begin(fault).compareTo(at) <= 0
                && (fault.duration().isZero()
                        || begin(fault).plus(fault.duration()).compareTo(at) >= 0);
    }

    @Override
    public String toString() {
        return "at most " + nodes + " of " + ofNodes + " nodes under faults at a time, and " + clients + " of "
                + ofClients + " clients send to " + (nodes == 1 ? "it" : "them")
                + (bounded || nodes == ofNodes
                        ? ""
                        : "; if a fault comes late, more: blastRadius: {nodes: " + nodes + "} rules that out");
    }
}
