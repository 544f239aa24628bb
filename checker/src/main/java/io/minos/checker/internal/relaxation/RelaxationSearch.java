package io.minos.checker.internal.relaxation;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.internal.excuse.ViolationExcuses;
import io.minos.checker.internal.facts.Keys;
import io.minos.checker.internal.facts.Workloads;
import io.minos.checker.internal.weak.FreshReads;
import io.minos.checker.internal.weak.PrimaryCheck;
import io.minos.checker.internal.workload.counter.CounterCheck;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Prelude;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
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

/**
 * Finds the smallest sets of relaxations under which all registers, sets and counters of a history are legal. The
 * lightest set names the anomalies. Their origins list every set, so a baseline can be applied without the history.
 */
public final class RelaxationSearch {
    private static final String REGISTERS = "linearizable-register";
    private static final String TRANSACTIONS = "linearizable-txn";
    private static final String RESPONSES = "responses";
    private static final List<String> CHECKS =
            List.of("set", "counter", REGISTERS, FreshReads.NAME, RESPONSES, TRANSACTIONS);
    /** These are wrong within one response, or in their revisions alone. */
    private static final Set<String> OF_NO_ORDER = Set.of("duplicate", "wrong-value", "revision-order");
    /** These show that the nodes have no common history, so that no order is to be expected. */
    private static final Set<String> OF_FORK =
            Set.of("diverged", "unlike", "two-leaders", "shared", "not-new", "doubled-revision");
    /** These prove a relaxation without a search, so it costs an explanation nothing. */
    private static final Map<String, Relaxation> PROOFS = Map.of("lost", Relaxation.LOST_WRITE,
            "applied-twice", Relaxation.REPEATED_WRITE, "took-effect-twice", Relaxation.REPEATED_WRITE);
    private static final int EXPLANATIONS_MAX = 24;
    private static final WeakerGuarantee WEAKEST = WeakerGuarantee.of(List.of(Relaxation.values()));

    private record Violated(String check, ObjectHistory object, boolean isExplained) {}

    private final History history;
    private final FaultPeriods periods;
    private final Budget budget;
    private final Set<String> shown;
    private final boolean showsOnlySent;
    private final Map<String, Violated> byKey = new LinkedHashMap<>();
    private final Map<String, String> doubts = new TreeMap<>();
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
    public static List<CheckResult> name(List<CheckResult> results, History history, Budget budget,
            UnaryOperator<CheckResult> dated) {
        List<CheckResult> searched = results.stream()
                .filter(result -> CHECKS.contains(result.check()) && !result.anomalies().isEmpty())
                .sorted(Comparator.comparingInt(result -> CHECKS.indexOf(result.check()))).toList();
        Set<String> shown = anomalies(results).flatMap(RelaxationSearch::words).collect(Collectors.toSet());
        if (searched.isEmpty() || !Guarantees.of(history).hasLinearizableReads()
                || showsFork(results) || anomalies(searched).anyMatch(one -> one.looksLike() != null)
                || !new ViolationExcuses(history, false).isEmpty()) {
            return results;
        }
        var search = new RelaxationSearch(PrimaryCheck.viewOf(history), shown, budget);
        searched.forEach(search::explain);
        Set<String> illustrated = searched.stream()
                .flatMap(result -> result.anomalies().stream().map(one -> search.names(result, one)))
                .filter(names -> names.size() == 1).map(names -> names.get(0))
                .collect(Collectors.toCollection(HashSet::new));
        return results.stream().map(one -> searched.contains(one) ? search.named(one, illustrated, dated) : one)
                .toList();
    }

    /** Returns whether the results show that the nodes have no common history. */
    public static boolean showsFork(List<CheckResult> results) {
        return anomalies(results).flatMap(RelaxationSearch::words).anyMatch(OF_FORK::contains);
    }

    private static Stream<Anomaly> anomalies(List<CheckResult> results) {
        return results.stream().flatMap(result -> result.anomalies().stream());
    }

    private static Stream<String> words(Anomaly anomaly) {
        return Stream.concat(Stream.of(anomaly.kind(), anomaly.shape()),
                Stream.ofNullable(anomaly.impossible()).map(Impossible::symptom)).filter(Objects::nonNull);
    }

    private void explain(CheckResult result) {
        Workloads workloads = Workloads.of(history);
        switch (result.check()) {
            case REGISTERS -> explain(result, workloads.registers().operations());
            case "set" -> explain(result, workloads.sets().operations());
            case "counter" -> explain(result, CounterCheck.nativeOperations(history).stream()
                    .map(one -> ObjectHistory.changed(one.operation(), one.operation().f(), one.action())).toList());
            case TRANSACTIONS -> verify(result, workloads.txns().operations());
            default -> { }
        }
    }

    private void explain(CheckResult result, List<Operation> all) {
        // A result lists only some of its anomalies.
        Stream<String> keys = result.anomalyCount() > result.anomalies().size()
                ? all.stream().flatMap(operation -> operation.effects().keys().stream())
                : result.anomalies().stream().flatMap(anomaly -> Stream.ofNullable(anomaly.key()));
        ObjectHistory.byKey(all, new Keys(keys.toList()), history).forEach((key, operations) -> {
            var object = new ObjectHistory(operations, periods, budget);
            if (object.satisfies(WeakerGuarantee.STRICT)) return;
            onlyCounters &= result.check().equals("counter");
            List<WeakerGuarantee> wider = new ArrayList<>();
            for (WeakerGuarantee known : explanations) {
                if (object.satisfies(known)) wider.add(known);
                else object.explanations().forEach(own -> wider.add(known.and(own)));
            }
            if (wider.isEmpty() && !object.violates(WEAKEST)) {
                doubts.putIfAbsent(result.check(), "the search for a weaker guarantee gave up on " + key);
            } else {
                byKey.put(key, new Violated(result.check(), object, keep(wider)));
            }
        });
    }

    /** The anomalies of transactions have names of their own. They are stale reads or losses only if those suffice. */
    private void verify(CheckResult result, List<Operation> all) {
        Set<Relaxation> needed = explanations.get(0).families().keySet();
        if (needed.isEmpty() || !Set.of(Relaxation.STALE_READ, Relaxation.LOST_WRITE).containsAll(needed)) return;
        var object = new ObjectHistory(all.stream().filter(one -> one.ok() || one.mayHaveChanged()).toList(), periods,
                budget);
        WeakerGuarantee relaxed = WeakerGuarantee.of(List.copyOf(needed));
        if (object.violates(relaxed)) {
            result.anomalies().stream().flatMap(anomaly -> Stream.ofNullable(anomaly.key()))
                    .forEach(key -> byKey.put(key, new Violated(TRANSACTIONS, object, false)));
        } else if (!object.satisfies(relaxed)) {
            doubts.put(TRANSACTIONS, "the search for a weaker guarantee gave up on the transactions");
        }
    }

    /** Keeps the lightest of the explanations that include no other one, and returns whether there is any. */
    private boolean keep(List<WeakerGuarantee> all) {
        List<WeakerGuarantee> smallest = new ArrayList<>();
        for (WeakerGuarantee one : all.stream().sorted(Comparator.comparingDouble(this::weight)).toList()) {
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

    /** Returns the names of the relaxations that an anomaly's key needs, the narrowest first. */
    private List<String> names(CheckResult result, Anomaly anomaly) {
        // To a check, the value of a failed write is as unwritten as one that no request had.
        boolean isOfOrder = words(anomaly).anyMatch("unwritten"::equals) ? showsOnlySent
                : !result.check().equals(RESPONSES) && words(anomaly).noneMatch(OF_NO_ORDER::contains);
        Violated violated = isOfOrder ? byKey.get(anomaly.key()) : null;
        return violated == null ? List.of() : names(violated);
    }

    private List<String> names(Violated violated) {
        return !violated.isExplained() ? List.of(Relaxation.NONE) : violated.object().neededOf(explanations.get(0))
                .families().keySet().stream().map(relaxation -> relaxation.text).distinct().toList();
    }

    /** @param illustrated the names that have a counterexample, to which this adds */
    private CheckResult named(CheckResult result, Set<String> illustrated, UnaryOperator<CheckResult> dated) {
        List<Anomaly> anomalies = new ArrayList<>();
        result.anomalies().forEach(one -> anomalies.add(named(one, names(result, one))));
        // What no relaxation explains is named differently in each check, so each check needs its own counterexample.
        if (result.anomalies().stream().anyMatch(one -> names(result, one).contains(Relaxation.NONE))) {
            illustrated.add(Relaxation.NONE);
        } else {
            illustrated.remove(Relaxation.NONE);
        }
        byKey.forEach((key, violated) -> {
            for (String name : violated.check().equals(result.check()) ? names(violated) : List.<String>of()) {
                if (!illustrated.add(name)) continue;
                Anomaly example = counterexample(result, key, violated.object(), name);
                anomalies.add(named(dated.apply(result.with(List.of(example))).anomalies().get(0), List.of(name)));
            }
        });
        Map<String, Object> facts = new LinkedHashMap<>(result.facts());
        facts.computeIfAbsent(Ruling.ALSO_UNKNOWN, absent -> doubts.get(result.check()));
        return new CheckResult(result.check(), result.promise(), result.verdict(), result.reason(), anomalies,
                Math.max(result.anomalyCount(), anomalies.size()), result.violations(), facts, result.millis());
    }

    private Anomaly named(Anomaly anomaly, List<String> names) {
        Prelude prelude = anomaly.prelude();
        Origin origin = prelude == null ? null : prelude.origin();
        if (names.isEmpty() || prelude == null || origin == null) return anomaly;
        return anomaly.after(new Prelude(prelude.seenNanos(), prelude.events(), new Origin(origin.rightNanos(),
                origin.wrongNanos(), origin.operation(), origin.keys(), origin.nodes(), origin.suspects(),
                origin.passing(), names, names.contains(Relaxation.NONE) ? List.of()
                        : explanations.stream().map(WeakerGuarantee::facts).distinct().toList())));
    }

    /** A check reports only the first violation on a key, which may hide one that needs another relaxation. */
    private Anomaly counterexample(CheckResult result, String key, ObjectHistory object, String name) {
        WeakerGuarantee others = name.equals(Relaxation.NONE) ? WEAKEST : explanations.get(0);
        for (Relaxation one : Relaxation.values()) {
            if (one.text.equals(name)) others = others.with(one, Set.of());
        }
        List<Long> operations = object.contradiction(others);
        String despite = others.families().isEmpty() || others.equals(WEAKEST) ? "."
                : ", even with " + String.join(" and ", others.facts()).replace(Relaxation.WITHOUT_FAULT, "") + ".";
        // Waivers go by the fingerprints that the check has counted, and released baselines by the names of sums.
        Anomaly like = result.anomalies().stream().filter(one -> key.equals(one.key())).findFirst()
                .orElse(result.anomalies().get(0));
        String symptom = result.check().equals("counter") ? null : Relaxation.isName(name) ? name : "nonlinearizable";
        return new Anomaly(like.kind(), (object.violates(others) ? "No order" : "No order that the search tried")
                + " of the operations on " + key + " explains their responses" + despite,
                key, operations, operations.stream().map(history::operation).flatMap(Optional::stream)
                        .map(one -> "Given: " + one.describe() + ".").toList())
                .shaped(like.shape()).with(new Impossible(operations.get(operations.size() - 1), null, null, symptom));
    }
}
