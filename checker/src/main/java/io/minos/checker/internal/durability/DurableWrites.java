package io.minos.checker.internal.durability;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.facts.Changes;
import io.minos.checker.internal.facts.FinalReads;
import io.minos.checker.internal.facts.FinalValues;
import io.minos.checker.internal.facts.Leases;
import io.minos.checker.internal.facts.RegisterAccess;
import io.minos.checker.internal.facts.Workloads;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds lost writes by values alone, so it needs neither revisions nor linearizable reads. A write is lost if every node
 * ends with something that the write had replaced. A write replaces what its own process wrote or observed before; in
 * a linearizable store also whatever was acknowledged before it began.
 */
public final class DurableWrites implements Check {
    public static final String NAME = "durable-writes";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return Guarantees.of(history).stated() && hasFinalReads(history) && !writes(history).isEmpty();
    }

    /** Returns whether the history guarantees durable writes, and has no final reads to check that by. */
    public static boolean lacksFinalReads(History history) {
        Guarantees guarantees = Guarantees.of(history);
        return guarantees.stated() && guarantees.durable() && !hasFinalReads(history) && !writes(history).isEmpty();
    }

    private static boolean hasFinalReads(History history) {
        return FinalReads.areDue(history) || FinalValues.of(history).hasSettledReads();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(NAME, "No acknowledged write is lost: the final reads show it or a value that can"
                + " have come after it.", history);
        long judged = 0;
        long unread = 0;
        for (List<Changes.Change> writes : writes(history).values()) {
            if (writes.stream().noneMatch(write -> write.operation().ok())) continue;
            if (judge(writes, history, ruling)) judged++;
            else unread++;
        }
        ruling.fact("keys", judged);
        if (judged == 0) ruling.doubt("no final read covers a key with an acknowledged write");
        return ruling.result(Quantity.of(judged, "key") + " with acknowledged writes, and the final reads show no loss"
                + (unread == 0 ? "" : "; not checked: " + Quantity.of(unread, "key") + " that no final read covers"));
    }

    /** Returns the writes to registers, sets and the keys of transactions, by key. */
    private static Map<String, List<Changes.Change>> writes(History history) {
        Workloads workloads = Workloads.of(history);
        Map<String, List<Changes.Change>> writes = new LinkedHashMap<>();
        for (Changes.Change change : Changes.of(history)) {
            if (Stream.of(workloads.registers(), workloads.sets(), workloads.txns())
                    .anyMatch(workload -> workload.keys().contains(change.key()))) {
                writes.computeIfAbsent(change.key(), absent -> new ArrayList<>()).add(change);
            }
        }
        Leases.of(history).keys().forEach(writes::remove); // a lease may take its keys away
        return writes;
    }

    /** Returns whether a final read covers the key. */
    private static boolean judge(List<Changes.Change> writes, History history, Ruling ruling) {
        String key = writes.get(0).key();
        FinalValues finals = FinalValues.of(history);
        List<FinalValues.Shown> shown = finals.of(key);
        Changes.Change lost = null;
        for (FinalValues.Shown one : shown) {
            lost = replacing(one.value(), writes, history);
            if (lost == null || lost.operation().completed() > one.read().index()) return true;
        }
        if (lost == null) return false;
        Operation write = lost.operation();
        FinalValues.Shown last = shown.get(shown.size() - 1);
        if (shown.stream().allMatch(one -> finals.isDue(write, one.read()))) {
            ruling.anomaly("lost", "A lost write: " + write.says() + " was acknowledged, and in the end no node has it; "
                    + key + " is " + (last.value() == null ? "missing" : "back at " + last.value()) + ".", key, write,
                    last.read());
        } else {
            ruling.doubt("the final reads miss #" + write.index() + ", and came before the store had to settle");
        }
        return true;
    }

    /** Returns an acknowledged write that replaced this value, unless the value may be the last. */
    private static Changes.@Nullable Change replacing(@Nullable String value, List<Changes.Change> writes,
            History history) {
        String key = writes.get(0).key();
        List<RegisterAccess> accesses = RegisterAccess.byKey(history).getOrDefault(key, List.of());
        List<Operation> sources = Stream.concat(
                writes.stream().filter(write -> Objects.equals(write.value(), value)).map(Changes.Change::operation),
                accesses.stream().filter(access -> value == null && access.mayDelete()).map(RegisterAccess::operation))
                .distinct().toList();
        if (value != null && sources.isEmpty()) return null; // The check of responses reports a value that was never written.
        Guarantees guarantees = Guarantees.of(history);
        boolean realTime = guarantees.hasLinearizableReads()
                && (guarantees.isStrictlySerializable() || !Workloads.of(history).txns().keys().contains(key));
        Map<String, Long> firstObserved = new HashMap<>();
        for (RegisterAccess access : accesses) {
            if (value != null && sources.size() == 1 && access.observes() && value.equals(access.expected())) {
                firstObserved.putIfAbsent(access.operation().process(), access.operation().index());
            }
        }
        Set<String> later = value != null && sources.size() == 1
                ? observedAfter(sources.get(0), firstObserved, accesses, guarantees.reads()) : new HashSet<>();
        for (int i = writes.size() - 1; i >= 0; i--) {
            Operation write = writes.get(i).operation();
            if (!write.ok() || Objects.equals(writes.get(i).value(), value)) continue;
            if (firstObserved.getOrDefault(write.process(), Operation.NEVER) <= write.index()
                    || later.contains(writes.get(i).value())
                    || sources.stream().allMatch(source -> source.completed() < write.index()
                            && (realTime || source.process().equals(write.process())))) {
                return writes.get(i);
            }
        }
        return null;
    }

    /**
     * Returns the values that a client's order puts after a write: those that the writer observed afterwards and, with
     * sequential reads, those that any client observed after the written value.
     */
    private static Set<String> observedAfter(Operation write, Map<String, Long> firstObserved, List<RegisterAccess> accesses,
            Guarantees.Reads level) {
        Map<String, Long> knownSince = new HashMap<>(level == Guarantees.Reads.SEQUENTIAL ? firstObserved : Map.of());
        if (level == Guarantees.Reads.SEQUENTIAL || level == Guarantees.Reads.READ_YOUR_WRITES) {
            knownSince.merge(write.process(), write.completed(), Math::min);
        }
        Set<String> values = new HashSet<>();
        for (RegisterAccess access : accesses) {
            Operation read = access.operation();
            if (access.observes() && access.expected() != null
                    && knownSince.getOrDefault(read.process(), Operation.NEVER) < read.index()) {
                values.add(access.expected());
            }
        }
        return values;
    }
}
