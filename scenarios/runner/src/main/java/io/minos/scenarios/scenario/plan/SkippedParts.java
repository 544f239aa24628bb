package io.minos.scenarios.scenario.plan;

import io.minos.checker.registry.CheckSelection;
import io.minos.checker.workload.CompanionWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the workloads, faults and checks of a scenario that a cluster cannot have, each with its reason. */
final class SkippedParts {
    static final String WITHHELD = "Minos does not send to a cluster that others may use";
    /** Begins the reason for a workload that the cluster cannot run, unlike one that the scenario rules out. */
    static final String NEEDS = "needs ";

    private SkippedParts() {}

    static Map<String, String> unsupportedWorkloads(Scenario asked, Offer offer) {
        Map<String, String> skipped = new LinkedHashMap<>();
        for (WorkloadDefinition workload : asked.workloads()) {
            List<String> lacking =
                    workload.missing(offer::supports).stream().sorted().toList();
            if (!lacking.isEmpty()) {
                skipped.put(
                        workload.kind(),
                        NEEDS + String.join(", ", lacking) + ", which "
                                + (isWithheld(asked, lacking)
                                        ? WITHHELD
                                        : "the store does not support"
                                                + asked.cluster()
                                                        .target()
                                                        .endpoints()
                                                        .filter(all ->
                                                                !all.client().isEmpty())
                                                        .map(any -> " under a prefix of the run's own")
                                                        .orElse("")));
            } else if (workload instanceof CompanionWorkload && !offer.hasRealClients()) {
                skipped.put(workload.kind(), NEEDS + "a real cluster");
            }
            workload.whyUnjudged(asked.promises(), offer.notJudged(), offer::supports)
                    .ifPresent(reason -> skipped.putIfAbsent(workload.kind(), "no check would apply to it: " + reason));
        }
        List<WorkloadDefinition> running = asked.workloads().stream()
                .filter(workload -> !skipped.containsKey(workload.kind()))
                .toList();
        running.forEach(workload ->
                workload.missingAmong(running).ifPresent(other -> skipped.put(workload.kind(), NEEDS + other)));
        if (!skipped.isEmpty() && asked.sharingWorkloads().allMatch(workload -> skipped.containsKey(workload.kind()))) {
            throw new ScenarioException(asked.name() + ": none of its workloads can run: " + grouped(skipped)
                    + "; name others with --workload");
        }
        return skipped;
    }

    /** Returns whether it is Minos that rules these operations out, whatever the store supports. */
    private static boolean isWithheld(Scenario asked, List<String> operations) {
        return asked.cluster()
                        .target()
                        .endpoints()
                        .filter(existing -> !existing.hasOwnClients())
                        .isPresent()
                && operations.stream().noneMatch(Place.ATTACHED::supports);
    }

    static Map<String, String> impossibleFaults(Scenario asked, Offer offer) {
        Map<String, String> skipped = new LinkedHashMap<>();
        List<FaultKind> kinds =
                asked.allFaults().stream().map(FaultSpec::kind).distinct().toList();
        for (FaultKind kind : kinds) {
            offer.lacks(kind).or(() -> lackForErrors(kind, asked, offer)).ifPresent(lack -> {
                if (lack.remediable()) {
                    throw new ScenarioException(
                            asked.name(),
                            asked.faults().stream()
                                    .filter(one -> one.kind() == kind)
                                    .findFirst()
                                    .map(one -> asked.pathOf(one) + ".kind")
                                    .orElseGet(() -> EpisodeNeeds.pathOf(kind, asked)),
                            "cannot be " + kind.text() + ", which " + lack.reason());
                }
                skipped.put(kind.text(), lack.reason());
            });
        }
        if (!kinds.isEmpty() && skipped.size() == kinds.size() && !offer.runsWithoutFaults()) {
            throw new ScenarioException(asked.name() + ": none of its faults can be injected: " + grouped(skipped)
                    + "; 'minos targets --matrix' lists those that can");
        }
        return skipped;
    }

    /** An I/O point that fails a call with EIO is a {@code disk-error}, and needs all of its effect. */
    private static Optional<Lack> lackForErrors(FaultKind kind, Scenario asked, Offer offer) {
        boolean failsCalls = kind == FaultKind.IO_POINT
                && asked.allFaults().stream()
                        .anyMatch(fault ->
                                fault.kind() == kind && fault.kindsToCover().contains(FaultKind.DISK_ERROR));
        return failsCalls ? offer.lacks(FaultKind.DISK_ERROR) : Optional.empty();
    }

    static Map<String, String> unfoundedChecks(Scenario scenario, Offer offer) {
        List<String> operations = scenario.workloads().stream()
                .flatMap(workload -> Stream.concat(workload.asks().stream(), Stream.of(workload.kind())))
                .toList();
        // A workload may build its operations from others that the store supports.
        Predicate<String> supported = f -> offer.supports(f)
                || scenario.workloads().stream()
                        .anyMatch(workload -> workload.missing(offer::supports).isEmpty()
                                && (workload.asks().contains(f)
                                        || workload.kind().equals(f)));
        boolean hasLogs = offer.lacks(Capability.PROCESSES).isEmpty();
        Map<String, String> skipped = new LinkedHashMap<>();
        CheckSelection.skippedIn(new CheckSelection.Prospect(
                        scenario.checks(),
                        operations,
                        supported,
                        scenario.promises(),
                        offer.notJudged(),
                        hasLogs,
                        scenario.cluster().nodes()))
                .forEach(check -> skipped.put(check.check(), check.reason()));
        Place.of(scenario.cluster())
                .notJudged()
                .forEach(check ->
                        skipped.replace(check, "Minos neither administers an existing cluster nor reads its files"));
        if (!scenario.checks().isEmpty() && skipped.keySet().containsAll(scenario.checks())) {
            throw new ScenarioException(scenario.name() + ": none of its checks applies to this cluster: "
                    + grouped(skipped) + "; name others, or remove checks");
        }
        return skipped;
    }

    /** Names together what has the same reason: {@code kill, pause (needs nodes that Minos has started)}. */
    static String grouped(Map<String, String> reasons) {
        return reasons.values().stream()
                .distinct()
                .map(reason -> reasons.keySet().stream()
                        .filter(name -> reasons.get(name).equals(reason))
                        .collect(Collectors.joining(", ", "", " (" + reason + ")")))
                .collect(Collectors.joining("; "));
    }
}
