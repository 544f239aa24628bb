package io.minos.scenarios.run.liveness;

import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.measure.liveness.LivenessNotes;
import io.minos.checker.measure.liveness.ResourceSample;
import io.minos.checker.measure.liveness.ResourceTrend;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.node.NodeResources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Samples the nodes' resources between the rounds of a load, and decides whether another round is needed. */
public final class LeakRounds {

    private static final long SETTLE_MILLIS = 200;
    private static final Duration SETTLE_WITHIN = Duration.ofSeconds(3);
    private static final long LINGER_POLL_MILLIS = 2_000;

    private final HangMonitor monitor;
    private final Consumer<String> explain;
    private final List<ResourceSample> samples = new ArrayList<>();

    /**
     * Takes the sample before the load.
     *
     * @param explain is told why the run waits
     */
    public LeakRounds(HangMonitor monitor, Consumer<String> explain) {
        this.monitor = monitor;
        this.explain = explain;
        record(new ResourceSample(0, 0, measure()));
    }

    /** Samples a healed cluster whose clients have closed, and returns whether another round is needed. */
    public boolean endRound() throws InterruptedException {
        record(new ResourceSample(samples.size(), 0, measureSettled()));
        List<ResourceTrend> suspects = ResourceTrend.of(samples).stream()
                .filter(ResourceTrend::looksLikeLeak)
                .toList();
        if (!suspects.isEmpty()) {
            awaitRelease(suspects);
        }
        return ResourceTrend.needsAnotherRound(samples);
    }

    /** Returns the least value of each figure, once none falls any more. */
    private Map<String, ResourceSample.OfNode> measureSettled() throws InterruptedException {
        Map<String, ResourceSample.OfNode> least = Map.of();
        Deadline deadline = Deadline.after(SETTLE_WITHIN);
        while (!deadline.hasPassed()) {
            Thread.sleep(SETTLE_MILLIS);
            Map<String, ResourceSample.OfNode> next = measure();
            least.forEach((name, earlier) -> next.merge(name, earlier, LeakRounds::least));
            if (next.equals(least)) break;
            least = next;
        }
        return least;
    }

    private static ResourceSample.OfNode least(ResourceSample.OfNode later, ResourceSample.OfNode earlier) {
        Map<String, Long> figures = new TreeMap<>(later.figures());
        figures.replaceAll((figure, value) -> Math.min(value, earlier.figures().getOrDefault(figure, value)));
        return new ResourceSample.OfNode(later.pid(), later.processors(), figures, later.missing());
    }

    /** What a timeout or a periodic task frees is no leak. */
    private void awaitRelease(List<ResourceTrend> suspects) throws InterruptedException {
        Duration linger = monitor.profile().linger();
        String growth = suspects.stream().map(ResourceTrend::figure).collect(Collectors.joining(", "))
                + " grew from round to round";
        explain.accept(growth + "; the nodes have " + linger.toSeconds() + " s to clean up");
        long startNanos = System.nanoTime();
        while (true) {
            Thread.sleep(Math.max(1, Math.min(LINGER_POLL_MILLIS, linger.toMillis())));
            var sample =
                    new ResourceSample(samples.size() - 1, (System.nanoTime() - startNanos) / 1_000_000, measure());
            boolean stays = suspects.stream().anyMatch(trend -> trend.isConfirmedBy(sample));
            if (!stays || sample.waitedMillis() >= linger.toMillis()) {
                if (stays) monitor.dumpAtEnd(growth);
                record(sample);
                return;
            }
        }
    }

    private Map<String, ResourceSample.OfNode> measure() {
        Map<String, ResourceSample.OfNode> nodes = new TreeMap<>();
        monitor.cluster()
                .runningNodes()
                .forEach(node -> nodes.put(node.name(), NodeResources.of(node, monitor.profile())));
        return nodes;
    }

    private void record(ResourceSample sample) {
        samples.add(sample);
        monitor.record(LivenessNotes.RESOURCES, sample.toJson());
    }

    /**
     * Returns the faults of a further round. A restart frees what has leaked, so all faults that may end a process now
     * hit the same node. The first round has shown that the faults work, so they may now miss.
     */
    public List<FaultSpec> repeated(List<FaultSpec> faults) {
        Nodes nodes = monitor.cluster().capabilities().nodes();
        List<String> withData = nodes.withData();
        String victim = monitor.faults().stream()
                .filter(fault -> fault.mayHave(FaultTrait.ENDS_PROCESS))
                .flatMap(fault -> fault.targets().stream())
                .filter(withData::contains)
                .findFirst()
                .orElse(withData.get(0));
        return faults.stream()
                .filter(fault -> !fault.facts().has(FaultTrait.CHANGES_VERSION))
                .filter(fault -> !fault.kind().needs().contains(Capability.STANDBYS))
                .filter(fault -> !mayEndProcess(fault) || nodes.nodes().size() > 1)
                .map(fault -> new FaultSpec(
                        fault.kind(),
                        mayEndProcess(fault) ? new Target.Named(List.of(victim)) : fault.target(),
                        fault.parameters(),
                        fault.trigger(),
                        fault.duration(),
                        true))
                .toList();
    }

    private static boolean mayEndProcess(FaultSpec fault) {
        return !fault.fillsQuota()
                && Stream.of(
                                FaultTrait.ENDS_PROCESS,
                                FaultTrait.FAILS_DISK,
                                FaultTrait.FILLS_DISK,
                                FaultTrait.SETS_FAILPOINT)
                        .anyMatch(fault.facts().traits()::contains);
    }
}
