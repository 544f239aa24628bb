package io.minos.checker.measure.service;

import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.measure.service.Periods.Interval;
import io.minos.checker.verdict.Experiment.BlastRadius;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Measures how much of a cluster was broken at a time, by faults or by anything else. */
public final class BlastRadii {
    private BlastRadii() {}

    /** Returns nothing if no node was under a fault. */
    public static Optional<BlastRadius> of(History history) {
        Map<String, Periods> hit = underFaults(EventIndex.of(history).records());
        int most = mostAtOnce(hit.values());
        if (most == 0) return Optional.empty();
        long requests = 0;
        long toHitNodes = 0;
        for (Operation operation : history.operations()) {
            if (!operation.ofLoad()) continue;
            requests++;
            if (hit.getOrDefault(operation.node(), Periods.NONE).contains(operation.invokedNanos())) toHitNodes++;
        }
        RunHeader header = EventIndex.of(history).header();
        Map<String, Periods> down = Interference.of(history).membersDown();
        Map<String, Periods> broken = new HashMap<>(hit);
        down.forEach((node, periods) -> broken.merge(node, periods, Periods::union));
        int mostBroken = mostAtOnce(broken.values());
        return Optional.of(new BlastRadius(
                mostBroken,
                Math.max(mostBroken, header.nodes().size() + header.backends().size()),
                toHitNodes,
                requests,
                List.copyOf(down.keySet())));
    }

    private static Map<String, Periods> underFaults(List<FaultRecord> faults) {
        Map<String, List<Interval>> intervals = new HashMap<>();
        for (FaultRecord fault : faults) {
            var interval = new Interval(fault.injectedNanos(), FaultTimes.healNanos(fault));
            fault.target()
                    .forEach(node -> intervals
                            .computeIfAbsent(node, absent -> new ArrayList<>())
                            .add(interval));
        }
        Map<String, Periods> periods = new HashMap<>();
        intervals.forEach((node, own) -> periods.put(node, Periods.of(own)));
        return periods;
    }

    private static int mostAtOnce(Collection<Periods> nodes) {
        long most = 0;
        for (Periods node : nodes) {
            for (Interval interval : node.intervals()) {
                most = Math.max(
                        most,
                        nodes.stream()
                                .filter(other -> other.contains(interval.fromNanos()))
                                .count());
            }
        }
        return (int) most;
    }
}
