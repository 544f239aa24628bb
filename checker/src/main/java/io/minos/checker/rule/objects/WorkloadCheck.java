package io.minos.checker.rule.objects;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.Phenomenon;
import io.minos.checker.rule.objects.WorkloadOperations.Performed;
import io.minos.checker.verdict.CheckResult;
import java.util.List;
import java.util.function.Predicate;

/**
 * The check of a generated workload, with the workload's name. It translates the workload's operations, and hands them
 * to the checker that judges the same workload in Jepsen's histories.
 */
public abstract class WorkloadCheck implements Check {
    /** Fewer successful reads or writes than this prove nothing. */
    private static final int SUCCESSES_MIN = 10;

    private final String name;
    private final String guarantee;
    private final Predicate<Action> own;

    /** @param operations the records of those that a store can perform itself */
    protected WorkloadCheck(String name, String guarantee, Class<?>... operations) {
        this.name = name;
        this.guarantee = guarantee;
        List<Class<?>> records = List.of(operations);
        own = action -> records.contains(action.getClass());
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final boolean concerns(History history) {
        return WorkloadOperations.occurIn(history, name, own);
    }

    @Override
    public final CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name, guarantee, history);
        if (!concerns(history)) {
            ruling.doubt("the run has no workload " + name);
            return ruling.result("");
        }
        try {
            return judge(new WorkloadOperations(history, name, own), history, ruling, budget);
        } catch (NumberFormatException e) {
            // The checks of keys name the response that shows a value which was never written.
            ruling.doubt("a key of the workload holds something other than a number");
            return ruling.result("");
        }
    }

    protected abstract CheckResult judge(WorkloadOperations operations, History history, Ruling ruling, Budget budget);

    /** Returns the number, and doubts a pass that rests on so few. */
    protected static long require(long successes, String what, Ruling ruling) {
        if (successes < SUCCESSES_MIN) {
            ruling.tooLittleLoad(
                    "only " + Quantity.of(successes, what) + " succeeded, and a pass needs " + SUCCESSES_MIN);
        }
        return successes;
    }

    /** Requires enough reads during the load, and a final read of a planned workload. Returns the number of all reads. */
    protected static long requireReads(WorkloadOperations operations, List<Performed> performed, Ruling ruling) {
        List<Performed> reads = performed.stream()
                .filter(one -> one.operation().ok() && one.action().reads())
                .toList();
        require(reads.stream().filter(read -> !read.isFinalRead()).count(), "read", ruling);
        if (operations.planned() && reads.stream().noneMatch(Performed::isFinalRead)) {
            ruling.doubt("no final read was answered");
        }
        return reads.size();
    }

    protected static long requireWrites(
            List<Performed> performed, Class<? extends ObjectAction> kind, String what, Ruling ruling) {
        return require(
                performed.stream()
                        .filter(one -> one.operation().ok()
                                && kind.isInstance(one.action())
                                && one.action().writes())
                        .count(),
                what,
                ruling);
    }

    /**
     * Returns whether an update that Minos builds from a read and a write is sure to be atomic, and doubts it if not.
     */
    protected static boolean updatesAreAtomic(WorkloadOperations operations, Guarantees guarantees, Ruling ruling) {
        boolean atomic = !operations.usesGuards() || guarantees.isolation().forbids(Phenomenon.LOST_UPDATE);
        if (!atomic) {
            ruling.doubt("the workload is built from reads and writes, and " + guarantees.isolation()
                    + " may lose such updates");
        }
        return atomic;
    }
}
