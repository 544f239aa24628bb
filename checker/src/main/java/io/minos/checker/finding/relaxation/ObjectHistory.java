package io.minos.checker.finding.relaxation;

import io.minos.checker.check.facts.Keys;
import io.minos.checker.check.facts.RegisterAccess;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.check.facts.WrittenValues;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Seen;
import io.minos.checker.history.Sorted;
import io.minos.checker.linear.Budget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The operations on a register, an element of a set or a counter, and the weaker guarantees that they satisfy. */
final class ObjectHistory {
    /** Steps bound a search in the same way on every machine. */
    private static final long STEPS_MIN = 3_000_000;

    private static final long STEPS_PER_OPERATION = 10_000;
    /** A step of a counter's search costs about so many of a register's. */
    private static final long COUNTER_STEP = 40;

    private static final int ATTEMPTS_MAX = 16;
    private static final long WORDS_MAX = 16L << 20;

    private final List<Operation> operations;
    private final FaultPeriods periods;
    private final Budget whole;
    private final Map<WeakerGuarantee, Optional<Boolean>> decided = new LinkedHashMap<>();

    ObjectHistory(List<Operation> operations, FaultPeriods periods, Budget whole) {
        this.operations = operations;
        this.periods = periods;
        this.whole = whole;
    }

    /** Returns the operations by key. Reads of values that no request wrote are left to the check of responses. */
    static Map<String, List<Operation>> byKey(List<Operation> all, Keys keys, History history) {
        Map<String, List<Operation>> byKey = new LinkedHashMap<>();
        Map<String, Map<String, Action>> lastAnswers = new HashMap<>();
        for (Operation operation : all) {
            if (operation.action().readOnly() && !operation.ok()) continue;
            boolean isFinal = operation.f().equals(F.FINAL_READ);
            if (operation.action().serializable() && !isFinal) continue;
            List<Operation> parts = !(operation.action() instanceof Action.Range)
                    ? List.of(operation)
                    : RegisterAccess.all(operation, keys).stream()
                            .map(one -> changed(operation, operation.f(), read(one.key(), one.expected())))
                            .toList();
            for (Operation part : parts) {
                String key = part.action().firstKey();
                if (!keys.contains(key) || !(part.mayHaveChanged() || isSent(part, history))) continue;
                if (isFinal) {
                    lastAnswers.computeIfAbsent(key, any -> new HashMap<>()).put(part.node(), part.action());
                }
                if (!operation.action().serializable()) {
                    byKey.computeIfAbsent(key, any -> new ArrayList<>()).add(part);
                }
            }
        }
        byKey.forEach((key, own) -> {
            // A read that misses an addition is only stale if a later read shows the addition.
            Operation last = own.get(own.size() - 1);
            if (!Workloads.of(history).registers().keys().contains(key)
                    && last.action().readOnly()) {
                own.set(own.size() - 1, changed(last, F.FINAL_READ, last.action()));
            }
            allowStaleFinalReads(own, lastAnswers.getOrDefault(key, Map.of()).values());
        });
        return byKey;
    }

    /**
     * Final reads must be fresh, or a stale read would excuse a loss. But if all nodes agree in the end, and a final
     * read shows that state, then it is enough that the reads of that state are fresh.
     */
    private static void allowStaleFinalReads(List<Operation> own, Collection<Action> lastAnswers) {
        Set<Action> agreed = new HashSet<>(lastAnswers);
        Predicate<Operation> isFinal = one -> one.f().equals(F.FINAL_READ);
        if (agreed.size() == 1
                && own.stream().filter(isFinal).map(Operation::action).anyMatch(agreed::contains)) {
            own.replaceAll(one ->
                    isFinal.test(one) && !agreed.contains(one.action()) ? changed(one, F.READ, one.action()) : one);
        }
    }

    static boolean isSent(Operation read, History history) {
        return read.effects().shown().stream()
                .allMatch(kv -> WrittenValues.of(history).mayBeWrittenBy(kv, read.completed())
                        || WrittenValues.of(history).failedWrite(kv).isPresent());
    }

    static Action read(String key, @Nullable String value) {
        return new Action.Read(key, false, value == null ? Seen.MISSING : new Seen(new Kv(key, value, 0, 0, 0, 0)));
    }

    static Operation changed(Operation one, String f, Action action) {
        return new Operation(
                one.index(),
                one.completed(),
                one.invokedNanos(),
                one.completedNanos(),
                one.process(),
                one.node(),
                f,
                one.outcome(),
                action,
                null,
                null);
    }

    private Budget budget() {
        long steps = STEPS_MIN + STEPS_PER_OPERATION * operations.size();
        return Budget.ofSteps(
                operations.get(0).action() instanceof ObjectAction ? steps / COUNTER_STEP : steps, WORDS_MAX);
    }

    /** Returns whether a search has found an order. */
    boolean satisfies(WeakerGuarantee guarantee) {
        return decided.entrySet().stream()
                        .anyMatch(one -> one.getValue().orElse(false) && guarantee.includes(one.getKey()))
                || decide(guarantee).orElse(false);
    }

    /** Returns whether a search has proved that there is no order. */
    boolean violates(WeakerGuarantee guarantee) {
        return !decide(guarantee).orElse(true);
    }

    private Optional<Boolean> decide(WeakerGuarantee guarantee) {
        return decided.computeIfAbsent(
                guarantee,
                absent -> !whole.lasts()
                        ? Optional.empty()
                        : new RelaxedHistory(operations, guarantee, periods).isLegal(budget()));
    }

    /** Returns the deviations of an order that satisfies the guarantee, once the verifier has accepted it. */
    Set<String> verifiedSteps(WeakerGuarantee satisfied) {
        for (WeakerGuarantee known : decided.keySet()) {
            if (!satisfied.includes(known) || !decide(known).orElse(false)) continue;
            // The rewriting lets an update come before the state that it compares with. Each attempt fixes one.
            Set<Long> atomic = new HashSet<>();
            for (int attempt = 0; attempt == atomic.size() && attempt < ATTEMPTS_MAX && whole.lasts(); attempt++) {
                var relaxed = new RelaxedHistory(operations, known, periods, atomic);
                Set<String> steps = ObjectCertificate.verify(operations, relaxed, relaxed.order(budget()), atomic::add);
                if (!steps.isEmpty()) return steps;
            }
        }
        return Set.of();
    }

    /**
     * Returns the history without the final reads that lag behind the others, if stale reads explain everything else.
     * The nodes then disagree to the end, which is a violation of its own.
     */
    Optional<ObjectHistory> withoutStaleFinalReads() {
        WeakerGuarantee stale = WeakerGuarantee.of(List.of(Relaxation.STALE_READ));
        List<ObjectHistory> each = withEachFinalState();
        if (each.size() < 2 || satisfies(stale)) return Optional.empty();
        return each.stream()
                .filter(one -> one.satisfies(stale))
                .findFirst()
                .map(ObjectHistory::finalReads)
                .map(fresh -> new ObjectHistory(
                        operations.stream()
                                .filter(one -> !one.f().equals(F.FINAL_READ) || fresh.contains(one))
                                .toList(),
                        periods,
                        whole));
    }

    List<Operation> finalReads() {
        return operations.stream().filter(one -> one.f().equals(F.FINAL_READ)).toList();
    }

    /** Returns a history for each state that final reads show, in which the other final reads are ordinary ones. */
    List<ObjectHistory> withEachFinalState() {
        Predicate<Operation> isFinal = one -> one.f().equals(F.FINAL_READ);
        List<Action> states =
                finalReads().stream().map(Operation::action).distinct().toList();
        return states.size() < 2
                ? List.of(this)
                : states.stream()
                        .map(state -> new ObjectHistory(
                                operations.stream()
                                        .map(one -> isFinal.test(one)
                                                        && !one.action().equals(state)
                                                ? changed(one, F.READ, one.action())
                                                : one)
                                        .toList(),
                                periods,
                                whole))
                        .toList();
    }

    /** Returns the history in which all other operations have their effects, but say nothing about the object. */
    ObjectHistory withResponsesOf(List<Long> kept) {
        List<Operation> part = new ArrayList<>();
        for (Operation one : operations) {
            if (kept.contains(one.index())) {
                part.add(one);
            } else if (one.action() instanceof Action.Cas cas) {
                // A refused write that is applied all the same must still be there to explain a read.
                part.add(new Operation(
                        one.index(),
                        one.completed(),
                        one.invokedNanos(),
                        one.completedNanos(),
                        one.process(),
                        one.node(),
                        one.f(),
                        one.mayHaveChanged() ? one.outcome() : Event.Type.FAIL,
                        new Action.Write(cas.key(), cas.value()),
                        null,
                        null));
            } else if (one.mayHaveChanged() || (one.failed() && !one.action().readOnly())) {
                part.add(changed(one, one.f(), RelaxedHistory.request(one.action())));
            }
        }
        return part.isEmpty() ? this : new ObjectHistory(part, periods, whole);
    }

    List<Operation> operations() {
        return operations;
    }

    /** Returns a few operations that violate the guarantee, or else the first read with which they do. */
    List<Long> contradiction(WeakerGuarantee guarantee) {
        List<Long> few = new RelaxedHistory(operations, guarantee, periods).contradiction(budget());
        if (!few.isEmpty()) return few;
        int first = Sorted.firstNotBelow(
                1,
                operations,
                last -> new ObjectHistory(
                                        operations.stream()
                                                .filter(one -> one.index() <= last.index()
                                                        || !one.action().readOnly())
                                                .toList(),
                                        periods,
                                        whole)
                                .satisfies(guarantee)
                        ? 0
                        : 1);
        return List.of(operations.get(Math.min(first, operations.size() - 1)).index());
    }

    /** Returns each single relaxation and each pair that suffices, or else one larger set, with the fewest faults. */
    List<WeakerGuarantee> explanations() {
        List<WeakerGuarantee> found = new ArrayList<>();
        List<Relaxation> insufficient = new ArrayList<>();
        boolean compares = operations.stream().anyMatch(operation -> operation.action() instanceof Action.Cas);
        for (Relaxation one : Relaxation.values()) {
            if (!compares && (one == Relaxation.WRONG_REFUSAL || one == Relaxation.LOST_UPDATE)) continue;
            if (one == Relaxation.DIRTY_READ && operations.stream().noneMatch(Operation::indefinite)) continue;
            if (satisfies(WeakerGuarantee.of(List.of(one)))) {
                found.add(WeakerGuarantee.of(List.of(one)));
                continue;
            }
            insufficient.stream()
                    .map(other -> WeakerGuarantee.of(List.of(one, other)))
                    .filter(this::satisfies)
                    .forEach(found::add);
            insufficient.add(one);
            WeakerGuarantee all = WeakerGuarantee.of(insufficient);
            if (found.isEmpty() && satisfies(all)) found.add(neededOf(all));
        }
        for (Relaxation one : Relaxation.values()) {
            found = found.stream()
                    .flatMap(each -> withFewestFaults(each, one).stream())
                    .toList();
        }
        return found;
    }

    /** Leaves out each relaxation without which the operations are still legal, the widest first. */
    WeakerGuarantee neededOf(WeakerGuarantee satisfied) {
        WeakerGuarantee needed = satisfied;
        for (Relaxation one : new TreeSet<>(satisfied.families().keySet()).descendingSet()) {
            if (satisfies(needed.with(one, Set.of()))) needed = needed.with(one, Set.of());
        }
        return needed;
    }

    private List<WeakerGuarantee> withFewestFaults(WeakerGuarantee satisfied, Relaxation one) {
        Set<String> needed = new TreeSet<>(periods.families());
        if (satisfied.after(one).isEmpty() || !satisfies(satisfied.with(one, needed))) return List.of(satisfied);
        List<WeakerGuarantee> singles = needed.stream()
                .map(family -> satisfied.with(one, Set.of(family)))
                .filter(this::satisfies)
                .toList();
        if (!singles.isEmpty()) return singles;
        for (String family : periods.families()) {
            needed.remove(family);
            if (!satisfies(satisfied.with(one, needed))) needed.add(family);
        }
        return List.of(satisfied.with(one, needed));
    }
}
