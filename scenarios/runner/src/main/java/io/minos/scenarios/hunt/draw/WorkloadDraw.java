package io.minos.scenarios.hunt.draw;

import io.minos.checker.rule.register.ReadersWorkload;
import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.WorkloadRegistry;
import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.scenario.section.Odds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws a subset of the workloads, each as its definition says. */
final class WorkloadDraw {
    /** More would leave each workload too few operations in a short run. */
    private static final int SHARING_MAX = 6;

    /** The least chance of a workload that is typical of the store. */
    private static final double TYPICAL = 0.5;

    private WorkloadDraw() {}

    /**
     * @param supported the workloads that can run, of which at least one takes a share of the load
     * @param own the workloads of the subject's file
     * @param always the kinds that are drawn whenever they are supported
     * @param typical the kinds that are drawn often, however rare they are on other stores
     * @param dealt those of the supported workloads whose turn it is
     */
    static List<WorkloadDefinition> of(
            Dice dice,
            List<WorkloadDefinition> supported,
            List<WorkloadDefinition> own,
            Set<String> always,
            Set<String> typical,
            List<WorkloadDefinition> dealt) {
        List<WorkloadDefinition> written =
                own.stream().filter(supported::contains).toList();
        boolean asWritten = !written.isEmpty() && dice.chance(Odds.WORKLOADS_AS_WRITTEN);
        Map<String, WorkloadDefinition> byKind = new LinkedHashMap<>();
        if (!(asWritten && dice.chance(Odds.WORKLOADS_ALONE) && always.isEmpty() && sharing(written) > 0)) {
            registered(
                            dice,
                            supported.stream().map(WorkloadDefinition::kind).collect(Collectors.toSet()),
                            always,
                            typical)
                    .forEach(workload -> byKind.put(workload.kind(), workload));
        }
        for (WorkloadDefinition workload : written) {
            byKind.put(
                    workload.kind(),
                    asWritten ? workload : workload.huntDraw().parameters().apply(dice));
        }
        dealt.stream()
                .forEach(workload -> byKind.computeIfAbsent(
                        workload.kind(),
                        kind -> workload.huntDraw().parameters().apply(dice)));
        Set<String> kept = new HashSet<>(always);
        Stream.concat(own.stream(), dealt.stream())
                .map(WorkloadDefinition::kind)
                .forEach(kept::add);
        makeRoom(byKind, kept);
        dealt.forEach(workload -> addPartner(workload, byKind, supported));
        if (sharing(byKind.values()) == 0) {
            supported.forEach(workload -> byKind.putIfAbsent(workload.kind(), workload));
        }
        List<WorkloadDefinition> drawn = List.copyOf(byKind.values());
        return drawn.stream()
                .filter(workload -> workload.missingAmong(drawn).isEmpty())
                .toList();
    }

    /** Drops workloads that chance has drawn, the last first, while too many share the load. */
    private static void makeRoom(Map<String, WorkloadDefinition> byKind, Set<String> kept) {
        List<WorkloadDefinition> spare = byKind.values().stream()
                .filter(workload -> workload.share() > 0 && !kept.contains(workload.kind()))
                .toList();
        for (int last = spare.size() - 1; last >= 0 && sharing(byKind.values()) > SHARING_MAX; last--) {
            byKind.remove(spare.get(last).kind());
        }
    }

    /** Adds a workload that this one needs beside it, unless the run has one. */
    private static void addPartner(
            WorkloadDefinition workload, Map<String, WorkloadDefinition> byKind, List<WorkloadDefinition> supported) {
        if (workload.missingAmong(List.copyOf(byKind.values())).isPresent()) {
            supported.stream()
                    .filter(other ->
                            workload.missingAmong(List.of(workload, other)).isEmpty())
                    .findFirst()
                    .ifPresent(other -> byKind.putIfAbsent(other.kind(), other));
        }
    }

    private static long sharing(Collection<WorkloadDefinition> workloads) {
        return workloads.stream().filter(workload -> workload.share() > 0).count();
    }

    /** The dice are also thrown for the kinds that are not allowed, so that a seed is alike on all stores. */
    private static List<WorkloadDefinition> registered(
            Dice dice, Set<String> allowed, Set<String> always, Set<String> typical) {
        Map<Boolean, List<WorkloadDefinition>> ranked = WorkloadRegistry.all().stream()
                .filter(kind -> allowed.contains(kind.kind())
                        || !kind.traits().contains(WorkloadDefinition.Trait.DRAWN_ONLY_IF_SUPPORTED))
                .sorted(Comparator.<WorkloadDefinition>comparingInt(
                                kind -> kind.huntDraw().rank())
                        .thenComparing(WorkloadDefinition::kind))
                .collect(Collectors.partitioningBy(kind -> kind.huntDraw().rank() != WorkloadDefinition.Draw.UNRANKED));
        List<WorkloadDefinition> drawn = new ArrayList<>();
        boolean canShare = ranked.get(true).stream()
                .anyMatch(kind -> kind.share() > 0 && kind.huntDraw().chance() > 0 && allowed.contains(kind.kind()));
        do {
            drawn.clear();
            ranked.get(true)
                    .forEach(kind -> draw(kind, dice, allowed, always, typical).ifPresent(drawn::add));
        } while ((canShare && sharing(drawn) == 0) || sharing(drawn) > SHARING_MAX);
        ranked.get(false)
                .forEach(kind -> draw(kind, dice, allowed, always, typical).ifPresent(drawn::add));
        return drawn;
    }

    private static Optional<WorkloadDefinition> draw(
            WorkloadDefinition defaults, Dice dice, Set<String> allowed, Set<String> always, Set<String> typical) {
        String kind = defaults.kind();
        WorkloadDefinition.Draw draw = defaults.huntDraw();
        WorkloadDefinition workload = draw.parameters().apply(dice);
        double chance = Math.max(draw.chance(), typical.contains(kind) ? TYPICAL : 0);
        if (!(dice.chance(chance) || always.contains(kind)) || !allowed.contains(kind)) {
            return Optional.empty();
        }
        boolean widened = always.contains(kind);
        return Optional.of(widened && workload instanceof WatchWorkload watch ? watch.widened() : workload);
    }

    /** Watchers and readers send requests beside the run's rate, so a slow machine gets fewer of those too. */
    static WorkloadDefinition slowed(WorkloadDefinition workload, int slowdown) {
        if (workload instanceof WatchWorkload watch) {
            return Components.changed(
                    watch, (name, value) -> value instanceof Duration period ? period.multipliedBy(slowdown) : value);
        }
        return workload instanceof ReadersWorkload readers
                ? new ReadersWorkload(Math.max(1, readers.rate() / slowdown))
                : workload;
    }

    static WorkloadDefinition withoutLargeRequests(WorkloadDefinition workload) {
        return workload.traits().contains(WorkloadDefinition.Trait.LARGE_VALUES)
                        && workload instanceof Record parameters
                ? (WorkloadDefinition) Components.changed(
                        parameters, (name, value) -> name.equals("largeValues") ? Boolean.FALSE : value)
                : workload;
    }

    static WorkloadDefinition withSmallRegisters(WorkloadDefinition workload) {
        return workload instanceof RegisterWorkload registers
                ? Components.changed(registers, (name, value) -> name.equals("valueBytes") ? 0 : value)
                : workload;
    }

    /** Leaves out the kinds whose checks end UNKNOWN unless many operations succeed. */
    static List<WorkloadDefinition> forLightLoad(List<WorkloadDefinition> workloads) {
        return workloads.stream()
                .filter(workload -> !workload.traits().contains(WorkloadDefinition.Trait.NEEDS_MANY_OPERATIONS))
                .toList();
    }

    /** Returns how many clients the workloads keep waiting, which send nothing meanwhile. */
    static int waitingClients(List<WorkloadDefinition> workloads) {
        return workloads.stream()
                .mapToInt(workload -> workload.waitingClients())
                .sum();
    }
}
