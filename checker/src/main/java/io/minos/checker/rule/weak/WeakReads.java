package io.minos.checker.rule.weak;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.FinalReads;
import io.minos.checker.check.facts.FinalValues;
import io.minos.checker.check.facts.RegisterAccess;
import io.minos.checker.check.facts.Workloads;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.weak.AccessHistory.Cause;
import io.minos.checker.rule.weak.AccessHistory.Explanation;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.txn.isolation.Decision;
import io.minos.checker.txn.isolation.FoundOrders;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges registers and sets of a store whose reads are weaker than linearizable. A client is a process of the history.
 * A search decides, with the final reads and the losses that faults allow. The rest of this class names what it finds.
 */
public final class WeakReads implements Check {
    private final Reads level;

    public WeakReads(Reads level) {
        if (level == Reads.LINEARIZABLE) throw new IllegalArgumentException("linearizable reads have their own checks");
        this.level = level;
    }

    /** Returns the level that the operations on one key satisfy, each as a transaction of its own. */
    public static ConsistencyModel levelOfKey(Reads reads) {
        return switch (reads) {
            case LINEARIZABLE -> ConsistencyModel.STRICT_SERIALIZABLE;
            case SEQUENTIAL -> ConsistencyModel.STRONG_SESSION_SERIALIZABLE;
            case READ_YOUR_WRITES -> ConsistencyModel.STRONG_SESSION_READ_ATOMIC;
            case EVENTUAL -> ConsistencyModel.STRONG_SESSION_READ_COMMITTED;
        };
    }

    @Override
    public String name() {
        return level == Reads.READ_YOUR_WRITES ? level.toString() : level + "-reads";
    }

    @Override
    public boolean concerns(History history) {
        Workloads workloads = Workloads.of(history);
        return Guarantees.of(history).reads() == level
                && !(workloads.registers().keys().isEmpty()
                        && workloads.sets().keys().isEmpty());
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    private String guarantee() {
        return switch (level) {
            case SEQUENTIAL ->
                "One order of all operations on registers and sets keeps each process's own order and"
                        + " explains every response.";
            case READ_YOUR_WRITES -> "A process never reads anything older than its own acknowledged writes.";
            default ->
                "Every read shows a value that was written, and all nodes show the same once the store"
                        + " has settled.";
        };
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), guarantee(), history);
        AccessHistory.Index index = AccessHistory.Index.of(history);
        for (RegisterAccess read : index.unwritten()) {
            if (AccessHistory.isMarked(read.operation())) {
                ruling.noAnomalyFound(); // The check of responses reports it.
            } else {
                ruling.anomaly(
                        "unwritten",
                        "#" + read.operation().index() + " observed " + read.key() + "=" + read.expected()
                                + ", which no request can have written by then.",
                        read.key(),
                        read.operation());
            }
        }
        if (level == Reads.SEQUENTIAL) {
            judgeTogether(index.keys(), history, ruling, budget);
        } else {
            List<Decision> decisions = new ArrayList<>();
            for (AccessHistory key : index.keys()) {
                Explanation explanation = key.explain(levelOfKey(level), budget);
                judge(key, explanation, ruling, budget);
                decisions.add(explanation.decision());
            }
            FoundOrders.keep(history, name(), decisions);
        }
        if (level == Reads.EVENTUAL) index.keys().forEach(key -> requireFinalReads(key, ruling));
        return summary(index.keys(), ruling);
    }

    private void judgeTogether(List<AccessHistory> keys, History history, Ruling ruling, Budget budget) {
        AccessHistory all = AccessHistory.joined(keys, history);
        ConsistencyModel model = levelOfKey(level);
        Explanation whole = all.explain(model, budget.share(2));
        if (whole.decision() instanceof Decision.Proved) {
            FoundOrders.keep(history, name(), List.of(whole.decision()));
            judge(all, whole, ruling, budget);
            return;
        }
        // What one key shows is easier to read, and names each key that is wrong.
        boolean isNamed = false;
        for (AccessHistory key : keys) {
            Explanation one = key.explain(model, budget);
            if (one.cause() != Cause.NONE) judge(key, one, ruling, budget);
            isNamed |= one.cause() == whole.cause();
        }
        if (whole.cause() == Cause.NONE) {
            judge(all, whole, ruling, budget);
        } else if (whole.cause() == Cause.EARLY_FINAL_STATE && !isNamed) {
            ruling.doubt("no order of the writes leaves what the final reads show, but these came"
                    + " while the store was still allowed to catch up");
        } else if (!isNamed) {
            notSequential(all, whole, ruling);
        }
    }

    private void judge(AccessHistory key, Explanation explanation, Ruling ruling, Budget budget) {
        if (explanation.decision() instanceof Decision.Proved proved) {
            ruling.proved();
            ruling.lost(proved.lost());
            if (level != Reads.SEQUENTIAL) compareTombstones(key, ruling);
        } else if (explanation.decision() instanceof Decision.Undecided undecided) {
            ruling.unfinished(undecided.reason());
        } else if (explanation.cause() == Cause.RESPONSES) {
            describe(key, explanation, ruling, budget);
        } else {
            describeFinalState(key, explanation, ruling);
        }
    }

    /**
     * The search takes the tombstone of a delete that found nothing for an indeterminate write. But the delete was
     * acknowledged, so its tombstone cannot arrive between two final reads.
     */
    private void compareTombstones(AccessHistory key, Ruling ruling) {
        Set<@Nullable String> indeterminate = new HashSet<>();
        key.all().stream()
                .filter(write -> write.writes() && !write.operation().ok())
                .forEach(write -> indeterminate.add(write.written()));
        List<RegisterAccess> reads = key.finalReads().stream()
                .filter(read -> !indeterminate.contains(read.expected()))
                .toList();
        if (differ(shown(reads.stream()))) {
            diverged(key, shown(reads.stream()), reads.stream().allMatch(key.isDue()), ruling);
        }
    }

    /** Names a contradiction on one key by the weakest guarantee that it violates. */
    private void describe(AccessHistory key, Explanation explanation, Ruling ruling, Budget budget) {
        Explanation own = level != Reads.SEQUENTIAL
                ? explanation
                : key.withFinalReads(read -> false).explain(levelOfKey(Reads.READ_YOUR_WRITES), budget);
        boolean isOwn = own.cause() == Cause.RESPONSES;
        List<RegisterAccess> involved = key.in((isOwn ? own : explanation).anomaly());
        Operation[] operations = AccessHistory.operations(involved.stream());
        String process = "Process " + operations[operations.length - 1].process();
        if (level == Reads.EVENTUAL) {
            ruling.anomaly(explanation.anomaly().about(key.key()));
        } else if (isElement(key)) {
            ruling.anomaly(
                    isOwn ? "own-write" : "non-monotonic-read",
                    process + (isOwn ? " added " : " saw ") + key.key() + ", and its later read misses it.",
                    key.key(),
                    operations);
        } else if (!isOwn) {
            notSequential(key, explanation, ruling);
        } else if (involved.stream().anyMatch(read -> read.observes() && read.expected() == null && !read.writes())) {
            ruling.anomaly(
                    "own-write",
                    "A process wrote " + key.key() + " and then found it missing, and no delete can"
                            + " have come after the write.",
                    key.key(),
                    operations);
        } else {
            ruling.anomaly(
                    "own-write",
                    "A process read a value of " + key.key() + " that is older than its own"
                            + " write, in whatever order the writes took effect.",
                    key.key(),
                    operations);
        }
    }

    private static boolean isElement(AccessHistory key) {
        return Workloads.of(key.history()).sets().keys().contains(key.key());
    }

    private static void notSequential(AccessHistory accesses, Explanation explanation, Ruling ruling) {
        Anomaly found = explanation.anomaly();
        List<String> keys =
                accesses.in(found).stream().map(RegisterAccess::key).distinct().toList();
        List<Operation> operations = List.of(AccessHistory.operations(accesses.in(found).stream()));
        ruling.anomaly(
                "not-sequential",
                "No order of " + Quantity.of(operations.size(), "operation")
                        + " keeps each process's own order and explains the responses"
                        + (explanation.cause() == Cause.RESPONSES ? "." : " and the final reads."),
                keys.size() == 1 ? keys.get(0) : found.key(),
                found.operations(),
                found.steps());
    }

    /** Reports a final state that no order reaches, unless {@code durable-writes} or {@code convergence} does. */
    private void describeFinalState(AccessHistory key, Explanation explanation, Ruling ruling) {
        History history = key.history();
        FinalValues finals = FinalValues.of(history);
        List<RegisterAccess> involved = key.in(explanation.anomaly());
        List<FinalValues.Shown> shown =
                shown(Stream.concat(involved.stream().filter(key.isFinal()), key.finalReads().stream()));
        ruling.noAnomalyFound();
        if (differ(shown)) {
            diverged(key, shown, explanation.cause() == Cause.FINAL_STATE, ruling);
        } else if (!Guarantees.of(history).durable() || !(FinalReads.areDue(history) || finals.hasSettledReads())) {
            key.reportLoss(explanation, ruling);
        }
    }

    private void diverged(AccessHistory key, List<FinalValues.Shown> shown, boolean isDue, Ruling ruling) {
        FinalValues finals = FinalValues.of(key.history());
        if (level == Reads.EVENTUAL || !finals.hasSettledReads() || !differ(finals.of(key.key()))) {
            FinalAgreement.judge(key.key(), shown, read -> isDue, ruling);
        }
    }

    private static List<FinalValues.Shown> shown(Stream<RegisterAccess> reads) {
        return reads.map(read -> new FinalValues.Shown(read.operation(), read.expected()))
                .toList();
    }

    private static boolean differ(List<FinalValues.Shown> shown) {
        return shown.stream()
                .anyMatch(one -> !Objects.equals(one.value(), shown.get(0).value()));
    }

    /** Eventual consistency says little about other reads, so a pass needs final reads that can disagree. */
    private static void requireFinalReads(AccessHistory key, Ruling ruling) {
        FinalValues finals = FinalValues.of(key.history());
        List<FinalValues.Shown> shown = finals.of(key.key());
        if (shown.isEmpty()) {
            if (key.all().stream().anyMatch(RegisterAccess::isAcknowledgedWrite)) {
                ruling.doubt("no final read covers " + key.key());
            }
        } else if (finals.hasSettledReads()
                && shown.stream().map(one -> one.read().process()).distinct().count() < 2) {
            ruling.doubt("no two clients read " + key.key()
                    + " after the store had to have caught up, or a write to it is" + " indeterminate");
        }
    }

    private CheckResult summary(List<AccessHistory> keys, Ruling ruling) {
        Set<Long> reads = new HashSet<>();
        Set<Long> stale = new HashSet<>();
        boolean readsOwnWrite = false;
        for (AccessHistory key : keys) {
            MissedWrites missed = new MissedWrites(key.all());
            Set<String> writers = new HashSet<>();
            for (RegisterAccess access : key.all()) {
                Operation operation = access.operation();
                if (access.observes()
                        && !operation.action().serializable()
                        && (isElement(key) || !AccessHistory.isMarked(operation))) {
                    reads.add(operation.index());
                    readsOwnWrite |= writers.contains(operation.process());
                    if (missed.by(operation, access.expected()).findAny().isPresent()) stale.add(operation.index());
                }
                if (access.isAcknowledgedWrite()) writers.add(operation.process());
            }
        }
        if (reads.isEmpty()) {
            ruling.doubt("no read was answered");
        } else if (level == Reads.READ_YOUR_WRITES && !readsOwnWrite) {
            ruling.tooLittleLoad("no process read a key after it had written it");
        }
        ruling.fact("reads", (long) reads.size());
        ruling.fact("staleReads", (long) stale.size());
        return ruling.result(Quantity.of(reads.size(), "read") + " checked as " + level + ", not as linearizable; "
                + stale.size() + " of them missed an acknowledged write");
    }
}
