package io.minos.checker.finding;

import io.minos.checker.certificate.DeadEnd;
import io.minos.checker.check.profile.BugDescription;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.finding.relaxation.FaultPeriods;
import io.minos.checker.finding.relaxation.Relaxation;
import io.minos.checker.finding.relaxation.RelaxationSearch;
import io.minos.checker.history.History;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Prelude;
import io.minos.checker.verdict.Verdict;
import io.minos.verifier.action.WatchDelivery;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.replay.Allowances.AcceptedBug;
import io.minos.verifier.replay.Deviation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The violations that the checks have found in a run, as far as they bear on its certificate. A bug that is a step
 * stays in the certificate, and accounts for another violation only if the verifier accepts that step in its place. Any
 * other bug takes its watch or its family of operations out of the certificate, and a baseline must name each of its
 * violations.
 */
final class NamedBugs {
    /** The checks whose violations concern only some families of operations. Any other check may concern every key. */
    private static final Map<String, Set<OperationFamily>> CONFINED = Map.of(
            "watch", Set.of(OperationFamily.WATCHES),
            "lease", Set.of(OperationFamily.LEASES, OperationFamily.LOCKS),
            "lock", Set.of(OperationFamily.LEASES, OperationFamily.LOCKS),
            "election", Set.of(OperationFamily.ELECTIONS, OperationFamily.LEASES, OperationFamily.LOCKS),
            "lock-service", Set.of(OperationFamily.ELECTIONS, OperationFamily.LEASES, OperationFamily.LOCKS),
            "api", Set.of(OperationFamily.API),
            "auth", Set.of(OperationFamily.API));
    /** The checks that say nothing about the responses that the verifier replays. */
    private static final Set<String> UNRELATED = Set.of(
            "node-logs",
            "recovery",
            "availability",
            "leaks",
            "assertions",
            "test-commands",
            "held-back-requests",
            "membership",
            "stuck-keys");

    private final Map<String, AcceptedBug> stepsOfKnownBugs = new HashMap<>();
    private final FaultPeriods periods;
    private List<CheckResult> results;

    NamedBugs(List<CheckResult> results, History history, ParsedHistory parsed) {
        this.results = results;
        periods = new FaultPeriods(history);
        if (anomalies(result -> true).allMatch(anomaly -> anomaly.looksLike() == null)) return;
        for (BugDescription bug : StoreProfile.of(history)
                .currentBugs(history.run().path("target").asText())) {
            bug.step()
                    .ifPresent(step -> stepsOfKnownBugs.put(
                            bug.bug().name(),
                            bug.after().isPresent()
                                    ? AcceptedBug.whenDisturbed(step, parsed)
                                    : AcceptedBug.always(step)));
        }
    }

    /** Returns the results, in which the violations that no step explains stand by themselves. */
    List<CheckResult> results() {
        return results;
    }

    private Stream<Anomaly> anomalies(Predicate<CheckResult> chosen) {
        return results.stream().filter(chosen).flatMap(result -> result.anomalies().stream());
    }

    private static boolean concernsEveryKey(CheckResult result) {
        return result.verdict() == Verdict.INVALID
                && !CONFINED.containsKey(result.check())
                && !UNRELATED.contains(result.check())
                && !result.check().startsWith("workload-");
    }

    private static List<String> relaxations(Anomaly anomaly) {
        return Optional.ofNullable(anomaly.prelude())
                .map(Prelude::origin)
                .map(Origin::relaxations)
                .orElse(List.of());
    }

    private List<AcceptedBug> steps(Anomaly anomaly) {
        KnownBug known = anomaly.looksLike();
        if (known != null) {
            return Stream.ofNullable(stepsOfKnownBugs.get(known.name())).toList();
        }
        // A baseline may accept any of the explanations, so a step has only the time that the likeliest one gives it.
        List<String> facts = Optional.ofNullable(anomaly.prelude())
                .map(Prelude::origin)
                .flatMap(origin -> origin.explanations().stream().findFirst())
                .orElse(List.of());
        return relaxations(anomaly).stream()
                .flatMap(name -> Deviation.named(name).stream())
                .map(deviation -> periods.accepted(deviation, facts))
                .toList();
    }

    /** Returns the steps by which the violations are named. */
    List<AcceptedBug> steps() {
        Set<AcceptedBug> steps = new LinkedHashSet<>();
        anomalies(result -> true).forEach(anomaly -> steps.addAll(steps(anomaly)));
        return List.copyOf(steps);
    }

    boolean isEmpty() {
        return results.stream().noneMatch(result -> result.verdict() == Verdict.INVALID);
    }

    /**
     * Returns whether some violation leaves no hope for a certificate, because it is no step and may concern any key.
     */
    boolean leaveNoCertificate() {
        if (results.stream().noneMatch(NamedBugs::concernsEveryKey)) return false;
        return steps().isEmpty()
                || RelaxationSearch.showsFork(results)
                || anomalies(NamedBugs::concernsEveryKey)
                        .anyMatch(anomaly ->
                                anomaly.looksLike() != null && steps(anomaly).isEmpty());
    }

    private static boolean namesEachWatch(CheckResult result) {
        return result.check().equals("watch")
                && result.anomalyCount() == result.anomalies().size();
    }

    private boolean isOwnBug(Anomaly anomaly, boolean hasSteps) {
        return steps(anomaly).isEmpty() && (!hasSteps || anomaly.looksLike() != null);
    }

    /** Returns the responses of the watches whose violations are no steps. All other watches must be exact. */
    Set<Long> responsesWithOwnBugs(ParsedHistory history) {
        boolean hasSteps = !steps().isEmpty();
        Set<Long> named = anomalies(NamedBugs::namesEachWatch)
                .filter(anomaly -> isOwnBug(anomaly, hasSteps))
                .flatMap(anomaly -> anomaly.operations().stream())
                .collect(Collectors.toSet());
        return history.operations().stream()
                .filter(one -> one.instruction() instanceof WatchDelivery delivery
                        && named.contains(delivery.watch().opened()))
                .map(RecordedOperation::id)
                .collect(Collectors.toSet());
    }

    /** Returns the families with violations that are no steps, and that no step of the run can be the cause of. */
    Set<OperationFamily> familiesWithOwnBugs() {
        boolean hasSteps = !steps().isEmpty();
        Set<OperationFamily> families = EnumSet.noneOf(OperationFamily.class);
        for (CheckResult result : results) {
            boolean isOwn = result.anomalies().stream().anyMatch(anomaly -> isOwnBug(anomaly, hasSteps));
            if (isOwn && !namesEachWatch(result)) families.addAll(CONFINED.getOrDefault(result.check(), Set.of()));
        }
        return families;
    }

    /**
     * Takes note that no step explains an operation. The violations that report it cease to be consequences of a step.
     *
     * @return whether a check has reported it, so that it needs no violation of its own
     */
    boolean standsAlone(DeadEnd deadEnd) {
        RecordedOperation operation = deadEnd.operation();
        boolean[] isReported = {false};
        List<CheckResult> marked = new ArrayList<>();
        for (CheckResult result : results) {
            marked.add(result.with(result.anomalies().stream()
                    .map(anomaly -> {
                        if (!reports(result.check(), anomaly, deadEnd)) return anomaly;
                        isReported[0] = true;
                        // A search of its own has shown the relaxation that this key needs.
                        return anomaly.looksLike() == null
                                        && !relaxations(anomaly).isEmpty()
                                ? anomaly
                                : unexplained(anomaly);
                    })
                    .toList()));
        }
        // A check lists only some of its violations. Those of known bugs aside, a search of its own has named them all.
        boolean isCounted = results.stream()
                .anyMatch(result -> concernsEveryKey(result)
                        && (operation.family() == OperationFamily.LISTINGS
                                || operation.family().checks().contains(result.check()))
                        && result.anomalies().stream().allMatch(anomaly -> anomaly.looksLike() == null));
        results = marked;
        return isReported[0] || isCounted;
    }

    private static boolean reports(String check, Anomaly anomaly, DeadEnd deadEnd) {
        RecordedOperation operation = deadEnd.operation();
        if (operation.instruction() instanceof WatchDelivery) return deadEnd.isShownBy(anomaly);
        // The search for relaxations has already told the violations of transactions from their consequences.
        if (operation.family() == OperationFamily.TRANSACTIONS && anomaly.looksLike() == null) return false;
        boolean isOfFamily = operation.family().checks().contains(check)
                && (operation.family().isOfObjects() || CONFINED.containsKey(check));
        boolean isOfKey = deadEnd.isAbout(anomaly.key());
        // A known bug may well have struck earlier on the same key, and keeps its name for that.
        boolean isEarlier = anomaly.looksLike() != null
                && anomaly.operations().stream()
                        .allMatch(index -> index < operation.invoked().index());
        return anomaly.operations().contains(operation.invoked().index()) || ((isOfFamily || isOfKey) && !isEarlier);
    }

    private static Anomaly unexplained(Anomaly anomaly) {
        return RelaxationSearch.named(anomaly.like(null), Relaxation.NONE, List.of(Relaxation.NONE), List.of());
    }
}
