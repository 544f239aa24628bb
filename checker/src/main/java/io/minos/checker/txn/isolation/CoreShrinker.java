package io.minos.checker.txn.isolation;

import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.history.txn.Numbering;
import io.minos.checker.history.txn.TxnSink;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.isolation.IsolationRules.Order;
import io.minos.checker.txn.isolation.IsolationRules.Reads;
import io.minos.checker.txn.isolation.OrderConstraints.Rule;
import io.minos.checker.txn.isolation.TxnTable.Micro;
import io.minos.checker.verdict.Anomaly;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a refuted history to a few micro-operations, and names their anomaly. It only relaxes the history: a write
 * goes together with what was read of it, so whatever explained the whole would also explain the part.
 */
final class CoreShrinker {
    private static final long STEPS_MAX = 60_000_000;
    private static final long WORDS_MAX = 32L << 20;

    private final IsolationRules rules;
    private final TxnTable table;
    private final ReadSources sources;
    private final LossWindows windows;
    private Budget budget = Budget.ofSteps(STEPS_MAX, WORDS_MAX);

    /** A refuted part of the history, with the whole's number for each of its micro-operations. */
    record Part(IsolationSearch search, List<Integer> origins) {}

    CoreShrinker(TxnTable table, ReadSources sources, IsolationRules rules, LossWindows windows) {
        this.table = table;
        this.sources = sources;
        this.rules = rules;
        this.windows = windows;
    }

    /** Explains the refuted search of a whole history. */
    static Anomaly explain(IsolationSearch whole, LossWindows windows, ConsistencyModel level) {
        OrderEvents events = whole.events;
        var shrinker = new CoreShrinker(events.table, events.sources, events.rules, windows);
        Part part = shrinker.refuted(shrinker.microsOfCore(whole), events.rules, true);
        return part != null
                ? shrinker.explain(part, level)
                : new ContradictionText(events.table, whole, micro -> micro, windows)
                        .anomaly(ContradictionText.NO_ORDER.id(), level);
    }

    Anomaly explain(Part refuted, ConsistencyModel level) {
        Part part = refuted;
        part = shrink(part, groups(part, sources::owner));
        // A transaction's writes of a key go together, because an earlier one must not become the last.
        part = shrink(
                part,
                groups(
                        part,
                        micro -> table.kind(micro).writes() ? List.of(sources.owner(micro), table.key(micro)) : micro));
        budget = Budget.ofSteps(STEPS_MAX, WORDS_MAX);
        String kind = kind(part);
        return new ContradictionText(table, part.search(), part.origins()::get, windows)
                .anomaly(budget.lasts() ? kind : ContradictionText.NO_ORDER.id(), level);
    }

    private List<Integer> microsOfCore(IsolationSearch whole) {
        SortedSet<Integer> txns = ContradictionText.txnsOf(whole.core(), whole.events);
        return txns.stream()
                .flatMap(txn -> IntStream.range(table.firstMicro(txn), table.endMicro(txn))
                        .boxed())
                .toList();
    }

    private static List<List<Integer>> groups(Part part, IntFunction<Object> groupOf) {
        Map<Object, List<Integer>> groups = new LinkedHashMap<>();
        part.origins()
                .forEach(micro -> groups.computeIfAbsent(groupOf.apply(micro), absent -> new ArrayList<>())
                        .add(micro));
        return List.copyOf(groups.values());
    }

    /** Removes ever smaller chunks of groups, the latest first, as long as the rest is refuted. */
    private Part shrink(Part start, List<List<Integer>> groups) {
        Part best = start;
        List<List<Integer>> kept = groups;
        for (int chunk = Math.max(1, groups.size() / 2); chunk > 0 && budget.lasts(); chunk /= 2) {
            for (int end = kept.size(); end > 0 && budget.lasts(); end -= chunk) {
                List<List<Integer>> rest = new ArrayList<>(kept);
                rest.subList(Math.max(0, end - chunk), end).clear();
                Part smaller = refuted(rest.stream().flatMap(List::stream).toList(), rules, true);
                if (smaller == null) continue;
                best = smaller;
                kept = rest;
            }
        }
        return best;
    }

    private @Nullable Part refuted(Collection<Integer> micros, IsolationRules at, boolean withFinalReads) {
        return refuted(micros, at, withFinalReads, new StepMeter(budget.share(1)));
    }

    /** Returns these micro-operations as a part if they have no order, and null if they have one or may have. */
    @Nullable
    Part refuted(Collection<Integer> micros, IsolationRules at, boolean withFinalReads, StepMeter meter) {
        List<Integer> origins = new ArrayList<>();
        try {
            var search =
                    new IsolationSearch(restrict(new TreeSet<>(micros), withFinalReads, origins), at, windows, meter);
            return search.isRefuted() ? new Part(search, origins) : null;
        } catch (StepMeter.Exhausted | ReadSources.ImpossibleRead | ReadSources.Undecidable e) {
            return null;
        }
    }

    private TxnTable restrict(SortedSet<Integer> micros, boolean withFinalReads, List<Integer> origins) {
        Set<List<Integer>> appended = new HashSet<>();
        micros.stream()
                .filter(micro -> table.kind(micro) == Micro.APPEND)
                .forEach(append -> appended.add(List.of(table.key(append), table.value(append))));
        var numbers = new Numbering();
        var part = new TxnTable.Builder(numbers);
        if (!table.isTimed()) part.untimed();
        Map<Integer, Integer> groupsOfProcesses = new HashMap<>();
        int txn = -1;
        for (int micro : micros) {
            Micro kind = table.kind(micro);
            if (!kind.writes() && !isExplainedWithin(micros, micro)) continue;
            if (sources.owner(micro) != txn) {
                txn = sources.owner(micro);
                part.begin(
                        table.id(txn),
                        numbers.ofProcess(Integer.toString(table.process(txn))),
                        table.invoked(txn),
                        table.completed(txn),
                        table.ok(txn),
                        table.failed(txn));
                if (table.isOutsideSession(txn)) {
                    part.outsideSession();
                } else if (Objects.equals(
                        groupsOfProcesses.put(table.process(txn), table.predecessor(txn)), table.predecessor(txn))) {
                    part.beside();
                }
                if (table.isFinalRead(txn) && withFinalReads) part.finalRead();
                if (table.isFinalState(txn) && withFinalReads) part.finalState();
            }
            int key = numbers.ofKey(Integer.toString(table.key(micro)));
            int value = kind == Micro.READ_LIST ? TxnSink.EMPTY : table.value(micro);
            for (int element : kind == Micro.READ_LIST ? table.elements(table.value(micro)) : List.<Integer>of()) {
                if (appended.contains(List.of(table.key(micro), element))) value = part.version(key, value, element);
            }
            part.add(kind, key, value);
            origins.add(micro);
        }
        return part.build();
    }

    private boolean isExplainedWithin(Set<Integer> micros, int read) {
        if (sources.isReplacing(read)) return micros.contains(sources.source(read));
        return sources.isExternal(read)
                && (table.kind(read) == Micro.READ_LIST
                        || Arrays.stream(sources.candidates(read).toArray()).allMatch(micros::contains));
    }

    /** Returns the name of the anomaly, which is that of the weakest level that the part violates. */
    private String kind(Part part) {
        IsolationRules level = rules;
        if (part.origins().stream().anyMatch(micro -> table.isFinalRead(sources.owner(micro)))
                && refuted(part.origins(), level, false) == null
                // What snapshot isolation explains is no loss, even if only the final read orders the writes.
                && (level.reads() != Reads.SERIAL
                        || refuted(part.origins(), new IsolationRules(Reads.SNAPSHOT, true, level.order()), true)
                                != null)) {
            return "lost";
        }
        Order order = Arrays.stream(Order.values())
                .filter(one -> one == level.order() || refuted(part.origins(), level.with(one), true) != null)
                .findFirst()
                .orElseThrow();
        String suffix = order == Order.NONE ? "" : order == Order.SESSION ? "-process" : "-realtime";
        Violates violates = (reads, conflict) -> level.reads().atLeast(reads)
                && (!conflict || level.writersConflict() || level.reads() == Reads.SERIAL)
                && refuted(part.origins(), new IsolationRules(reads, conflict, order), true) != null;
        boolean oneKey = part.origins().stream().map(table::key).distinct().count() == 1;
        if (violates.at(Reads.DIRTY, false)) {
            return oneKey && order == Order.NONE ? "incompatible-order" : "G0" + suffix;
        }
        if (violates.at(Reads.COMMITTED, false)) return "G1c" + suffix;
        if (order == Order.NONE) {
            if (violates.at(Reads.MONOTONIC, false) || violates.at(Reads.ATOMIC, false)) {
                return oneKey ? "internal" : ContradictionText.FRACTURED_READ.id();
            }
            if (violates.at(Reads.COMMITTED, true)) return "lost-update";
        }
        if (order != Order.REAL_TIME && level.hasVisibility() && !level.writersConflict()) {
            return violates.at(Reads.MONOTONIC, false) || violates.at(Reads.ATOMIC, false)
                    ? "G-single" + suffix
                    : ContradictionText.CAUSALITY_VIOLATION.id();
        }
        if (level.hasVisibility()
                || staleReads(part) <= 1
                || (order != Order.REAL_TIME && violates.at(Reads.CAUSAL, true))) {
            return "G-single" + suffix;
        }
        if (order == Order.NONE && violates.at(Reads.SNAPSHOT, false)) return "long-fork";
        return (level.reads() == Reads.SNAPSHOT || violates.at(Reads.SNAPSHOT, true) ? "G-nonadjacent" : "G2-item")
                + suffix;
    }

    private interface Violates {
        boolean at(Reads reads, boolean writersConflict);
    }

    private static long staleReads(Part part) {
        OrderConstraints constraints = part.search().events.constraints;
        return Arrays.stream(part.search().core())
                .filter(constraint -> constraints.rule(constraint) == Rule.MISSED)
                .map(constraints::micro)
                .distinct()
                .count();
    }
}
