package io.minos.scenarios.draw;

import io.minos.checker.internal.discovery.WorkloadRegistry;
import io.minos.checker.internal.watch.WatchWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.scenario.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Draws a subset of the workloads, each as its definition says. */
final class WorkloadDraw {
    /** More would leave each workload too few operations in a short run. */
    private static final int SHARING_MAX = 6;

    private WorkloadDraw() {}

    /**
     * @param allowed the kinds that the store supports, of which at least one takes a share of the load
     * @param always the kinds that are drawn whenever they are allowed
     */
    static List<Workload> of(Dice dice, Set<String> allowed, Set<String> always) {
        Map<Boolean, List<WorkloadDefinition>> ranked = WorkloadRegistry.all().stream()
                .sorted(Comparator.<WorkloadDefinition>comparingInt(kind -> kind.huntDraw().rank())
                        .thenComparing(WorkloadDefinition::kind))
                .collect(Collectors.partitioningBy(kind -> kind.huntDraw().rank() != WorkloadDefinition.Draw.UNRANKED));
        List<WorkloadDefinition> drawn = new ArrayList<>();
        long sharing;
        do {
            drawn.clear();
            ranked.get(true).forEach(kind -> draw(kind, dice, allowed, always).ifPresent(drawn::add));
            sharing = drawn.stream().filter(workload -> workload.share() > 0).count();
        } while (sharing == 0 || sharing > SHARING_MAX);
        ranked.get(false).forEach(kind -> draw(kind, dice, allowed, always).ifPresent(drawn::add));
        return drawn.stream().filter(workload -> workload.missingAmong(drawn).isEmpty()).map(Workload::of).toList();
    }

    private static Optional<WorkloadDefinition> draw(WorkloadDefinition defaults, Dice dice, Set<String> allowed,
            Set<String> always) {
        String kind = defaults.kind();
        WorkloadDefinition.Draw draw = defaults.huntDraw();
        WorkloadDefinition workload = draw.parameters().apply(dice);
        if (!(dice.chance(draw.chance()) || always.contains(kind)) || !allowed.contains(kind)) {
            return Optional.empty();
        }
        boolean widened = always.contains(kind);
        return Optional.of(widened && workload instanceof WatchWorkload watch ? watch.widened() : workload);
    }

    /** Leaves out the kinds whose checks end UNKNOWN unless many operations succeed. */
    static Set<String> forLightLoad(Set<String> kinds) {
        return WorkloadRegistry.all().stream()
                .filter(workload -> !workload.traits().contains(WorkloadDefinition.Trait.NEEDS_MANY_OPERATIONS))
                .map(WorkloadDefinition::kind).filter(kinds::contains).collect(Collectors.toSet());
    }

    /** Returns how many clients the workloads keep waiting, which send nothing meanwhile. */
    static int waitingClients(List<Workload> workloads) {
        return workloads.stream().mapToInt(workload -> workload.definition().waitingClients()).sum();
    }
}
