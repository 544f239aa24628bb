package io.minos.checker.registry;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.FailedStart;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.measure.assertion.AssertionCheck;
import io.minos.checker.measure.evidence.FaultsEffective;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.registry.CheckDefinition.Trait;
import io.minos.checker.rule.durability.Convergence;
import io.minos.checker.rule.durability.DurableWrites;
import io.minos.checker.rule.revision.KeyVersions;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.checker.workload.WorkloadRegistry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The checks that judge a history, and those that are skipped. The choice follows from the history alone, so a run and
 * its {@code recheck} agree.
 */
public record CheckSelection(List<Check> checks, List<SkippedCheck> skipped) {
    /** The field of the run event with the checks that the scenario names. */
    public static final String NAMED = "checks";
    /** The field of the run event with the checks that the store or the cluster has no basis for. */
    public static final String NOT_JUDGED = "notJudged";
    /** The field of the run event with the kinds of the scenario's faults. */
    public static final String PLANNED_FAULTS = "plannedFaults";
    /** The reason for skipping a check that applies to the history, if the scenario's own list omits it. */
    public static final String NOT_LISTED = "the scenario does not list it under checks";

    private static final String NO_BASIS = "this store or cluster does not provide what the check needs";
    /** A store without revisions loses nothing with these checks, so they do not count as skipped. */
    private static final List<String> OF_REVISIONS = List.of("revision", "serializable-reads", "durability");

    /**
     * What is known before a run.
     *
     * @param named the checks that the scenario names; empty: all
     * @param requested the operations that the scenario's workloads send, by their names in the history, and the
     *     kinds of the workloads
     * @param supported whether the store supports an operation
     * @param notJudged the checks that the store or the cluster declares to have no basis for
     * @param hasLogs whether the nodes' logs can be read
     */
    public record Prospect(
            List<String> named,
            Collection<String> requested,
            Predicate<String> supported,
            Guarantees guarantees,
            Collection<String> notJudged,
            boolean hasLogs,
            int nodes) {}

    public CheckSelection {
        checks = List.copyOf(checks);
        skipped = List.copyOf(skipped);
    }

    /** Returns the checks that a run is known to skip before it starts, each with the reason. */
    public static List<SkippedCheck> skippedIn(Prospect run) {
        List<SkippedCheck> skipped = new ArrayList<>();
        for (CheckDefinition check : CheckRegistry.checks()) {
            List<String> requested = check.operations().stream()
                    .filter(run.requested()::contains)
                    .toList();
            boolean wanted = run.named().isEmpty()
                    ? check.operations().isEmpty() || !requested.isEmpty()
                    : run.named().contains(check.name());
            if (!wanted || (run.named().isEmpty() && lacksRevisions(check.name(), run.notJudged()))) continue;
            skipReason(check, run.guarantees(), run.named().isEmpty() ? run.notJudged() : List.of())
                    .or(() -> missing(check, requested, run))
                    .ifPresent(reason -> skipped.add(new SkippedCheck(check.name(), reason)));
        }
        return skipped;
    }

    private static boolean lacksRevisions(String check, Collection<String> notJudged) {
        return OF_REVISIONS.contains(check) && notJudged.containsAll(OF_REVISIONS);
    }

    private static Optional<String> missing(CheckDefinition check, List<String> requested, Prospect run) {
        if (!requested.isEmpty() && requested.stream().noneMatch(run.supported())) {
            return Optional.of("the store does not support " + String.join(" or ", requested));
        }
        if (check.has(Trait.NEEDS_LOGS) && !run.hasLogs()) return Optional.of("the nodes' logs cannot be read");
        if (check.has(Trait.NEEDS_TWO_NODES) && run.nodes() < 2) return Optional.of(Convergence.ONE_MEMBER);
        return Optional.empty();
    }

    private static Optional<String> skipReason(
            CheckDefinition check, Guarantees guarantees, Collection<String> notJudged) {
        return notJudged.contains(check.name()) ? Optional.of(NO_BASIS) : check.unmetNeed(guarantees);
    }

    /** Chooses for a recorded run: the checks that its scenario names, or else all that the history concerns. */
    public static CheckSelection forRun(History history, CheckContext context) {
        if (neverStarted(history)) {
            Check start = new FailedStart(new NodeLogs(context.logs()));
            return new CheckSelection(
                    AssertionCheck.hasFailure(history) ? List.of(new AssertionCheck(), start) : List.of(start),
                    List.of());
        }
        List<String> named = texts(history.run().path(NAMED));
        List<Check> missing = PlannedWorkloads.missingChecks(history, CheckRegistry.names());
        CheckRegistry.requireKnown(named.stream()
                .filter(name -> missing.stream().noneMatch(check -> check.name().equals(name)))
                .toList());
        Set<String> wanted = named.isEmpty() ? concerning(history, context) : withImplied(named, history);
        if (FaultsEffective.isPlanned(history)) {
            wanted.add(new FaultsEffective().name()); // a nemesis that did nothing must not pass
        }
        List<String> notJudged = texts(history.run().path(NOT_JUDGED));
        CheckSelection chosen = choose(
                history, context, check -> wanted.contains(check.name()), named.isEmpty() ? notJudged : List.of());
        // The reader of a VALID must see what it does not cover.
        List<SkippedCheck> skipped = new ArrayList<>(chosen.skipped());
        if (DurableWrites.lacksFinalReads(history) && !wanted.contains(DurableWrites.NAME)) {
            skipped.add(new SkippedCheck(
                    DurableWrites.NAME, "the history has no final-read, so a lost write may not show"));
        }
        if (!named.isEmpty()) {
            Set<String> unlisted = concerning(history, context);
            unlisted.removeAll(wanted);
            choose(history, context, check -> unlisted.contains(check.name()), notJudged)
                    .checks()
                    .forEach(check -> skipped.add(new SkippedCheck(check.name(), NOT_LISTED)));
        }
        List<Check> idle = named.isEmpty() ? PlannedWorkloads.idleChecks(history, WorkloadRegistry.all()) : List.of();
        return new CheckSelection(
                Stream.of(missing, idle, chosen.checks()).flatMap(List::stream).toList(), skipped);
    }

    /** Chooses for a simulation. A check that the scenario names is chosen even if the history does not concern it. */
    public static CheckSelection forSimulation(History history, List<String> named, double clockDrift) {
        CheckContext context = CheckContext.ofSimulation(clockDrift);
        Set<String> wanted = named.isEmpty() ? concerning(history, context) : withImplied(named, history);
        return choose(
                history,
                context,
                check -> wanted.contains(check.name())
                        && (check.has(Trait.SIMULATED) || !named.isEmpty() && check.has(Trait.SIMULATED_IF_NAMED)),
                List.of());
    }

    /** Returns the names of the checks that can decide a simulation. */
    public static List<String> simulated() {
        return CheckRegistry.checks().stream()
                .filter(check -> check.has(Trait.SIMULATED) || check.has(Trait.SIMULATED_IF_NAMED))
                .map(CheckDefinition::name)
                .toList();
    }

    /** Returns the names together with those of the checks that no pass can do without. */
    public static Set<String> withImplied(Collection<String> names, History history) {
        Set<String> all = new LinkedHashSet<>(names);
        for (CheckDefinition check : CheckRegistry.checks()) {
            // Linearizability is a claim about all fields of a key, versions included.
            boolean implied = check.has(Trait.IMPLIED)
                    || check.name().equals(KeyVersions.NAME)
                            && names.stream().anyMatch(name -> name.startsWith("linearizable-"));
            if (implied && check.factory().apply(CheckContext.NONE).concerns(history)) all.add(check.name());
        }
        return all;
    }

    private static Set<String> concerning(History history, CheckContext context) {
        return CheckRegistry.checks().stream()
                .filter(check -> check.factory().apply(context).concerns(history))
                .map(CheckDefinition::name)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static CheckSelection choose(
            History history, CheckContext context, Predicate<CheckDefinition> wanted, List<String> notJudged) {
        Guarantees guarantees = Guarantees.of(history);
        List<Check> checks = new ArrayList<>();
        List<SkippedCheck> skipped = new ArrayList<>();
        for (CheckDefinition check : CheckRegistry.checks()) {
            if (!wanted.test(check) || (lacksRevisions(check.name(), notJudged) && !Told.hasRevisions(history))) {
                continue;
            }
            skipReason(check, guarantees, notJudged)
                    .ifPresentOrElse(
                            reason -> skipped.add(new SkippedCheck(check.name(), reason)),
                            () -> checks.add(check.create(context, guarantees)));
        }
        skipped.sort(Comparator.comparingInt(check -> notJudged.indexOf(check.check())));
        return new CheckSelection(checks, skipped);
    }

    private static boolean neverStarted(History history) {
        List<Event> phases = history.notes(F.PHASE);
        JsonNode only = phases.size() == 1 ? phases.get(0).value() : null;
        return only != null
                && only.path("name").asText().equals("setup")
                && history.notes(F.BROKEN_PROMISE).isEmpty();
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }
}
