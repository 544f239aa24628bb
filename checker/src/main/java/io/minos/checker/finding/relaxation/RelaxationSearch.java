package io.minos.checker.finding.relaxation;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.ViolationExcuses;
import io.minos.checker.check.facts.Keys;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.counter.CounterCheck;
import io.minos.checker.rule.ledger.SumEvidence;
import io.minos.checker.rule.weak.FreshReads;
import io.minos.checker.rule.weak.PrimaryCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Prelude;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the smallest sets of relaxations under which all registers, sets and counters of a history are legal. The
 * lightest set proposes names for the anomalies, and {@link VerifiedNames} decides on them. Their origins list every
 * set, so a baseline can be applied without the history.
 */
public final class RelaxationSearch {
    private static final String REGISTERS = "linearizable-register";
    private static final String TRANSACTIONS = "linearizable-txn";
    private static final String COUNTERS = "counter";
    private static final String RESPONSES = "responses";
    private static final List<String> CHECKS =
            List.of("set", COUNTERS, REGISTERS, FreshReads.NAME, RESPONSES, TRANSACTIONS);
    /** These are wrong within one response, or in their revisions alone. */
    private static final Set<String> OF_NO_ORDER = Set.of("duplicate", "wrong-value", "revision-order");
    /** These show that the nodes have no common history, so that no order is to be expected. */
    private static final Set<String> OF_FORK = Set.of("diverged", "unlike", "two-leaders", "shared", "not-new");
    /** These prove a relaxation without a search, so it costs an explanation nothing. */
    private static final Map<String, Relaxation> PROOFS =
            Map.of("lost", Relaxation.LOST_WRITE, "applied-twice", Relaxation.REPEATED_WRITE);

    private static final int EXPLANATIONS_MAX = 24;
    private static final WeakerGuarantee WEAKEST = WeakerGuarantee.of(List.of(Relaxation.values()));

    /** @param staleAtEnd the final reads that lag behind the others, and that are left out of the object */
    private record Violated(String check, ObjectHistory object, boolean isExplained, List<Operation> staleAtEnd) {}

    private final History history;
    private final FaultPeriods periods;
    private final Budget budget;
    private final Set<String> shown;
    private final boolean showsOnlySent;
    private final Map<String, Violated> byKey = new LinkedHashMap<>();
    private final Map<String, String> doubts = new TreeMap<>();
    private final Set<String> illustrated = new HashSet<>();
    private final Set<String> withNamedExample = new HashSet<>();
    private boolean onlyCounters = true;
    private List<WeakerGuarantee> explanations = List.of(WeakerGuarantee.STRICT);

    private RelaxationSearch(History history, Set<String> shown, Budget budget) {
        this.history = history;
        this.shown = shown;
        this.budget = budget;
        periods = new FaultPeriods(history);
        showsOnlySent = history.operations().stream().allMatch(one -> ObjectHistory.isSent(one, history));
    }

    /**
     * Returns the results with their anomalies named, and with a counterexample for each name that had none.
     *
     * @param dated gives the anomalies of a result their calls and origins
     */
    public static List<CheckResult> name(
            List<CheckResult> results, History history, Budget budget, UnaryOperator<CheckResult> dated) {
        List<CheckResult> searched = results.stream()
                .filter(result ->
                        CHECKS.contains(result.check()) && !result.anomalies().isEmpty())
                .sorted(Comparator.comparingInt(result -> CHECKS.indexOf(result.check())))
                .toList();
        Set<String> shown = anomalies(results).flatMap(RelaxationSearch::words).collect(Collectors.toSet());
        if (searched.isEmpty()
                || !Guarantees.of(history).hasLinearizableReads()
                || showsFork(results)
                || anomalies(searched).anyMatch(one -> one.looksLike() != null)
                || ViolationExcuses.of(history).hasUncoveredFault()) {
            return results;
        }
        var search = new RelaxationSearch(PrimaryCheck.viewOf(history), shown, budget);
        searched.forEach(search::explain);
        return search.named(results, searched, dated);
    }

    /** Returns whether the results show that the nodes have no common history. */
    public static boolean showsFork(List<CheckResult> results) {
        return anomalies(results).flatMap(RelaxationSearch::words).anyMatch(OF_FORK::contains);
    }

    private static Stream<Anomaly> anomalies(List<CheckResult> results) {
        return results.stream().flatMap(result -> result.anomalies().stream());
    }

    private static Stream<String> words(Anomaly anomaly) {
        return Stream.concat(
                        Stream.of(anomaly.kind(), anomaly.shape()),
                        Stream.ofNullable(anomaly.impossible()).map(Impossible::symptom))
                .filter(Objects::nonNull);
    }

    private void explain(CheckResult result) {
        Workloads workloads = Workloads.of(history);
        switch (result.check()) {
            case REGISTERS -> explain(result, workloads.registers().operations());
            case "set" -> explain(result, workloads.sets().operations());
            case COUNTERS ->
                explain(
                        result,
                        CounterCheck.nativeOperations(history).stream()
                                .map(one -> ObjectHistory.changed(
                                        one.operation(), one.operation().f(), one.action()))
                                .toList());
            case TRANSACTIONS -> verify(result, workloads.txns().operations());
            default -> {}
        }
    }

    private void explain(CheckResult result, List<Operation> all) {
        // A result lists only some of its anomalies.
        Stream<String> keys = result.anomalyCount() > result.anomalies().size()
                ? all.stream().flatMap(operation -> operation.effects().keys().stream())
                : result.anomalies().stream().flatMap(anomaly -> Stream.ofNullable(anomaly.key()));
        ObjectHistory.byKey(all, new Keys(keys.toList()), history).forEach((key, operations) -> {
            var recorded = new ObjectHistory(operations, periods, budget);
            if (recorded.satisfies(WeakerGuarantee.STRICT)) return;
            ObjectHistory object = recorded.withoutStaleFinalReads().orElse(recorded);
            List<Operation> staleAtEnd = new ArrayList<>(recorded.finalReads());
            staleAtEnd.removeAll(object.finalReads());
            onlyCounters &= result.check().equals(COUNTERS);
            List<WeakerGuarantee> wider = new ArrayList<>();
            for (WeakerGuarantee known : explanations) {
                if (object.satisfies(known)) wider.add(known);
                else object.explanations().forEach(own -> wider.add(known.and(own)));
            }
            if (wider.isEmpty() && !object.violates(WEAKEST)) {
                doubts.putIfAbsent(result.check(), gaveUp(key));
            } else {
                byKey.put(key, new Violated(result.check(), object, keep(wider), staleAtEnd));
            }
        });
    }

    private static String gaveUp(String subject) {
        return "Minos could not tell which kind of bug explains the violations of " + subject;
    }

    /** The anomalies of transactions have names of their own. They are stale reads or losses only if those suffice. */
    private void verify(CheckResult result, List<Operation> all) {
        Set<Relaxation> needed = explanations.get(0).families().keySet();
        if (needed.isEmpty()
                || !Set.of(Relaxation.STALE_READ, Relaxation.LOST_WRITE).containsAll(needed)) return;
        var object = new ObjectHistory(
                all.stream().filter(one -> one.ok() || one.mayHaveChanged()).toList(), periods, budget);
        WeakerGuarantee relaxed = WeakerGuarantee.of(List.copyOf(needed));
        if (object.violates(relaxed)) {
            result.anomalies().stream()
                    .flatMap(anomaly -> Stream.ofNullable(anomaly.key()))
                    .forEach(key -> byKey.put(key, new Violated(TRANSACTIONS, object, false, List.of())));
        } else if (!object.satisfies(relaxed)) {
            doubts.put(TRANSACTIONS, gaveUp("the transactions"));
        }
    }

    /** Keeps the lightest of the explanations that include no other one, and returns whether there is any. */
    private boolean keep(List<WeakerGuarantee> all) {
        List<WeakerGuarantee> smallest = new ArrayList<>();
        for (WeakerGuarantee one :
                all.stream().sorted(Comparator.comparingDouble(this::weight)).toList()) {
            if (smallest.size() < EXPLANATIONS_MAX && smallest.stream().noneMatch(one::includes)) smallest.add(one);
        }
        if (!smallest.isEmpty()) explanations = smallest;
        return !smallest.isEmpty();
    }

    private double weight(WeakerGuarantee guarantee) {
        double weight = 0;
        for (Relaxation one : guarantee.families().keySet()) {
            boolean always = guarantee.after(one).equals(WeakerGuarantee.ALWAYS);
            // Two narrow bugs are likelier than a store that loses writes without any fault.
            int own = one == Relaxation.LOST_WRITE && always ? one.weight + Relaxation.STALE_READ.weight : one.weight;
            // A repeated addition explains no sum that is too low, so on counters it says more than a stale read.
            if (one == Relaxation.RETRIED_WRITE && onlyCounters) own = Relaxation.STALE_READ.weight - 1;
            weight += (shown.stream().map(PROOFS::get).anyMatch(one::equals) ? 0 : own)
                    + (always ? 0.5 : 0.01 * guarantee.after(one).size());
            // Where several families could have lost a write, a loss of power is the likeliest .
            if (one == Relaxation.LOST_WRITE && guarantee.after(one).contains("power loss")) weight -= 0.001;
        }
        return weight;
    }

    /** Returns the object whose lack of an order an anomaly shows. */
    private @Nullable Violated violated(CheckResult result, Anomaly anomaly) {
        // To a check, the value of a failed write is as unwritten as one that no request had.
        boolean isOfOrder = words(anomaly).anyMatch("unwritten"::equals)
                ? showsOnlySent
                : !result.check().equals(RESPONSES) && words(anomaly).noneMatch(OF_NO_ORDER::contains);
        return isOfOrder ? byKey.get(anomaly.key()) : null;
    }

    /** Returns the relaxations that an object needs, the narrowest first. */
    private List<String> needs(Violated violated) {
        return violated.isExplained()
                ? violated.object().neededOf(explanations.get(0)).names()
                : List.of(Relaxation.NONE);
    }

    private List<CheckResult> named(
            List<CheckResult> results, List<CheckResult> searched, UnaryOperator<CheckResult> dated) {
        var names = new VerifiedNames(
                explanations.get(0),
                byKey.values().stream()
                        .filter(Violated::isExplained)
                        .map(Violated::object)
                        .toList(),
                shown.stream().map(PROOFS::get).anyMatch(Relaxation.REPEATED_WRITE::equals));
        Map<CheckResult, List<Anomaly>> anomalies = new IdentityHashMap<>();
        for (CheckResult result : searched) {
            anomalies.put(
                    result,
                    result.anomalies().stream()
                            .map(one -> named(result, one, names))
                            .toList());
        }
        return results.stream()
                .map(result -> {
                    if (!anomalies.containsKey(result)) return result;
                    List<Anomaly> all = new ArrayList<>(anomalies.get(result));
                    all.addAll(missingExamples(result, names, dated));
                    Map<String, Object> facts = new LinkedHashMap<>(result.facts());
                    facts.computeIfAbsent(Ruling.ALSO_UNKNOWN, absent -> doubts.get(result.check()));
                    return new CheckResult(
                            result.check(),
                            result.promise(),
                            result.verdict(),
                            result.reason(),
                            all,
                            Math.max(result.anomalyCount(), all.size()),
                            result.violations(),
                            facts,
                            result.millis());
                })
                .toList();
    }

    private Anomaly named(CheckResult result, Anomaly anomaly, VerifiedNames names) {
        Violated violated = violated(result, anomaly);
        if (violated == null) return anomaly;
        List<String> needs = needs(violated);
        if (needs.isEmpty()
                || violated.staleAtEnd().stream().map(Operation::index).anyMatch(anomaly.operations()::contains)) {
            illustrate(result, Relaxation.NONE, Relaxation.NONE);
            return named(anomaly, Relaxation.NONE, List.of(Relaxation.NONE));
        }
        String name = violated.isExplained() ? names.of(violated.object(), anomaly.operations()) : Relaxation.NONE;
        if (needs.size() == 1) illustrate(result, needs.get(0), name);
        return named(anomaly, name, needs);
    }

    /** Notes that a relaxation has an example, and returns whether that is news. An example with a name is better. */
    private boolean illustrate(CheckResult result, String needed, String name) {
        // What no relaxation explains is named differently in each check, so each check needs its own example.
        if (needed.equals(Relaxation.NONE)) return illustrated.add(result.check());
        boolean isFirstWithName = name.equals(needed) && withNamedExample.add(needed);
        return illustrated.add(needed) || isFirstWithName;
    }

    /** A check reports only the first violation on a key, which may hide one that needs another relaxation. */
    private List<Anomaly> missingExamples(CheckResult result, VerifiedNames names, UnaryOperator<CheckResult> dated) {
        List<Anomaly> examples = new ArrayList<>();
        byKey.forEach((key, violated) -> {
            if (!violated.check().equals(result.check())) return;
            ObjectHistory object = violated.object();
            if (!violated.staleAtEnd().isEmpty() && illustrate(result, Relaxation.NONE, Relaxation.NONE)) {
                examples.add(named(
                        dated.apply(result.with(List.of(disagreement(result, key, violated))))
                                .anomalies()
                                .get(0),
                        Relaxation.NONE,
                        List.of(Relaxation.NONE)));
            }
            for (String needed : needs(violated)) {
                if (withNamedExample.contains(needed)) continue;
                boolean isVerified = violated.isExplained() && names.of(object).contains(needed);
                if (!isVerified && !illustrate(result, needed, Relaxation.NONE)) continue;
                Anomaly example = counterexample(result, key, object, needed);
                // Between them, steps that raise a sum and steps that lower it explain any counter.
                boolean isNamed = isVerified
                        && (!result.check().equals(COUNTERS)
                                || names.of(object, example.operations()).equals(needed));
                String name = isNamed ? needed : Relaxation.NONE;
                if (isVerified && !illustrate(result, needed, name)) continue;
                examples.add(named(
                        dated.apply(result.with(List.of(example))).anomalies().get(0), name, List.of(needed)));
            }
        });
        return examples;
    }

    private Anomaly named(Anomaly anomaly, String name, List<String> needs) {
        return named(
                anomaly,
                name,
                needs,
                needs.contains(Relaxation.NONE)
                        ? List.of()
                        : explanations.stream()
                                .map(WeakerGuarantee::facts)
                                .distinct()
                                .toList());
    }

    /** Returns the anomaly with these parts of its {@link Origin}, if it has one. */
    public static Anomaly named(
            Anomaly anomaly, String name, List<String> relaxations, List<List<String>> explanations) {
        Prelude prelude = anomaly.prelude();
        Origin origin = prelude == null ? null : prelude.origin();
        if (prelude == null || origin == null) return anomaly;
        return anomaly.after(new Prelude(
                prelude.seenNanos(),
                prelude.events(),
                new Origin(
                        origin.rightNanos(),
                        origin.wrongNanos(),
                        origin.operation(),
                        origin.keys(),
                        origin.nodes(),
                        origin.suspects(),
                        origin.passing(),
                        relaxations,
                        explanations,
                        name)));
    }

    /** A check only guesses from the last response of a counterexample that it is a stale read or a lost update. */
    public static CheckResult withoutGuesses(CheckResult result) {
        return result.with(
                result.anomalies().stream().map(RelaxationSearch::withoutGuess).toList());
    }

    private static Anomaly withoutGuess(Anomaly anomaly) {
        Impossible wrong = anomaly.impossible();
        return wrong != null && wrong.symptom() != null && Relaxation.isName(wrong.symptom())
                ? named(anomaly, Relaxation.NONE, List.of(), List.of())
                : anomaly;
    }

    /** Returns a violation that the other relaxations leave unexplained. */
    private Anomaly counterexample(CheckResult result, String key, ObjectHistory object, String needed) {
        WeakerGuarantee others =
                needed.equals(Relaxation.NONE) ? WEAKEST : explanations.get(0).without(needed);
        List<Long> operations = object.contradiction(others);
        long last = operations.get(operations.size() - 1);
        String summary = object.violates(others)
                ? "The response to #" + last + " contradicts the other operations on " + key + ", in whatever order"
                        + " they took effect."
                : "The operations on " + key + " contradict each other, and Minos found no explanation for the"
                        + " response to #" + last + ".";
        Anomaly example = example(result, key, summary, operations, last, needed);
        return result.check().equals(COUNTERS)
                ? SumEvidence.ofCounter(object.operations()).retold(example)
                : example;
    }

    private Anomaly disagreement(CheckResult result, String key, Violated violated) {
        Operation stale = violated.staleAtEnd().get(0);
        Operation fresh = violated.object().finalReads().get(0);
        return example(
                result,
                key,
                "The final reads disagree on " + key + ": #" + stale.index() + " shows an older state than #"
                        + fresh.index() + ".",
                Stream.of(stale, fresh).map(Operation::index).sorted().toList(),
                stale.index(),
                Relaxation.NONE);
    }

    private Anomaly example(
            CheckResult result, String key, String summary, List<Long> operations, long culprit, String needed) {
        // Waivers go by the fingerprints that the check has counted, and released baselines by the names of sums.
        Anomaly like = result.anomalies().stream()
                .filter(one -> key.equals(one.key()))
                .findFirst()
                .orElse(result.anomalies().get(0));
        String symptom =
                result.check().equals(COUNTERS) ? null : Relaxation.isName(needed) ? needed : "nonlinearizable";
        return new Anomaly(
                        like.kind(),
                        summary,
                        key,
                        operations,
                        operations.stream()
                                .map(history::operation)
                                .flatMap(Optional::stream)
                                .map(one -> one.describe() + ".")
                                .toList())
                .shaped(like.shape())
                .with(new Impossible(culprit, null, null, symptom));
    }
}
