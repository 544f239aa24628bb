package io.minos.checker.rule.weak;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.RegisterAccess;
import io.minos.checker.check.facts.RegisterAccess.Condition;
import io.minos.checker.check.facts.SettledReads;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.check.facts.WrittenValues;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.isolation.Decision;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impossible;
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
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The accesses to one key or to several, and which of them are final reads.
 *
 * @param all for each key in order of invocation
 * @param isFinal whether a read came after the last write, and either is marked as final or the store had to settle
 * @param isDue whether a final read had to show every acknowledged write
 */
public record AccessHistory(
        History history, List<RegisterAccess> all, Predicate<RegisterAccess> isFinal, Predicate<RegisterAccess> isDue) {
    /** What a contradiction depends on. */
    public enum Cause {
        /** There is no contradiction, or none was found. */
        NONE,
        /** It also stands if the final reads are taken for ordinary ones. */
        RESPONSES,
        /** No order ends in the state that the final reads show. */
        FINAL_STATE,
        /** That holds only with final reads that came before the store had to settle, so it is no violation. */
        EARLY_FINAL_STATE
    }

    /** The result of a search. */
    public record Explanation(Decision decision, Cause cause) {
        /** Returns the contradiction; there is one unless the cause is {@link Cause#NONE}. */
        public Anomaly anomaly() {
            return ((Decision.Refuted) decision).anomaly();
        }
    }

    /**
     * The registers and the elements of sets in a history.
     *
     * @param unwritten the accesses that observe a value which was never written; in {@code keys} they observe nothing
     */
    public record Index(List<AccessHistory> keys, List<RegisterAccess> unwritten) {
        public static Index of(History history) {
            return history.derived(Index.class, AccessHistory::index);
        }
    }

    private static Index index(History history) {
        Workloads workloads = Workloads.of(history);
        boolean linearizable = Guarantees.of(history).hasLinearizableReads();
        Map<String, List<RegisterAccess>> byKey = new LinkedHashMap<>();
        List<RegisterAccess> unwritten = new ArrayList<>();
        List<Operation> operations = new ArrayList<>();
        for (Workloads.Workload workload : List.of(workloads.registers(), workloads.sets())) {
            operations.addAll(workload.operations());
            for (Operation operation : workload.operations()) {
                if (operation.action().serializable() && (linearizable || !isMarked(operation))) {
                    continue;
                }
                for (RegisterAccess access : RegisterAccess.all(operation, workload.keys())) {
                    boolean isWritten = isWritten(access, history);
                    if (!isWritten) {
                        unwritten.add(access);
                    }
                    byKey.computeIfAbsent(access.key(), absent -> new ArrayList<>())
                            .add(isWritten ? access : access.requiring(Condition.NONE, null));
                }
            }
        }
        Set<Long> settled = new HashSet<>();
        operations.stream()
                .filter(SettledReads.finalAmong(operations, history))
                .filter(read -> history.isWhole() || isMarked(read))
                .forEach(read -> settled.add(read.index()));
        Set<String> leased = new HashSet<>();
        Leases.of(history).keys().forEach(leased::add);
        return new Index(
                byKey.values().stream()
                        .map(all -> {
                            long written = all.stream()
                                    .filter(RegisterAccess::isAcknowledgedWrite)
                                    .mapToLong(write -> write.operation().completed())
                                    .max()
                                    .orElse(-1);
                            // A lease may take its keys away.
                            Predicate<RegisterAccess> isFinal = read -> read.observes()
                                    && read.operation().index() > written
                                    && (isMarked(read.operation())
                                            || settled.contains(read.operation().index()))
                                    && !leased.contains(read.key());
                            return new AccessHistory(
                                    history,
                                    all,
                                    isFinal,
                                    read -> linearizable
                                            || settled.contains(read.operation().index()));
                        })
                        .toList(),
                unwritten);
    }

    static boolean isMarked(Operation read) {
        return read.f().equals(F.FINAL_READ);
    }

    private static boolean isWritten(RegisterAccess access, History history) {
        String value = access.expected();
        return !access.observes()
                || value == null
                || WrittenValues.of(history)
                        .mayBeWrittenBy(
                                new Kv(access.key(), value, 0, 0, 0, 0),
                                access.operation().completed());
    }

    /** Returns the accesses to all these keys together. A final read of them follows the writes to them all. */
    static AccessHistory joined(List<AccessHistory> keys, History history) {
        Map<String, AccessHistory> byKey = new LinkedHashMap<>();
        keys.forEach(key -> byKey.put(key.key(), key));
        List<RegisterAccess> all =
                keys.stream().flatMap(key -> key.all().stream()).toList();
        long written = all.stream()
                .filter(RegisterAccess::isAcknowledgedWrite)
                .mapToLong(write -> write.operation().completed())
                .max()
                .orElse(-1);
        return new AccessHistory(
                history,
                all,
                read -> read.operation().index() > written
                        && Objects.requireNonNull(byKey.get(read.key()))
                                .isFinal()
                                .test(read),
                read -> Objects.requireNonNull(byKey.get(read.key())).isDue().test(read));
    }

    /** Returns the first of the keys. */
    public String key() {
        return all.get(0).key();
    }

    public List<RegisterAccess> finalReads() {
        return all.stream().filter(isFinal).toList();
    }

    /** Returns the same accesses, of which only these reads are final. */
    public AccessHistory withFinalReads(Predicate<RegisterAccess> chosen) {
        return new AccessHistory(history, all, isFinal.and(chosen), isDue);
    }

    /** Searches for an order that satisfies the level and ends in the state that the final reads show. */
    public Decision decide(ConsistencyModel level, Budget budget) {
        return AccessSearch.decide(all, level, isFinal, history, budget);
    }

    /** Searches as {@link #decide} does, and finds out what a contradiction depends on. */
    public Explanation explain(ConsistencyModel level, Budget budget) {
        Decision decision = decide(level, budget);
        if (!(decision instanceof Decision.Refuted)) {
            return new Explanation(decision, Cause.NONE);
        }
        List<RegisterAccess> finals = finalReads();
        Decision without =
                finals.isEmpty() ? decision : withFinalReads(read -> false).decide(level, budget);
        if (without instanceof Decision.Refuted) {
            return new Explanation(without, Cause.RESPONSES);
        }
        Decision due = finals.stream().allMatch(isDue)
                ? decision
                : withFinalReads(isDue).decide(level, budget);
        return due instanceof Decision.Refuted
                ? new Explanation(due, Cause.FINAL_STATE)
                : new Explanation(decision, Cause.EARLY_FINAL_STATE);
    }

    /** Returns the accesses that take part in the anomaly, in order of invocation. */
    List<RegisterAccess> in(Anomaly anomaly) {
        Set<Long> involved = Set.copyOf(anomaly.operations());
        return all.stream()
                .filter(access -> involved.contains(access.operation().index()))
                .sorted(Comparator.comparingLong(access -> access.operation().index()))
                .toList();
    }

    /** Reports that no order of one key's writes ends with the value which its final reads agree on. */
    public void reportLoss(Explanation explanation, Ruling ruling) {
        List<RegisterAccess> finals = finalReads();
        List<RegisterAccess> involved = in(explanation.anomaly());
        RegisterAccess read = last(involved.stream().filter(isFinal)).orElse(finals.get(finals.size() - 1));
        Predicate<RegisterAccess> isLost =
                write -> write.isAcknowledgedWrite() && !Objects.equals(write.written(), read.expected());
        Optional<Operation> lost = last(involved.stream().filter(isLost)).map(RegisterAccess::operation);
        if (explanation.cause() == Cause.EARLY_FINAL_STATE) {
            ruling.doubt("the final reads miss "
                    + lost.map(write -> "#" + write.index()).orElse("a write to " + key())
                    + ", but came while the store was still allowed to catch up");
            return;
        }
        boolean isBack = lost.isPresent()
                && all.stream()
                        .anyMatch(write -> write.writes()
                                && Objects.equals(write.written(), read.expected())
                                && write.operation().index() < lost.get().index());
        String state = key() + " is " + (isBack && read.expected() != null ? "back at " : "")
                + RegisterAccess.inWords(read.expected());
        String summary = lost.map(write -> write.says() + " was acknowledged, and in the end no node has it; " + state)
                .orElse("in the end " + state + ", which no order of the writes leaves");
        List<Operation> shown = List.of(operations(Stream.concat(involved.stream(), Stream.of(read))));
        ruling.anomaly(
                "lost",
                "A lost write: " + summary + ".",
                key(),
                shown.stream().map(Operation::index).toList(),
                shown.stream().map(one -> one.describe() + ".").toList(),
                new Impossible(
                        read.operation().index(),
                        null,
                        lost.map(write -> "the result of " + write.says() + ", or of a later write")
                                .orElse(null)));
    }

    private static Optional<RegisterAccess> last(Stream<RegisterAccess> accesses) {
        return accesses.reduce((earlier, later) -> later);
    }

    static Operation[] operations(Stream<RegisterAccess> accesses) {
        Map<Long, Operation> byIndex = new TreeMap<>();
        accesses.forEach(access -> byIndex.put(access.operation().index(), access.operation()));
        return byIndex.values().toArray(Operation[]::new);
    }
}
