package io.minos.checker.internal.weak;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.facts.Changes;
import io.minos.checker.internal.facts.FinalValues;
import io.minos.checker.internal.facts.RegisterAccess;
import io.minos.checker.internal.facts.Workloads;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Judges registers and sets of a store whose reads are weaker than linearizable. A client is a process of the history.
 * Every level demands that a read shows a value that was written; what else it demands is in {@link #guarantee}.
 */
public final class WeakReads implements Check {
    private final Reads level;

    public WeakReads(Reads level) {
        if (level == Reads.LINEARIZABLE) throw new IllegalArgumentException("linearizable reads have their own checks");
        this.level = level;
    }

    @Override
    public String name() {
        return level == Reads.READ_YOUR_WRITES ? level.toString() : level + "-reads";
    }

    @Override
    public boolean concerns(History history) {
        Workloads workloads = Workloads.of(history);
        return Guarantees.of(history).reads() == level
                && !(workloads.registers().keys().isEmpty() && workloads.sets().keys().isEmpty());
    }

    private String guarantee() {
        return switch (level) {
            case SEQUENTIAL -> "One order of all operations on registers keeps each process's own order and explains"
                    + " every response, and a process keeps seeing the elements that it has added or seen.";
            case READ_YOUR_WRITES -> "A process never reads anything older than its own acknowledged writes.";
            default -> "Every read shows a value that was written, and all nodes show the same once the store"
                    + " has settled.";
        };
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), guarantee(), history);
        List<List<RegisterAccess>> keys = new ArrayList<>();
        long reads = 0;
        long stale = 0;
        List<OwnWrites> sessions = new ArrayList<>();
        List<List<RegisterAccess>> keysWithRanges = new ArrayList<>();
        Map<String, List<RegisterAccess>> ranges = RegisterAccess.ofRanges(history);
        for (List<RegisterAccess> single : RegisterAccess.byKey(history).values()) {
            List<RegisterAccess> accesses =
                    SequentialOrder.merged(List.of(single, ranges.getOrDefault(single.get(0).key(), List.of())));
            Optional<Map<String, RegisterAccess>> writers = RegisterAccess.writers(accesses);
            if (writers.isEmpty()) {
                ruling.doubt("a value was written twice to " + accesses.get(0).key() + ", so its reads are ambiguous");
            } else if (showOnlyWrittenValues(accesses, writers.get(), ruling)) {
                keys.add(single);
                if (accesses.size() > single.size()) keysWithRanges.add(accesses);
                reads += accesses.stream().filter(RegisterAccess::observes).count();
                stale += staleReads(accesses);
                if (level != Reads.EVENTUAL) sessions.add(new OwnWrites(accesses, writers.get()));
            }
        }
        SetSessions sets = new SetSessions(history, level, ruling);
        reads += sets.reads();
        stale += sets.staleReads();
        sessions.forEach(own -> own.judge(ruling));
        // What a single process shows is quicker to find, and easier to read, than the lack of an order.
        if (level == Reads.SEQUENTIAL && !ruling.hasAnomalies()) SequentialOrder.judge(keys, ruling, budget);
        // A range need not be atomic, so it orders the accesses to each of its keys and not those across keys.
        for (List<RegisterAccess> key : keysWithRanges) {
            if (level == Reads.SEQUENTIAL && !ruling.hasAnomalies()) SequentialOrder.judge(List.of(key), ruling, budget);
        }
        long afterOwnWrite = sessions.stream().mapToLong(OwnWrites::readsAfterOwnWrite).sum();
        if (level == Reads.EVENTUAL) compareFinalValues(history, ruling);
        if (reads == 0) {
            ruling.doubt("no read was answered");
        } else if (level == Reads.READ_YOUR_WRITES && afterOwnWrite + sets.readsAfterOwnAdd() == 0) {
            ruling.doubt("no process read a key after it had written it");
        }
        ruling.fact("reads", reads);
        ruling.fact("staleReads", stale);
        return ruling.result(Quantity.of(reads, "read") + " checked as " + level + ", not as linearizable; " + stale
                + " of them missed an acknowledged write");
    }

    private static boolean showOnlyWrittenValues(List<RegisterAccess> accesses, Map<String, RegisterAccess> writers,
            Ruling ruling) {
        for (RegisterAccess access : accesses) {
            if (!access.observes() || access.expected() == null) continue;
            RegisterAccess writer = writers.get(access.expected());
            if (writer == null || writer == access || writer.operation().index() > access.operation().completed()) {
                unwritten(access.operation(), access.key(), access.expected(), ruling);
                return false;
            }
        }
        return true;
    }

    static void unwritten(Operation read, String key, String value, Ruling ruling) {
        ruling.anomaly("unwritten", "#" + read.index() + " observed " + key + "=" + value
                + ", which no request can have written by then.", key, read);
    }

    private static long staleReads(List<RegisterAccess> accesses) {
        MissedWrites missed = new MissedWrites(accesses);
        return accesses.stream().filter(access -> access.observes()
                && missed.by(access.operation(), access.expected()).findAny().isPresent()).count();
    }

    private static void compareFinalValues(History history, Ruling ruling) {
        Workloads workloads = Workloads.of(history);
        Map<String, Operation> lastWrites = new LinkedHashMap<>();
        for (Changes.Change change : Changes.of(history)) {
            if (workloads.registers().keys().contains(change.key()) || workloads.sets().keys().contains(change.key())) {
                lastWrites.merge(change.key(), change.operation(),
                        (one, other) -> one.completedNanos() > other.completedNanos() ? one : other);
            }
        }
        FinalValues finals = FinalValues.of(history);
        lastWrites.forEach((key, write) -> {
            List<FinalValues.Shown> shown = finals.of(key);
            if (shown.isEmpty()) {
                if (write.ok()) ruling.doubt("no final read covers " + key);
                return;
            }
            if (finals.hasSettledReads() && shown.stream().map(one -> one.read().process()).distinct().count() < 2) {
                ruling.doubt("no two clients read " + key + " after the store had to settle, or a write to it is indeterminate");
            }
            FinalAgreement.judge(key, shown, read -> finals.isDue(write, read), ruling);
        });
    }
}
