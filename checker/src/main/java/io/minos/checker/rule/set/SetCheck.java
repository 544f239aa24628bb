package io.minos.checker.rule.set;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.Keys;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.RegisterAccess;
import io.minos.checker.check.facts.SettledReads;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.Sorted;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.weak.AccessSearch;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.isolation.Decision;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Elements are added once each and never removed. An element is known from the moment its add was acknowledged, or a read
 * that saw it was answered; every linearizable read that begins later must contain it, unless a fault may have undone
 * the add. A search decides that for each element that is missed.
 */
public final class SetCheck implements Check {
    @Override
    public String name() {
        return "set";
    }

    @Override
    public boolean concerns(History history) {
        return history.operations(Action.Write.class).stream().anyMatch(operation -> operation.f().equals(F.ADD));
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "An element that was added is in every later read, once and unchanged; nothing else is.", history);
        Workloads workloads = Workloads.of(history);
        Keys keys = workloads.sets().keys();
        Map<String, Element> elements = new HashMap<>();
        for (Operation operation : workloads.sets().operations()) {
            if (operation.action() instanceof Action.Write write) {
                elements.computeIfAbsent(write.key(), absent -> new Element()).adds.add(operation);
            }
        }
        List<Operation> reads = workloads.sets().operations().stream().filter(SetCheck::reads).toList();
        for (int i = 0; i < reads.size(); i++) contents(i, reads.get(i), elements, workloads, ruling);
        Presence presence = new Presence(reads, ruling, history, budget);
        for (String key : keys) presence.judge(key, Objects.requireNonNull(elements.get(key)));
        boolean judged = reads.stream().anyMatch(read -> read.action() instanceof Action.Range && !read.action().serializable());

        long acknowledged = elements.values().stream().filter(element -> element.adds.stream().anyMatch(Operation::ok)).count();
        ruling.fact("elements", elements.size());
        ruling.fact("acknowledged", acknowledged);
        ruling.fact("reads", reads.size());
        if (acknowledged == 0) ruling.doubt("no addition was acknowledged");
        if (!judged) ruling.doubt("no read of the whole set was answered");
        else if (presence.unread > 0 && history.isWhole()) ruling.doubt("no read follows the addition of " + Quantity.of(presence.unread, "element") + ", so a loss would not show");
        ruling.proved();
        String lost = presence.undone == 0 ? "none lost, "
                : presence.undone + " undone by faults, none otherwise lost, ";
        return ruling.result(Quantity.of(acknowledged, "element") + " added, " + lost + "stale or duplicated in " + Quantity.of(reads.size(), "read"));
    }

    private static final class Element {
        final List<Operation> adds = new ArrayList<>();
        /** Which of the reads contain it. */
        final BitSet seenIn = new BitSet();

        /** What made it known first: an acknowledged add, or a linearizable read that saw it. */
        Optional<Operation> knownBy(List<Operation> reads) {
            Operation first = null;
            for (Operation add : adds) if (add.ok() && (first == null || add.completed() < first.completed())) first = add;
            for (int i = seenIn.nextSetBit(0); i >= 0; i = seenIn.nextSetBit(i + 1)) {
                Operation read = reads.get(i);
                if (first != null && read.index() > first.completed()) break;
                if (!read.action().serializable() && (first == null || read.completed() < first.completed())) first = read;
            }
            return Optional.ofNullable(first);
        }

        /** Whether somebody who had begun by then can have added this. */
        boolean explains(Operation read, Kv kv) {
            for (Operation add : adds) {
                if (add.index() < read.completed() && !add.failed() && ((Action.Write) add.action()).value().equals(kv.value())) return true;
            }
            return false;
        }
    }

    private static boolean reads(Operation operation) {
        return operation.ok() && (operation.action() instanceof Action.Range range && range.kvs() != null
                || operation.action() instanceof Action.Read read && read.seen() != null);
    }

    /** What a read contains must have been added, and be there once. */
    private static void contents(int number, Operation read, Map<String, Element> elements, Workloads workloads, Ruling ruling) {
        List<Kv> kvs = new ArrayList<>();
        Changes.shown(read, kvs::add);
        if (read.action() instanceof Action.Range range && range.count() != kvs.size()) {
            ruling.anomaly("count", "A read answered a count of " + range.count() + " with " + Quantity.of(kvs.size(), "key") + ".", null, read);
        }
        Set<String> othersSeen = new HashSet<>();
        boolean ofSet = read.f().equals(F.MEMBERS);
        for (Kv kv : kvs) {
            Element element = elements.get(kv.key());
            boolean doubled = element == null ? !othersSeen.add(kv.key()) : element.seenIn.get(number);
            if (doubled) ruling.anomaly("duplicate", "A read contains " + kv.key() + " twice.", kv.key(), read);
            if (element != null) {
                element.seenIn.set(number);
                if (!element.explains(read, kv)) unexplained(read, kv, element, ruling);
            } else if (ofSet && !workloads.registers().keys().contains(kv.key()) && !workloads.txns().keys().contains(kv.key())) {
                phantom(read, kv, List.of(), ruling);
            }
        }
    }

    private static void unexplained(Operation read, Kv kv, Element element, Ruling ruling) {
        List<Operation> begun = element.adds.stream().filter(add -> add.index() < read.completed()).toList();
        boolean otherValue = begun.stream().anyMatch(add -> !add.failed());
        if (otherValue) ruling.anomaly("wrong-value", kv.key() + " was read as \"" + kv.value() + "\", which was never added.", kv.key(), indices(begun, read), List.of(read.describe() + "."));
        else phantom(read, kv, begun, ruling);
    }

    private static void phantom(Operation read, Kv kv, List<Operation> adds, Ruling ruling) {
        String why = adds.isEmpty() ? "no operation had tried to add" : "was only added by operations that definitely failed";
        ruling.anomaly("phantom", "A read contains " + kv.key() + ", which " + why + ".", kv.key(), indices(adds, read), List.of(read.describe() + "."));
    }

    /** A linearizable read that begins after the element was known must contain it. */
    private static final class Presence {
        private final List<Operation> reads;
        private final Ruling ruling;
        /** By prefix: which of the reads are linearizable. */
        private final Map<String, BitSet> linearizable = new TreeMap<>();
        /** By key: the linearizable reads of that one element. */
        private final Map<String, List<Integer>> single = new HashMap<>();
        private final History history;
        private final Budget budget;
        private final Predicate<Operation> isFinal;
        private long unread;
        private long undone;

        Presence(List<Operation> reads, Ruling ruling, History history, Budget budget) {
            this.history = history;
            this.budget = budget;
            this.isFinal = SettledReads.finalAmong(Workloads.of(history).sets().operations(), history);
            this.reads = reads;
            this.ruling = ruling;
            for (int i = 0; i < reads.size(); i++) {
                Action read = reads.get(i).action();
                if (read.serializable()) continue;
                if (read instanceof Action.Range range) linearizable.computeIfAbsent(range.prefix(), absent -> new BitSet()).set(i);
                else single.computeIfAbsent(read.firstKey(), absent -> new ArrayList<>()).add(i);
            }
        }

        void judge(String key, Element element) {
            Optional<Operation> proof = element.knownBy(reads);
            if (proof.isEmpty()) return;
            BitSet due = due(key, proof.get());
            if (due.isEmpty() && element.seenIn.isEmpty()) unread++;
            BitSet missing = (BitSet) due.clone();
            missing.andNot(element.seenIn);
            if (missing.isEmpty() || mayBeUndone(key, element, missing)) return;
            int first = missing.nextSetBit(0);
            BitSet there = (BitSet) due.clone();
            there.and(element.seenIn);
            int again = there.nextSetBit(first);
            Operation last = element.seenIn.stream().mapToObj(reads::get).filter(read -> read.completed() > proof.get().completed())
                    .max(Comparator.comparingLong(Operation::completed)).orElse(null);
            missed(key, proof.get(), reads.get(first), again < 0 ? null : reads.get(again), last, missing.cardinality() + " of " + due.cardinality(), ruling);
        }

        /** Returns whether a loss explains the reads that miss the element, or the search could not rule that out. */
        private boolean mayBeUndone(String key, Element element, BitSet missing) {
            if (element.adds.stream().allMatch(add -> LossWindows.of(history).mayUndo(add).isEmpty())) return false;
            List<RegisterAccess> accesses = new ArrayList<>();
            element.adds.forEach(add -> RegisterAccess.of(add).ifPresent(accesses::add));
            BitSet involved = (BitSet) missing.clone();
            involved.or(element.seenIn);
            Keys only = new Keys(List.of(key));
            involved.stream().mapToObj(reads::get).filter(read -> !read.action().serializable())
                    .forEach(read -> accesses.addAll(RegisterAccess.all(read, only)));
            Decision decision = AccessSearch.decide(accesses, ConsistencyModel.STRICT_SERIALIZABLE,
                    access -> isFinal.test(access.operation()), history, budget);
            if (decision instanceof Decision.Proved proved) {
                undone++;
                ruling.lost(proved.lost());
            } else if (decision instanceof Decision.Undecided undecided) {
                ruling.unfinished(undecided.reason());
            }
            return !(decision instanceof Decision.Refuted);
        }

        private BitSet due(String key, Operation proof) {
            BitSet due = new BitSet(reads.size());
            linearizable.forEach((prefix, ofPrefix) -> {
                if (key.startsWith(prefix)) due.or(ofPrefix);
            });
            single.getOrDefault(key, List.of()).forEach(due::set);
            due.clear(0, Sorted.firstNotBelow(proof.completed(), reads, Operation::index));
            return due;
        }
    }

    /** @param last the last read after the proof that contains the element */
    private static void missed(String key, Operation proof, Operation first, @Nullable Operation again, @Nullable Operation last, String howMany, Ruling ruling) {
        List<String> steps = new ArrayList<>(List.of("Known by " + proof.describe() + ".", "Missing in " + howMany + " reads that began later, first in " + first.describe() + "."));
        List<Long> involved = new ArrayList<>(List.of(proof.index(), first.index()));
        List<Long> context = new ArrayList<>();
        if (again != null) {
            steps.add("There again in " + again.describe() + ".");
            involved.add(again.index());
        } else if (last != null) {
            steps.add("Last seen by " + last.describe() + ".");
            context.add(last.index());
        }
        String known = proof.action() instanceof Action.Write ? "acknowledged" : "read";
        String summary = again != null ? "A read missed " + key + ", which was " + known + " before the read began."
                : key + " is lost: it was " + known + (last == null ? ", and no later read contains it."
                        : (proof.action() instanceof Action.Write ? " and seen by a later read" : " more than once") + ", and then it disappeared.");
        ruling.anomaly(new Anomaly(again != null ? "stale" : "lost", summary, key, involved.stream().distinct().sorted().toList(), steps)
                .with(new Impossible(first.index(), null, "with " + key, null, context)).ofVariant(known));
    }

    private static List<Long> indices(List<Operation> some, Operation last) {
        List<Long> indices = new ArrayList<>(some.stream().map(Operation::index).toList());
        indices.add(last.index());
        return indices;
    }
}
